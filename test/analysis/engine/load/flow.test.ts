import { describe, expect, test } from 'vitest';
import { checkedFile } from '../../../support/library.ts';
import { replaysOf, resultsOf } from '../../../support/replays.ts';
import { told } from '../../../support/told.ts';
import { protocols } from '../../../systems/protocols.ts';
import { checked } from '../../checks/changes/support.ts';
import { loadOf, systemOf } from './support.ts';

const load = (lines: string) => loadOf(`${protocols.Vote.source}\n${protocols.Steady.source}\n${systemOf(lines)}`);

describe('rates', () => {
  test('multiply along a path, and add up where paths meet', () => {
    const shop = load(`node api (capacity: 1000/s)  node db (capacity: 1000/s)  node user[2]
      workload buyers on user { call Buy with (rate: 50/s) }
      workload readers { call Stock with (rate: 30/s) }
      service Stock { needs serving(db, calls: 3) }
      service Report { needs serving(10/s, db) }
      service Buy { needs api, serving(Stock, calls: 2), Stock }`);
    expect(shop.shares('Buy')).toEqual({ api: 10, db: 100 });
    expect(shop.messages).toEqual([
      expect.stringMatching(/is overloaded, even without faults\. .*gets 1000\/s, which uses up the capacity of 1000\/s/),
    ]);
  });

  test('pass through the dependencies of nodes, and of deployments whose operations are called', () => {
    const shop = load(`node api[3]  node db (capacity: 1000/s)  node user
      run Vote(takes: 1s) as front on api
      dependencies of api { needs serving(db, calls: 2) }
      workload direct on user { call Put(unique) with (rate: 100/s) }
      dependencies of front { needs serving(db) }
      workload buyers { call Buy with (rate: 10/s) }
      service Buy { needs front }`);
    expect(shop.shares('Buy')).toEqual({ db: 13 });
  });

  test('move to the next alternative, and count once behind both', () => {
    const shop = load(`zone eu, us
      node web_eu in eu (capacity: 200/s)  node web_us in us (capacity: 200/s)  node db in us (capacity: 200/s)
      faults Region { outage 1 of [eu] }
      workload a { call Front with (rate: 100/s, timeout: 1s) }
      workload b { call Us with (rate: 50/s, timeout: 1s) }
      service Eu { needs serving(web_eu), serving(db) }
      service Us { needs serving(web_us), serving(db) }
      service Front { needs failover(Eu, Us, after: 10s)  survives Region with (rto: 1min) }`);
    expect(shop.shares('Us')).toEqual({ web_us: 25, db: 75 });
    expect(shop.shares('Us', 1)).toEqual({ web_us: 75, db: 75 });
    expect(shop.checked.services.find(({ name }) => name === 'Front')?.holds).toBe(true);
  });

  test('of two regions that stand in for each other only meet after a fault', () => {
    const regions = (faults: string) =>
      load(`zone eu, us  node web_eu in eu (capacity: 100/s)  node web_us in us (capacity: 100/s)  ${faults}
        workload a { call West with (rate: 70/s, timeout: 1s)  call East with (rate: 70/s, timeout: 1s) }
        service West { needs failover(serving(web_eu), serving(web_us), after: 1s) }
        service East { needs failover(serving(web_us), serving(web_eu), after: 1s) }`).messages;
    expect(regions('')).toEqual([]);
    expect(regions('faults Region { outage 1 of [eu] }')).toEqual([expect.stringMatching(/gets 140\/s, but can serve only 100\/s/)]);
  });

  test('go to the leader of a deployment, and to all members of one without', () => {
    const sharesOf = (protocol: string) =>
      load(`node db[3] (capacity: 100/s)  run ${protocol} as store on db
        workload a { call Shop with (rate: 60/s) }  service Shop { needs store }`).shares('Shop');
    expect([sharesOf('Vote(takes: 1s)'), sharesOf('Steady')]).toEqual([{ db: 60 }, { db: 20 }]);
  });

  test('reach a standby as the cache leaves them', () => {
    const shop = (capacity: number) =>
      load(`node cache[2]  node db (capacity: 2000/s)  node spare (capacity: ${capacity}/s)
        standby spare of db (lag: 1s, failover: 1min)
        faults Loss { crash 1 of db }
        workload a { call Shop with (rate: 1000/s, timeout: 1s) }
        service Shop { needs serving(db, behind: cache, hits: 90%)  survives Loss with (rto: 2min, rpo: 1s) }`);
    expect([shop(200).downtime('Shop'), shop(90).downtime('Shop')]).toEqual([60, Infinity]);
    expect(shop(200).shares('Shop', 1)).toEqual({ db: 50 });
  });
});

