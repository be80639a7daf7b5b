import { describe, expect, test } from 'vitest';
import { Engine } from '../../../src/analysis/engine/engine.ts';
import { YearlyDowntime } from '../../../src/analysis/engine/yearly-downtime.ts';
import { serviceGraphOf } from '../../../src/analysis/needs/service-graph.ts';
import { whatIf } from '../../../src/analysis/needs/what-if.ts';
import { explainChain } from '../../../src/analysis/services/chain-facts.ts';
import { Unavailability } from '../../../src/analysis/services/unavailability.ts';
import { startOrder } from '../../../src/analysis/services/what-if.ts';
import { Work } from '../../../src/base/work.ts';
import { failsStrict } from '../../../src/findings/statement.ts';
import type { System } from '../../../src/language/model/system.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { overviewsOf } from '../../../src/pipeline/services.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { checkedFile } from '../../support/library.ts';
import { listBlocks, readPage, readSection } from '../../support/manual.ts';
import { factsOf, told } from '../../support/told.ts';
import { largeArchitecture } from './large.ts';

const [opening] = readPage('guides/services').split('\n## Set a goal\n');
const manual =
  opening + readSection('guides/services', 'Check that a service restarts') + readSection('guides/services', 'Check a network partition');
const examples = listBlocks(manual, 'dsys');
const shop = examples[0] as string;
const brokenShop = shop.replace('node etcd[3]   in [a, b, c]', 'node etcd[3]   in [a, a, b]');

function checkText(text: string) {
  const report = checkedFile('services.dsys', text);
  const summary = summaryOf(report, { scenarios: 'run' });
  const findings = report.findings.filter(({ severity }) => severity === 'error' || severity === 'warning');
  const [checked] = report.systems;
  return {
    findings,
    said: findings.map((each) => `${each.code} ${told(each)}`),
    open: summary.filter(failsStrict).map(({ text }) => text),
    summary: summary.map(({ text }) => text).join('\n'),
    verdicts: checked?.services ?? [],
    system: checked?.system as System,
    code: checked?.code as SystemCode,
  };
}

const log = `protocol Log(failover: Duration = 10s) {
  durable term = 0
  on start { term += 1 }
  quorum Majority = majority(members)
  requires liveness available(Majority)
  requires liveness wiped == 0 else stops "a member without its disk can't rejoin"
  requires safety intersect(Majority)
  pauses "election" when one of members fails with (mean: failover / 2, p99: failover)
}`;
const check = (body: string) => checkText(`${body.includes('run Log') ? log : ''}\nsystem S {\n${body}\n}`);

