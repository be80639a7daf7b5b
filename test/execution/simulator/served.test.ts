// What failed calls do to the figures of a run.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CallRecord, callOutcomes } from '../../../src/execution/simulator/clients/call-record.ts';
import type { Kernel } from '../../../src/execution/simulator/kernel.ts';
import { measureLatency } from '../../../src/execution/simulator/verdicts/served.ts';
import { runToSave } from '../../output/report/saved-runs.ts';
import { fileWith, resultsOf } from '../../support/replays.ts';
import { casesOf } from '../../support/tries.ts';

const echo = (call: string, lines: string) => `protocol Echo { operation Ask()  on op: Ask { reply } }
  system Pool {
    zone near, mid, far
    node server[3] in [near, mid, far]
    node user in near
    node other in far
    channel near -- mid with (latency: 10ms)
    channel near + mid -- far with (latency: 40ms)
    run Echo on server
    workload w on user + other { call Ask() to ${call} }
    scenario S (duration: 20s) { ${lines} }
  }`;

const any = 'any(server) with (rate: 10/s, timeout: 500ms)';
const figuresOf = (text: string) => runToSave(text).expectations.map(({ measured }) => measured);
const p99 = 'expect p99(latency(Ask)) <= 1s';

describe('a failed call is infinitely late', () => {
  test('so a dead server has no p99, but still a median', () => {
    const [tail, median, mean] = figuresOf(
      echo(any, `at 1s crash(server[0])  ${p99}  expect p50(latency(Ask)) <= 1s  expect mean(latency(Ask)) <= 1s`),
    );
    expect([tail, mean]).toEqual([Infinity, Infinity]);
    expect(median).toBeLessThan(0.1e9);
  });

  test.each(['success(Ask) >= 1%', 'throughput(Ask) >= 1/s'])('unless `%s` pays for it', (line) => {
    expect(figuresOf(echo(any, `at 1s crash(server[0])  ${p99}  expect ${line}`))[0]).toBeLessThan(0.1e9);
  });

  test('`downtime` pays for an outage, but not for a steady share of failures', () => {
    const withDowntime = (fault: string) => figuresOf(echo(any, `at 1s ${fault}  ${p99}  expect downtime(Ask) <= 9s`))[0];
    expect(withDowntime('crash(server, for: 5s)')).toBeLessThan(0.1e9);
    expect(withDowntime('crash(server[0])')).toBe(Infinity);
  });

  test('a late first answer excuses no call after `measure_from`', () => {
    const late = echo(any, p99).replace('{ reply }', '{ if monotonic > 15s { reply } }');
    expect(figuresOf(late)[0]).toBeLessThan(0.1e9);
    expect(figuresOf(late.replace('duration: 20s', '$&, measure_from: 2s'))).toEqual([Infinity]);
  });

  test('for a service too, where an `rto` pays', () => {
    const shop = (goal: string) => `system Shop {
      node db (cpu: 1ms)
      faults Db { crash 1 of db with (recovers: true) }
      service Orders { needs serving(db)  ${goal} }
      workload w { call Orders with (rate: 20/s, timeout: 500ms) }
      scenario S under Db (duration: 30s) { at 5s crash(db, for: 5s)  expect p99(latency(Orders)) <= 1s }
    }`;
    expect(figuresOf(shop(''))).toEqual([Infinity]);
    expect(figuresOf(shop('survives Db with (rto: 1min)'))[0]).toBeLessThan(0.5e9);
  });

  test('and turning a late call into a failed one never lowers a percentile', async () => {
    const rows = fc.array(fc.tuple(fc.nat(1000), fc.nat(300), fc.constantFrom(...callOutcomes, 'good', 'good')), { minLength: 1 });
    const kernel = { system: { services: [], faultModels: [] }, scenario: { expectations: [], actions: [] } } as unknown as Kernel;
    await fc.assert(
      fc.property(rows, fc.nat(), fc.constantFrom('p50', 'p90', 'p99', 'max'), (drawn, at, statistic) => {
        const measure = (failing: number) => {
          const record = new CallRecord({ from: 0, to: 2000 }, 0);
          record.addSource({ caller: 0, choices: 1 });
          // An answer at once leaves no cold start.
          for (const [index, [start, wait, outcome]] of [[0, 0, 'good'] as const, ...drawn].entries()) {
            const row = record.add(0, start, 'open');
            if (outcome !== 'open') record.close(row, index === failing ? 'unanswered' : outcome, start + wait);
          }
          return measureLatency({ kernel, applied: [], record }, { kind: 'latency', deployment: 0, operation: 'Ask', statistic }).value!;
        };
        expect(measure(1 + (at % drawn.length))).toBeGreaterThanOrEqual(measure(-1));
      }),
      casesOf(2000),
    );
  });
});

