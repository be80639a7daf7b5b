import { expect, test } from 'vitest';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { checkedFile } from '../../support/library.ts';
import { told } from '../../support/told.ts';
import { replayOf } from './runs.ts';

const fileOf = (body: string) => `import Etcd from "dsys/products"\nsystem H {\n${body}\n}`;

function check(body: string) {
  const report = checkedFile('services.dsys', fileOf(body));
  const summary = summaryOf(report, { scenarios: 'run' }).map(({ text }) => text);
  return { findings: report.findings, summary: summary.join('\n'), verdict: report.systems[0]?.services.find(({ name }) => name === 'S') };
}

const parts = 'node a[3]  node b  service P { needs a }  service Q { needs b }  run Etcd as db on a';

test.each([
  ['needs atleast(2, [P, Q, P])', '`P`'],
  ['needs majority([db, Etcd, Q])', 'Item 2 of this list'],
  ['needs atleast(2, [P, b, b])', '`b`'],
  ['needs atleast(2, [a[0], a[0], b, b])', '`a[0]`'],
  ['needs atleast(2, [b, b])', '`b`'],
  ['needs a[2] + majority([a, b, a])', 'Item 3 of this list'],
  ['needs P  starts_after atleast(2, [P or Q, P or Q])', 'Item 2 of this list'],
])('an item that is listed twice is an error, and nothing is claimed: %s', (line, item) => {
  const { findings, verdict } = check(`${parts}  service S { ${line} }`);
  expect(findings.filter(({ code }) => code === 'DS1270')).toMatchObject([
    { severity: 'error', message: expect.stringContaining(`${item} is listed twice`) },
  ]);
  expect(verdict).toBeUndefined();
});

test.each(['a * a[0]', 'a[0] + b + a[0]', 'P and Q and P', 'atleast(2, [a, a[0], b])'])('`needs %s` counts nothing twice', (need) => {
  expect(check(`${parts}  service S { needs ${need} }`).findings.map(({ code }) => code)).not.toContain('DS1270');
});

test('a system does not "survive" a long partition that stops its service', () => {
  const { summary } = check(
    'node a[3]  node b  faults F { partition with (for: 10min) }  run Etcd on a  service S { needs b, Etcd }  accept stops of S because "Rare."',
  );
  expect(summary).toMatch(/^In `H`, `Etcd` survives a partition that heals within 10min/);
});

test('`dependencies of` a single node says what to write instead', () => {
  const { findings } = check('node x[2]  node y  dependencies of x[0] { needs y }  service S { needs atleast(1, x) }');
  const errors = findings.filter(({ severity }) => severity === 'error');
  expect(errors).toMatchObject([{ code: 'DS1296', help: expect.stringContaining('Write `x`') }]);
});

test.each([
  ['(mtbf: 90d, mttr: 1h)', '', false],
  ['(availability: 99.9%)', '', 'undecided'],
  [
    '(availability: 99.9%)  accept stops of P because "It is rare."',
    '. It recovers within its goal of 1min (except from outages of `P`)',
    true,
  ],
  ['(mtbf: 90d, mttr: 10s)', '. It recovers within its goal of 1min', true],
])('the claim about a downtime goal accounts for `external P %s`', (rates, goal, holds) => {
  const { verdict } = check(`node w[2]  external P ${rates}  faults F { crash 1 of w }
    service S { needs failover(w, after: 5s), P  requires downtime <= 1min }`);
  expect(verdict?.claim).toBe(`S stays up under \`F\`, but goes down with \`P\`${goal}`);
  expect(verdict?.downtime?.holds).toBe(holds);
});

test.each([
  ['dns[0]', false],
  ['atleast(1, dns)', true],
])('a deployment that needs %s is said to survive only if that does', (item, survives) => {
  const { summary } = check(`node e[3]  node dns[2]  faults F { crash 1 of nodes }  run Etcd on e  dependencies of Etcd { needs ${item} }`);
  expect(/`H` survives 1 crash/.test(summary), summary).toBe(survives);
});

test('a goal that relies on repairs says so', () => {
  const { summary } = check(`node w (mtbf: 30d, mttr: 1min)  faults F { crash 1 of w }  accept stops of S because "Brief."
    service S { needs w  requires downtime <= 5min }`);
  expect(summary).toMatch(/repaired within its `for` or `mttr`\n.*no further failure prolongs an outage/);
});

test("a failover that the needs of a member's group cause counts against the downtime goal", () => {
  const goalUnder = (faults: string) =>
    check(`node e[2]  node last  node disk  node other  faults F { crash 1 of ${faults} }  run Etcd(election_timeout: 10s) on e + last
      dependencies of last { needs disk }  service S { needs Etcd  requires downtime <= 2s }`).verdict?.downtime?.holds;
  expect([goalUnder('disk'), goalUnder('other')]).toEqual([false, true]);
});

