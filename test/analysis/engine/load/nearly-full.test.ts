import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Engine } from '../../../../src/analysis/engine/index.ts';
import { replaysOf } from '../../../support/replays.ts';
import { seedFrom } from '../../../support/tries.ts';
import { loadOf, systemOf } from './support.ts';

const writeShop = (rate: number, goals = '', timeout = ', timeout: 1s') =>
  systemOf(`node api[3] (capacity: 50/s, cpu: exponential(20ms))  faults One { crash 1 of api }
    workload users { call Web with (rate: ${rate}/s${timeout}) }  service Web { needs serving(api)  ${goals} }`);

const listCodes = (text: string) => replaysOf(text).findings.map(({ code }) => code);

describe.each(['utilization <= 80%', 'p99(latency) <= 500ms', 'success >= 95%'])('`requires %s`', (goal) => {
  test.each([98, 99, 99.9, 100, 120])('is missed at %d%% after a crash', (rate) => {
    expect(loadOf(writeShop(rate, `requires ${goal}`)).checked.services[0]).toMatchObject({ holds: false, meetsLoadGoals: false });
  });
});

test('without a goal, timeouts after a crash are a warning, and then a stop', () => {
  expect([80, 98, 99].map((rate) => listCodes(writeShop(rate)))).toEqual([[], ['DS3909'], ['DS3901']]);
  expect(loadOf(writeShop(98)).replays()).toEqual([['DS3909', 'harm']]);
});

test('a storm after a failover is an error only if it lasts in a run, and never a pass', async () => {
  const designs = fc.record({
    load: fc.constantFrom(0.92, 1, 1.08, 1.15, 1.4),
    retries: fc.integer({ min: 1, max: 3 }),
    goal: fc.boolean(),
  });
  for (const { load, retries, goal } of [
    { load: 1, retries: 1, goal: false },
    ...(await fc.sample(designs, { numRuns: 12, seed: seedFrom(1) })),
  ]) {
    const text = systemOf(`node lb[2]  node app[3] (capacity: 100/s, cpu: 10ms)  faults One { crash 1 of lb  crash 1 of app }
      service Web { needs failover(lb, after: 3s), serving(app)  ${goal ? 'survives One with (rto: 1min)' : ''} }
      workload users { call Web with (rate: ${(200 * load) / (retries + 1)}/s, timeout: 500ms, retries: ${retries}) }`);
    const { checked, findings, run } = replaysOf(text);
    const errors = findings.filter(({ severity }) => severity === 'error');
    expect(
      errors.map(({ replay }) => run(replay).outcome),
      text,
    ).toEqual(load > 1.1 ? ['harm'] : []);
    if (load < 1) continue;
    expect(
      findings.map(({ code }) => code),
      text,
    ).toContain('DS3908');
    expect(checked.services[0]!.holds, text).toBe(load > 1.1 ? false : 'undecided');
  }
});

test('callers without a timeout are not said to be served just below capacity', () => {
  expect([90, 99.5].map((rate) => loadOf(writeShop(rate, '', '')).checked.services[0]!.holds)).toEqual([true, 'undecided']);
});

test('a stated rate fits an equal capacity, unless runs would send it as requests', () => {
  const judge = (workload: string) =>
    loadOf(
      systemOf(`node db (capacity: 100/s)  node web (capacity: 100/s)  faults None { }  ${workload}
        service Ledger { needs serving(100/s, db) }  service Shop { needs serving(10/s, web) }`),
    ).checked.services[0]!.holds;
  expect(['', 'workload w { call Shop with (rate: 10/s) }'].map(judge)).toEqual([true, 'undecided']);
});

test('a goal for load is not met by a service that no request gets through', () => {
  const text = systemOf(`node api (capacity: 50/s)  node db[2]  faults One { crash 1 of db }  workload users { call Web with (rate: 5/s) }
    service Web { needs serving(api), atleast(3, db)  requires utilization <= 80% }`);
  expect(loadOf(text).checked.services[0]).toMatchObject({ meetsLoadGoals: 'undecided' });
});

