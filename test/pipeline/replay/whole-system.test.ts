/* What copies and dependencies do in a run. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { prepared } from '../../analysis/services/runs.ts';
import { fileWith, replaysOf, resultsOf } from '../../support/replays.ts';
import { runScenario } from '../../support/run-scenarios.ts';

function resultsIn(text: string) {
  const { findings, systems } = fileWith(text);
  expect(findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
  return resultsOf(systems[0]!);
}

const reported = (name: string) => resultsIn(readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8'));

type Result = ReturnType<typeof resultsIn>[number];

/** The value of each expectation. Durations are in seconds. */
const valuesOf = ({ verdicts }: Result) =>
  verdicts.flatMap(({ measured = [] }) =>
    measured.map(({ value, unit }) => (value !== null && unit === 'duration' ? Math.round(value / 1e9) : value)),
  );

describe('the reported files', () => {
  test('a corruption loses the writes since the backup, and calls fail until the restore', () => {
    const [loss, calls, service] = reported('restore');
    expect(valuesOf(loss!)[0]).toBeGreaterThan(200);
    expect(valuesOf(calls!)[0]).toBeCloseTo(300, -1);
    expect(service!.verdicts[0]!.detail).toContain(
      '`orders` is corrupted; all of it is calculated from your settings, not simulated: `orders` is restored from `nightly`',
    );
  });

  test('a standby lacks the writes of its lag', () => {
    const [downtime, lost] = valuesOf(reported('rpo')[0]!);
    expect(downtime).toBe(180);
    expect(lost).toBeCloseTo(120, -1.5);
  });

  test('a backup is wiped with its zone', () => {
    expect(reported('run-wipe')[0]!.verdicts[0]).toMatchObject({ passed: false, detail: expect.stringContaining('has lost its data') });
  });

  test('a leader works only with its `leader needs`', () => {
    expect(valuesOf(reported('run-leader')[0]!)).toEqual([20]);
  });

  test('a verifier passes on the lies of its servers', () => {
    const { verdicts } = reported('deceived')[0]!;
    expect(verdicts.find(({ text }) => text === 'invariant Backed')?.passed).toBe(false);
    expect(verdicts.filter(({ kind }) => kind === 'when')).toEqual([]);
  });

  test.each([
    ['needs atleast(2, rpc)', 'needs atleast(3, rpc)'],
    ['needs atleast(2, rpc)', 'verifies atleast(2, rpc)'],
    ['collude', 'silent'],
  ])('it isn’t deceived if `%s` becomes `%s`', (before, after) => {
    const text = readFileSync(new URL('reported/deceived.dsys', import.meta.url), 'utf8').replace(before, after);
    expect(resultsIn(text)[0]!.verdicts.find((each) => each.text === 'invariant Backed')?.passed).toBe(true);
  });
});

const shop = (lines: string, scenario: string, options = '') => `import RDS from "dsys/products"
specification Cell { var value = 0  operation Write(v: Int) { value = v  reply }  operation Read(): Int { reply value } }
system Shop {
  zone east, west, north
  node db in east
  node db_west in west
  node app in north
  node keys in north
  run RDS as orders on db
  run RDS as orders_dr on db_west
  workload sales on app { call orders.Write(v: unique) to db with (rate: 5/s, arrival: constant, timeout: 1s) }
  ${lines}
  scenario Drill (duration: 200s, seeds: 1${options}) { ${scenario} }
}`;

const standby = 'standby orders_dr of orders (lag: 4s, failover: 20s)';
const backup = 'backup hourly of orders in north (every: 10s, restore: 40s)';
const service = 'service Checkout { needs orders }';
const corruptible = 'faults Bug { corrupt orders }';
const calls = 'expect downtime(orders.Write) <= 1s  expect lost_writes(orders.Write) == 0';
const whole = 'expect downtime(Checkout) <= 1s  expect lost_data(Checkout) <= 0s';

