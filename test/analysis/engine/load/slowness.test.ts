import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { fileWith, resultsOf } from '../../../support/replays.ts';
import { told } from '../../../support/told.ts';
import { check } from '../commands.ts';
import { measured } from './slowness-measured.ts';
import { loadOf, systemOf } from './support.ts';

const read = (name: string) => readFileSync(new URL(`slowness/${name}.dsys`, import.meta.url), 'utf8');
const withGoal = (text: string, service: string, goal: string) => text.replace(`service ${service} {`, `$& ${goal} `);
const summarize = (text: string, service: string) => check(text).checked.services.find(({ name }) => name === service)!;

describe('against real servers', () => {
  const expectAgreement = (...[name, service, success, ...bands]: (typeof measured)[number]) => {
    const metrics = [`success(${service}) >= 1%`, `mean(latency(${service})) <= 1s`, `p99(latency(${service})) <= 1s`];
    const runs = Array.from({ length: 21 }, (_, at) => at + 1).map((seed) => {
      const text = read(name).replace('60s) {', `60s, seeds: 1, seed: ${seed}) { ${metrics.map((each) => `expect ${each}`).join('  ')}`);
      return resultsOf(fileWith(text).systems[0]!)[0]!.verdicts.filter(({ kind }) => kind === 'expectation');
    });
    const [share, ...times] = metrics.map((_, at) => runs.map((verdicts) => verdicts[at]!.measured![0]!.value!).sort((a, b) => a - b)[10]!);
    expect(Math.abs(share! - success), `success ${share}`).toBeLessThanOrEqual(0.05);
    bands.forEach(([low, median, high], at) => {
      expect(times[at]! / 1e6).toBeGreaterThanOrEqual(Math.min(low, 0.7 * median));
      expect(times[at]! / 1e6).toBeLessThanOrEqual(Math.max(high, 1.3 * median));
    });
  };
  // Runs give a cache that can't refill no hits at all. The real machine added time to requests, so its workers saturated sooner.
  const isMissed = ([name]: (typeof measured)[number]) => name === 'cold-cache-timeout' || name === 'slow-dependency';

  test.each(measured.filter((row) => !isMissed(row)))('runs of %s agree for %s', expectAgreement);

  test.each(measured.filter(isMissed))('runs of %s miss the success of %s by more than 5 points', (...row) => {
    expect(() => expectAgreement(...row)).toThrow(/^success/);
  });

  test.each(measured)('the check of %s passes nothing that %s missed', (name, service, success, [mean], [p99]) => {
    if (success < 0.95) {
      expect(summarize(withGoal(read(name), service, 'survives Fault with (rto: 2s)'), service).holds).toBe(
        name === 'cold-cache' ? 'undecided' : false,
      );
      return;
    }
    for (const goal of [`mean(latency) <= ${0.95 * mean}ms`, `p99(latency) <= ${0.95 * p99}ms`])
      expect(summarize(withGoal(read(name), service, `requires ${goal}`), service).holds, goal).not.toBe(true);
    expect(summarize(withGoal(read(name), service, `requires p99(latency) <= ${2.5 * p99}ms`), service).holds).not.toBe(false);
  });

  test.each([
    ['stall', 'Home', 23],
    ['stall-retries', 'Home', Infinity],
    ['stall-retries-short-queue', 'Home', 5],
    ['cold-cache-timeout', 'Home', Infinity],
    ['slow-dependency', 'Home', 43],
    ['slow-timeout', 'Home', 0],
    ['slow-timeout-small-dependency', 'Quote', 44],
    ['slow-optional', 'Home', 40],
  ])('in %s, %s is down for about %d s', (name, service, time) => {
    const predicted = loadOf(read(name)).downtime(service);
    expect(predicted).toBeGreaterThanOrEqual(0.9 * time);
    expect(predicted).toBeLessThanOrEqual(1.1 * time);
  });
});

const portal = (need: string, fault = 'slow 1 of Rates with (factor: 10, for: 40s)', latency = '50ms') =>
  systemOf(`node web[2] (workers: 4, cpu: exponential(20ms))
    external Rates (latency: exponential(${latency}), mttr: 2min)
    ${fault && `faults Bad { ${fault} }`}
    workload readers { call Home with (rate: 20/s, timeout: 2s) }
    workload traders { call Quote with (rate: 20/s, timeout: 2s) }
    service Home { needs serving(web) }
    service Quote { needs serving(web)  ${need} }`);