describe('a service whose workers wait for the failover of another', () => {
  const writeBystander = (need: string, lines: string) =>
    `import RDS from "dsys/products"\n${systemOf(`node web[2] (workers: 8, cpu: exponential(20ms))  ${lines}
      workload buyers { call Pay with (rate: 10/s, timeout: 2s) }  workload readers { call Browse with (rate: 40/s, timeout: 2s) }
      service Pay { needs serving(web), ${need}  survives One with (rto: 1h) }  service Browse { needs serving(web) }`)}`;
  const withSwitch = (after: string) =>
    writeBystander(`failover(main, spare, after: ${after})`, 'node main (cpu: 2ms)  node spare (cpu: 2ms)  faults One { crash 1 of main }');
  const withProduct = writeBystander(
    'db',
    'zone a, b  node sql[2] in [a, b] (cpu: 2ms, capacity: 2000/s)  faults One { crash 1 of sql }  run RDS(multi_az: true) as db on sql',
  );

  test.each([
    ['a product', withProduct],
    ['a switch', withSwitch('2min')],
  ])('stops for %s that takes over a minute, as a run shows', (_, text) => {
    const load = loadOf(text);
    expect(load.checked.services.map(({ holds }) => holds)).toEqual([true, false]);
    expect(load.replays()).toEqual([['DS3901', 'harm']]);
  });

  test('pauses for a shorter one', () => {
    const { system, checked } = replaysOf(withSwitch('20s'));
    expect(checked.services[1]!.holds).toBe(true);
    expect(new Engine(system).assess(1, system.faultModels[0]!).pause.least).toBeGreaterThanOrEqual(20e9);
  });
});

describe('workers that share a nearly full core', () => {
  const writeSearch = (workers: string, more = '') => `node index[2] (capacity: 122/s, cpu: 1ms${workers})
    workload users { call Shop with (rate: 80/s, timeout: 1s) }
    service Shop { needs Search, Suggest, Rank }  service Search { needs serving(index) }
    service Suggest { needs serving(index) }  service Rank { needs serving(index) }  ${more}`;
  const findLate = (lines: string) => replaysOf(systemOf(lines)).findings.find(({ code }) => code === 'DS3909')?.numbers?.late;

  test('wait no longer than the core alone would make them, if they make no calls', () => {
    expect(findLate(writeSearch(', workers: 16'))).toBeCloseTo(findLate(writeSearch('')) as number, 2);
    expect(loadOf(systemOf(writeSearch(', workers: 16'))).replays()).toEqual([['DS3909', 'harm']]);
  });

  test('leave it open whether most calls time out, if only a rough estimate says so', () => {
    const { replays, gaps } = loadOf(
      systemOf(`zone us, asia  node web[3] in asia (capacity: 100/s, cpu: 1ms, workers: 16)
        node db in asia (capacity: 1386/s, cpu: 1ms, queue: 500ms)
        node index[2] in [us, asia] (capacity: 122/s, cpu: 1ms, workers: 16)
        node ranks[2] in us (capacity: 286/s, cpu: 1ms, workers: 16)
        workload users { call Shop with (rate: 80/s, timeout: 1s) }
        service Shop { needs serving(db, calls: 0.5), serving(db, calls: 0.5, behind: web, hits: 13%), Ledger, Search }
        service Ledger { needs serving(db), serving(db, key: zipf(10, 1)), Shop, Search }
        service Search { needs serving(index), serving(ranks)  prefers serving(db, calls: 2) }
        dependencies of index { needs Ledger }  dependencies of db { verifies Ledger }`),
    );
    expect(replays().filter(([code]) => code === 'DS3909')).toEqual([]);
    expect(gaps).toContainEqual(expect.stringContaining('most requests in time'));
  });
});
