/* Runs take the routes that `Paths` predicts, and faults hit single links. */
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { isWithinCuts, linksCutBy } from '../../../src/language/model/cut-links.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { messageNetworkOf } from '../../../src/language/model/network/carriers.ts';
import { filterLinks } from '../../../src/language/model/network/link-id.ts';
import { actionText } from '../../../src/language/model/text/action-text.ts';
import { Paths } from '../../../src/theory/paths/paths.ts';
import { fileWith, resultsOf } from '../../support/replays.ts';
import { seedsOf } from '../../support/tries.ts';
import { makeProgram, ms } from './kit.ts';

const systemOf = (text: string) => expand(fileWith(text).systems[0]!).system!;

test.each(seedsOf(600))('each message arrives when its predicted route says: %i', (seed) => {
  const random = new Random(seed, 'routes');
  const hasMetrics = random.chance(0.5);
  const nodes = Array.from({ length: 6 }, (_, node) => `node n${node} (forwards: ${random.chance(0.7)})`);
  // Each set of links has its own sum of latencies.
  const links = Array.from({ length: 12 }, (_, at) => {
    const a = random.nextInt(6);
    const metric = hasMetrics ? `, metric: ${1 + random.nextInt(2)}` : '';
    return `link l${at} = n${a} -- n${(a + 1 + random.nextInt(5)) % 6} with (latency: ${2 ** at}ms${metric})`;
  });
  const [cut, ducted] = [random.nextInt(12), random.nextInt(12)];
  const down = random.chance(0.5) ? [5] : [];
  const system = systemOf(`protocol P { carried by ${['routers', 'routers + members', 'members'][random.nextInt(3)]} }
    system S { ${[...nodes, ...links].join('\n')}
      domain duct d = l${ducted}
      run P on n0 + n1 + n2 + n3
      scenario X (duration: 5s) { at 0s outage(d)  at 0s heal()  at 0s cut(l${cut})  ${down.map(() => 'at 0s crash(n5)')} } }`);
  const { network } = system;
  const { members } = system.deployments[0]!;
  const arrivals = new Map<string, number>();
  const program = makeProgram({
    members,
    start: (node) => {
      for (const to of members) node.send(to, 0);
    },
    message: (node, _, __, sender) => arrivals.set(`${sender} ${node.node}`, node.host.now(node.node)),
  });
  runWithSample(system, [program], system.scenarios[0]!, seed, { trace: false });
  const failed = filterLinks(network, (row) => [cut, ducted].includes(network.line![row]!));
  const paths = new Paths(messageNetworkOf(system, system.deployments[0]!), 6, { down, cut: failed });
  for (const from of members) {
    for (const to of members) {
      expect(arrivals.get(`${from} ${to}`)).toBe(paths.findRoute(from, to)?.reduce((sum, { arc }) => sum + paths.arcs.latency[arc]!, 0));
    }
  }
});

const echo = (lines: string, scenario: string, goal = 'success(Ask) >= 0%') => `protocol Echo { operation Ask()  on op: Ask { reply } }
  system S { node a  node b  node hub  node spare (forwards: true)
    ${lines}
    run Echo on b
    workload w on a { call Ask() to b with (rate: 100/s, arrival: constant, timeout: 50ms) }
    scenario X ${lines.includes('faults') ? 'under F' : ''} (duration: 10s, seeds: 1) { ${scenario}  expect ${goal} } }`;
const run = (text: string) => resultsOf(fileWith(text).systems[0]!)[0]!;
const measure = (...parts: Parameters<typeof echo>) => run(echo(...parts)).shown!.expectations[0]!.measured!;
const pair = 'link north = a -- b with (latency: 1ms)  link south = a -- b with (latency: 2ms)  domain duct bridge = north + south';
const backup = 'link a + b -- hub with (latency: 1ms, reroute: 2s)  link a + b -- spare with (latency: 2ms)';