describe('the shop', () => {
  test('has one error, whose first fix moves one member and leaves nothing to report', () => {
    const { said, findings } = checkText(brokenShop);
    expect(said).toEqual([
      expect.stringContaining(
        'DS3901 `Checkout` stops if zone `a` fails. `Checkout` needs `db`, which needs `etcd`. `etcd` has 1 of 3 nodes left',
      ),
    ]);
    expect(manual).toContain(findings[0]?.message);
    expect(findings[0]?.affected).toEqual(['Etcd', 'db']);
    expect(factsOf(findings[0], 'yearly-downtime')).toMatchObject([{ goal: expect.closeTo(0.9999, 8) }]);
    expect(factsOf(findings[0], 'too-slow')).toMatchObject([{ goal: 'downtime' }]);
    const [fix] = findings[0]?.fixes ?? [];
    expect(fix?.title).toBe('Move `etcd[1]` from `a` to `c`');
    const [{ span, text } = { span: { start: 0, end: 0 }, text: '' }] = fix?.edits ?? [];
    expect(checkText(brokenShop.slice(0, span.start) + text + brokenShop.slice(span.end))).toMatchObject({ said: [], open: [] });
  });

  test('says what a failure does, and is less available than each of its needs', () => {
    const { system, summary, verdicts } = checkText(shop);
    expect(summary).toMatch(
      /Checkout stays up under `ZoneLoss`\. It is down .* a year .*, which meets its goal of 99.99%\. It recovers within its goal of 1min/,
    );
    const graph = serviceGraphOf(system);
    const nodes = (...names: string[]) => names.map((name) => system.nodes.findIndex((node) => node.name === name));
    const [degraded] = whatIf(system, { nodes: nodes('redis[0]', 'redis[1]') });
    expect([degraded?.state, degraded?.pause, degraded?.chain[1]?.component]).toEqual(['degraded', 0, 4]);
    const [down] = whatIf(system, { nodes: nodes('api[0]', 'api[1]', 'api[2]', 'api[3]') });
    expect(explainChain(graph, down?.chain ?? [])).toMatchObject([
      { kind: 'needs', names: ['api'] },
      { kind: 'too-few', left: 2, total: 6, needed: 3 },
    ]);
    const [checkout, , db, orders] = whatIf(system, { domains: [0] });
    expect(checkout?.pause).toBe(Math.max(db?.pause ?? 0, orders?.pause ?? 0));
    expect(checkout?.pause).toBeGreaterThan(20e9);
    const yearly = new YearlyDowntime(new Engine(system), () => new Work());
    for (const need of [2, 3]) expect(verdicts[0]?.availability?.down.low).toBeGreaterThan(yearly.of(need).high);
    const total = yearly.causes(0).reduce((sum, { time }) => sum + time, 0);
    expect(total / (365 * 86_400e9) / yearly.of(0).high).toBeCloseTo(1, 9);
  });

  test('ranks causes and fixes, and groups cut sets', () => {
    const [overview] = overviewsOf(checkText(brokenShop).code, { effort: 1 }, 2);
    expect(overview?.downtime?.causes[0]?.text).toBe('outages of zone `a`');
    expect(overview?.downtime?.fixes[0]?.title).toBe('Move `etcd[1]` from `a` to `c`');
    expect((overview?.downtime?.fixes[0]?.time ?? 0) / 60e9).toBeCloseTo(50, 0);
    expect(overview?.cutSets.groups).toEqual(
      expect.arrayContaining([
        { text: 'zone `a`', size: 1, count: 1 },
        { text: 'any 2 of `broker`', size: 2, count: 3 },
      ]),
    );
    expect(overview?.startOrder).toEqual([['Etcd', 'orders'], ['db'], ['Checkout']]);
  });

  test('keeps its goals when the stop is accepted', () => {
    const accepted = brokenShop.replace('  service', '  accept stops of Checkout because "We wait."\n  service');
    expect(checkText(accepted).findings.map(({ code }) => code)).toEqual(['DS3004', 'DS3903', 'DS3904']);
  });
});

test.each(examples.map((text, at) => [at + 1, text] as const))('example %i of the manual gets the findings that it quotes', (_, text) => {
  const { findings } = checkText(text.replace(/expect finding.*/, ''));
  expect(findings).toHaveLength(text.includes('expect finding') ? 1 : 0);
  for (const { message } of findings) expect(manual.replaceAll('\n', ' ')).toContain(message);
});

const reliable = '(mtbf: 30d, mttr: 10min)';
const twoRegions = (more: string, settings = '') => `zone eu, us  node e[3] in eu ${reliable}  node u[3] in us ${reliable}
  run Log${settings} as east on e  run Log${settings} as west on u  ${more}`;

