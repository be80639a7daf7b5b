/* Wrong answers that generated systems have shown, each in its smallest form. */
import { describe, expect, test } from 'vitest';
import { fileWith, replaysOf, resultsOf } from '../../../support/replays.ts';
import { told } from '../../../support/told.ts';
import { protocols } from '../../../systems/protocols.ts';
import { check } from '../commands.ts';
import { answer, withLines } from './answer.ts';

const systemOf = (lines: string) =>
  `${protocols.Vote.source}\n${protocols.Front.source}\n${protocols.Pair.source}\nsystem S {\n${lines}\n}`;
const errorsOf = (lines: string) => check(systemOf(lines)).report.findings.filter(({ severity }) => severity === 'error');

describe('a cycle of deployments that fail over', () => {
  const cycle = (user: string) => `node db[3]
    run Vote(takes: 1s) as log on db
    run ${user}(takes: 1s) as store on db
    faults Crash { crash 1 of db }
    service Dns { needs store }
    dependencies of log { needs Dns }`;

  test('never resumes if one of them uses another', () => {
    expect(errorsOf(cycle('Front')).map(told)).toEqual([
      "`Dns` is down for good if `db[0]` crashes. `log` needs `store`. `store` can't fail over without `log`.",
    ]);
  });

  test('resumes if they only need each other', () => {
    expect(errorsOf(`${cycle('Pair')}\ndependencies of store { needs log }`)).toEqual([]);
  });
});

test("a goal for the network doesn't rely on what the leaders among its nodes need", () => {
  const lines = `node web[3]
    node db
    run Vote(takes: 1s) as front on web
    run Vote(takes: 1s) as store on db
    dependencies of web { leader needs store }
    faults Crash { crash 1 of db with (recovers: true) }
    service Shop { needs front  survives Crash }
    requires stays_connected on web`;
  expect(errorsOf(lines)).toEqual(errorsOf(lines.replace('requires stays_connected on web', '')));
});

test('a preferred service has to stay up, even if its fallback would load a need', () => {
  const { errors } = answer(`system S { zone a, b
    node web in a (capacity: 160/s)
    node search in b
    faults Zone { outage 1 of [b] }
    service Search { needs search }
    service Shop { needs serving(100/s, web)  prefers failover(Search, serving(60/s, web), after: 1s)  survives Zone } }`);
  expect(errors).toEqual(['DS3901 Zone']);
});

test('in the yearly downtime, a service waits for the faster of two alternatives that fail over together', () => {
  const downWith = (slower: number) =>
    check(
      systemOf(`zone a (mtbf: 10d, mttr: 1s)
        node one in a (availability: 100%)
        node other in a (availability: 100%)
        run Pair(takes: 1s) as fast on one
        run Pair(takes: ${slower}s) as slow on other
        service Shop { needs atleast(1, [fast, slow])  requires availability >= 99% }`),
    ).checked.services[0]!.availability!.down.high * 864_000;
  expect(downWith(1)).toBeCloseTo(2, 1);
  expect(downWith(20)).toBeCloseTo(2, 1);
});

test('a need that is back for no time at all renews no grace', () => {
  const { Bad } = answer(`system S { zone a
    node db in a
    node spare in a
    backup hourly of db in a (every: 1h, restore: 3s)
    faults Bad { corrupt db }
    service Ledger { needs grace(db, for: 1s), failover(db, spare, after: 1s) }
    service Shop { needs grace(Ledger, for: 2s)  survives Bad with (rto: 1s, rpo: 1h) } }`);
  expect(Bad).toEqual([1, 3600]);
});

test.each([
  [2, 3],
  [3, 6],
  [4, 6],
])('with a grace of %d s, a switch of 3 s to what has that grace costs %d s in all', (grace, downtime) => {
  const { Bad } = answer(`system S {
    node db
    node spare
    faults Bad { crash 1 of db }
    service Ledger { needs grace(db, for: ${grace}s) }
    service Shop { needs failover(db, Ledger, spare, after: 3s)  survives Bad with (rto: 1min) } }`);
  expect(Bad).toEqual([downtime, 0]);
});

