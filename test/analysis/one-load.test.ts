import { expect, test } from 'vitest';
import { systemLoad } from '../../src/analysis/facts/load.ts';
import { Random } from '../../src/base/random.ts';
import { nodeAttributes } from '../../src/language/model/builtins/attributes.ts';
import { workerAttributes } from '../../src/language/model/builtins/load-attributes.ts';
import { fileWith, resultsOf } from '../support/replays.ts';
import { seedsOf } from '../support/tries.ts';
import { expanded, firstSystemOf, runCalm } from './called-library.ts';
import { librarySystem, meanLatency, simulate } from './checks/simulated.ts';
import { check } from './engine/commands.ts';
import { loadOf } from './engine/load/support.ts';

/* Nodes carry the same load, whether a service or a protocol sends it. */

const loadAttributes = { cpu: nodeAttributes.cpu, capacity: nodeAttributes.capacity, ...workerAttributes };

/** By type, so that a new attribute needs no new line. */
const values: Record<(typeof loadAttributes)[keyof typeof loadAttributes]['takes'], (random: Random) => string> = {
  Int: (random) => `${1 + random.nextInt(8)}`,
  Rate: (random) => `${50 + random.nextInt(400)}/s`,
  Duration: (random) => `${5 + random.nextInt(100)}ms`,
  'Distribution<Duration>': (random) => `${random.chance(0.5) ? 'exponential' : ''}(${2 + random.nextInt(20)}ms)`,
};

function drawNodes(random: Random): string {
  const written = Object.entries(loadAttributes).filter(() => random.chance(0.6));
  if (!written.some(([name]) => name === 'cpu' || name === 'capacity')) return drawNodes(random);
  return `node web[${1 + random.nextInt(3)}] (${written.map(([name, { takes }]) => `${name}: ${values[takes](random)}`).join(', ')})`;
}

const asService = (rate: number) => `workload visitors { call Site with (rate: ${rate}/s) }  service Site { needs serving(web) }`;

const asProtocol = (rate: number) => `node lb  node user  timing partially_synchronous(delay: 50ms, gst: 0s)
  run LoadBalancer(strategy: Strategy.Random, checks: false) on balancer: lb, backend: web
  workload users on user { call Request(key: unique) to lb with (rate: ${rate}/s, timeout: 1s) }`;

const fileOf = (...lines: string[]) => `import LoadBalancer from "dsys/service/load_balancer"\nsystem S {\n${lines.join('\n')}\n}`;

const predictService = (nodes: string, rate: number) => loadOf(fileOf(nodes, asService(rate))).table('Site').cases[0]!.utilization[0]!;

const predictProtocol = (...lines: string[]) => systemLoad(librarySystem(fileOf(...lines))).nodes[0]?.utilisation;

/** Some nodes, and a rate that keeps them 20% to 90% busy. */
function drawCase(seed: number) {
  const random = new Random(seed, 'one load');
  const nodes = drawNodes(random);
  return { nodes, rate: Math.round((0.2 + 0.7 * random.nextFloat()) / predictService(nodes, 1)) };
}

test.each(seedsOf(300))('a service, a balancer and both together have one utilization in the check, with seed %d', (seed) => {
  const { nodes, rate } = drawCase(seed);
  const expected = predictService(nodes, rate);
  expect(predictProtocol(nodes, asProtocol(rate)), nodes).toBeCloseTo(expected, 6);
  expect(predictProtocol(nodes, asProtocol(rate / 4), asService(0.75 * rate)), nodes).toBeCloseTo(expected, 6);
});

const scenarioOf = (rate: number, lines = '') => `scenario Calm (duration: ${3000 / rate}s, seeds: 1) { ${lines} }`;

function runService(rate: number, ...lines: string[]) {
  const scenario = scenarioOf(rate, 'expect utilization(Site) <= 99%  expect success(Site) >= 1%');
  const [result] = resultsOf(fileWith(fileOf(...lines, scenario)).systems[0]!);
  const [busy, success] = result!.verdicts.map(({ measured }) => measured?.[0]?.value);
  return { busy: busy!, success: success! };
}

function runProtocol(rate: number, ...lines: string[]) {
  const system = librarySystem(fileOf(...lines, scenarioOf(rate)));
  const { busy, sample } = simulate({ ...system, protocols: system.protocols.map((each) => ({ ...each, invariants: [] })) }, 1);
  const [calls] = sample.operations.values();
  return { busy: Math.max(...busy), success: calls!.succeeded / calls!.calls, latency: meanLatency(sample, 'Request') };
}

test.each(seedsOf(100, 8))('and in runs, with seed %d', (seed) => {
  const { nodes, rate } = drawCase(seed);
  const service = runService(rate, nodes, asService(rate));
  const protocol = runProtocol(rate, nodes, asProtocol(rate));
  expect(Math.abs(protocol.busy - service.busy), nodes).toBeLessThan(0.1);
  expect(Math.abs(protocol.success - service.success), nodes).toBeLessThan(0.05);
});

const asStated = (line: string, rate: number) => `node other  service Report { needs other  ${line} serving(${rate}/s, web) }`;

