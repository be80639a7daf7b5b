import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import picocolors from 'picocolors';
import { describe, expect, test } from 'vitest';
import { cellText, type SystemOverview } from '../../../../src/analysis/views/overview/system-overview.ts';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { otherProblems, shortLimits } from '../../../../src/output/report/overview-parts.ts';
import { overviewsText } from '../../../../src/output/report/overview-text.ts';
import { SourceLocator } from '../../../../src/output/report/sources.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import { systemOverview } from '../../../../src/pipeline/overview.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { readSection } from '../../../support/manual.ts';
import { someOf } from '../../../support/tries.ts';

const library = nodeLibrary(fileURLToPath(new URL('../../../../package.json', import.meta.url)));
const folder = new URL('../../../../examples/', import.meta.url);
const example = (name: string) => readFileSync(new URL(name, folder), 'utf8');
const uri = new URL('overview.dsys', folder).href;
const workspace = new Workspace({
  readText: (file) => (existsSync(new URL(file)) ? readFileSync(new URL(file), 'utf8') : undefined),
  library,
});

function reportOf(text: string) {
  workspace.setText(uri, text);
  return checkFile(workspace, uri);
}

function overviewsOf(text: string) {
  const report = reportOf(text);
  return report.systems.map((checked) => systemOverview(report, checked));
}

const overviewOf = (text: string) => overviewsOf(text)[0] as SystemOverview;
const cellsOf = ({ rows }: SystemOverview, id: string) => rows.find((row) => row.id === id)?.cells.map(cellText);
const messagesOf = (text: string) => reportOf(text).findings.flatMap(({ severity, message }) => (severity === 'error' ? [message] : []));

function linesOf(text: string, width: number) {
  const places = new SourceLocator({ textOf: () => text, pathOf: () => 'overview.dsys' } as never);
  const options = { style: picocolors.createColors(false), verbose: false, strict: false, width, places };
  return overviewsText(overviewsOf(text), options).split('\n');
}

const shop = example('checkout.dsys');
const brokenShop = shop.replace('etcd[3]   in [a, b, c]', 'etcd[3]   in [a, a, b]');
const raft = (body: string) => `import Raft from "dsys/consensus/raft"
system S { timing partially_synchronous(delay: 10ms, gst: 0s)
${body} }`;

