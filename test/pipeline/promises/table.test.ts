/* The cells of the table of promises, and the first screen that shows them. */
import { expect, test } from 'vitest';
import { addReasons, listShownRows } from '../../../src/analysis/views/overview/promise-words.ts';
import { addWaysOut } from '../../../src/output/report/gap-advice.ts';
import { screenLines } from '../../../src/output/report/system-lines.ts';
import { buildFirstScreen } from '../../../src/pipeline/promises/first-screen.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { judge } from '../../support/promises.ts';
import { shopWith } from '../../support/tabled-systems.ts';

async function tabulate(text: string, command?: 'test') {
  const { report } = await judge(text, command);
  const statements = addWaysOut(summaryOf(report, { scenarios: 'apart' }));
  const screen = buildFirstScreen(report, report.systems[0]!, statements)!;
  expect(screen, report.findings.map(({ message }) => message).join('\n')).not.toBeNull();
  const promises = addReasons(screen, statements);
  /** The marks under each fault model. */
  const marks = (subject: string, kind = 'runs') =>
    screen.table.rows.find((row) => row.subject === subject && row.kind === kind)?.cells.map((cell) => cell?.mark ?? null);
  const codes = report.findings.flatMap(({ code, severity }) => (severity === 'error' || severity === 'warning' ? code : []));
  return { screen, promises, statements, marks, codes };
}

test('the first screen has a headline, who can halt or fork it, the table and the reasons', async () => {
  const lines = `node validator[4] in [a, b, c, d]  zone d  run CometBFT as chain on validator
    node vault  service Payouts { needs chain, vault }`;
  const text = shopWith(lines, 'import CometBFT from "dsys/products"').replace('crash 1 of nodes', 'crash 1 of nodes \\ vault');
  const { screen, statements } = await tabulate(text);
  const shown = screenLines(screen, statements, [], { system: 'Store', path: null, isAlone: true });
  expect(shown.map((line) => line.text).join('\n')).toMatchInlineSnapshot(`
    "? \`Store\`: nothing breaks, but 1 promise is open.

        2 of 4 members or zones can halt or fork \`chain\` (\`a\` and \`b\`).
        \`vault\` alone stops \`Payouts\`, and no fault model lets it fail.

                             Machine  Zone
        db0 to db2 are safe  ✓        ✓
          run                ✓        ✓     pauses 2 s
        chain is safe        ✓        ✓
          runs               ✓        ✓     pauses 5.1 s
        Shop runs            ✓        ✓     pauses 2 s
        Payouts runs         ✓        ?1    pauses 5.1 s

        ?1 Not checked: what a zone outage does to \`vault\`, whose nodes count as staying up because they aren't placed in a specific zone.
           To check it, add \`in [ZONE, …]\` to their \`node\` lines. To accept it, add \`accept unchecked "unplaced-nodes: vault" because "…"\`.
    "
  `);
});

test('a small system has no table', async () => {
  const { report } = await judge(shopWith().replace('faults Zone { outage any zone }', ''));
  expect(buildFirstScreen(report, report.systems[0]!, [])).toBeNull();
});

test('only subjects with equal cells share a row', async () => {
  const { promises } = await tabulate(shopWith().replace('middle[3] in [a, b, c]', 'middle[3] in [a, a, c]'));
  expect(listShownRows(promises).flatMap(({ name }) => name || [])).toEqual(['db0 and db2', 'db1', 'Shop']);
});

test('a known stop that is too long breaks what stops with it', async () => {
  const lines = 'node validator[4]  run Jolteon(patience: 10min) as chain on validator  service Pay { needs chain }';
  const { marks, codes } = await tabulate(shopWith(lines, 'import Jolteon from "dsys/consensus/jolteon"'));
  expect(codes).toContain('DS3014');
  expect([marks('chain')![0], marks('Pay')![0], marks('Shop')![0]]).toEqual(['breaks', 'breaks', 'holds']);
});

test('a relay that alters messages breaks safety only under its fault model', async () => {
  const lines = 'node hub[3] in [a, b, c]  link hub -- web + left + middle + right  faults Hacked { byzantine 1 of hub }';
  const { marks, codes } = await tabulate(shopWith(`${lines}  run Raft on web`, 'import Raft from "dsys/consensus/raft"'));
  expect(codes).toContain('DS3304');
  expect(marks('Raft', 'safe')).toEqual(['holds', 'holds', 'breaks']);
  expect(marks('Shop', 'safe')?.[2]).not.toBe('holds');
});

const slow = `protocol Slow {
  quorum Enough = majority(members)
  requires liveness available(Enough)
  pauses "election" when one of members fails with (mean: 5min, p99: 5min)
}`;

test('a failover of over a minute breaks the promise to run, unless a goal allows it', async () => {
  const without = await tabulate(shopWith('run Slow on web', slow));
  expect(without.codes).toContain('DS3902');
  expect(without.marks('Slow')).toEqual(['breaks', 'breaks']);
  const allowed = await tabulate(shopWith('run Slow on web  service Mail { needs Slow  requires downtime <= 10min }', slow));
  expect(allowed.marks('Mail', 'downtime')).toEqual(['holds', 'holds']);
});

test('a deployment stops with its need, also once that stop is accepted', async () => {
  const lines = 'node dns[2] in a  service Names { needs atleast(1, dns) }  dependencies of db0 { needs Names }';
  const before = await tabulate(shopWith(lines));
  expect([before.marks('Names')![1], before.marks('db0')![1], before.marks('db1')![1]]).toEqual(['breaks', 'breaks', 'holds']);
  const after = await tabulate(shopWith(`${lines}  accept stops of Names because "Rare."`));
  expect([after.marks('Names')![1], after.marks('db0')![1]]).toEqual(['withdrawn', 'breaks']);
});