describe('calls', () => {
  test.each([
    ['dependencies of orders { needs keys }', 'at 30s crash(keys, for: 10s)', [10, 0]],
    ['dependencies of db { needs keys }', 'at 30s crash(keys, for: 10s)', [10, 0]],
    ['dependencies of db { leader needs keys }', 'at 30s pause(keys, for: 10s)', [10, 0]],
    // The `stores` line of RDS can't follow writes across a restart of its only member.
    ['dependencies of orders { starts_after keys }', 'at 30s crash(db, for: 5s)  at 30s crash(keys, for: 10s)', [10, null]],
    ['dependencies of orders { starts_after keys }', 'at 30s crash(keys, for: 10s)', [0, 0]],
    [standby, 'at 30s outage(east)', [20, 20]],
    [standby, 'at 30s pause(db, for: 10s)', [10, 0]],
    [`${backup}  ${corruptible}`, 'at 30s corrupt(orders)', [40, 50]],
    [corruptible, 'at 30s corrupt(orders)', [170, 150]],
  ])('with `%s` and `%s`', (lines, faults, values) => {
    expect(valuesOf(resultsIn(shop(lines, `${faults}  ${calls}`))[0]!)).toEqual(values);
  });

  test('the downtime is not checked if they would go to nodes that the run doesn’t have', () => {
    const [downtime, lost] = resultsIn(shop(backup, `at 30s outage(east)  ${calls}`))[0]!.verdicts;
    expect(downtime?.notChecked).toContain("doesn't simulate the nodes that replace `orders`");
    expect(lost?.passed).toBe(false);
  });

  test('a history doesn’t simply pass after a restore', () => {
    const { verdicts } = resultsIn(shop(`${backup}  ${corruptible}`, 'at 30s corrupt(orders)  expect linearizable(Cell)'))[0]!;
    expect(verdicts.find(({ kind }) => kind === 'run')?.notChecked).toContain('a store was replaced or destroyed');
  });
});

describe('a service', () => {
  const goal = (limits: string) => `faults Loss { outage 1 of [east] }  service Checkout { needs orders  survives Loss with (${limits}) }`;
  const slowStandby = 'standby orders_dr of orders (lag: 4s, failover: 60s)';

  test.each([
    [`${standby}  ${backup}  ${service}`, 'at 30s outage(east)', [20, 4]],
    [`${slowStandby}  ${backup}  ${goal('rto: 2min, rpo: 5s')}`, 'at 30s outage(east)', [60, 4]],
    [`${slowStandby}  ${backup}  ${goal('rto: 2min, rpo: 1min')}`, 'at 30s outage(east)', [40, 10]],
    [`${standby}  ${backup}  ${service}`, 'at 30s outage(east)  at 80s outage(west)', [40, 10]],
    [`${standby}  ${service}`, 'at 30s crash(db)  at 35s recover(db)', [5, 0]],
    [`${backup}  ${service}`, 'at 10s outage(north, for: 5s, loses: all)  at 30s outage(east)', [170, null]],
    [`${backup}  ${service}  ${corruptible}`, 'at 30s corrupt(orders)  at 180s corrupt(orders)', [40, 10]],
    ['service Checkout { needs grace(keys, for: 8s) }', 'at 30s crash(keys, for: 10s)', [2, 0]],
    ['rebuild keys (takes: 15s)  service Checkout { needs keys }', 'at 30s crash(keys)', [15, 0]],
    ['service Checkout { needs failover(keys, app, after: 7s) }', 'at 30s partition(keys, for: 20s)', [7, 0]],
  ])('with `%s` and `%s`', (lines, faults, values) => {
    expect(valuesOf(resultsIn(shop(lines, `${faults}  ${whole}`, ', workloads: none'))[0]!)).toEqual(values);
  });

  test('with `takeovers: none`, it waits for the repair', () => {
    const text = shop(`${standby}  ${service}`, `at 30s outage(east, for: 90s)  ${whole}`, ', workloads: none, takeovers: none');
    expect(valuesOf(resultsIn(text)[0]!)).toEqual([90, 0]);
  });

  test('`lost_data` is not checked if a protocol can lose writes by itself', () => {
    const text = `import Redis from "dsys/products"
      system S { node r[3]  run Redis on r  service Cart { needs Redis }
        scenario T (duration: 10s, seeds: 1) { at 5s crash(r[0])  expect lost_data(Cart) <= 0s } }`;
    expect(resultsIn(text)[0]!.verdicts[0]?.notChecked).toContain('only `lost_writes` measures');
  });

  test.each(['crash(relay)', 'outage(pipe)'])('a deployment is not left out if `%s` can part its members', (fault) => {
    const text = `import Raft from "dsys/consensus/raft"
      system S {
        node db[3] (forwards: false)  node relay[2] (forwards: true)  link db[0] + db[1] + db[2] -- relay[0]  link trunk = relay[0] -- relay[1]
        domain duct pipe = trunk  run Raft on db  service Shop { needs Raft }
        scenario T (duration: 10s, seeds: 1, deployments: affected) { at 5s ${fault}  expect downtime(Shop) <= 1min }
      }`;
    expect(resultsIn(text)[0]!.verdicts.filter(({ isNote }) => isNote)).toEqual([]);
  });

  test('a deployment that is left out is named, and none of its properties passes', () => {
    const text = shop(service, 'at 30s crash(db, for: 5s)  expect downtime(Checkout) <= 1min', ', workloads: none, deployments: affected');
    const { verdicts } = resultsIn(text)[0]!;
    expect(verdicts.map(({ text }) => text)).toEqual(['downtime(Checkout) <= 1min', 'eventually orders.Led', 'deployments are left out']);
    expect(verdicts.at(-1)?.isNote).toBe(true);
    expect(verdicts.at(-1)?.detail).toContain('`orders_dr`');
  });
});

