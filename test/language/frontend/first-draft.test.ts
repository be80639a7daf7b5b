import { describe, expect, test } from 'vitest';
import type { Fix } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';

/* Systems as people first write them: each mistake gets one finding, and its fix is what they meant. */

const uri = 'test:///draft.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function check(text: string) {
  workspace.setText(uri, text);
  return checkFile(workspace, uri);
}

const mistakesIn = (text: string) =>
  check(text).findings.filter(({ code, severity }) => (/^DS[012]/.test(code) && severity === 'error') || /^DS212/.test(code));

const applied = (text: string, fix: Fix | undefined): string =>
  (fix?.edits ?? [])
    .toSorted((a, b) => b.span.start - a.span.start)
    .reduce((now, edit) => now.slice(0, edit.span.start) + edit.text + now.slice(edit.span.end), text);

const system = (lines: string) => `import Etcd, Kafka, MongoDB, Postgres from "dsys/products"
system S {
  zone eu { zone a, b, eu_c }
  zone us { zone d, e }
  node api[3] across eu
  node one in a
  faults AZ { outage any zone }
  ${lines}
}`;

// `«written→meant»` marks each difference.
test.each([
  'run Etcd on api  run Postgres(synchronous_mode: «on→true») on api',
  '«node x, y[2] in a (capacity: 5/s)→node x in a (capacity: 5/s)  node y[2] in a (capacity: 5/s)»',
  'const mode = "all"  run Kafka(acks: «mdoe→mode») on api',
  'faults F { crash 1 of api with (recovers: «no→false») }',
  'faults F { outage «any→1» of [a, b] }',
  'faults F { outage «→1 of »eu }',
  'node x (capacity: «1,000→1_000»/s)',
  'node x (capacity: «1 250 000→1_250_000»/s)',
  'node x (capacity: «1e3→1000»/s)',
  'node x (capacity: «2.5e3→2500»/s)',
  'node x (cpu: «1e-1→0.1»ms)',
  'node x (mtbf: 30d, mttr: «1h30min→90min»)',
  'node x (mtbf: 30d, mttr: «1h 30min→90min»)',
  'node x (mtbf: 30d, mttr: «1m30s→90s»)',
  'node x (mtbf: 30d, mttr: «1,5→1.5»h)',
  'node １号机 (mtbf: «3０ｄ→30d», mttr: «５→5»min) // ５',
  'node x (capacity: 2000/s)  service A { needs serving(«1,500→1_500»/s, x) }',
  'service A { needs one\n  «rto 15min→survives AZ with (rto: 15min)» }',
  'service A { needs one  survives AZ «rto: 15min, rpo: 1s→with (rto: 15min, rpo: 1s)» }',
  'faults F { rolling «→1 of »api }',
  '«→run Etcd on api\n  »run Postgres on api',
  '«→run Etcd on one\n  »run Postgres on postgres: api, etcd: one',
  'external X  service A { needs «any(X, one)→atleast(1, [X, one])» }',
  'service A { needs «2 of api→atleast(2, api)», one }',
  'service A { needs «any of api→atleast(1, api)» }',
  'service A { needs «api→atleast(1, api)» }',
  'run Etcd as kv on api  service A { needs «api→kv» }',
  'service A {\n    «depends_on→needs» one\n  }',
  'service A {\n    «depends on→needs» one\n  }',
  'service «api→Api» { needs atleast(1, api) }  service B { needs «api→Api» or one }',
  'service A { needs one }  service B { needs one }\n  accept stops of A«,→ because "No."\n  accept stops of» B because "No."',
  'zone «ap-south-1a→ap_south_1a»  node «order-api→order_api» in «ap-south-1a→ap_south_1a» // order-api\n  const k = 3  const j = k-1',
  'node x in «eu-c→eu_c»',
  '«region→zone» ap {\n    zone f, g\n  }\n  node x[2] in [f, g]',
  'service A { needs one  requires availability >= 99.95«→%» }',
  'service A { needs one  requires «sla→availability» >= 99% }',
  'service A { needs one  requires availability >= 99%« under AZ→» }',
  'external X («sla→availability»: 99%)',
  'external X (mtbf: «1y→365d»)',
  'external X (mtbf: «2 weeks→14d»)',
  'external X (mtbf: «3mo→90d»)',
  'standby one of api («rpo→lag»: 1s, failover: 1min)',
  'service A { needs one  «requires rto <= 5min\n    requires rpo <= 1s→survives AZ with (rto: 5min, rpo: 1s)» }',
  'service A { needs one  «requires rto <= 5min under AZ→survives AZ with (rto: 5min)» }',
  'service A { needs one  survives AZ with (rto: 1h«)  requires rpo <= 1s→, rpo: 1s)» }',
  'service A { needs one  survives AZ «→with »(rto: 1h) }',
  'node db «in→across» eu',
  'node x[2] in d\n  «→domain all_api = api\n  domain all_x = x\n  »faults F { «crash 1 of [api, x]→outage 1 of [all_api, all_x]» }  run Etcd on api + x',
])('%j', (marked) => {
  const [written = '', meant = ''] = ['$1', '$2'].map((side) => system(marked.replace(/«(.*?)→(.*?)»/gs, side)));
  const mistakes = mistakesIn(written);
  expect(mistakes.map(({ message }) => message)).toHaveLength(1);
  expect(applied(written, mistakes[0]?.fixes?.[0])).toBe(meant);
  expect(mistakesIn(meant)).toEqual([]);
});