test.each(seedsOf(100, 8))('runs send a stated rate, whether it is needed or preferred, with seed %d', (seed) => {
  const { nodes, rate } = drawCase(seed);
  const { busy } = runService(rate, nodes, asService(rate));
  const [needed, preferred] = ['needs', 'prefers'].map((line) => runService(rate, nodes, asService(rate / 2), asStated(line, rate / 2)));
  expect(preferred, nodes).toEqual(needed);
  // A `queue` rejects only the requests of workloads.
  expect(needed!.busy, nodes).toBeGreaterThan(busy - 0.1);
  expect(needed!.busy, nodes).toBeLessThan(predictService(nodes, rate) + 0.1);
});

test('a stated rate leaves no core idle while requests wait for workers', () => {
  const scenario = 'scenario Slow (duration: 60s, seeds: 1) { at 1s slow(web, factor: 3)  expect p99(latency(Site)) <= 1s }';
  const text = fileOf('node web (capacity: 300/s, cpu: 1ms, workers: 16)', asService(60), asStated('needs', 50), scenario);
  const [result] = resultsOf(fileWith(text).systems[0]!);
  const seconds = result!.verdicts[0]!.measured![0]!.value! / 1e9;
  // 110 requests arrive each second and 100 leave, so about 600 wait at the end.
  expect(seconds).toBeGreaterThan(3);
  expect(seconds).toBeLessThan(20);
});

test.each([
  [40, 35, false],
  [80, 35, true],
  [30, 55, true],
])('on a slow node, a need gets the larger of a stated %d/s and a workload of %d/s, in checks and runs', (stated, sent, isDown) => {
  const text = fileOf(
    'node web (capacity: 300/s)  faults Slow { slow 1 of web with (factor: 3) }',
    `workload visitors { call Site with (rate: ${sent}/s, timeout: 1s) }`,
    `service Site { needs serving(web), Report }  service Report { needs serving(${stated}/s, web) }`,
    'scenario T (duration: 2min, seeds: 1) { at 1s slow(web, factor: 3)  expect downtime(Site) <= 1min }',
  );
  expect(check(text).errors.length > 0).toBe(isDown);
  expect(resultsOf(fileWith(text).systems[0]!)[0]!.verdicts[0]!.measured![0]!.value! > 60e9).toBe(isDown);
});

test.each(['cpu: 10ms', 'capacity: 100/s', 'cpu: 40ms, workers: 4'])('a node with %s carries both loads in runs', (attributes) => {
  const lines = (rate: number) => [`node web (${attributes})`, asService(rate), asProtocol(rate)];
  expect(runService(100, ...lines(35)).busy).toBeCloseTo(0.7, 1);
  expect(runProtocol(100, ...lines(35)).busy).toBeCloseTo(0.7, 1);
  expect(runProtocol(100, ...lines(70)).success).toBeLessThan(0.5);
});

test.each(['', 'at 5s pause(web, for: 300ms)', 'at 5s crash(web, for: 1s)', 'at 5s slow(web, factor: 3, for: 1s)'])(
  'the fast path for one worker agrees with the general queue: %s',
  (fault) => {
    const [fast, general] = ['', ', queue: 1h'].map((more) =>
      runProtocol(300, `node web (cpu: 10ms${more})`, asProtocol(70), scenarioOf(300, fault).replace('Calm', 'Fault')),
    );
    expect(general!.success).toBe(fast!.success);
    expect(general!.latency / fast!.latency).toBeCloseTo(1, 2);
  },
);

test('workers keep the messages of one sender in order', () => {
  const system = librarySystem(`protocol Count {
      var last = 0  message Next(number: Int)  operation Put
      on op: Put { for i in 1..2 { last += 1  broadcast Next(last) }  reply }
      on m: Next { last += 1  assert m.number == last }
    }
    system S {
      node pair[2] (cpu: exponential(10ms), workers: 8, capacity: 300/s)  node user  run Count on pair
      workload w on user { call Put() to pair[0] with (rate: 200/s) }  scenario X (duration: 3s) {}
    }`);
  expect(simulate(system, 1).busy[1]).toBeGreaterThan(0.55);
});

test.each(['consensus/raft', 'consensus/hotstuff', 'service/cache', 'sharding/hash_shards', 'transaction/two_phase_commit'])(
  'the check and a run count the same visits in %s',
  (path) => {
    const usual = expanded(firstSystemOf(`${path}.dsys`));
    const groups = usual.groups.map((group) => ({ ...group, attributes: { ...group.attributes, cpu: null, capacity: 200 } }));
    const predicted = systemLoad({ ...usual, groups }).nodes.reduce((sum, { utilisation }) => sum + utilisation, 0);
    const measured = runCalm({ ...usual, groups }, 10e9).busy.reduce((sum, share) => sum + share, 0);
    expect(Math.abs(measured / predicted - 1)).toBeLessThan(0.15);
  },
);

/** From best to worst. */
const verdicts = ['passes', 'not checked', 'warning', 'error'] as const;