describe('an overload', () => {
  const shared = (more: string) =>
    load(`node web[2] (capacity: 100/s)  node gate (mtbf: 30d, mttr: 1min)
      faults Gate { crash 1 of gate with (recovers: true) }
      workload a { call Import with (rate: 60/s${more})  call Site with (rate: 40/s, timeout: 1s) }
      service Import { needs gate, serving(web)  survives Gate with (rto: 1h) }
      service Site { needs serving(web)  survives Gate with (rto: 10s) }`);

  test('by a backlog delays everyone who shares the nodes', () => {
    expect([shared('').downtime('Import'), shared('').downtime('Site')]).toEqual([96, 36]);
    expect(shared('').replays()).toEqual([['DS3906', 'harm']]);
  });

  test('by retries keeps them all down, if a fault starts it', () => {
    const storm = shared(', timeout: 1s, retries: 3');
    expect([storm.downtime('Import'), storm.downtime('Site')]).toEqual([Infinity, Infinity]);
    expect(new Set(storm.replays().map(([, outcome]) => outcome))).toEqual(new Set(['harm']));
    expect(shared(', timeout: 1s, retries: 1').messages).toEqual([]);
  });

  test('counts toward a downtime goal and the yearly figure', () => {
    const { messages, checked } = load(`node web (capacity: 100/s, mtbf: 10d, mttr: 10s)
      faults Crash { crash 1 of web with (recovers: true) }
      workload a { call Feed with (rate: 75/s) }
      service Feed { needs serving(web)  requires downtime <= 20s  requires availability >= 99% }`);
    expect(messages.join()).toMatch(/down for 40s/);
    expect(checked.services[0]!.availability!.down.high * 864_000).toBeCloseTo(40, 1);
  });

  test.each([
    [20, []],
    [100, [['DS3904', 'harm']]],
  ])('at %i/s misses a goal only if a run would count the waits', (rate, replays) => {
    const { checked, replays: run } = load(`node web (capacity: 150/s)  node db
      faults Split { partition with (for: 5s) }
      workload a { call Feed with (rate: ${rate}/s) }
      service Feed { needs serving(web), db  requires downtime <= 5s }`);
    expect(run().filter(([code]) => code === 'DS3904')).toEqual(replays);
    expect(checked.services[0]!.downtime!.holds).toBe(replays.length === 0 && 'undecided');
  });
});

test.each([
  ['a, b', 4, [null, 'Zone']],
  ['a, a', 4, [null]],
  ['a, a', 2, [null]],
  ['a, b', 2, [null, 'Zone']],
])('with a database in %s and %i web nodes, the table has the load under %j', (zones, web, models) => {
  const { table } = load(`zone a, b  faults Zone { outage 1 of [a] }
    node web[${web}] in [a, b] (capacity: 100/s)  node db[2] in [${zones}]
    workload users { call Site with (rate: 150/s) }
    service Site { needs serving(web), atleast(1, db) }`);
  expect(table('Site').cases.map(({ faultModel }) => faultModel)).toEqual(models);
});

describe('latency', () => {
  const meanOf = (lines: string) => load(`${lines}  workload a { call Shop with (rate: 1/min) }`).table('Shop').cases[0]!.mean;

  test('has the round trips over declared links, and the time of external services', () => {
    const mean = meanOf(`node api (cpu: 1ms)  node db (cpu: 2ms)  channel api -- db with (latency: 10ms)  external Bank (latency: 100ms)
      service Shop { needs serving(api), serving(db, calls: 2), Bank }`);
    expect(mean! / 1e6).toBeCloseTo(1 + 2 * 22 + 100, 1);
  });

  test.each([
    ['node api (capacity: 100/s)', 'serving(api)', '`api` has no `cpu`'],
    ['node api (cpu: 1ms)  external Bank', 'api, Bank', '`Bank` has no `latency`'],
    ['node api (cpu: 98ms)', 'api', 'which is too close to the goal'],
  ])('is not checked with %s', (nodes, needs, reason) => {
    const { gaps, checked } = load(`${nodes}  workload a { call Shop with (rate: 1/min) }
      service Shop { needs ${needs}  requires p99(latency) <= 100ms }`);
    expect(gaps).toEqual([expect.stringContaining(reason)]);
    expect(checked.services[0]!.holds).toBe('undecided');
  });

  test('beyond the timeout is reported', () => {
    const { messages, replays } = load(`node api (cpu: exponential(2ms))
      workload a { call Shop with (rate: 495/s, timeout: 50ms) }  service Shop { needs serving(api) }`);
    expect(messages).toEqual([expect.stringMatching(/About 77.9% of the calls to `Shop` take longer than their timeout/)]);
    expect(replays()).toEqual([['DS3909', 'harm']]);
  });
});