test('the summary says how much a service has lost, and after which fault', () => {
  const { system, programs } = prepared(`system S { zone a, b
    node db in a
    node dr in b
    standby dr of db (lag: 2min, failover: 3s)
    service Shop { needs db }
    scenario Loss (duration: 20s) { at 5s outage(a)  expect lost_data(Shop) <= 1min } }`);
  const scenario = system.scenarios[0]!;
  const { summary } = runScenario({ system, programs, scenario, variant: null, firstSeed: 1, seeds: 1, trace: false, summary: true });
  expect(summary?.sentence).toBe('`Shop` loses the last 2min of its writes after zone `a` fails.');
});

test('`lost_data` leaves out the losses that the file accepts, and names them', () => {
  const [result] = resultsIn(`import ElastiCache from "dsys/products"
  system S { zone a, b
    node db in a
    node dr in b
    node redis in a
    run ElastiCache as cache on redis
    standby dr of db (lag: 5s, failover: 3s)
    faults Zone { outage 1 of [a] }
    accept lost_writes of cache because "It fills again."
    accept data_loss of cache because "It fills again."
    service Shop { needs db  prefers cache  survives Zone with (rto: 1min, rpo: 1min) }
    scenario Loss under Zone (duration: 20s, seeds: 1) { at 5s outage(a)  expect lost_data(Shop) <= 1min } }`);
  expect(result!.verdicts[0]).toMatchObject({ passed: true, detail: expect.stringContaining('= 5s besides accepted losses of `cache`') });
});

test.each([
  ['', Infinity],
  [', for: 10s', 120],
])('a second outage%s of the standby that has taken over loses %d s of writes', (lasts, lost) => {
  const [result] = resultsIn(`system S { zone a, b  node db in a  node dr in b
    standby dr of db (lag: 2min, failover: 3s)
    service Shop { needs db }
    scenario Both (duration: 1min, seeds: 1) { at 5s outage(a)  at 20s outage(b${lasts})  expect lost_data(Shop) <= 2min } }`);
  expect(result!.passed).toBe(lost === 120);
  expect(result!.verdicts[0]!.detail).toContain(lost === 120 ? '2min' : 'no copy of `db` is left');
});

test('a requirement about freezes is replayed with a freeze, and with no fault that the model forbids', () => {
  const { checked } = replaysOf(`import Postgres from "dsys/products"
    system S { node pg[2]  node etcd[3]  faults Freeze { pause 1 of pg with (for: 20s) }
      run Postgres(synchronous_mode: true) on postgres: pg, etcd: etcd }`);
  const { replay } = checked.findings.find(({ code }) => code === 'DS3001')!;
  expect(replay?.faults).toMatchObject([{ kind: 'pause', nodes: ['pg[0]'], lasts: 20e9 }]);
});