function judge(text: string): (typeof verdicts)[number] {
  const { findings, caveats } = loadOf(text).checked;
  const worst = (['error', 'warning'] as const).find((each) => findings.some(({ severity }) => severity === each));
  return worst ?? (caveats.some((each) => 'gap' in each && each.gap?.name.includes('load')) ? 'not checked' : 'passes');
}

const asReplicas = (rate: number) =>
  `node user  run Copy on web  workload w on user { call Put() to any(web) with (rate: ${rate}/s, timeout: 1s) }`;
const otherFaults = 'node other  faults One { crash 1 of other }';
const copy = 'protocol Copy { operation Put  message Part  on op: Put { broadcast Part  broadcast Part  reply }  on m: Part {} }';

test.each(seedsOf(150, 9))('less capacity, fewer workers or more cpu never improve a verdict, with seed %d', (seed) => {
  const random = new Random(seed, 'worse');
  const sender = [asService, asProtocol, asReplicas][random.nextInt(3)]!;
  const ample = ['', ', queue: 200ms'][random.nextInt(2)] + ['', seed % 3 === 0 ? ', cpu: 1ms' : ', capacity: 900/s'][random.nextInt(2)]!;
  const rate = sender === asReplicas ? 100 : 200;
  const pieces = sender === asReplicas ? 150 : 100;
  const workers = 1 + random.nextInt(4);
  const found = [0.3, 0.8, 0.95, 0.99, 0.999, 1, 1.05, 1.5].map((busy) => {
    const attributes = [
      `capacity: ${100 / busy}/s`,
      `cpu: ${(busy * workers) / pieces}s, workers: ${workers}`,
      `cpu: ${20 / pieces}s, workers: ${Math.floor(20 / busy)}`,
    ];
    return judge(`${fileOf(`node web[2] (${attributes[seed % 3]}${ample})`, sender(rate), otherFaults)}\n${copy}`);
  });
  expect(found, `${sender.name}${ample}: ${found}`).toEqual(found.toSorted((a, b) => verdicts.indexOf(a) - verdicts.indexOf(b)));
  expect([found[0], found.at(-1)]).toEqual(['passes', 'error']);
  // What the `queue` of a service rejects is left to its goal for `success`.
  if (sender === asService && ample.includes('queue')) return;
  expect(found[4], `${sender.name}${ample}, just below full`).not.toBe('passes');
});

const gossip = 'timer tick  on start { set tick after 1s }  on timeout tick { broadcast Part  set tick after 1s }  on op: Put { reply }';
const forward = 'on op: Put { broadcast Part  reply }';
const batch =
  'var open = 0  timer tick  on op: Put { open += 1  if open == 1 { set tick after 50ms }  reply }  on timeout tick { open = 0  broadcast Part }';

test.each([
  ['gossip may carry the calls', gossip, 'capacity: 50/s', 'rate: 100/s', 'not checked'],
  ['the node could take all that gossip carries', gossip, 'capacity: 500/s', 'rate: 100/s', 'passes'],
  ['a closed loop may outrun the node', forward, 'capacity: 5/s', 'think: 10ms', 'not checked'],
  ['a short queue rejects calls', forward, 'capacity: 200/s, queue: 1ms', 'rate: 100/s', 'not checked'],
  ['calls share their messages', batch, 'cpu: 15ms', 'rate: 100/s', 'warning'],
  ['a line is too slow for every call', forward, 'downlink: 8kbps', 'rate: 100/s', 'error'],
])('if %s', (_, handlers, attributes, pace, verdict) => {
  const text = `protocol P { operation Put  message Part  on m: Part {}  ${handlers} }
    system S { node front  node back (${attributes})  node user  run P on front + back  workload w on user { call Put() to front with (${pace}) } }`;
  expect(judge(text)).toBe(verdict);
});

test('the consumers of a log get every call, although they poll', () => {
  const usual = expanded(firstSystemOf('streaming/event_log.dsys'));
  const [consumer] = usual.deployments[0]!.roles.find(({ name }) => name === 'consumer')!.nodes;
  const groups = usual.groups.map((group) => ({ ...group, attributes: { ...group.attributes, capacity: 500 } }));
  const workloads = usual.workloads.map((each) => ({ ...each, calls: each.calls.map((call) => ({ ...call, limit: null })) }));
  const system = { ...usual, groups, workloads };
  const { nodes, calls } = systemLoad(system);
  expect(nodes[consumer!]!.rate).toBe(calls.reduce((sum, { rate }) => sum + rate, 0));
  expect(runCalm(system, 0).busy[consumer!]! / nodes[consumer!]!.utilisation).toBeGreaterThan(0.8);
});

test.each(['consensus/dolev_strong', 'ledger/tangle'])('the visits that the timers of %s pass on are in doubt', (path) => {
  const usual = expanded(firstSystemOf(`${path}.dsys`));
  const groups = usual.groups.map((group) => ({ ...group, attributes: { ...group.attributes, cpu: null, capacity: 200 } }));
  const { busy } = runCalm({ ...usual, groups }, 10e9);
  for (const { node, utilisation, uncounted } of systemLoad({ ...usual, groups }).nodes)
    expect(utilisation + uncounted).toBeGreaterThanOrEqual(busy[node]!);
});
