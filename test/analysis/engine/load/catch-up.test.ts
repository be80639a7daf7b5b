import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DurationMeasure } from '../../../../src/base/replay.ts';
import { fileWith, replaysOf, resultsOf } from '../../../support/replays.ts';
import { casesOf } from '../../../support/tries.ts';
import { loadOf, systemOf } from './support.ts';

const writeOutage = (capacity: number, utilization: number, calls: number, options: string, rto: string) =>
  systemOf(`node db (capacity: ${capacity}/s, mtbf: 30d, mttr: 5s)  faults F { crash 1 of db with (recovers: true) }
    service Shop { needs serving(db, calls: ${calls})  survives F with (rto: ${rto}) }
    workload w { call Shop with (rate: ${Math.round((utilization * capacity) / calls)}/s${options}) }`);

test('the worst of several runs stays in the predicted range, and uses a good part of it', () => {
  const draws = [fc.integer({ min: 50, max: 200 }), fc.constantFrom(0.7, 0.8, 0.9), fc.constantFrom(1, 2)] as const;
  fc.assert(
    fc.property(...draws, fc.constantFrom('', ', timeout: 1s'), (capacity, utilization, calls, options) => {
      const { findings, runFirst } = replaysOf(writeOutage(capacity, utilization, calls, options, '1s'));
      const { replay } = findings.find(({ code }) => code === 'DS3906')!;
      const measure = replay.measure as DurationMeasure;
      const most = measure.range!.most!;
      const { measured } = runFirst({ ...replay, measure: { ...measure, predicted: most }, seeds: 4 });
      expect(measured).toBeLessThan(most);
      expect(measured).toBeGreaterThan(most / 10);
    }),
    casesOf(60, 8),
  );
});

test.each([
  [100, 'undecided'],
  [100_000, true],
])('chance matters less for larger nodes (%d/s)', (capacity, holds) => {
  expect(loadOf(writeOutage(capacity, 0.9, 1, '', '1min')).checked.services[0]).toMatchObject({ holds });
});

test('retries keep the cache of an alternative empty', () => {
  const load = loadOf(
    systemOf(`node web (capacity: 300/s)  node db (capacity: 100/s)  node cache  faults F { crash 1 of web }
      workload w { call Shop with (rate: 40/s, timeout: 1s, retries: 3) }
      service Shop { needs failover(serving(web), serving(db, behind: cache, hits: 80%), after: 4s)  survives F with (rto: 1min) }`),
  );
  expect(load.downtime('Shop')).toBe(Infinity);
  expect(load.replays()).toContainEqual(['DS3906', 'harm']);
});

test('a storm may also jam other nodes than its bottleneck', () => {
  const { checked } = replaysOf(
    systemOf(`node web (capacity: 150/s)  node db (capacity: 100/s)  faults F { timing 1 of db with (pause: 10s) }
      workload w { call Shop with (rate: 80/s, timeout: 1s, retries: 3) }
      service Shop { needs serving(web), serving(db) }  service Status { needs serving(web)  survives F with (rto: 1min) }
      scenario X (duration: 2min, seeds: 1) { at 5s pause(db, for: 10s)  expect downtime(Status) <= 1min }`),
  );
  expect(resultsOf(checked.code)[0]!.passed).toBe(false);
  expect(checked.services[1]).toMatchObject({ name: 'Status', holds: 'undecided' });
});

test('a cache drains although the standby of its nodes is overloaded', () => {
  const load = loadOf(
    systemOf(`node db[2] (capacity: 1000/s)  node copy[2] (capacity: 100/s)  node web (capacity: 1000/s)
      standby copy of db (lag: 1s, failover: 5s)  faults F { crash 1 of db  timing 1 of copy with (slowdown: 10) }
      workload w { call Shop with (rate: 80/s, timeout: 1s) }
      service Shop { needs serving(web, behind: db, hits: 50%), serving(db), db  survives F with (rto: 1min, rpo: 1min) }`),
  );
  expect(load.downtime('Shop')).toBe(Infinity);
});

test('a service is down while its waits add up to the timeout', () => {
  const text = systemOf(`node db (capacity: 1000/s)  service Shop { needs serving(db, calls: 40) }
    workload w { call Shop with (rate: 24/s, timeout: 100ms) }
    scenario X (duration: 30s, seeds: 1) { expect success(Shop) <= 30%  expect downtime(Shop) >= 15s }`);
  expect(resultsOf(fileWith(text).systems[0]!)[0]!.verdicts.filter(({ passed }) => !passed)).toEqual([]);
});

test('a utilization that ends with a promotion replays', () => {
  const text = systemOf(`node db[2] (capacity: 200/s)  node copy[2] (capacity: 200/s)  standby copy of db (lag: 0s, failover: 5s)
    faults F { crash 1 of db }  workload w { call Shop with (rate: 180/s) }
    service Shop { needs serving(db)  requires utilization <= 70% }  service Ledger { needs db  survives F with (rto: 1min, rpo: 1s) }`);
  expect(loadOf(text).replays()).toEqual([['DS3907', 'harm']]);
});

test.each([
  ['', 'serving(db, calls: 0.1)'],
  [', workers: 1000', 'serving(10/s, db)'],
])('a slow need times all requests out, whichever node is the busiest (%s %s)', (workers, need) => {
  const text = systemOf(`node db (capacity: 100/s, cpu: 1ms${workers})  external Pay (latency: 5s)
    service Shop { needs Pay, ${need} }  workload w { call Shop with (rate: 10/s, timeout: 1s) }`);
  expect(loadOf(text).messages).toContainEqual(expect.stringContaining('About 100% of the attempts'));
});

test("the order of another service's needs doesn't decide whether its backlog is felt", () => {
  const judge = (needs: string) =>
    loadOf(
      systemOf(`node web (capacity: 100/s)  node db (capacity: 100/s)  node gate (mtbf: 30d, mttr: 20s)
        faults F { crash 1 of gate with (recovers: true) }  workload w { call Shop with (rate: 80/s) }
        service Shop { needs gate, ${needs} }  service Status { needs serving(web)  survives F with (rto: 5s) }`),
    ).checked.services[1]!.recovery![0]!.downtime.meetsGoal;
  expect(['serving(web), serving(db)', 'serving(db), serving(web)'].map(judge)).toEqual(['undecided', 'undecided']);
});

test('a stated rate follows its store to a standby, and counts for the other users there', () => {
  const text = systemOf(`node db (capacity: 200/s)  node copy (capacity: 200/s)  standby copy of db (lag: 0s, failover: 5s)
    faults F { crash 1 of db }  workload w { call Reports with (rate: 60/s) }
    service Reports { needs serving(copy)  requires utilization <= 70% }
    service Ledger { needs serving(100/s, db)  survives F with (rto: 1min, rpo: 1s) }`);
  expect(loadOf(text).replays()).toEqual([['DS3907', 'harm']]);
});
