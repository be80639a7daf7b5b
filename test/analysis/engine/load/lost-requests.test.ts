/* Requests suffer what links do to messages, in checks and in runs. The expected shares are computed here, from the text. */
import { describe, expect, test } from 'vitest';
import { judgeBoth } from '../../../support/both-judges.ts';
import { factsOf } from '../../../support/told.ts';

interface Till {
  readonly faults?: string;
  readonly network?: string;
  readonly needs?: string;
  readonly goals?: string;
  readonly calls?: string;
  readonly on?: string;
  readonly actions?: string;
  readonly measures?: string;
}

const till = (given: Till) => {
  const { faults = 'crash 1 of api', network = '', needs = 'serving(api)', goals = 'requires success >= 99%', on = 'on shop' } = given;
  const { calls = 'timeout: 2s', actions = '', measures = 'success(Pay) >= 99%' } = given;
  return judgeBoth(`node shop  node api[2] (capacity: 1000/s, cpu: 1ms)  ${network}
    faults Line { ${faults} }
    service Pay { needs ${needs}  ${goals} }
    workload tills ${on} { call Pay with (rate: 100/s, arrival: constant, ${calls}) }
    scenario Run under Line (duration: 60s, seeds: 1) { ${actions}  expect ${measures} }`);
};

const db = 'node db (capacity: 5000/s, cpu: 0.2ms)';
const relayed = 'node hub (forwards: true)  link shop -- hub with (loss: 30%)  link hub -- api';

describe('a goal for success', () => {
  test.each<[string, Till, number]>([
    ['a budget on the caller', { faults: 'loss 30% on shop' }, 0.7 ** 2],
    ['a budget on one of two servers', { faults: 'loss 30% on api[0]' }, (1 + 0.7 ** 2) / 2],
    ['a budget, for callers that are nowhere', { faults: 'loss 30%', on: '' }, 0.7 ** 2],
    ['a channel', { network: 'channel shop -- api with (loss: 30%)' }, 0.7 ** 2],
    ['a link on the route', { network: relayed }, 0.7 ** 2],
    ['a budget on a relay', { faults: 'loss 10% on hub', network: relayed.replace('30%', '0%') }, 0.9 ** 4],
    ['too few retries', { faults: 'loss 30% on shop', calls: 'timeout: 100ms, retries: 2' }, 1 - 0.51 ** 3],
    [
      'calls behind the front',
      { faults: 'loss 10% on db', network: db, needs: 'serving(api), serving(db, calls: 2.5)' },
      (0.9 ** 4 + 0.9 ** 6) / 2,
    ],
  ])('is missed because of %s', (_, given, success) => {
    const { errors, codes, gaps, measure, explain } = till(given);
    expect(codes).toEqual(['DS3907']);
    expect(errors[0]!.numbers!.failures).toBeCloseTo(1 - success, 6);
    expect(factsOf(errors[0], 'lossy-link')).toHaveLength(1);
    expect(gaps).not.toContain('service-fault');
    expect(Math.abs(measure('Run') - success)).toBeLessThan(0.025);
    expect(explain('Run').map(({ kind }) => kind)).toContain('lossy-link');
  });

  test('has a replay that shows the loss', () => {
    expect(till({ faults: 'loss 30% on shop' }).replay()).toBe('harm');
  });

  test.each<Till>([
    { faults: 'loss 1% on shop' },
    { faults: 'loss 1%  crash 1 of api' },
    { network: 'channel shop -- api with (loss: 1%)' },
    { faults: 'loss 1%', network: 'node hub[2] (forwards: true)  link hub -- shop + api  link mesh(api)' },
  ])('is met with little loss and enough retries: %j', (given) => {
    const { codes, warnings, gaps, measure } = till({ ...given, calls: 'timeout: 200ms, retries: 2' });
    expect([...codes, ...warnings]).toEqual([]);
    expect(gaps.filter((gap) => gap !== 'node-failure')).toEqual([]);
    expect(measure('Run')).toBeGreaterThan(0.999);
  });

  test('is open if a burst can outlast the retries', () => {
    const { codes, gaps } = till({
      network: 'channel shop -- api with (loss: bursty(5%, length: 50))',
      calls: 'timeout: 10ms, retries: 2',
    });
    expect(codes).toEqual([]);
    expect(gaps).toContain('load-goal');
  });

  test('is open if a detour is lossy', () => {
    const network = 'node hub (forwards: true)  link main = shop -- api  link shop -- hub with (loss: 50%)  link hub -- api';
    expect(till({ faults: 'cut 1 of main', network }).gaps).toContain('load-goal');
  });

  test('is never met if retries of lost attempts overload the nodes', () => {
    const { codes, gaps, measure } = judgeBoth(`node shop  node api (capacity: 100/s, cpu: 10ms)
      channel api -> shop with (loss: 50%)
      service Pay { needs serving(api)  requires success >= 99% }
      workload tills on shop { call Pay with (rate: 60/s, timeout: 1s, retries: 10) }
      scenario Run (duration: 60s, seeds: 1) { expect success(Pay) >= 99% }`);
    expect(measure('Run')).toBeLessThan(0.5);
    expect(codes.length > 0 || gaps.includes('load-goal')).toBe(true);
  });
});