test.each([
  ['a quorum', 'workload a { call Shop with (rate: 50/s) }  service Shop { needs majority(db) }', 'how many nodes of `db`'],
  ['no workload', 'service Shop { needs serving(db) }', 'no workload reaches `db`'],
  ['a stated rate', 'node api (capacity: 1000/s)  service Shop { needs serving(900/s, api), atleast(1, db) }', "`db` can't serve one call"],
  [
    'a cycle',
    'workload a { call Shop with (rate: 1/s) }  service Shop { needs serving(db), Back }  service Back { needs Shop }',
    'through a cycle',
  ],
])('the load is not checked behind %s', (_, lines, reason) => {
  const { gaps, checked } = load(`node db[3] (capacity: 100/s)  ${lines}`);
  expect(gaps).toEqual([expect.stringContaining(reason)]);
  expect(checked.services[0]!.holds).not.toBe(true);
});

test.each([
  ['needs serving(db, behind: cache, hits: 120%)', '`hits` must be between 0% and 100%, but it is 120%.'],
  ['needs serving(db, calls: -1)', '`calls` must be between 0 and 10,000, but it is -1.'],
  ['needs serving(db, hits: 50%)', '`hits` needs the nodes of a cache'],
  ['needs serving(db, behind: cache)', 'a cache needs its share of `hits`'],
  ['needs serving(db, key: 5)', '`key` takes a distribution of keys'],
  ['needs serving(db, key: zipf(0, 1))', '`keys` must be a whole number of 1 or more, but it is 0.'],
  ['needs serving(db or cache)', '`serving` takes nodes, a deployment or a service'],
  ['needs serving(cache)', "dsys can't tell what `cache` can serve, because it has no `capacity`."],
  ['needs db  starts_after serving(db)', 'no requests flow along this line'],
  ['needs db  requires latency <= 1s', '`latency` is one duration for each call, not a single one'],
  ['needs db  requires utilization >= 50%', 'a goal for `utilization` is written with `<=`'],
  ['needs db  requires utilization <= 120%', '`utilization` must be between 0% and 100%, but it is 120%.'],
  ['needs db }  workload b { call Shop', 'a call of a service needs a `rate`'],
  ['needs db }  workload b { call Shop with (rate: 1/s, retries: 1)', 'without a `timeout`, no request is ever retried'],
  ['needs db }  workload b { call Shoop with (rate: 1/s)', 'there is no service `Shoop`'],
])('`%s` gets one error', (line, message) => {
  const text = systemOf(`node db (capacity: 100/s)  node cache  workload a { call Shop with (rate: 1/s) }  service Shop { ${line} }`);
  const errors = checkedFile('load.dsys', text).findings.filter(({ severity }) => severity === 'error');
  expect(errors.map(told)).toEqual([message]);
});

test('a call of an operation without parentheses gets them as a fix', () => {
  const text = `protocol P { operation Get  on op: Get { reply } }
    ${systemOf('node a  run P on a  workload w on a { call Get with (rate: 5/s) }')}`;
  const errors = checkedFile('load.dsys', text).findings.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ fixes }) => fixes?.[0]?.title)).toEqual(['Write `Get()`']);
});

test('the new words stay usable as names', () => {
  const shares = load(`const calls = 2  const hits = 50%  node behind  node key (capacity: 100/s)
    workload utilization { call latency with (rate: 10/s) }
    service latency { needs serving(key, calls: calls, behind: behind, hits: hits) }`).shares('latency');
  expect(shares).toEqual({ key: 10 });
});