describe("`downtime` is also each caller's", () => {
  const cutOff = 'at 2s isolate(user, for: 10s)  expect downtime(Ask) <= 1s';

  test('and the sentence names that caller', () => {
    const { expectations, summary } = runToSave(echo(any, cutOff));
    expect(expectations[0]!.measured).toBeCloseTo(10e9, -9.5);
    expect(summary.explanation?.outcome).toMatchObject({ kind: 'down-for', caller: 'user' });
  });

  test('unless `success` judges what single callers suffer', () => {
    expect(figuresOf(echo(any, `${cutOff}  expect success(Ask) >= 1%`))[0]).toBeLessThan(1e9);
  });

  test('a goal is not weakened by such a line', () => {
    const text = echo(any, 'at 2s isolate(user, for: 10s)  expect success(Ask) >= 1%').replace(
      'scenario S',
      'requires 1s >= downtime(Ask)  $&',
    );
    expect(figuresOf(text)[1]).toBeCloseTo(10e9, -9.5);
  });

  test('even if its retries outlast the fault', () => {
    const patient = 'server[0] with (think: 100ms, timeout: 1s, retries: 20)';
    expect(figuresOf(echo(patient, cutOff))[0]! / 1e9).toBeCloseTo(9.5, -0.5);
  });

  test('but unlucky draws are no outage of a caller', () => {
    const { expectations } = runToSave(echo(any, 'at 2s crash(server[0..1])  expect downtime(Ask) <= 9s'));
    expect(expectations[0]!.outage?.caller).toBeUndefined();
  });

  test('a service is down for a caller while its route is lost', () => {
    const { expectations, summary } = runToSave(`system Site {
      node user  node router[2] (forwards: true)  node web (cpu: 1ms)
      link user -- router[0] with (latency: 1ms, reroute: 8s)
      link router[0] -- web with (latency: 1ms, reroute: 8s)
      link user + web -- router[1] with (latency: 5ms)
      service Web { needs serving(web) }
      workload w on user { call Web with (rate: 20/s, timeout: 500ms) }
      scenario S (duration: 20s) { at 2s crash(router[0])  expect downtime(Web) <= 1s }
    }`);
    expect(expectations[0]!.measured).toBeCloseTo(8e9, -9.3);
    expect(summary.explanation?.trigger.faults).toMatchObject([{ names: ['router[0]'] }]);
  });
});

test.each(['', 'serving(web), '])('the outage of a service with few requests lasts as long as they are late: %s', (front) => {
  const [downtime] = figuresOf(`system Portal {
    external Rates (latency: 50ms)
    node web (workers: 8, cpu: 1ms)
    service Quote { needs ${front}serving(Rates) }
    workload traders { call Quote with (rate: 3/s, arrival: constant, timeout: 1s) }
    scenario S (duration: 80s) { at 12s slow(Rates, factor: 30, for: 15s)  expect downtime(Quote) <= 20s }
  }`);
  expect(downtime! / 1e9).toBeCloseTo(14.5, -0.3);
});

test.each([
  ['server[0]', 1, 1],
  ['server[0..1]', 1, 0.5],
  ['server[0..1]', 2, 1],
])('after a crash of %s, `nearest` calls with %i retries reach the next distance', (crashed, retries, share) => {
  const call = `nearest(server) with (rate: 10/s, timeout: 200ms, retries: ${retries})`;
  expect(figuresOf(echo(call, `at 0s crash(${crashed})  expect success(Ask) >= 0%`))[0]).toBeCloseTo(share, 0.8);
});

test('the figures of an operation and of the report add up, whatever fails', async () => {
  const faults = fc.constantFrom('crash(server[0])', 'crash(server, for: 3s)', 'isolate(user)', 'crash(user, for: 1s)', 'loss(30%)');
  await fc.assert(
    fc.property(faults, fc.integer({ min: 0, max: 19 }), (fault, time) => {
      const { expectations, metrics } = runToSave(
        echo(any, `at ${time}s ${fault}  expect success(Ask) >= 0%  expect throughput(Ask) >= 0/s  ${p99}`),
      );
      const [{ calls, succeeded, latency }] = metrics.operations as [(typeof metrics.operations)[number]];
      expect(expectations.map(({ measured }) => measured)).toEqual([succeeded / calls, succeeded / 20, latency?.p99 ?? null]);
    }),
    casesOf(200),
  );
});