test.each([
  ['p99', '500ms', '2%', 'breaks'],
  ['p99', '500ms', '0.1%', 'holds'],
  ['p99', '1500ms', '2%', 'holds'],
  ['p90', '500ms', '2%', 'holds'],
  ['mean', '100ms', '2%', 'holds'],
  ['mean', '20ms', '2%', 'open'],
])('a retry takes its timeout: %s <= %s with %s loss %s', (statistic, limit, loss, expected) => {
  const { codes, gaps, measure } = till({
    faults: `loss ${loss}`,
    goals: `requires ${statistic}(latency) <= ${limit}`,
    calls: 'timeout: 1s, retries: 3',
    measures: `${statistic}(latency(Pay)) <= ${limit}`,
  });
  expect({ breaks: codes.includes('DS3907'), open: gaps.includes('load-goal') }).toEqual({
    breaks: expected === 'breaks',
    open: expected === 'open',
  });
  expect(measure('Run') <= Number.parseInt(limit, 10) * 1e6).toBe(expected === 'holds');
});

test.each([
  ['100%', ['DS3909'], []],
  ['30%', ['DS3909'], []],
  ['10%', [], ['DS3909']],
  ['1%', [], []],
])('without a goal, a loss of %s gives the errors %j and the warnings %j', (loss, errors, warnings) => {
  expect(till({ faults: `loss ${loss} on shop`, goals: '' })).toMatchObject({ codes: errors, warnings });
});

test('a service that no workload calls leaves the loss unchecked', () => {
  expect(judgeBoth('node api  faults Line { loss 30% }  service Pay { needs api }').gaps).toContain('service-fault');
});

describe.each([
  ['a full mesh', 'channel shop -- api with (latency: 10ms)'],
  ['listed links', 'link shop -- api with (latency: 10ms)'],
])('in %s, an action', (_, network) => {
  const run = (actions: string, measures = 'success(Pay) >= 0%') =>
    till({ faults: 'loss 100% on spare', network: `node spare  ${network}`, goals: '', actions, measures }).measure('Run');

  test.each([
    ['at 15s loss(shop, api, 50%, for: 30s)', 0.75],
    ['at 15s loss(api, shop, for: 30s)', 0.5],
    ['at 15s delay(shop, api, 3s, for: 30s)', 0.5],
    ['at 15s delay(shop, api, 1s, for: 30s)', 1],
    ['at 15s hold(shop, api, for: 6s)', 56 / 60],
    ['at 15s hold(shop, api, for: 1s)', 1],
    ['at 15s slow(shop, api, 300, for: 30s)', 0.5],
    ['at 15s slow(shop, api, 150, one_way: true, for: 30s)', 1],
    ['at 15s loss(links(shop, api), 50%, for: 30s)', 0.625],
  ])('%s leaves a success of %d', (actions, success) => {
    expect(Math.abs(run(actions) - success)).toBeLessThan(0.02);
  });

  test('adds its delay to the latency, and a long hold is downtime', () => {
    expect(run('delay(shop, api, 1s)', 'p50(latency(Pay)) <= 5s') / 1e6).toBeCloseTo(1021, -1);
    expect(run('at 15s hold(shop, api, for: 30s)', 'downtime(Pay) <= 1min') / 1e9).toBeGreaterThan(27);
  });
});