describe('the overview of a system', () => {
  test('leads with the service that stops, its cause, and a fix that works', () => {
    const overview = overviewOf(brokenShop);
    const { headline, columns } = overview;
    expect(headline).toMatchObject({
      verdict: 'breaks',
      text: '`Checkout` stops if zone `a` fails',
      row: 'service:Checkout',
      column: 'zone:a',
    });
    expect(columns.map(({ id }) => id)).toEqual(['zone:a', 'zone:b', 'zone:c', 'node']);
    expect(columns[0]?.failure).toMatchObject({ zones: ['a'], crashed: [], faultModel: 'ZoneLoss' });
    expect(['service:Checkout', 'deployment:db', 'deployment:Etcd'].map((id) => cellsOf(overview, id)?.[0])).toEqual([
      'down',
      'down (needs `etcd`)',
      'down (1 of 3 left), loses writes',
    ]);
    expect(overview.downtime[0]?.causes[0]?.text).toBe('outages of zone `a`');
    const edits = (headline.fix?.edits ?? []).toSorted((a, b) => b.span.start - a.span.start);
    const fixed = edits.reduce((text, { span, text: put }) => text.slice(0, span.start) + put + text.slice(span.end), brokenShop);
    expect(overviewOf(fixed).headline.verdict).toBe('holds');
  });

  test('names what a budget covers, and leads with a single point of failure outside it', () => {
    const { headline, others } = overviewOf(
      raft('node r[3]  node lb  faults F { crash 1 of r }  run Raft on r  service Api { needs Raft, lb }'),
    );
    expect(headline).toMatchObject({ verdict: 'at-risk', text: '`Api` stops if `lb` fails', column: 'other-node' });
    expect(others.map(({ text }) => text)).toContainEqual(expect.stringContaining('`S` survives 1 crash in `r`'));
  });

  test('leads with an accepted stop, and does not say that its system survives', () => {
    const { headline, others } = overviewOf(
      raft(`zone a, b, c  node r[3] in [a, b, c]  node web in a  faults F { outage 1 of [a, b, c] }  run Raft on r
        service Status { needs Raft }  service Pay { needs web }  accept stops of Pay because "later"`),
    );
    expect(headline).toMatchObject({ verdict: 'accepted', text: '`Pay` stops if zone `a` fails' });
    expect(others.map(({ text }) => text).join()).toMatch(/In `S`, `Raft` survives/);
  });

  test('marks the cell or the row that misses a goal, and puts an optional service last', () => {
    const body = 'node r[3] (mtbf: 30d, mttr: 1d)  faults F { crash 1 of r }  run Raft on r';
    const slow = overviewOf(raft(`${body}  service Api { needs Raft  requires downtime <= 1ms }`));
    expect(slow.rows[0]?.cells[0]).toMatchObject({ status: 'stops', text: expect.stringContaining('over the goal') });
    const { headline, rows } = overviewOf(
      raft(`${body}  service Extra { needs r[0] }  service Api { needs Raft  prefers Extra  requires availability >= 99.999% }`),
    );
    expect([headline.row, rows[0]?.problem]).toEqual(['service:Api', 'see DS3903']);
  });

  test('marks an accepted problem, and never calls it fine', () => {
    expect(new Set(cellsOf(overviewOf(shop), 'deployment:carts'))).toEqual(new Set(['loses writes (accepted)']));
    expect(new Set(cellsOf(overviewOf(shop.replace(/ {2}accept .*/, '')), 'deployment:carts'))).toEqual(new Set(['loses writes']));
  });

  test('covers every deployment, the worst first, and a single row says the same', () => {
    const text = raft(`zone a, b, c  node good[3] in [a, b, c]  node bad[3] in [a, a, b]  faults F { outage 1 of [a, b, c] }
      run Raft as first on good  run Raft as second on bad`);
    const { rows } = overviewOf(text);
    expect(rows.map(({ id }) => id)).toEqual(['deployment:second', 'deployment:first']);
    expect(rows[0]?.cells.map(({ outcomes }) => outcomes.includes('stops'))).toEqual([true, false, false, false]);
  });

  test('has a column for Byzantine nodes, with the nodes that break the ledger', () => {
    const { columns, rows } = overviewsOf(example('pbft-too-few.dsys')).find(({ system }) => system === 'LedgerOfThree') as SystemOverview;
    const at = columns.findIndex(({ title }) => title === '1 Byzantine node');
    expect(rows[0]?.cells[at]).toMatchObject({ status: 'unsafe', isAccepted: true, failure: { byzantine: [expect.any(String)] } });
  });

  test('says "not checked" for a fault that no requirement covers, and marks a failure that no fault model allows', () => {
    const overview = overviewOf(raft('node r[3]  faults F { duplicate 10% }  run Raft on r'));
    expect(overview.columns.map(({ faultModels }) => faultModels)).toEqual([['F'], []]);
    expect(cellsOf(overview, 'deployment:Raft')?.[0]).toBe('not checked');
  });

  test('counts a short partition as a pause, and a long one as a stop', () => {
    const cellUnder = (heals: string) =>
      overviewOf(raft(`node r[4]  faults F { partition with (for: ${heals}) }  run Raft on r`)).rows[0]?.cells[0];
    expect(cellUnder('20s')).toMatchObject({ status: 'pauses', pause: 20e9 });
    expect(cellUnder('1h')).toMatchObject({ status: 'stops', failure: { sides: [expect.any(Array), expect.any(Array)] } });
  });

  test('leads with the error if the system has a mistake', () => {
    expect(overviewOf('system S { node a[3]  run Nothing on a }')).toMatchObject({ headline: { verdict: 'breaks' }, rows: [] });
  });

  test.each(someOf(readdirSync(folder).filter((name) => name.endsWith('.dsys'))))('agrees with the findings of %s', (name) => {
    const report = reportOf(example(name));
    for (const checked of report.systems) {
      const { headline, rows, columns } = systemOverview(report, checked, { mostDowntimes: 0 });
      const planned = (row: (typeof rows)[number]) => row.cells.filter((_, at) => columns[at]?.faultModels.length);
      const open = rows.flatMap(planned).filter(({ status, isAccepted }) => (status === 'stops' || status === 'unsafe') && !isAccepted);
      if (headline.verdict === 'holds') expect(open).toEqual([]);
      for (const { deployment, outcomes, faultModel } of checked.findings) {
        const own = rows.filter((row) => row.name === deployment).flatMap(planned);
        if (outcomes && faultModel && own.length > 0)
          expect(own.flatMap((cell) => cell.outcomes)).toEqual(expect.arrayContaining([...outcomes]));
      }
    }
  });
});