test.each([
  ['a misspelled name', 'node web[2]  service A { needs atleast(1, web) }  service B { needs atleast(1, [A, wbe]) }'],
  ['itself', 'node web[2]  service A { needs atleast(1, web)  starts_after A or web }'],
  ['no needs', 'service A { requires availability >= 99% }'],
  ['a taken name', 'node web  service web { needs nodes }'],
  ['a goal the wrong way round', 'node web  service A { needs web  requires downtime >= 1s }'],
  ['a goal above 100%', 'node web  service A { needs web  requires availability >= 199.9% }'],
  ['a service as a value', 'node web  service A { needs web }  service B { needs A + web }'],
  ['another outcome', 'node web  service A { needs web }  accept lost_writes of A because "No."'],
  [
    'more nodes than exist',
    'node web[2]  faults F { crash 1 of web }  faults G { }  service A { needs atleast(3, web)  requires availability >= 99% }',
  ],
  ['a whole group', 'node web[3]  faults F { crash 1 of web }  service A { needs atleast(web.size, web) }'],
  ['a goal of 100%', `node web[3] ${reliable}  service A { needs atleast(1, web)  requires availability >= 100% }`],
  [
    'a weak external',
    `node web[2] ${reliable}  external P (availability: 99.9%)  service A { needs atleast(1, web), P  requires availability >= 99.99% }`,
  ],
  [
    'a long chain',
    'node n  faults F { crash 1 of n }  service A { needs n }  service B { needs A }  service C { needs B }  service D { needs C }',
  ],
  [
    'the needs of a group',
    'node lb  node web[3]  faults F { crash 1 of lb }  dependencies of web { needs lb }  service A { needs majority(web) }',
  ],
  ['omission', 'node web[3]  faults F { omission 2 of web }  service A { needs majority(web) }'],
  ['weights', 'node v[3] (weight: [5, 1, 1])  faults F { crash 1 of v }  service A { needs weighted(v, threshold: 4) }'],
  ['lost disks', 'node x[3]  faults F { crash 1 of x with (recovers: true, loses: all) }  run Log as db on x  service A { needs db }'],
  ['a partition', 'node web[3]  node x[3]  faults F { partition }  run Log as db on x  service A { needs atleast(1, web), db }'],
  [
    'a partition that heals',
    'node web[3]  node x[3]  faults F { partition with (for: 1h) }  run Log as db on x  service A { needs atleast(1, web), db }',
  ],
  [
    'a partition that outlasts several goals',
    'node a  node b  faults F { partition with (for: 1h) }  service A { needs a, b  requires downtime <= 1min }  service B { needs A  requires downtime <= 1min }',
  ],
  ['a pause', 'node web[2]  faults F { pause 2 of web with (for: 5min) }  service A { needs atleast(1, web) }'],
  ['a relay', 'node web  node db  node router  link router -- web + db  faults F { crash 1 of router }  service A { needs web, db }'],
  ['both alternatives', twoRegions('faults F { outage 1 of [eu, us]  crash 2 of e + u }  service A { needs east or west }')],
  ['a slow failover', 'node x[3]  faults F { crash 1 of x }  run Log as db on x  service A { needs db  requires downtime <= 5s }'],
  [
    'a leader that is cut off',
    'node x[3]  faults F { partition with (for: 30s) }  run Log as db on x  service A { needs db  requires downtime <= 5s }',
  ],
  [
    'failovers in a row',
    twoRegions(
      'faults F { crash 1 of e  crash 1 of u }  dependencies of east { needs west }  service A { needs east  requires downtime <= 15s }',
    ),
  ],
  [
    'slow failovers in both alternatives',
    twoRegions('faults F { crash 1 of e  crash 1 of u }  service A { needs east or west  requires downtime <= 5s }'),
  ],
  [
    'a long repair',
    `node web ${reliable}  faults F { crash 1 of web }  service A { needs web  requires downtime <= 5min }  accept stops of A because "Cheap."`,
  ],
  [
    'failovers in the availability',
    `node x[3] ${reliable}  run Log(failover: 10min) as db on x  service A { needs db  requires availability >= 99.999% }`,
  ],
  [
    'a cycle that a fault model closes',
    'node d  node r[2]  faults F { crash 1 of nodes }  service Dns { needs d }  service Images { needs atleast(1, r), Dns }  dependencies of d { starts_after Images }  service Shop { needs Dns }',
  ],
  ['a cycle of needs', 'node a[2]  node b[2]  service A { needs atleast(1, a), B }  service B { needs atleast(1, b), A }'],
])('%s', (_, body) => {
  const { findings } = check(body);
  const own = findings.filter(({ code, service }) => service !== undefined || /^DS[12]/.test(code));
  expect(own.map((each) => `${each.severity} ${each.code}: ${told(each)} ${each.help ?? ''}`)).toMatchSnapshot();
  expect(own).toHaveLength(1);
});