test.each([
  ['DS3911', 'service S { needs e  requires serves a when cut off }', 'crash'],
  [
    'DS3904',
    'faults F { partition }  run Etcd(election_timeout: 10s) on e  service S { needs Etcd  requires downtime <= 2s }',
    'partition',
  ],
])('%s about a partition is replayed', (code, lines, fault) => {
  const { outcome, scenario } = replayOf(fileOf(`zone a, b, c  node e[3] in [a, b, c]  ${lines}`), code);
  expect(outcome).toBe('harm');
  expect(scenario).toContain(`at 30s ${fault}(`);
});

test('two misplaced needs get one fix with two moves', () => {
  const { findings } = check(`zone a, b, c  node x[3] in [a, a, b]  node y[3] in [a, b, b]  faults F { outage 1 of [a, b, c] }
    service S { needs majority(x), majority(y) }`);
  const [fix] = findings.find(({ code }) => code === 'DS3901')?.fixes ?? [];
  expect(fix?.title).toMatch(/^Move `x\[1\]` from `a` to `c` and `y\[2\]` from `b` to `c`/);
  expect(fix?.edits.map(({ text }) => text)).toEqual(['[a, c, b]', '[a, b, c]']);
});

const zoned = 'zone eu { zone a, b }  zone us  faults Z { outage 1 of [a, b] }  faults One { crash 1 of nodes }';

test.each([
  ['', 'service S { needs atleast(1, lb)'],
  ['in eu', 'faults R { outage 1 of [us] }  service S { needs atleast(1, lb)'],
  ['', 'node w[2] in [a, b] (availability: 99.9%)  dependencies of w { needs atleast(1, lb) }  service S { needs atleast(1, w)'],
  ['', 'node e[3] in us (availability: 99.9%)  run Etcd on e  dependencies of Etcd { needs atleast(1, lb) }  service S { needs Etcd'],
])('a zone outage is not checked for `node lb[2] %s` and `%s`', (placement, rest) => {
  const { summary, verdict } = check(`${zoned}  node lb[2] ${placement} (availability: 99.9%)
    ${rest}  requires availability >= 99%  requires downtime <= 1min }`);
  expect(summary).toContain('what a zone outage does to `lb`');
  expect(verdict?.faultModels[0]).toEqual({ name: 'Z', survives: 'undecided' });
  expect(verdict).toMatchObject({ availability: { holds: 'undecided' }, downtime: { holds: 'undecided' } });
});

test.each([
  ['node lb[2] in us  node w in a', 'the outage of zone `us`, which no `outage` budget includes'],
  ['node lb[2] in [a, b] (compromise: 20%)', 'Byzantine nodes in `lb`'],
  ['node lb[2] in [a, b] (availability: 90%)', 'the availability of `lb` is as low as 90%'],
])('the summary discloses `%s` that only a service needs', (nodes, text) => {
  expect(check(`${zoned}  ${nodes}  service S { needs atleast(1, lb) }`).summary).toContain(text);
});

test('a database that needs more than one member says how many', () => {
  const { findings } = checkedFile(
    'db.dsys',
    `import Etcd, Postgres from "dsys/products"
    system H { zone a, b, c  node pg[3] in [a, a, b]  node e[3] in [a, b, c]  faults Z { outage 1 of [a, b, c] }  run Etcd on e
      run Postgres(synchronous_mode: true) as db on postgres: pg, etcd: e  service S { needs db } }`,
  );
  expect(findings.map(told).join()).toContain('`pg` has 1 of 3 nodes left, and 2 are needed');
});

const etcd = 'zone a, b, c  node etcd[3] in [a, b, c]  faults Z { outage 1 of [a, b, c] }  run Etcd on etcd';

test('a service that needs all nodes of a deployment is advised to name the deployment', () => {
  expect(check(`${etcd}  service S { needs etcd }`).findings[0]?.help).toContain('write `needs Etcd`');
});

test.each(['', 'service T { needs Etcd }'])('a claim names the failovers that it leaves out %s', (other) => {
  const { verdict, summary } = check(
    `${etcd}  external P (mttr: 1ms)  service S { needs majority(etcd), P  requires downtime <= 100ms }  ${other}`,
  );
  expect(verdict?.claim).toContain("recovers within its goal of 100ms. This doesn't count the failovers of `Etcd`");
  expect(summary).toContain('the failovers of `Etcd` in services');
});

test('a single node is not counted as a member', () => {
  const { findings } = check('zone a, b  node nat in a  faults Z { outage 1 of [a, b] }  service S { needs nat }');
  expect(findings.map(({ message }) => message)).toContain('`S` stops if zone `a` fails: `S` needs `nat`.');
});