describe('lines that leave failed calls to each other', () => {
  const shop = (goals: string, lines: string) => `system Web {
    node user[2] (forwards: false)  node router[3] (forwards: true)  node api (capacity: 200/s, cpu: 1ms, forwards: false)
    link user[0] -- router[0]  link user[1] -- router[1]  link router[0] -- router[1..2] + api with (latency: 5ms)
    link router[2] -- api with (latency: 1ms)
    link main = router[1] -- router[2] with (latency: 1ms, reroute: 8s)
    faults Fiber { cut 1 of links(router[1], router[2]) }
    service Shop { needs serving(api) }
    workload shoppers on user { call Shop with (rate: 10/s, timeout: 1s) }
    ${goals}
    scenario S under Fiber (duration: 30s) { at 10s cut(main)  ${lines} }
  }`;
  const goals = ['requires success(Shop) >= 99%', 'requires p99(latency(Shop)) <= 300ms', 'requires downtime(Shop) <= 2s'];
  const lines = ['expect downtime(Shop) <= 2s', 'expect throughput(Shop) >= 1/s', 'expect p99(latency(Shop)) <= 300ms'];
  const listSubsets = (items: string[]) => items.reduce<string[]>((all, item) => all.flatMap((each) => [each, `${each} ${item}`]), ['']);

  test.each(listSubsets(goals.slice(1)))('never pass a goal for `success` that an outage misses:%s', (others) => {
    for (const expected of listSubsets(lines)) {
      const { verdicts } = resultsOf(fileWith(shop(`${goals[0]} ${others}`, expected)).systems[0]!)[0]!;
      const judged = verdicts.filter(({ kind }) => kind === 'expectation');
      expect(
        judged.some(({ passed, notChecked }) => !passed || notChecked),
        expected,
      ).toBe(true);
    }
  });

  test('say what they leave out', () => {
    const call = 'nearest(server) with (rate: 10/s, timeout: 500ms)';
    const paid = `at 5s crash(server[0], for: 5s)  expect downtime(Ask) <= 1s  ${p99}  expect success(Ask) >= 50%`;
    expect(runToSave(echo(call, paid)).expectations.map(({ detail }) => detail)).toEqual([
      expect.stringMatching(/ besides 4\.\d+s for user$/),
      expect.stringMatching(/ besides \d+ failed calls$/),
      expect.not.stringContaining('besides'),
    ]);
  });
});

test("the calls of a slow caller aren't stuck at the end of the run", () => {
  const lines = 'at 5s delay(other, server, by: 3s)  expect success(Ask) >= 0%';
  expect(figuresOf(echo('server[0] with (rate: 10/s)', lines).replace('user + other', 'server + user + other'))).toEqual([1]);
});

test.each([', timeout: 1s', ''])('requests cross no partition, also without `link` lines%s', (timeout) => {
  const figures = figuresOf(`system Portal {
    node api[2] (cpu: 1ms)  node near  node far
    service Site { needs serving(api) }
    workload visits on near + far { call Site with (rate: 10/s, arrival: constant${timeout}) }
    scenario S (duration: 20s) { at 5s isolate(far, for: 10s)  expect success(Site) >= 0% on near  expect success(Site) >= 0% on far }
  }`);
  expect(figures).toEqual([1, expect.closeTo(0.5, 0.7)]);
});

describe('behind routers', () => {
  const routed = (links: string, lines: string) => `system Site {
    node user (forwards: false)  node router[2] (forwards: true)  node web (cpu: 1ms, forwards: false)  node db (forwards: false)
    ${links}
    service Web { needs serving(web), db }
    workload w on user { call Web with (rate: 20/s, arrival: constant, timeout: 500ms) }
    scenario S (duration: 20s) { ${lines} }
  }`;

  test.each([
    ['100%', 0],
    ['10%', 0.9 ** 4],
  ])('requests are lost at a relay that omits %s, although another route exists', (share, served) => {
    const links = 'link user + web -- router[0]  link web -- db  link router[1] -- user + web with (metric: 9)';
    const [success] = figuresOf(routed(links, `at 0s omission(router[0], share: ${share})  expect success(Web) >= 0%`));
    expect(success).toBeCloseTo(served, 0.8);
  });

  test("a caller's outage goes on through that of its service", () => {
    const links = 'link user -- router[0]  link web + db -- router[0] with (reroute: 6s)  link web + db -- router[1] with (metric: 9)';
    expect(figuresOf(routed(links, 'at 2s crash(router[0], for: 14s)  expect downtime(w) <= 10s'))[0]).toBeCloseTo(14e9, -9.3);
  });
});