test.each([
  ['Shop', shop, 40],
  ['the broken Shop', brokenShop, 40],
  ['the etcd template', example('etcd-cluster.dsys'), 20],
])('the text for %s fits one screen', (_, text, most) => {
  for (const width of [100, 120]) {
    const lines = linesOf(text, width);
    expect(lines.filter((line) => line.length > width)).toEqual([]);
    // The command adds up to two lines, and the text ends with a line break.
    expect(lines.length + 1).toBeLessThanOrEqual(most);
  }
});

describe('findings about products', () => {
  const product = (name: string, body: string) => `import ${name} from "dsys/products"\nsystem S { ${body} }`;

  test("use Ceph's words, which also fit one monitor", () => {
    const text = product('Ceph', 'node mon  node o[3]  faults F { crash 1 of mon  crash 1 of o }  run Ceph on osd: o, monitor: mon');
    expect(messagesOf(text)).toEqual([
      expect.stringContaining('no majority of the monitors (1 in all) is available, so no client can connect'),
    ]);
  });

  test('offer awareness to Elasticsearch when zones recover', () => {
    const nodes = 'zone a, b, c  node d[6] in [a, b, c]  node m[3] in [a, b, c]';
    const text = product(
      'Elasticsearch',
      `${nodes}  faults F { outage 1 of [a, b, c] with (recovers: true) }  run Elasticsearch on data: d, master: m`,
    );
    workspace.setText(uri, text);
    const fixes = checkFile(workspace, uri, { effort: 20 }).findings.flatMap(({ fixes = [] }) => fixes);
    expect(fixes.map(({ title }) => title)).toContainEqual(expect.stringContaining('Set `awareness` to true'));
  });

  test('know that a copy which never fails is up to date', () => {
    const under = (crashing: string) =>
      messagesOf(
        product(
          'OpenSearch',
          `zone a, b, c  node d[4] in [a, b]  node m[3] in [a, b, c]  faults F { crash 3 of {${crashing}, m[0]} }
          run OpenSearch(awareness: true) on data: d, cluster_manager: m  requires downtime(OpenSearch) <= 2min`,
        ),
      );
    expect(under('d[0], d[2]')).toEqual([]);
    expect(under('d[0], d[1]')).toContainEqual(expect.stringContaining('can lose writes'));
  });

  test('say that HDFS has too few nodes for its copies', () => {
    const text = product('HDFS', 'node nn  node d[3]  run HDFS(replication: 5) on namenode: nn, datanode: d');
    expect(messagesOf(text)).toEqual([]);
    expect(overviewOf(text).notChecked.map((gap) => gap.text)).toContainEqual(
      expect.stringContaining('larger than the number of DataNodes'),
    );
  });
});