test.each([
  [
    'an alternative during a failover',
    twoRegions('faults F { crash 1 of e + u }  service A { needs east or west  requires downtime <= 5s }'),
  ],
  [
    'a short repair',
    `node web ${reliable}  faults F { crash 1 of web }  service A { needs web  requires downtime <= 1h }  accept stops of A because "Cheap."`,
  ],
  ['a preferred service', 'node web[2]  node c  faults F { crash 1 of nodes }  service A { needs atleast(1, web)  prefers c }'],
  [
    'a partition of nodes that have everything',
    'node x[3]  faults F { partition }  run Log as db on x  service A { needs db, atleast(1, x) }',
  ],
  [
    'a goal that is met exactly',
    'node web (availability: 99.99%)  faults F { crash 1 of web }  service A { needs web  requires availability >= 99.99% }  accept stops of A because "Cheap."',
  ],
  [
    'the new words as names',
    'const needs = 1  zone service  node external[3] in service  node dependencies  faults prefers { crash needs of nodes }  service starts_after { needs atleast(needs, external) }',
  ],
])('%s leaves nothing to report', (_, body) => {
  const { said, verdicts } = check(body);
  expect(said).toEqual([]);
  expect([verdicts[0]?.availability?.holds ?? true, verdicts[0]?.downtime?.holds ?? true]).toEqual([true, true]);
});

test.each([
  ['node web[2]  service A { needs atleast(1, web)  requires availability >= 99% }', /failures of `web`, which has no `mtbf`/],
  ['external P  service A { needs P  requires availability >= 99% }', /outages of `P`, which has no `availability`/],
  [
    'node x[3] (availability: 99.9%)  run Log as db on x  service A { needs db  requires availability >= 99% }',
    /failovers after failures of `x`/,
  ],
  [
    `zone a, b  node w[2] in [a, b] ${reliable}  faults F { outage 1 of [a, b] }  service A { needs atleast(1, w)  requires availability >= 99% }`,
    /outages of `a` and `b`/,
  ],
  [
    `node w ${reliable}  node d ${reliable}  node r  link r -- w + d  service A { needs w, d  requires availability >= 99% }`,
    /failures of `r`/,
  ],
  ['node web[2]  service A { needs atleast(1, web)  requires downtime <= 1s }', /no `faults` block/],
  [
    twoRegions('faults F { crash 1 of e + u with (recovers: true, loses: all) }  service A { needs east or west }'),
    /whether `A` can stop under `F`/,
  ],
])('%s is not checked', (body, reason) => {
  const { open, verdicts } = check(body);
  expect(open.join('\n')).toMatch(reason);
  expect(verdicts[0]?.holds).toBe('undecided');
});

test('a protocol that states no requirements or pauses is not taken to be perfect', () => {
  const { open, verdicts } = checkText(`protocol Plain { }
    system S { node x[3] ${reliable}  faults F { crash 1 of x }  run Plain on x  service A { needs Plain  requires availability >= 99% } }`);
  expect(verdicts).toMatchObject([{ faultModels: [{ survives: 'undecided' }], availability: { holds: 'undecided' } }]);
  expect(open.join('\n')).toMatch(/no requirement of `Plain` says which members must be up.*failovers of `Plain`/s);
});

test('layers of alternatives are decided without writing them out', () => {
  const layers = Array.from({ length: 16 }, (_, at) =>
    ['A', 'B'].map(
      (side) => `node n${side}${at}  service ${side}${at} { needs n${side}${at}${at === 0 ? '' : `, A${at - 1} or B${at - 1}`} }`,
    ),
  );
  const survives = (count: number) =>
    check(`${layers.flat().join('\n')}  faults F { crash ${count} of nodes }  service Top { needs A15 or B15 }`).verdicts.at(-1)?.holds;
  expect([survives(1), survives(2)]).toEqual([true, false]);
});

test('with many zones, each round of the search narrows the bounds around the exact figure', () => {
  const racks = Array.from({ length: 10 }, (_, at) => `r${at}`);
  const { system } = check(`zone ${racks} (availability: 95%)  node a[10] in [${racks}]  node b[10] in [${racks}]
    service A { needs atleast(8, a), atleast(7, b) }`);
  const binomial = [1, 10, 45].reduce((sum, ways, down) => sum + ways * 0.05 ** down * 0.95 ** (10 - down), 0);
  const rounds: { low: number; high: number }[] = [];
  const last = new Unavailability(serviceGraphOf(system)).of(0, new Work(), (bounds) => rounds.push(bounds) < 0);
  expect(rounds.length).toBeGreaterThan(1);
  for (const { low, high } of [...rounds, last]) expect(low <= 1 - binomial + 1e-12 && 1 - binomial <= high + 1e-12).toBe(true);
  expect(last.high / last.low).toBeLessThan(1.002);
});