test('a caller is open with its callee, and is promised nothing if that stops', async () => {
  const text = shopWith(
    'node app in c  workload users on app { call db0.Put(key: uniform_key(10), value: unique) with (rate: 1/s, timeout: 1s, retries: 3) }',
  );
  const listMarks = async (nodes: string) => (await tabulate(text.replace('left[3] in [a, b, c]', nodes))).marks('users', 'served');
  expect(await listMarks('left[3]')).toEqual(['holds', 'open']);
  expect(await listMarks('left[3] in a')).toEqual(['holds', null]);
});

const hub = `node hub in a (forwards: true)  node app in c  link hub -- app  link mesh(web + left + middle + right + hub)`;
const shoppers = 'workload users on app { call Shop with (rate: 1/s, timeout: 1s) }';

test('the outage of a caller of a service is in its own row', async () => {
  const { marks } = await tabulate(shopWith(`${hub}  ${shoppers}`));
  expect([marks('users', 'served'), marks('traffic', 'served')]).toEqual([['breaks', 'breaks'], undefined]);
});

test('a caller without a link is broken, not accepted', async () => {
  const { marks, codes } = await tabulate(shopWith(`${hub.replace('link hub -- app', '')}  ${shoppers}`));
  expect(codes).toContain('DS2101');
  expect(marks('users', 'served')).toEqual(['breaks', 'breaks']);
});

test('traffic that loses its route has no ✓', async () => {
  const { marks } = await tabulate(shopWith(`${hub}  traffic app -> web with (rate: 1Mbps)`));
  expect(marks('Store')).toEqual(['breaks', 'breaks']);
  expect(marks('traffic', 'served') ?? []).not.toContain('holds');
});

test('a goal for load has no ✓ under the faults that stop its service', async () => {
  const lines = `node api[3] in [a, b, c] (capacity: 500/s)  node vault[2] in a
    service Pay { needs serving(api), atleast(1, vault)  requires utilization <= 80% }
    workload payers { call Pay with (rate: 100/s) }`;
  const { marks } = await tabulate(shopWith(lines));
  expect([marks('Pay'), marks('Pay', 'load')]).toEqual([
    ['holds', 'breaks'],
    ['holds', null],
  ]);
});

const managed = (attributes: string) =>
  shopWith(
    `node sql[2] in [a, b]  node api[2] in [a, b] ${attributes}  link sql -- api  link mesh(web + left + middle + right + api)
    run RDS(multi_az: true) as index on sql  service Find { needs atleast(1, api), index  requires downtime <= 10min }`,
    'import RDS from "dsys/products"',
  );

test("members that can't reach each other break their deployment, and what needs it", async () => {
  const { marks, codes } = await tabulate(managed('(forwards: false)'));
  expect(codes).toContain('DS2102');
  expect([marks('index'), marks('Find')].flat()).toEqual(['breaks', 'breaks', 'breaks', 'breaks']);
});

test('a doubt about a need leaves no ✓ on its service, nor on the downtime of that', async () => {
  const { marks, codes } = await tabulate(managed(''));
  expect(codes).toContain('DS3303');
  expect([marks('index')![0], marks('Find')![0], marks('Find', 'downtime')![0]]).toEqual(['open', 'open', 'open']);
});

test('a deployment on nodes without a zone is open under zone outages', async () => {
  const { marks } = await tabulate(shopWith().replace('left[3] in [a, b, c]', 'left[3]'));
  expect([marks('db0'), marks('db1')]).toEqual([
    ['holds', 'open'],
    ['holds', 'holds'],
  ]);
});

test('a long partition that is within its goal breaks nothing, but is no ✓ for running', async () => {
  const text = shopWith('faults Split { partition with (for: 5min) }');
  expect((await tabulate(text)).marks('Shop')![2]).toBe('breaks');
  const { marks, screen } = await tabulate(text.replace('db1, db2 }', 'db1, db2  requires downtime <= 10min }'));
  expect([marks('Shop')![2], marks('Shop', 'downtime')![2]]).toEqual(['at-risk', 'holds']);
  expect(screen.table.rows.flatMap(({ cells }) => cells)).not.toContainEqual({ mark: 'breaks' });
});

test('a risk that nobody has accepted is no ✓', async () => {
  const lines = 'node pg[2] in [a, b]  run Postgres as sql on postgres: pg, etcd: left';
  const { marks } = await tabulate(shopWith(lines, 'import Postgres from "dsys/products"'));
  expect(marks('sql', 'safe')).not.toContain('holds');
});

test('a run that breaks a promise marks its cell, and leaves no ✓ on what shares its needs', async () => {
  const lying = `protocol Lying {
    requires liveness available(majority(members)) because "its author thinks so"
    pauses never
    operation Put(key: Int)
    message Ask(call_of: Call)
    message Done(call_of: Call)
    on op: Put { send Ask(op) to members.last }
    on m: Ask from p { send Done(m.call_of) to p }
    on m: Done { reply to m.call_of }
  }`;
  const services = ['A', 'B', 'C'].map((name) => `service ${name} { needs Lying }`).join('  ');
  const text = `${lying}
    system S { node peer[3]  faults One { crash 1 of peer }  faults None { crash 0 of peer }  run Lying on peer  ${services} }`;
  expect((await tabulate(text)).marks('A')).toEqual(['holds', 'holds']);
  const { marks, codes, promises } = await tabulate(text, 'test');
  expect(codes).toContain('DS5040');
  expect([marks('Lying')![0], marks('A')![0], marks('C')![0]]).toEqual(['open', 'breaks', 'open']);
  expect(promises.reasons).toHaveLength(1);
});