test('a standby that needs its original fails over only after it', () => {
  const { Both } = answer(
    systemOf(`node db[3]
      node replica[2]
      run Vote(takes: 1s) as store on db
      run Pair(takes: 2s) as copy on replica
      standby copy of store (lag: 1s, failover: 1min)
      dependencies of copy { needs store }
      faults Both { crash 1 of db  crash 1 of replica }
      service Reports { needs copy  survives Both with (rto: 1min) }`),
  );
  expect(Both).toEqual([3, 0]);
});

test('a deployment without durable state is back after its repair, even with empty disks', () => {
  const { Wipe } = answer(`${protocols.Steady.source}
    system S { zone a (mtbf: 10d, mttr: 3s)
      node web in a
      run Steady as front on web
      faults Wipe { outage 1 of [a] with (recovers: true, loses: all) }
      service Shop { needs front  survives Wipe with (rto: 1min) } }`);
  expect(Wipe).toEqual([3, 0]);
});

test('the yearly figure counts the part of a switch that outlasts the repair', () => {
  const { down } = check(`${protocols.Steady.source}
    system S {
      node web (mtbf: 10d, mttr: 1s)
      node db (mtbf: 10d, mttr: 1s)
      node spare (mtbf: 10d, mttr: 1s)
      run Steady as front on web
      dependencies of web { leader needs db }
      dependencies of db { needs failover(front, failover(spare, after: 1s), after: 2s) }
      service Shop { needs db  requires availability >= 99% } }`).checked.services[0]!.availability!;
  expect(down.high * 864_000).toBeCloseTo(3, 1);
});

test('a cycle that stays down after its repair leaves no alternative for the next outage', () => {
  const errors = errorsOf(`zone eu, us
    node db in eu  node aux in eu  node spare in us
    faults Zone { outage 1 of [eu, us] with (recovers: true) }
    service Shop { needs db or spare }
    dependencies of db { needs aux }
    dependencies of aux { needs db }`);
  expect(errors).toMatchObject([{ witness: { sequence: expect.any(String) }, help: expect.stringMatching(/^Break the cycle/) }]);
});

test('no standby takes over for a service that has no `survives` line, and so gains nothing from it', () => {
  const { errors } = answer(`system S {
    node db[3] (mtbf: 30d, mttr: 15s)
    node replica
    standby replica of db (lag: 9s, failover: 4s)
    faults Crash { crash 2 of db with (recovers: true) }
    service Shop { needs Ledger  survives Crash with (rto: 60s, rpo: 1s) }
    service Ledger { needs failover(db, after: 7s)  requires downtime <= 6s } }`);
  expect(errors).toEqual(['DS3904 Crash']);
});

test.each(['web', 'grace(web, for: 1s)'])('a partition that heals is an error for a service that needs %s', (need) => {
  const { findings } = check(
    systemOf(`node web  node db  faults Split { partition with (for: 70s) }  service Shop { needs db, ${need} }`),
  ).report;
  expect(findings.filter(({ service }) => service === 'Shop')).toMatchObject([{ code: 'DS3902', severity: 'error' }]);
});

describe('a pause that is shorter than stated', () => {
  const shopOf = (lines: string) => `import Memorystore from "dsys/products"
    system S {
      zone eu (mtbf: 100d, mttr: 1s) { zone eu1  zone eu2 }
      zone us
      node reserve in us
      run Memorystore(tier: "STANDARD_HA", failover: 1s) as far on reserve
      ${lines} }`;
  const measureLoss = (text: string, outage: string) => {
    const scenario = `scenario Drill under Bad (duration: 60s, seeds: 1) { at 10s outage(${outage})  expect lost_data(Shop) <= 0s }`;
    const [result] = resultsOf(fileWith(withLines(text, scenario)).systems[0]!);
    return result!.shown!.expectations[0]!.measured! / 1e9;
  };

  test('lets no standby take over whose own failover breaks the `rpo`', () => {
    const text = shopOf(`node db in eu2
      node replica[2] in [eu1, eu2]
      run Memorystore(tier: "STANDARD_HA", failover: 1s) as store on db
      run Memorystore(tier: "STANDARD_HA", failover: 2s) as near on replica
      standby near of store (lag: 1s, failover: 1s)
      standby far of near (lag: 1s, failover: 1s)
      assume near (lag: 2s) because "Measured."
      faults Bad { outage 1 of [eu2] }
      service Shop { needs store  survives Bad with (rto: 10s, rpo: 2s) }`);
    expect(answer(text)).toMatchObject({ Bad: [2, 2], errors: [] });
    expect(measureLoss(text, 'eu2')).toBe(2);
  });

  const racing = (promotion: string) =>
    shopOf(`node db[2] in [eu1, eu2]
      run Memorystore(tier: "STANDARD_HA", failover: 20s) as store on db
      standby far of store (lag: 1s, failover: ${promotion})
      assume store (lag: 5s) because "Measured."
      faults Bad { outage 1 of [eu] with (recovers: true) }
      service Shop { needs store  survives Bad with (rto: 19s, rpo: 2s) }`);

  test('lets a store return before it is replaced, and lose its own lag', () => {
    expect(answer(racing('18s'))).toMatchObject({ Bad: [18, 5], errors: ['DS3906 Bad'] });
    expect(measureLoss(racing('18s'), 'eu, for: 1s')).toBe(5);
  });

  test('changes nothing if the store is replaced before its repair', () => {
    expect(answer(racing('500ms'))).toMatchObject({ Bad: [0.5, 1], errors: [] });
    expect(measureLoss(racing('500ms'), 'eu, for: 1s')).toBe(1);
  });
});