test('an external service whose outage exceeds the downtime goal misses it, unless there is an alternative', () => {
  const system = (needs: string, mttr: string) =>
    overviewOf(`system S { node web[3]  faults F { crash 1 of web }
      external P (mtbf: 365d, mttr: ${mttr})  external Q (mtbf: 365d, mttr: ${mttr})
      service Api { needs atleast(1, web), ${needs}  requires downtime <= 1min } }`);
  const slow = system('P', '2h');
  expect(slow.headline.code).toBe('DS3904');
  expect(slow.others).toContainEqual(
    expect.objectContaining({ verdict: 'at-risk', text: expect.stringContaining('Api stops for 2 h if `P` fails') }),
  );
  expect(cellsOf(slow, 'external:P')).toEqual(['up']);
  expect(system('P', '30s').others[0]?.text).toBe('`Api` goes down with `P`, for 30 s a year');
  expect(system('atleast(1, [P, Q])', '2h').others).toEqual([]);
});

test.each([
  ['downtime-externals', 'needs Raft, P  requires downtime <= 1min'],
  ['downtime-switch', 'needs atleast(1, r)  requires downtime <= 1min'],
  ['availability-inputs', 'needs Raft  requires availability >= 99%'],
])('a service gets no tick while `%s` leaves its goal open, even if that is accepted', (gap, service) => {
  const verdictOf = (more: string) =>
    overviewOf(raft(`node r[3]  faults F { crash 1 of r }  run Raft on r  external P  service Api { ${service} }  ${more}`)).headline
      .verdict;
  expect([verdictOf(''), verdictOf(`accept unchecked "${gap}" because "we know"`)]).toEqual(['not-checked', 'accepted']);
});

describe('a service whose need is unsafe', () => {
  const ledger = (service: string, size = 6) => `import Pbft from "dsys/consensus/pbft"
system Ledger {
  timing partially_synchronous(delay: 10ms)
  zone a, b, c
  node v[${size}] in [a, b, c]
  faults Rogue { byzantine 1 zone of [a, b, c] }
  run Pbft as chain on v
  ${service}
}`;
  const lastCell = (text: string) => cellsOf(overviewOf(text), 'service:Pay')?.at(-1);

  test('shows the outcome, and whether it is accepted', () => {
    const pay = 'service Pay { needs chain }';
    expect(lastCell(ledger(pay))).toBe('pauses 1.1 s, split brain');
    expect(lastCell(ledger(pay, 4))).toBe('down, split brain');
    expect(lastCell(ledger(`${pay}\n  accept split_brain of chain because "test"`))).toBe('pauses 1.1 s, split brain (accepted)');
    expect(lastCell(ledger('service Pay { needs atleast(1, v)  prefers chain }'))).not.toContain('split brain');
  });

  test('gets advice on zones if one zone holds too many Byzantine members', () => {
    expect(overviewOf(ledger('', 4)).headline.help).toMatch(/^Spread the nodes evenly over at least 4 independent zones/);
  });
});