test.each([
  'service A { needs atleast(api.size, api) }',
  'node x[2] in d  faults F { crash 1 of api + x }  run Etcd on api + x',
  'node x[2] in d  faults F { crash 1 of [api, x] }  run Etcd on api',
  'const any = 2  node across in a  node rolling in b  faults F { outage any zones of [a, b]  crash 1 of rolling  crash 1 of across }',
])('%j is no mistake', (line) => {
  expect(mistakesIn(system(line))).toEqual([]);
});

describe('zones', () => {
  test.each([
    ['eu', 'a b eu_c a b'],
    ['[eu, us]', 'a d b e eu_c'],
    ['[a, a, us]', 'a a d a a'],
  ])('`across %s` places nodes in %s', (places, expected) => {
    const { nodes, zones } = check(system(`node x[5] across ${places}`)).systems[0]!.system!;
    expect(nodes.slice(4).map(({ zone }) => zones[zone]?.name)).toEqual(expected.split(' '));
  });

  test('`any zone` is one of the innermost zones, of which there must be some', () => {
    const { faultModels } = check(system('domain rack = api')).systems[0]!.system!;
    expect(faultModels[0]?.budgets).toMatchObject([{ kind: 'outage', count: 1, zones: [1, 2, 3, 5, 6] }]);
    expect(mistakesIn('system S { node a  faults F { outage any zone } }')).toMatchObject([{ code: 'DS1216' }]);
  });
});

const draft = `# Ticket shop, production
import Postgres, Redis, Kafka, DynamoDB from "dsys/products"

system Tickets {
  region eu-west-1 { zone eu-a, eu-b, eu-c }
  region us-east-1 { zone us-a, us-b, us-c }

  node gateway[6] in eu-west-1
  node auth[3] in eu-west-1
  node pg[3] in [eu-a, eu-b, us-a] (mtbf: 3mo, mttr: 30m)
  node redis[3] in eu-west-1
  node kafka[3] in eu-west-1

  run Postgres(synchronous_mode: on) as db on pg
  run Redis as cache on redis
  run Kafka(replication.factor: 3, min.insync.replicas: 2, acks: all) as events on kafka

  external Stripe (sla: 99.99%)
  external CDN (availability: 99.9)

  faults AZ { outage any zone }

  service auth { needs 2 of auth, cache }
  service checkout {
    depends_on gateway, auth, db, events, Stripe
    requires availability >= 99.95
    requires rto <= 5m
    requires rpo <= 30s
  }
}
`;

test.each([0, -1])('the fixes make a first draft checkable, starting at position %i', (position) => {
  let text = draft;
  for (let round = 0; round < 50 && mistakesIn(text).length > 0; round++) {
    const fixes = mistakesIn(text).flatMap((mistake) => mistake.fixes?.[0] ?? []);
    text = applied(text, fixes.at(position));
  }
  expect(mistakesIn(text)).toEqual([]);
  expect(text).toContain('needs atleast(1, gateway), Auth, db, events, Stripe');
  expect(text).toContain('survives AZ with (rto: 5min, rpo: 30s)');
  expect(check(text).systems[0]?.system?.deployments.map(({ called }) => called)).toEqual(['Etcd', 'db', 'cache', 'events']);
  const codesOf = (system: string) => check(system).findings.map(({ code }) => code);
  expect(codesOf(text)).not.toContain('DS2107');
  expect(codesOf(text.replace('rto: 5min', 'rto: 1s'))).toContain('DS3906');
});

test('a fix that adds a zone leaves `any zone` alone', () => {
  const text = `import Etcd from "dsys/products"
    system S { zone eu { zone a, b }  node e[3] across eu  faults F { outage any zone }  run Etcd on e }`;
  const fixes = check(text)
    .findings.flatMap((finding) => finding.fixes ?? [])
    .filter(({ title }) => title.startsWith('Add zone'));
  expect(fixes).not.toEqual([]);
  for (const fixed of fixes.map((fix) => applied(text, fix))) expect(check(fixed).findings).toEqual([]);
});

test.each([
  ['traffic 500/s', '`needs serving(500/s, api)`'],
  ['service A { needs one\n  traffic 500/s }', '`needs serving(500/s, api)`'],
  ['service A { needs one  survives AZ with (rpo: 1s)\n  rto 15min }', 'a `survives` line'],
  ['faults F { outage eu }', 'write `outage 1 of eu` instead of `outage eu`'],
])('%j gets one error, which says what to write', (lines, advice) => {
  expect(mistakesIn(system(lines)).map(({ message }) => message)).toEqual([expect.stringContaining(advice)]);
});
