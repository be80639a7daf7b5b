import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Random } from '../../../../src/base/random.ts';
import type { DurationMeasure } from '../../../../src/findings/replay.ts';
import { fileWith, replaysOf, resultsOf } from '../../../support/replays.ts';
import { casesOf } from '../../../support/tries.ts';
import { loadOf, systemOf } from './support.ts';

const writeOutage = (capacity: number, utilization: number, calls: number, options: string, rto: string) =>
  systemOf(`node db (capacity: ${capacity}/s, mtbf: 30d, mttr: 5s)  faults F { crash 1 of db with (recovers: true) }
    service Shop { needs serving(db, calls: ${calls})  survives F with (rto: ${rto}) }
    workload w { call Shop with (rate: ${Math.round((utilization * capacity) / calls)}/s${options}) }`);

test('the worst of several runs stays in the predicted range, and uses a good part of it', async () => {
  const draws = [fc.integer({ min: 50, max: 200 }), fc.constantFrom(0.7, 0.8, 0.9), fc.constantFrom(1, 2)] as const;
  await fc.assert(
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

test.each([0.7, 0.9])('a goal is only left open as far as runs spread (%d busy)', (utilization) => {
  const { findings, runFirst } = replaysOf(writeOutage(100, utilization, 1, '', '1s'));
  const { replay } = findings.find(({ code }) => code === 'DS3906')!;
  const measure = replay.measure as DurationMeasure;
  const usual = measure.range!.least;
  const most = measure.range!.most!;
  const { measured } = runFirst({ ...replay, measure: { ...measure, predicted: most }, seeds: 30 });
  expect(measured).toBeLessThan(most);
  expect(measured! - usual).toBeGreaterThan(0.3 * (most - usual));
});

test('a large node meets a goal that is just above its time to catch up', () => {
  const judge = (rto: string) => loadOf(writeOutage(100_000, 0.9, 1, '', rto)).checked.services[0]!.holds;
  expect(['49s', '51s'].map(judge)).toEqual(['undecided', true]);
});

describe('shards that catch up', () => {
  const writeShards = (rto: number, scenario = '') =>
    systemOf(`node worker[4] (capacity: 500/s, mtbf: 30d, mttr: 30s)  faults Halt { crash 1 of worker with (recovers: true) }
      workload shops { call Order with (rate: 1000/s) }  ${scenario}
      service Order { needs serving(worker, calls: 1.4, key: zipf(100000, 0.9))  survives Halt with (rto: ${rto}s) }`);

  test('leave a goal open if some hashes miss it, and meet it if hardly any does', () => {
    const random = new Random(1, 'hashes');
    const weights = Array.from({ length: 100_000 }, (_, at) => (at + 1) ** -0.9);
    const hottest = weights.slice(0, 500);
    const sum = (values: number[]) => values.reduce((total, each) => total + each);
    const total = sum(weights);
    const times = Array.from({ length: 2000 }, () => {
      const shares = new Array<number>(4).fill((1 - sum(hottest) / total) / 4);
      for (const weight of hottest) shares[random.nextInt(4)]! += weight / total;
      return 30 / Math.max(0, 1 - (1400 * Math.max(...shares)) / 500);
    });
    for (const rto of [160, 190, 240, 300, 360, 600]) {
      const missing = times.filter((time) => time > rto).length / times.length;
      const { holds } = loadOf(writeShards(rto)).checked.services[0]!;
      if (holds === true) expect(missing, `${rto} s`).toBeLessThan(0.025);
      else expect(missing, `${rto} s`).toBeGreaterThan(0.01);
    }
  });

  test('miss such a goal in a run', () => {
    const scenario = 'scenario X (duration: 200s, seeds: 1, seed: 29) { at 1s crash(worker[0], for: 30s)  expect downtime(Order) <= 190s }';
    const { checked } = loadOf(writeShards(190, scenario));
    expect(checked.services[0]!.holds).toBe('undecided');
    expect(resultsOf(checked.code)[0]!.verdicts).toContainEqual(expect.objectContaining({ kind: 'expectation', passed: false }));
  });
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
    systemOf(`node web (capacity: 150/s)  node db (capacity: 100/s)  faults F { pause 1 of db with (for: 10s) }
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
      standby copy of db (lag: 1s, failover: 5s)  faults F { crash 1 of db  slow 1 of copy with (factor: 10) }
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
  expect(loadOf(text).messages).toContainEqual(expect.stringContaining('About 100% of the calls to `Shop` take longer'));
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