test('a run shows that a corrupted standby has lost its copy', () => {
  const { findings, run } = replaysOf(
    systemOf(`node db  node replica
      run Vote(takes: 1s) as store on db
      run Vote(takes: 1s) as copy on replica
      standby copy of store (lag: 1s, failover: 1s)
      faults Bad { corrupt copy }`),
  );
  expect(findings.map(({ replay }) => run(replay).outcome)).toEqual(['harm']);
});

test('a partition ages the standby of a protocol without durable state', () => {
  const text = `${protocols.Steady.source}
    system S {
      zone eu, us  node db in eu  node replica in us
      run Steady as store on db  run Steady as copy on replica
      standby copy of store (lag: 1s, failover: 1s)
      faults Bad { partition with (for: 4s)  outage 1 of [eu] }
      service Shop { needs store  survives Bad with (rto: 9s, rpo: 1s) }
    }`;
  expect(answer(text)).toMatchObject({ Bad: [expect.anything(), 5], errors: ['DS3906 Bad'] });
});

test('a deployment whose pauses are all in the background serves as soon as it is repaired', () => {
  const text = `import Etcd, Postgres from "dsys/products"
    system S {
      zone us (mtbf: 300d, mttr: 1s)  zone eu  node db in us  node keys[3] in eu
      run Etcd on keys  run Postgres(synchronous_mode: true) on postgres: db, etcd: keys
      faults Bad { outage 1 of [us] with (recovers: true) }
      service Shop { needs Postgres  survives Bad with (rto: 2s) }
    }`;
  expect(answer(text)).toMatchObject({ Bad: [1, expect.anything()], errors: [] });
});

test('leaders that wait for each other are found without a service', () => {
  const errors = errorsOf(`node web  node db  node spare
    run Pair(takes: 1s) as front on web
    run Vote(takes: 1s) as log on spare
    faults Crash { crash 1 of db }
    dependencies of front { needs log }
    dependencies of spare { leader needs failover(db, front, after: 1s) }`);
  expect(errors.map(({ deployment }) => deployment)).toEqual(['front', 'log']);
});

test('a service that no request gets through has no figure for its latency', () => {
  const errors = errorsOf(`node web  node db (capacity: 100/s)  node cache  link web -- db
    workload Users { call Shop with (rate: 80/s) }
    service Shop { needs serving(db), cache  requires mean(latency) <= 10ms }`);
  expect(errors.map(({ code }) => code)).toEqual(['DS3901']);
});

test('a caller avoids the nodes to which it has no route, as `check` takes for granted', () => {
  const text = systemOf(`node web (capacity: 100/s)  node api[3] (capacity: 100/s, forwards: false)
    link web -- api[0] + api[1]  link api[2] -- api[0]
    workload Users { call Shop with (rate: 20/s) }
    service Shop { needs serving(web), serving(api) }
    scenario Calm (duration: 5s, seeds: 1) { expect success(Shop) >= 100% }`);
  expect(check(text).errors).toEqual([]);
  expect(resultsOf(fileWith(text).systems[0]!)[0]!.verdicts).toMatchObject([{ passed: true }]);
});