describe('calls of operations', () => {
  const calling = (rate: number, more = '') => `protocol Serve { operation Ask  on op: Ask { reply } }
system S {
  node api[2] (capacity: 100/s)  node user  run Serve on api  ${more}
  workload buying on user { call Ask() to any(api) with (rate: ${rate}/s, timeout: 1s) }
  scenario Steady (duration: 20s, seeds: 1) { expect success(Ask) >= 99%  expect p99(latency(Ask)) <= 5ms }
}`;

  test.each([
    [180, '', []],
    [200, '', [expect.stringMatching(/is overloaded, even without faults.* gets at least 100%/)]],
    [1000, '', [expect.stringMatching(/is overloaded, even without faults.* gets at least 500%/)]],
    [180, 'faults One { crash 1 of api }', [expect.stringMatching(/is overloaded if .*about 180%/)]],
  ])('count toward `capacity`, at %d/s %s', (rate, more, messages) => {
    const shop = loadOf(calling(rate, more));
    expect(shop.messages).toEqual(messages);
    expect(shop.replays().map(([, outcome]) => outcome)).toEqual(messages.map(() => 'harm'));
  });

  test.each([
    [2, [true, true]],
    [180, [true, false]],
    [300, [false, false]],
  ])('wait in runs near `capacity`, and fail beyond it, at %d/s', (rate, passes) => {
    const [result] = resultsOf(replaysOf(calling(rate)).checked.code);
    expect(result!.verdicts.slice(0, 2).map(({ passed }) => passed)).toEqual(passes);
  });

  test('add to the load of a service on the same nodes', () => {
    const more = 'workload browsing { call Shop with (rate: 50/s) }  service Shop { needs Serve }';
    expect(loadOf(calling(50, more)).gaps).toEqual([expect.stringContaining("the service's own figures leave out")]);
    expect(loadOf(calling(180, more)).messages).toContainEqual(expect.stringMatching(/services take another 25%.* 115%/));
  });
});

test.each([
  [400, ['DS3951']],
  [200, ['DS3952']],
])('a plan onto nodes that serve %d/s of 300/s has the findings %j', (capacity, codes) => {
  const { findings, summary } = checked(`import Etcd from "dsys/products"
system S {
  zone a, b, c  node etcd[3] in [a, b, c] (capacity: 500/s)  faults One { crash 1 of etcd }  run Etcd on etcd
  workload users { call Checkout with (rate: 300/s, timeout: 1s) }  service Checkout { needs Etcd }
  change Replace { node fresh[3] in [a, b, c] (capacity: ${capacity}/s)  goal fresh }
}`);
  expect(findings.map(({ code }) => code)).toEqual(codes);
  expect(summary('not-checked').join()).not.toContain('how to keep');
});

test('requests go around a cycle from wherever they enter, in any order of its services', () => {
  const services = [
    'service A { needs serving(a)  prefers serving(B, calls: 2) }',
    'service B { needs serving(b), serving(A, calls: 0.1) }',
  ];
  for (const ordered of [services, services.toReversed()]) {
    const answers = load(`node a (capacity: 1000/s)  node b (capacity: 1000/s)
      workload w { call A with (rate: 100/s)  call B with (rate: 100/s) }  ${ordered.join('  ')}`);
    expect(answers.shares('B')).toEqual({ a: 11, b: 30 });
  }
});

test('a goal that is missed without the load of a cycle may be missed by more', () => {
  const { messages } = loadOf(
    systemOf(`node db (capacity: 100/s)
      workload users { call Search with (rate: 40/s) }
      service Search { needs serving(db, calls: 2)  prefers serving(Ranking, calls: 0.1)  requires mean(latency) <= 40ms }
      service Ranking { needs serving(Search) }`),
  );
  expect(messages.join()).toContain('mean latency is at least');
});

test('a side of a partition that is overloaded misses a goal for load, although the other side gets no requests', () => {
  const text = systemOf(`node cache  node db (capacity: 100/s)  faults F { partition with (for: 5s) }
    service Store { needs serving(db)  survives F with (rto: 1min)  requires utilization <= 80% }
    service Shop { needs serving(Store, behind: cache, hits: 50%)  survives F with (rto: 1min) }
    workload w { call Shop with (rate: 150/s, timeout: 1s) }`);
  expect(loadOf(text).checked.services[0]).toMatchObject({ name: 'Store', meetsLoadGoals: false });
});

test('a goal for latency is not checked if no request takes any time, because nothing calls the service', () => {
  const text = `protocol Steady { quorum Enough = atleast(1, members)  requires liveness available(Enough)  pauses never }
    ${systemOf(`node web (capacity: 100/s)  node db (capacity: 100/s, cpu: 1s)  run Steady as front on web  run Steady as back on db
      dependencies of front { needs back }  workload w { call Shop with (rate: 0.1/s) }
      service Shop { needs front }  service Idle { needs front  requires mean(latency) <= 40ms }`)}`;
  expect(loadOf(text).checked.services[1]).toMatchObject({ name: 'Idle', meetsLoadGoals: 'undecided' });
});