describe.each([
  ['is slow', undefined, undefined],
  ['fails', 'outage 1 of [Rates]', undefined],
  ['fails for a while', 'outage 1 of [Rates] with (recovers: true)', undefined],
  ['is always slow', '', '500ms'],
])('if a third party %s', (_, fault, latency) => {
  test.each([
    ['needs Rates', [false, false]],
    ['prefers Rates', [false, false]],
    ['needs serving(Rates, timeout: 200ms)', [true, false]],
    ['needs serving(Rates, concurrency: 2)', [true, false]],
    ['prefers serving(Rates, timeout: 200ms)', [true, true]],
  ])('`%s` leaves Home and Quote up: %j', (need, expected) => {
    const { checked, replays } = loadOf(portal(need, fault, latency));
    expect(['Home', 'Quote'].map((service) => checked.services.find(({ name }) => name === service)!.holds)).toEqual(expected);
    expect(replays().filter(([, outcome]) => outcome !== 'harm')).toEqual([]);
  });
});

test('a limit rejects some calls even without faults', () => {
  const withSuccess = (share: number) => loadOf(portal(`needs serving(Rates, concurrency: 2)  requires success >= ${share}%`, ''));
  expect(withSuccess(99).messages).toEqual([
    expect.stringMatching(/misses its success goal, even without faults\..* About 92\.31% .* the goal is 99%/),
  ]);
  expect(withSuccess(99).replays()).toEqual([['DS3907', 'harm']]);
  expect(withSuccess(92).gaps).toHaveLength(1);
  expect([...withSuccess(80).messages, ...withSuccess(80).gaps]).toEqual([]);
});

test.each([
  ['state its `workers`', portal('needs Rates', '', '1s').replace('workers: 4', 'capacity: 200/s')],
  ['without a `latency`', portal('needs Rates', '').replace('latency: exponential(50ms),', '')],
  [
    'replace it with a workload',
    portal('needs Rates', '')
      .replace(/workload.*/g, '')
      .replaceAll('serving(web)', 'serving(20/s, web)'),
  ],
  ['wait for another one', portal('needs Home', '')],
  ['until it has refilled', read('cold-cache').replace(/faults.*/, '')],
])('the answer is open: %s', (reason, text) => {
  expect(loadOf(text).gaps).toContainEqual(expect.stringContaining(reason));
  expect(summarize(text, 'Home').holds).toBe('undecided');
});

test('the availability of a service counts the outages that take its workers', () => {
  const text = portal('needs Rates', '').replace('mttr: 2min', 'mtbf: 1d, mttr: 1h').replace('workers: 4', '$&, mtbf: 1000d, mttr: 1s');
  expect(summarize(withGoal(text, 'Home', 'requires availability >= 99.9%'), 'Home').availability!.holds).not.toBe(true);
});

test.each(['requires downtime <= 10s', 'survives Bad with (rto: 10s)'])('a slowdown misses `%s`', (goal) => {
  const { downtime, recovery } = summarize(withGoal(portal('needs Rates'), 'Home', goal), 'Home');
  expect(downtime?.holds ?? recovery![0]!.downtime.meetsGoal).toBe(false);
});

test.each([
  ['has no `cpu`', portal('needs Rates').replace(', cpu: exponential(20ms)', '')],
  ['has no `latency`', portal('needs Rates').replace('latency: exponential(50ms),', '')],
  ['has no `pause`', portal('needs Rates', 'pause 1 of Rates with (for: 1s)')],
  ['only applies to nodes', portal('needs serving(Rates, cpu: 1s)')],
  ['no choice of nodes', portal('needs serving(web, choices: 2, key: uniform_key(9))')],
  ['is written with `>=`', portal('requires success <= 99%')],
])('a mistake is reported: %s', (message, text) => {
  expect(() => {
    throw new Error(check(text).errors.map(told).join());
  }).toThrow(message);
});

test.each(['chaos(rate: 1/s)', 'at 5s slow(Rates, for: 40s)'])('`%s` slows an external service', (action) => {
  const scenario = `scenario Run under Bad (duration: 60s, seeds: 1) { ${action}  expect success(Home) <= 70% }`;
  const [result] = resultsOf(fileWith(portal('needs Rates').replace(/\}$/, `${scenario} }`)).systems[0]!);
  expect(result!.verdicts).toMatchObject([{ passed: true }]);
});

