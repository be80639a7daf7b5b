import { expect, test } from 'vitest';
import { estimateScenario } from '../../../../src/analysis/goals/spread/estimate.ts';
import { Random } from '../../../../src/base/random.ts';
import { Work } from '../../../../src/base/work.ts';
import { compileDeployment } from '../../../../src/compiler/compile.ts';
import { runOnce } from '../../../../src/execution/simulator/run-once.ts';
import { seedsOf } from '../../../support/tries.ts';
import { checkBody } from './support.ts';

function drawSystem(random: Random): string {
  const pick = <T>(...items: T[]): T => items[random.nextInt(items.length)]!;
  const shape = pick(
    'random(nodes, degree: 4)',
    'random(nodes, degree: 10)',
    'mesh(nodes)',
    'ring(nodes)',
    'scale_free(nodes)',
    'small_world(nodes)',
    'star(hub[0], nodes \\ hub[0])',
  );
  const latency = pick('2ms', '80ms', 'lognormal(40ms, 0.5)', 'uniform(5ms, 100ms)');
  const size = pick('500B', '20KB', '250KB');
  const time = `expect ${pick('max', 'mean', 'p50')}(time_to_reach(Heard, ${pick(50, 95, 100)}%)) <= 1s`;
  const lines = `${time}  expect upload(${pick('home', 'hub', 'nodes')}) <= 1MB`;
  const call = (at: number): string =>
    `at ${at}s call Publish(payload(${size})) from ${pick('home[1] to home[1]', 'hub[0] to hub[0]', 'hub[0] to any(home)')}`;
  const calls = `scenario S (duration: 90s) { ${pick([0], [3], [3, 5], [3, 40]).map(call).join('  ')}  ${lines} }`;
  const interval = pick(2, 20, 200);
  const ledger = pick(
    `Chain(${size}, ${interval}s)`,
    `ProofOfWork(block_size: ${size}, interval: ${interval}s, announce: ${pick(true, false)})`,
  );
  return `
    zone world${pick('', '', ' = internet.bitcoin_2019')}
    node home[${pick(10, 24, 60)}] across world (uplink: ${pick('2Mbps', '50Mbps', 'lognormal(10Mbps, 1)')}, downlink: ${pick(5, 100)}Mbps)
    node hub[${pick(2, 8)}] across world (uplink: 1Gbps, weight: ${pick(1, 30)}${pick('', '', ', cpu: 2ms')})
    link ${shape} with (latency: ${latency}, slow_start: ${pick(true, false)}, fifo: ${pick(true, false)}${pick('', '', ', bandwidth: 8Mbps')})
    ${pick(
      `run Relay(asks: ${pick(true, false)}) on nodes  ${calls}`,
      `run GossipSub(d: ${pick(4, 8)}, heartbeat: ${pick(200, 1000)}ms, flood_publish: ${pick(true, false)}, validation: ${pick(0, 50, 500)}ms) on nodes  ${calls}`,
      `run ${ledger} on nodes  scenario S (duration: ${pick(20, 150) * interval}s) { expect repeats(Found) <= 5%  ${lines} }`,
    )}`;
}

function estimate(seed: number) {
  const body = drawSystem(new Random(seed, 'spread'));
  const system = checkBody(body).systems[0]!.system!;
  const scenario = system.scenarios[0]!;
  const estimates = estimateScenario(system, scenario, new Work());
  return { body, system, scenario, estimates, verdicts: estimates.filter(({ verdict }) => ['holds', 'fails'].includes(verdict)).length };
}

// The count varies too much from one sample to the next, so SEED doesn't move these cases.
test('sixty generated networks get over thirty verdicts', () => {
  expect(Array.from({ length: 60 }, (_, at) => estimate(at + 1).verdicts).reduce((a, b) => a + b)).toBeGreaterThan(30);
});

// A verdict needs the whole margin on one side of the limit, so this covers every limit that a line could have.
test('on generated networks, runs stay within the margins of the estimates', () => {
  const seeds = seedsOf(600);
  const misses: string[] = [];
  let judged = 0;
  // Further networks are drawn until enough of them have had a verdict.
  for (const seed of [...seeds, ...seeds.map((each) => each + seeds.length)]) {
    if (seed > seeds.at(-1)! && judged > seeds.length / 2) break;
    const { body, system, scenario, estimates, verdicts } = estimate(seed);
    judged += verdicts;
    const run = runOnce(system, [compileDeployment(system, 0)], scenario, seed);
    for (const { expectation, figures, verdict } of estimates) {
      const { measured, held } = run.expectations[scenario.expectations.indexOf(expectation)]!;
      const value = measured ?? Infinity;
      const isOutside = figures.some(({ low, high }) => value < low || value > high);
      if (isOutside || verdict === (held ? 'fails' : 'holds'))
        misses.push(`${expectation.text}: ${value}, not ${figures[0]?.low} to ${figures[0]?.high}, in${body}`);
    }
  }
  expect(misses).toEqual([]);
  expect(judged).toBeGreaterThan(seeds.length / 2);
});
