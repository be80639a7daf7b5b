/* The figures of a network in a run, against its real messages and against `check`. */
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { check } from '../../analysis/engine/commands.ts';
import { fileWith, resultsOf } from '../../support/replays.ts';
import { seedsOf } from '../../support/tries.ts';
import { makeProgram } from './kit.ts';

const ends = 'n0 + n1 + n2 + n3';

/** A ring with chords. Without metrics, no two routes are equal. */
function drawNetwork(random: Random, hasMetrics: boolean) {
  const links = Array.from({ length: 8 }, (_, at) => {
    const [a, b] = at < 6 ? [[0, 4, 1, 2, 5, 3][at]!, [4, 1, 2, 5, 3, 0][at]!] : [random.nextInt(4), 4 + random.nextInt(2)];
    const reroute = ['0s', '900ms', '40s'][random.nextInt(3)];
    return `link l${at} = n${a} -- n${b} with (latency: ${2 ** at}ms, reroute: ${reroute}${hasMetrics ? ', metric: 1' : ''})`;
  });
  return [...Array.from({ length: 6 }, (_, node) => `node n${node} (forwards: true)`), ...links].join('\n');
}

test.each(seedsOf(600))('the figures are those of the messages between all pairs: %i', (seed) => {
  const random = new Random(seed, 'figures');
  const hasMetrics = random.chance(0.4);
  const network = drawNetwork(random, hasMetrics).replaceAll('900ms', '30s');
  const drawFault = () => {
    const [node, relay] = [`n${random.nextInt(4)}`, `n${4 + random.nextInt(2)}`];
    const delays = [`delay(${node}, ${relay}, by: 300ms)`, `slow(${node}, to: ${relay}, factor: 3)`, `slow(${relay}, factor: 2)`];
    const losses = [`hold(${node}, ${relay}, for: 1h)`, `omission(${relay})`, `crash(${relay})`, `cut(l${random.nextInt(8)})`];
    return `at 0s ${[...delays, ...losses][random.nextInt(7)]}`;
  };
  const measure = (faults: string) => {
    const lines = `${faults}  expect worst_latency <= 1h on ${ends}  expect stays_connected on ${ends}`;
    const text = `protocol P {}  system S { ${network}  run P on ${ends}  scenario X (duration: 20s) { ${lines} } }`;
    const file = fileWith(text);
    expect(file.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    const system = expand(file.systems[0]!).system!;
    const { members } = system.deployments[0]!;
    const arrivals: number[] = [];
    const program = makeProgram({
      members,
      start: (node) => {
        for (const to of members) node.send(to, 0);
      },
      message: (node) => void arrivals.push(node.host.now(node.node)),
    });
    const [latency, connected] = runWithSample(system, [program], system.scenarios[0]!, 1, { trace: false }).result.expectations;
    return { latency: latency!.measured, isConnected: connected!.held, slowest: arrivals.length < 16 ? Infinity : Math.max(...arrivals) };
  };
  const faults = `${drawFault()}  ${drawFault()}`;
  const [calm, faulty] = [measure(''), measure(faults)];
  expect(faulty.isConnected, faults).toBe(faulty.slowest < Infinity);
  if (!hasMetrics) expect(faulty.latency, faults).toBe(Math.max(calm.slowest, faulty.slowest));
});

test.each(seedsOf(300, 12))('a goal that `check` calls met holds within its fault model: %i', (seed) => {
  const random = new Random(seed, 'goals');
  const network = drawNetwork(random, random.chance(0.4)).replaceAll('40s', random.chance(0.5) ? '40s' : '1s');
  const kind = ['cut', 'crash', 'omission'][seed % 3];
  const goal = ['requires stays_connected', `requires worst_latency <= 1s on ${ends}`, 'traffic n0 -> n2 with (rate: 1Mbps)'][
    random.nextInt(3)
  ];
  const targets = kind === 'cut' ? [0, 1, 2, 3, 4, 5, 6, 7].map((link) => `l${link}`) : ['n4', 'n5'];
  const scenarios = targets.map((target, at) => `scenario X${at} under F (duration: 2s, seeds: 1) { at 0s ${kind}(${target}) }`);
  const delayed = 'scenario Delayed under F (duration: 2s, seeds: 1) { at 0s delay(by: 1s) }';
  const text = `system S { ${network.replaceAll('latency', 'bandwidth: 1Gbps, latency')}  ${goal}
    faults F { ${kind} 1 of ${kind === 'cut' ? 'nodes' : 'n4 + n5'} }  ${[...scenarios, delayed].join('\n')} }`;
  const isMet = !check(text).checked.findings.some(({ code }) => /DS3005|DS3090|DS3603|DS3902/.test(code));
  const isMissed = resultsOf(fileWith(text).systems[0]!).some(({ verdicts }) => verdicts.some(({ passed }) => passed === false));
  expect(isMet && isMissed, text).toBe(false);
});

test.each([
  ['', '40s', true],
  ['', '2min', false],
  ['requires stays_connected', '40s', false],
])('with `traffic` and `%s`, a reroute of %s passes: %s', (goal, reroute, passes) => {
  const text = `system Ring { node site[4] (forwards: true)  link ring(site) with (reroute: ${reroute}, bandwidth: 1Gbps)
    traffic site[0] -> site[2] with (rate: 1Mbps)  faults F { cut any link }  ${goal}
    scenario X under F (duration: 10s, seeds: 1) { at 1s cut(site[1], site[2]) } }`;
  expect(check(text).checked.findings.some(({ code }) => code === (goal ? 'DS3090' : 'DS3902'))).toBe(!passes);
  expect(resultsOf(fileWith(text).systems[0]!)[0]!.passed).toBe(passes);
});

function runRing(lines: string) {
  const text = `system Ring {
    node site[4] (forwards: true)
    link ring(site) with (latency: 2ms, reroute: 40s, bandwidth: 1Gbps)
    traffic site[0] -> site[2] with (rate: 100Mbps)
    scenario X (duration: 10s, seeds: 1) { ${lines} }
  }`;
  const system = expand(fileWith(text).systems[0]!).system!;
  const { result, idle } = runWithSample(system, [makeProgram({ members: system.deployments[0]!.members })], system.scenarios[0]!, 1, {
    trace: false,
  });
  return { measured: result.expectations[0]!.measured, isIdle: idle !== undefined };
}

test.each([
  ['at 1s delay(by: 200ms)', 404e6],
  ['at 1s delay(by: 200ms, for: 1s)', 4e6],
  ['at 1s delay(by: 200ms, for: 2s)  at 1700ms delay(by: 1s, for: 600ms)', 404e6],
])('a state counts once it has lasted longer than a short wait: %s', (faults, measured) => {
  expect(runRing(`${faults}  expect worst_latency <= 10ms`).measured).toBe(measured);
});

test('half of a large ring stays connected while routes cross a crashed node', () => {
  const text = `system Ring { node site[101]  link ring(site) with (reroute: 40s)
    scenario X (duration: 5s, seeds: 1) { at 1s crash(site[3])  expect connected_share >= 90% } }`;
  expect(resultsOf(fileWith(text).systems[0]!)[0]!.verdicts[0]!.measured?.[0]?.value).toBe(0.51);
});

test('a delay has an effect if a figure meets it', () => {
  expect(runRing('at 1s delay(by: 1ms)  expect worst_latency <= 10ms').isIdle).toBe(false);
  expect(runRing('at 1s delay(by: 1ms)  expect stays_connected').isIdle).toBe(true);
});

test('a dead route loses its traffic, and cuts off a share of the nodes', () => {
  expect(runRing('at 1s cut(site[1], site[2])  expect link_utilization <= 50%').measured).toBe(Infinity);
  expect(runRing('at 1s cut(site[1], site[2], for: 1s)  expect link_utilization <= 50%').measured).toBe(0.1);
  expect(runRing('at 1s hold(site[0], site[1] + site[3], for: 2s)  expect connected_share >= 90%').measured).toBe(0.75);
});