describe('outages that no fault model covers', () => {
  const api = (externals: string, needs: string) =>
    `system S { node web[3]  faults F { crash 1 of web }  ${externals}  service Api { needs atleast(1, web)${needs} } }`;
  const two = 'external P (availability: 99.9%)  external Q (availability: 99.9%)';

  test('a needed external service is named with its yearly downtime, and causes no error', () => {
    const text = api('external P (availability: 50%)', ', P');
    const { headline, others } = overviewOf(text);
    expect(headline).toMatchObject({ verdict: 'at-risk', row: 'service:Api' });
    expect(others[0]).toMatchObject({ verdict: 'at-risk', text: '`Api` goes down with `P`, for 182 d 12 h a year', row: 'external:P' });
    expect(others[1]?.text).toBe('Api stays up under `F`, but goes down with `P`');
    expect(messagesOf(text)).toEqual([]);
  });

  test('a needed external service can be accepted, and the summary of a check agrees', () => {
    const text = (line: string, needs = ', P') => api(`external P (availability: 99.9%)  ${line}`, needs);
    const said = (source: string) => {
      const report = reportOf(source);
      return summaryOf(report, { scenarios: 'skipped' }).flatMap(({ kind, text }) => (kind === 'assumed' ? [] : [`${kind}: ${text}`]));
    };
    const claim = 'holds: Api stays up under `F`, but goes down with `P`';
    const line = 'accept stops of P because "their SLA is enough"';
    expect(said(text(''))).toEqual([claim]);
    expect(overviewOf(text('')).others[0]?.help).toContain('`accept stops of P because');
    expect(said(text(line))).toEqual([claim, expect.stringMatching(/^accepted: an outage of `P` stops `Api`.*their SLA is enough/)]);
    expect(overviewOf(text(line)).others[0]).toMatchObject({ verdict: 'accepted', row: 'external:P', help: null });
    expect(reportOf(text(line)).findings).toEqual([]);
    for (const other of [line.replace('of P', 'of Api'), line.replace('of P', 'of P under F')]) {
      expect(overviewOf(text(other)).others[0]?.verdict).toBe('at-risk');
      expect(reportOf(text(other)).findings).toMatchObject([
        { code: 'DS2091', help: expect.stringContaining('`accept stops of P because') },
      ]);
    }
    expect(reportOf(text(line, '  prefers P')).findings).toMatchObject([{ message: expect.stringContaining("isn't needed") }]);
  });

  test('redundant and preferred external services leave it green, and are labeled', () => {
    const [redundant, preferred] = [api(two, ', P or Q'), api(two, '  prefers P, Q')];
    expect([redundant, preferred].map((text) => overviewOf(text).headline.verdict)).toEqual(['holds', 'holds']);
    expect(linesOf(redundant, 100).join()).toContain('P (alternative)');
    expect(linesOf(api(two, ', P, Q'), 100).join()).not.toContain('(alternative)');
  });

  test('alternatives that are often down together are not green', () => {
    const { headline } = overviewOf(api(two.replaceAll('99.9%', '50%'), ', P or Q'));
    expect(headline).toMatchObject({ verdict: 'at-risk', text: expect.stringContaining('`Api` is down at least 91 d') });
  });

  test('a zone that holds a quorum is not green because the fault models leave it out', () => {
    const headline = (zones: string, budget: string) =>
      overviewOf(raft(`zone a, b, c  node r[3] in [${zones}]  faults F { ${budget} }  run Raft on r  service Api { needs Raft }`)).headline;
    for (const budget of ['crash 1 of r', 'outage 1 of [b, c]'])
      expect(headline('a, a, b', budget).text).toBe('`Api` stops if zone `a` fails, which no fault model covers');
    expect(headline('a, b, c', 'crash 1 of r').verdict).toBe('holds');
  });

  test('without a fault model, the single point of failure is named', () => {
    expect(overviewOf('system S { node web  service Api { needs web } }').headline.text).toBe('`Api` stops if `web` fails');
  });
});

test('a further headline has its cause, and no fix that leaves Byzantine members able to split the system', () => {
  const text = `import Pbft from "dsys/consensus/pbft"
system L { timing partially_synchronous(delay: 10ms)  node v[4]  faults F { byzantine 2 of v }
  run Pbft(f: 1) on v  service Pay { needs Pbft } }`;
  const stop = overviewOf(text).others.find((each) => each.text.startsWith('`Pay` can stop'));
  expect(stop?.fix?.edits.map((edit) => edit.text)).toEqual(['7', '2']);
  expect(linesOf(text, 200).join('\n')).toMatch(/✗ `Pay` can stop.*\n {2}Why: `Pay` needs `Pbft`/);
});

test('asynchronous Postgres loses writes with a server or with the quorum of etcd, but not with one etcd member', () => {
  const cells = (zones: string) =>
    cellsOf(
      overviewOf(`import Etcd, Postgres from "dsys/products"
system P { zone a, b, c  node pg[2] in [a, b]  node etcd[3] in [${zones}]  faults Z { outage 1 of [a, b, c] }
  run Etcd on etcd  run Postgres as db on postgres: pg, etcd: etcd }`),
      'deployment:db',
    )?.map((text) => text.includes('loses writes'));
  expect(cells('a, b, c')).toEqual([true, true, false, true]);
  expect(cells('a, c, c')).toEqual([true, true, true, true]);
});