test.each(['omission(db)  at 5s pause(db, for: 1s)', 'pause(db, for: 1s)  at 5s omission(db)'])(
  'the longer fault counts: %s',
  (actions) => {
    const [result] = resultsIn(`system S { zone us  node db
    backup copy of db in us (every: 1s, restore: 3s)
    service Search { needs db }
    scenario Both (duration: 60s, seeds: 1) { at 5s ${actions}  expect downtime(Search) <= 4s } }`);
    expect(valuesOf(result!)).toEqual([3]);
  },
);

describe.each(['crash(hub, for: 7s)', 'omission(hub, for: 7s)', 'byzantine(hub, silent, for: 7s)'])('after %s', (action) => {
  test.each([
    ['needs are cut off', '', 7],
    ['needs take another path', 'link web -- spare  link spare -- db', 0],
  ])('%s', (_, links, downtime) => {
    const [result] = resultsIn(`system S { node web  node hub  node db  node spare
      link web -- hub  link hub -- db  ${links}
      service Shop { needs web, db }
      scenario Relay (duration: 30s, seeds: 1) { at 5s ${action}  expect downtime(Shop) <= 1s } }`);
    expect(valuesOf(result!)).toEqual([downtime]);
  });
});

test('an omitting relay drops the messages of a protocol', () => {
  const [result] = resultsIn(`import Raft from "dsys/consensus/raft"
    system S { node db[3]  node hub  link db -- hub
      run Raft as store on db
      service Shop { needs store }
      scenario Relay (duration: 10s, seeds: 1) { at 5s omission(hub)  expect downtime(Shop) <= 1s } }`);
  expect(valuesOf(result!)).toHaveLength(1);
  expect(result!.passed).toBe(false);
});

test.each(['byzantine', 'omission'])('operators follow the goals of every fault model that allows a fault: %s', (kind) => {
  const { findings, run } = replaysOf(`system S { node db  node aux  node replica
    standby replica of db (lag: 1s, failover: 1s)
    faults Bad { ${kind} 1 of nodes }
    faults Worse { ${kind} 1 of nodes }
    service Shop { needs failover(Search, aux, after: 1s)  survives Worse }
    service Search { needs db  survives Bad } }`);
  const { replay } = findings.find(({ explanation }) => explanation?.facts.some(({ kind }) => kind === 'useless-copy'))!;
  expect(run(replay).outcome).toBe('harm');
});

test.each(['omission(db)', 'byzantine(db, silent)'])('operators don’t wait for a repair that leaves %s', (action) => {
  const [result] = resultsIn(`system S { zone eu, us  node db in eu  node replica in us
    standby replica of db (lag: 0s, failover: 5s)
    service Search { needs db }
    scenario Both (duration: 60s, seeds: 1) { at 5s outage(eu, for: 3s)  at 5s ${action}  expect downtime(Search) <= 6s } }`);
  expect(valuesOf(result!)).toEqual([5]);
});

test('a stall reaches the side that gets the requests', () => {
  const { findings, run } = replaysOf(`system S { zone eu  node db[3] in eu (capacity: 184/s)
    link grid(nodes, columns: 2)
    workload users { call Ledger with (rate: 60/s, timeout: 1s, retries: 1) }
    faults Bad { crash 1 of nodes  outage 1 of [eu] }
    service Ledger { needs serving(db, calls: 2) } }`);
  expect(run(findings.find(({ code }) => code === 'DS3908')!.replay).outcome).toBe('harm');
});

test.each([
  ['', 5],
  [', for: 3s', 0],
])('a store that is being replaced serves on no side of partition(db%s)', (length, downtime) => {
  const [result] = resultsIn(`system S { node db  node web  node replica
    standby replica of db (lag: 0s, failover: 5s)
    faults Bad { partition }
    service Shop { needs db, web  survives Bad with (rto: 10s, rpo: 10s) }
    service Ledger { needs db }
    scenario Split under Bad (duration: 60s, seeds: 1) { at 5s partition(db${length})  expect downtime(Ledger) <= 6s } }`);
  expect(valuesOf(result!)[0]).toBe(downtime);
  expect(JSON.stringify(result)).not.toContain('awaits-start');
});
