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