test('warnings that only the overview has are not counted among the problems of `dsys check`', () => {
  const services = [0, 1, 2, 3, 4].map((at) => `service S${at} { needs x[${at}] }`).join('  ');
  const text = `system H { node x[5]  faults F { crash 1 of x }  ${services}  external P (availability: 99%)  service T { needs P } }`;
  expect(messagesOf(text)).toHaveLength(5);
  expect(otherProblems(overviewOf(text), shortLimits).notes).toEqual([
    '`dsys check` shows 1 more problem.',
    '`dsys analyze --verbose` shows 1 more warning.',
  ]);
});

test('docs/guides/services.md quotes the real output, and its fix works', () => {
  const page = readSection('guides/services', 'Set a goal');
  const [claim, causes, missed, ...rest] = [...page.matchAll(/^```text\n(.*?)\n```/gms)].map(([, text]) => text);
  expect(rest).toEqual([]);
  const text = example('checkout.dsys');
  expect(summaryOf(reportOf(text), { scenarios: 'run' }).map((each) => `${each.briefText ?? each.text}.`)).toContain(claim);
  expect(linesOf(text, 100).join('\n')).toContain(causes);
  const tight = text.replace('downtime <= 1min', 'downtime <= 30s');
  expect(messagesOf(tight)).toEqual([missed]);
  const fixed = tight.replace('Postgres(', `Postgres(${/`(ttl: .*?)`/.exec(page)?.[1]}, `);
  expect(messagesOf(fixed)).toEqual([]);
  const [, seconds] = /down for ([\d.]+)s/.exec(messagesOf(fixed.replace('downtime <= 30s', 'downtime <= 25s')).join()) ?? [];
  expect(page).toContain(`now takes up to ${Math.ceil(Number(seconds))} s`);
});

test('a cause with two sentences keeps the full stop between them', () => {
  const { headline } = overviewOf(`import Kafka from "dsys/products"
system S {
  zone a, b, c
  node broker[3] in [a, b, c]
  faults Power { outage 1 of [a, b, c] }
  run Kafka(replication_factor: 2, min_insync_replicas: 2) on broker
}`);
  expect(headline.cause).toMatch(/are available\. .*This /);
});

describe('a system with recovery goals', () => {
  const text = example('disaster-recovery.dsys').replace('rto: 30min, rpo: 1min', 'rto: 30min, rpo: 1s').replace('rto: 4h', 'rto: 1h');

  test('says "no goal" where nobody has accepted anything', () => {
    const cells = overviewOf(text).rows.flatMap((row) => row.cells.map(cellText));
    expect(cells.filter((cell) => cell.endsWith('(accepted)'))).toEqual([]);
    expect(cells.some((cell) => cell.endsWith('(no goal)'))).toBe(true);
  });

  test('never hides a missed goal behind another column', () => {
    const lines = linesOf(text, 80).join('\n');
    expect(lines).not.toMatch(/No worse than these:.*(BadMigration|RegionLoss)/);
    expect(lines).toMatch(/Checkout .*down for 2 h/);
  });
});

test('what runs over a layer that stops, or needs that, is not called up', () => {
  const { rows } = overviewOf(`import GossipSub from "dsys/broadcast/gossipsub"
import PeerDiscovery from "dsys/dht/discovery"
system Chat {
  node boot
  node phone[9]
  faults BootDown { crash 1 of boot }
  run PeerDiscovery(boot: boot, target: 3) as peers on nodes
  run GossipSub as chat over peers on phone
  service Room { needs chat }
}`);
  const statuses = Object.fromEntries(rows.map(({ name, cells }) => [name, cells[0]!.status]));
  expect(statuses).toEqual({ peers: 'stops', chat: 'not-checked', Room: 'not-checked' });
});