test('a fix for one service does not stop another', () => {
  const body = `zone a, b, c  node x[4] in [a, a, b, c]  faults F { outage 1 of [a, b, c] }
    service A { needs atleast(1, x[0] + x[1]) }`;
  const titles = (more: string) => check(`${body}  ${more}`).findings[0]?.fixes?.map(({ title }) => title) ?? [];
  expect(titles('')).toContain('Move `x[1]` from `a` to `b`');
  expect(titles('service B { needs atleast(1, x[1] + x[2]) }')).not.toContain('Move `x[1]` from `a` to `b`');
});

test('the table of failures has a column for each fault model that allows more than one failure', () => {
  const { code } = check(`node web[3]  node x[3]  run Log as db on x  service A { needs atleast(1, web), db }
    faults One { crash 1 of nodes }  faults Two { crash 2 of nodes }  faults Split { partition with (for: 10s) }  faults Lossy { loss 30% }`);
  const { columns, rows } = overviewsOf(code, {}, 1)[0]?.failures ?? {};
  expect(columns).toEqual(['any one node', '2 crashes', 'a partition', '30% message loss']);
  expect(rows?.map(({ cells }) => cells.map(({ text }) => text))).toEqual([
    ['pauses 10 s', 'down', 'pauses 10 s', 'not checked'],
    ['pauses 10 s', 'down (1 of 3 left)', 'pauses 10 s', 'not checked'],
  ]);
});

test('a router between the needs is a single point of failure', () => {
  const { code, system } = check(
    'node web[2]  node db[2]  node router  link router -- web + db  service A { needs atleast(1, web), atleast(1, db) }',
  );
  expect(whatIf(system, { nodes: [4] })[0]?.state).toBe('down');
  expect(overviewsOf(code, {}, 2)[0]?.cutSets.groups.map(({ text }) => text)).toEqual(['`router`', 'all of `web`', 'all of `db`']);
});

test('a fault that no requirement of a deployment covers leaves the service undecided', () => {
  const { open, verdicts, summary } = check('node x[3]  faults F { loss 30% }  run Log as db on x  service A { needs db }');
  expect(open.join('\n')).toMatch(/how `db` copes with message loss/);
  expect(verdicts[0]?.holds).toBe('undecided');
  expect(summary).not.toMatch(/A stays up/);
});

test('a large architecture gets every verdict at the effort of a keystroke', () => {
  const { verdicts, said, open } = checkText(largeArchitecture(200));
  // Three services need only plain nodes, so no effort could time them.
  expect([said, open]).toEqual([[], Array(3).fill(expect.stringContaining('how long a switch'))]);
  expect(verdicts.filter(({ holds }) => holds === true)).toHaveLength(197);
});

describe('quick fixes for a deployment', () => {
  const slow = `protocol Slow(timeout: Duration = 1s) {
  durable term = 0
  timer lease
  on start { set lease after timeout }
  on timeout lease { term += 1 }
  quorum Majority = majority(members)
  requires liveness available(Majority)
  requires safety timeout >= 4 * delay
  pauses "election" when one of members fails with (mean: timeout, p99: timeout)
}`;
  const fixesWith = (goal: string) =>
    checkText(`${slow}
system S {
  timing synchronous(delay: 500ms)
  node db[3]
  faults F { crash 1 of nodes }
  run Slow(timeout: 1s) on db
  service Api { needs Slow  requires downtime <= ${goal} }
}`).findings.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));

  test('are only offered if no service then misses a goal', () => {
    expect(fixesWith('1min').join()).toContain('`timeout`');
    expect(fixesWith('1500ms').join()).not.toContain('`timeout`');
  });
});

test('the start order respects the startup dependencies of node groups', () => {
  const { systems } = checkedFile(
    's.dsys',
    `system S {
      node app[3]  node vault[3]  external Kms (availability: 99.9%)
      service Secrets { needs majority(vault) }
      dependencies of vault { starts_after Kms }
      dependencies of app { starts_after Secrets }
      service Web { needs majority(app) }
    }`,
  );
  const graph = serviceGraphOf(systems[0]!.system!);
  const stages = startOrder(graph).map((stage) => stage.map((index) => graph.components[index]?.name));
  expect(stages).toEqual([['Kms'], ['vault'], ['Secrets'], ['app'], ['Web']]);
});