test.each([
  [pair, 'at 5s cut(north)', 1],
  [pair, 'at 5s cut(a, b, copy: 1)', 1],
  [pair, 'at 5s cut(a, b)', 0.5],
  [pair, 'at 5s cut(links(a, b), for: 1s)', 0.9],
  [pair, 'at 5s cut(north + south)  at 6s heal()', 0.9],
  [pair, 'at 5s outage(bridge, for: 3s)  at 6s heal()', 0.7],
  [`${pair}  faults F { cut 1 of a + b }`, 'at 0s chaos(rate: 2/s)', 1],
  [backup, 'at 5s crash(hub)', 0.8],
  [backup, 'at 5s cut(hub, b)', 0.8],
  [backup, 'at 5s crash(hub, for: 1s)', 0.9],
  [backup, 'at 5s omission(hub)', 0.5],
  ['link a -- b with (bandwidth: 1Gbps, count: 2)  traffic a -> b with (rate: 2Gbps)', 'at 5s cut(a, b, copy: 0)', 0.75],
])('success with `%s` and `%s`', (links, faults, share) => {
  expect(measure(links, faults)).toBeCloseTo(share, 1);
});

test('traffic takes away bandwidth', () => {
  const time = (traffic: string) =>
    measure(`link a -- b with (latency: 1ms, bandwidth: 1Mbps)  ${traffic}`, '', 'mean(latency(Ask)) <= 1s');
  expect((time('traffic a -- b with (rate: 0.75Mbps)') - 2 * ms) / (time('') - 2 * ms)).toBeCloseTo(4);
});

test('a parallel link has its own queue', () => {
  const links = 'link north = a -- b with (latency: 1ms, bandwidth: 10bps)  link south = a -- b with (latency: 2ms, bandwidth: 1Gbps)';
  expect(measure(links, 'at 5s cut(north)')).toBeCloseTo(0.5, 1);
});

test.each([
  ['cut(south, for: 1s)', 1],
  ['cut(a, hub, copy: 1)', 1],
  ['cut(a, b)', 2],
])('`%s` is printed as a `cut`, and counts its links', (action, count) => {
  const system = systemOf(echo(`${pair}  link a -- hub with (count: 2)  faults F { cut 1 of nodes }`, `at 1s ${action}`));
  const { actions } = system.scenarios[0]!;
  expect(actionText(actions[0]!, system)).toBe(action);
  expect(linksCutBy(system, actions[0]!.action)).toHaveLength(count);
  expect(isWithinCuts(system, system.faultModels[0]!, actions, actions[0]!)).toBe(count === 1);
});

test.each([
  ['cut(north)', true],
  ['outage(bridge)', false],
])('`stays_connected` after `%s`', (action, holds) => {
  expect(run(echo(`${pair}  link a -- hub + spare`, `at 1s ${action}`, 'stays_connected')).passed).toBe(holds);
});

test.each([
  ['', 'loss(probability: 99%)', true],
  ['', 'loss(n[0], n[1], probability: 100%, for: 1ms)', 'open'],
  ['with (loss: 100%)', 'crash(n[0])', 'open'],
  ['with (loss: 100%)', 'crash(n[1])', false],
])('as in the checks, links that lose every message give no pass: %s %s', (attributes, action, outcome) => {
  const text = `system S { node n[3]  link line(n) ${attributes}  scenario R (seeds: 1) { at 1s ${action}  expect stays_connected } }`;
  const { passed, notChecked } = resultsOf(fileWith(text).systems[0]!)[0]!.verdicts.find(({ kind }) => kind === 'expectation')!;
  expect(notChecked ? 'open' : passed).toBe(outcome);
});

test.each([
  ['connected_share >= 100%', false],
  ['connected_share >= 50%', 'open'],
  ['worst_diameter({n[0], n[1]}) <= 1', 'open'],
  ['worst_diameter({n[0], n[1]}) < 1', false],
])('links that lose every message hide no failure: %s', (goal, outcome) => {
  const faults = 'at 1s loss(n[0], n[1], probability: 100%)  at 2s crash(n[2])';
  const text = `system S { node n[4]  link line(n)  scenario R (duration: 3s, seeds: 1) { ${faults}  expect ${goal} } }`;
  const { passed, notChecked } = resultsOf(fileWith(text).systems[0]!)[0]!.verdicts.find(({ kind }) => kind === 'expectation')!;
  expect(notChecked ? 'open' : passed).toBe(outcome);
});

test('a run names only the unstated relays that it used', () => {
  const notes = (faults: string) => run(echo(backup.replace(', reroute: 2s', ''), faults)).verdicts.filter(({ isNote }) => isNote);
  expect(notes('')).toMatchObject([{ detail: expect.stringContaining('`hub`') }]);
  expect(notes('at 0s crash(hub)')).toEqual([]);
});
