/* The formulas of the checks against runs, which only queue requests, and against another solver. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chanceBeyond, drawn, inTurn, percentileOf, repeated } from '../../../../src/theory/probability/delays.ts';
import { fileWith, resultsOf } from '../../../support/replays.ts';
import { casesOf, scaleToSample } from '../../../support/tries.ts';
import { solved } from './solved.ts';
import { loadOf, systemOf } from './support.ts';

const cpus = ['exponential(2ms)', 'exponential(10ms)', 'exponential(25ms)', '5ms', 'uniform(2ms, 12ms)', 'lognormal(4ms, 0.5)'];

const tiers = fc.record({
  size: fc.integer({ min: 2, max: 5 }),
  cpu: fc.constantFrom(...cpus),
  /** In percent. */
  utilization: fc.integer({ min: 10, max: 78 }),
  calls: fc.constantFrom(1, 1, 2, 0.5, 1.4),
  hits: fc.option(fc.constantFrom(50, 90), { freq: 2 }),
  place: fc.constantFrom('needs', 'service', 'dependencies'),
  link: fc.option(fc.constantFrom('2ms', 'exponential(3ms)'), { freq: 2 }),
});

type Tier = typeof tiers extends fc.Arbitrary<infer Value> ? Value : never;

/** A front tier and some behind it. The capacities are raised until each has its utilization without zone `a`. */
function textOf(all: readonly Tier[], capacities: readonly number[], scenario = ''): string {
  const needOf = ({ calls, hits }: Tier, at: number) =>
    at === 0 ? 'serving(tier0)' : `serving(tier${at}, calls: ${calls}${hits ? `, behind: cache, hits: ${hits}%` : ''})`;
  const lines = all.flatMap((tier, at) => [
    `node tier${at}[${tier.size}] in [a, b, c] (capacity: ${capacities[at]}/s, cpu: ${tier.cpu})`,
    ...(at > 0 && tier.link ? [`channel tier0 -- tier${at} with (latency: ${tier.link})`] : []),
    ...(at > 0 && tier.place === 'service' ? [`service Part${at} { needs ${needOf(tier, at)} }`] : []),
    ...(at > 0 && tier.place === 'dependencies' ? [`dependencies of tier0 { needs ${needOf(tier, at)} }`] : []),
  ]);
  const needs = all.flatMap((tier, at) =>
    at === 0 || tier.place === 'needs' ? needOf(tier, at) : tier.place === 'service' ? `Part${at}` : [],
  );
  return systemOf(`zone a, b, c  node cache[3] in [a, b, c]  faults Loss { outage 1 of [a] }
    ${lines.join('\n')}
    workload users { call Shop with (rate: 500/s, timeout: 1min) }
    service Shop { needs ${needs.join(', ')} }
    ${scenario}`);
}

function expectAgreement(all: readonly Tier[]): void {
  const plenty = all.map(() => 10_000);
  const unloaded = loadOf(textOf(all, plenty)).table('Shop');
  const shareOf = (at: number) => unloaded.cases[1]!.utilization[unloaded.pools.indexOf(`tier${at}`)]!;
  const capacities = all.map(({ utilization }, at) => Math.ceil((10_000 * shareOf(at) * 100) / utilization));
  const { headroom, mean, p99 } = loadOf(textOf(all, capacities)).table('Shop').cases[1]!;
  const expectations = ['utilization(Shop) <= 100%', 'mean(latency(Shop)) <= 1min', 'p99(latency(Shop)) <= 1min'];
  const scenario = `scenario Run (duration: 400s, seeds: 1) { at 0s outage(a)  ${expectations.map((each) => `expect ${each}`).join('  ')} }`;
  const [result] = resultsOf(fileWith(textOf(all, capacities, scenario)).systems[0]!);
  const [utilization, ranMean, ranP99] = result!.verdicts.flatMap(({ measured }) => measured?.[0]?.value ?? []);
  expect(Math.abs(utilization! - 1 / headroom)).toBeLessThan(0.02);
  expect(Math.abs(ranMean! / mean! - 1)).toBeLessThan(0.05);
  expect(Math.abs(ranP99! / p99! - 1)).toBeLessThan(0.1);
}

test('below 80%, check and run agree: utilization within 2 points, the mean within 5%, and p99 within 10%', {
  timeout: 3_600_000,
}, async () => {
  await fc.assert(fc.property(fc.array(tiers, { minLength: 1, maxLength: 4 }), expectAgreement), {
    ...casesOf(scaleToSample(100), scaleToSample(10)),
    endOnFailure: true,
  });
});

test.each<Partial<Tier>>([{}, { cpu: '1ms' }, { hits: 50 }, { size: 5 }])('and so they do if calls return to a busy node: %o', (more) => {
  const tier: Tier = { size: 2, cpu: 'exponential(2ms)', utilization: 78, calls: 2, hits: null, place: 'needs', link: null };
  expectAgreement([
    { ...tier, utilization: 10 },
    { ...tier, ...more },
  ]);
});

test.each(solved)('the mean of a network of queues is that of another solver (%#)', ({ rate, tiers: all, mean }) => {
  const nodes = all.map(
    ([size, workers, cpu], at) => `node tier${at}[${size}] (capacity: ${(1000 * workers) / cpu}/s, cpu: exponential(${cpu}ms))`,
  );
  const needs = all.map(([, , , calls], at) => `serving(tier${at}, calls: ${calls})`);
  const { table } = loadOf(
    systemOf(`${nodes.join('\n')}  workload users { call Shop with (rate: ${rate}/s) }  service Shop { needs ${needs} }`),
  );
  expect(table('Shop').cases[0]!.mean! / 1e6).toBeCloseTo(mean, 5);
});

test.each([1, 2, 10, 200])("the percentiles of a sum of %d exponential times are within 3% of Erlang's", (count) => {
  const delay = repeated(count, drawn({ kind: 'exponential', mean: 1e6 }));
  const beyond = (time: number) => {
    let [term, sum] = [Math.exp(-time / 1e6), 0];
    for (let k = 0; k < count; term *= time / 1e6 / ++k) sum += term;
    return sum;
  };
  for (const share of [0.5, 0.99, 0.999]) {
    const time = percentileOf(delay, share);
    expect(beyond(time * 0.97)).toBeGreaterThan(1 - share);
    expect(beyond(time * 1.03)).toBeLessThan(1 - share);
  }
  expect(chanceBeyond(inTurn([delay, drawn({ kind: 'constant', value: 1e6 })]), (count + 1) * 1e6)).toBeCloseTo(beyond(count * 1e6), 2);
});