test('a slowdown that may heal before the queue is full is left to a run', () => {
  expect(summarize(portal('needs Rates', 'slow 1 of Rates with (factor: 10, for: 3s)'), 'Home').holds).toBe('undecided');
});

describe('workers that wait for longer than the timeout of others', () => {
  const shop = (nodes: number, heals = '') =>
    systemOf(`node web[${nodes}] (cpu: 5ms, workers: 8)  external Pay (latency: 100ms)
      faults Slow { slow 1 of Pay with (factor: 30${heals}) }
      workload u { call Home with (rate: 20/s, timeout: 1s)  call Buy with (rate: 4/s, timeout: 10s) }
      service Home { needs serving(web) }  service Buy { needs serving(web), Pay }`);

  test.each(['', 'requires downtime <= 5s', 'survives Slow with (rto: 5s)'])('jam their nodes by chance, below 100%% (%s)', (goal) => {
    expect([2, 5].map((nodes) => summarize(withGoal(shop(nodes), 'Home', goal), 'Home').holds)).toEqual(['undecided', true]);
  });

  test('as a warning and a run show', () => {
    expect(loadOf(shop(2)).messages).toEqual([expect.stringContaining('of the calls to `Home` take longer than their timeout')]);
    const scenario = 'scenario X (duration: 5min, seeds: 1) { at 0s slow(Pay, factor: 30)  expect downtime(Home) <= 5s } }';
    expect([2, 5].map((nodes) => resultsOf(fileWith(shop(nodes).replace(/\}$/, scenario)).systems[0]!)[0]!.passed)).toEqual([false, true]);
  });

  test('meet an `rto` that outlasts the slowdown', () => {
    expect(summarize(withGoal(shop(2, ', for: 20s'), 'Home', 'survives Slow with (rto: 1min)'), 'Home').holds).toBe(true);
  });
});

test('a replay looks for a hash that gives the hottest key to the slow shard', () => {
  const text = systemOf(`node db[3] (capacity: 150/s)  faults F { slow 1 of db with (factor: 2) }
    workload w { call Shop with (rate: 100/s) }  service Shop { needs serving(db, key: zipf(10, 1))  requires utilization <= 60% }`);
  expect(loadOf(text).replays()).toEqual([['DS3907', 'harm']]);
});

test('the requests that wait when a slowdown heals keep a storm alive', () => {
  const load = loadOf(
    systemOf(`node db (capacity: 100/s)  faults F { slow 1 of db with (factor: 20, for: 10s) }
    workload w { call Shop with (rate: 40/s, timeout: 1s, retries: 3) }  service Shop { needs serving(db)  survives F with (rto: 1min) }`),
  );
  expect(load.downtime('Shop')).toBe(Infinity);
  expect(load.replays()).toContainEqual(['DS3906', 'harm']);
});

test.each([135, 160, 199, 300, 2000])('an `rto` that a run misses is not met, if workers wait for a database with %i/s', (capacity) => {
  const text = (rto: number) =>
    systemOf(`zone eu (mtbf: 30d, mttr: 10s)  faults F { outage 1 of [eu] with (recovers: true) }
      node web in eu (capacity: 132/s, cpu: 1ms, workers: 16)  node db in eu (capacity: ${capacity}/s, cpu: 1ms)
      workload w { call Other with (rate: 60/s, timeout: 1s)  call Shop with (rate: 60/s, timeout: 1s) }
      service Other { needs serving(db)  survives F with (rto: 1h) }
      service Shop { needs serving(web), serving(db)  survives F with (rto: ${Math.floor(rto / 1e6)}ms) }
      scenario X under F (duration: 3min, seeds: 1) { at 5s outage(eu, for: 10s)  expect downtime(Shop) <= 1h }`);
  const { verdicts } = resultsOf(fileWith(text(1e9)).systems[0]!)[0]!;
  const downtime = verdicts.flatMap((verdict) => verdict.measured ?? [])[0]!.value!;
  expect(summarize(text(0.97 * downtime), 'Shop').holds, `${downtime}`).not.toBe(true);
  expect(summarize(text(2 * downtime), 'Shop').holds, `${downtime}`).toBe(true);
});
