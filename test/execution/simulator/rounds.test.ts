/* `rounds` counts the message delays between a call and its answer, even if an older chain of messages triggers the answer. */
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import type { CallHandle } from '../../../src/compiler/program.ts';
import { runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { runToSave } from '../../output/report/saved-runs.ts';
import { seedsOf } from '../../support/tries.ts';
import { call, makeProgram, makeScenario, makeSystem, ms, roundsOfAsk, s, type TestNode, workload } from './kit.ts';

function measure(text: string): (number | null)[] {
  return runToSave(text).expectations.map(({ measured }) => measured);
}

test.each(['2s', '6s'])(
  'HotStuff takes its seven message delays and the two of the client, and no more than fit into its latency, in a run of %s',
  (duration) => {
    const [rounds, latency] = measure(`import HotStuff from "dsys/consensus/hotstuff"
    system S {
      node v[4]  node client
      channel v -- v with (latency: 50ms)
      channel client -- v with (latency: 50ms)
      timing partially_synchronous(delay: 100ms)
      run HotStuff on v
      workload w on client { call Submit(unique) to any(v) with (rate: 20/s, timeout: 5s) }
      scenario R (duration: ${duration}) { expect rounds(Submit) <= 14  expect p50(latency(Submit)) <= 1s }
    }`);
    expect(rounds).toBeGreaterThanOrEqual(9);
    expect(rounds).toBeLessThanOrEqual(latency! / (50 * ms));
  },
);

test('a pipeline that spins while the call is on its way to it adds no rounds', () => {
  const [rounds] = measure(`protocol P(entry: Node, head: Node, tail: Node) {
      message Forward  message Token  message Back  message Done
      var waiting: List<Call> = []
      var isWanted = false
      operation Ask()
      on start { if self == head { send Token to tail } }
      on op: Ask { waiting += [op]  send Forward to head }
      on m: Forward { isWanted = true }
      on m: Token { send Back to head }
      on m: Back { send Token to tail  if isWanted { isWanted = false  send Done to entry } }
      on m: Done { for op in waiting { reply to op } }
    }
    system S {
      node far  node a  node b  node client
      channel a -- b with (latency: 1ms)
      channel far -- a + b with (latency: 100300us)
      channel client -- far with (latency: 1ms)
      run P(entry: far, head: a, tail: b) on far + a + b
      scenario R (duration: 1s) { at 500ms call Ask() from client to far  expect rounds(Ask) == 4 }
    }`);
  expect(rounds).toBe(4);
});

/** By call, a number of message delays since it was made. */
type Delays = ReadonlyMap<CallHandle, number>;

/** What a message or a timer carries: the fewest delays over which its node had heard of each call, and those of its own chain. */
interface Lineage {
  readonly fewest: Delays;
  readonly chain: Delays;
}

const addDelay = (delays: Delays): Delays => new Map([...delays].map(([made, count]) => [made, count + 1]));

/** Nodes that pass tokens, wait and answer at random. They compute the rounds themselves, by piggybacking them like vector clocks. */
function makeGossips(members: readonly number[], random: Random) {
  const rounds: number[] = [];
  const sent: Lineage[] = [];
  const states = members.map(() => ({ fewest: new Map<CallHandle, number>(), timer: new Map() as Delays, open: [] as CallHandle[] }));
  const step = (node: TestNode, cause: Lineage, goesOn: boolean): void => {
    const state = states[node.node]!;
    for (const [made, count] of cause.fewest) state.fewest.set(made, Math.min(count, state.fewest.get(made) ?? Infinity));
    const chain = new Map([...state.fewest, ...cause.chain]);
    const answered = random.nextInt(4) === 0 ? state.open.splice(random.nextInt(state.open.length + 1), 1) : [];
    for (const made of answered) {
      rounds.push(chain.get(made)! + 1);
      node.host.replyCall(node.node, made, 0);
    }
    if (random.nextInt(6) === 0) {
      state.timer = chain;
      node.host.setTimer(node.node, 0, (1 + random.nextInt(30)) * ms);
    }
    if (!goesOn) return;
    const own = { fewest: new Map(state.fewest), chain };
    const target = members[random.nextInt(members.length)]!;
    const id = sent.push(target === node.node ? own : { fewest: addDelay(own.fewest), chain: addDelay(chain) }) - 1;
    if (target !== node.node && random.nextInt(10) === 0) node.broadcast(id, 1);
    node.send(target, id);
  };
  const program = makeProgram({
    members,
    start: (node) => step(node, { fewest: new Map(), chain: new Map() }, node.node < 2),
    message: (node, kind, id) => step(node, sent[id]!, kind === 0 && random.nextInt(100) > 0),
    timeout: (node) => step(node, { fewest: new Map(), chain: states[node.node]!.timer }, random.nextInt(20) === 0),
    operation(node, _, made) {
      states[node.node]!.open.push(made);
      step(node, { fewest: new Map([[made, 1]]), chain: new Map([[made, 1]]) }, random.nextInt(5) === 0);
    },
  });
  return { program, rounds };
}

test.each(seedsOf(200))('the rounds of every call are those that the nodes count themselves, seed %i', (seed) => {
  const random = new Random(seed, 'rounds');
  const members = [...Array(2 + random.nextInt(9)).keys()];
  // Each call has a client of its own, so no client passes on what it has heard.
  const clients = [...Array(20).keys()].map((at) => members.length + at);
  const system = makeSystem({
    nodes: members.length + clients.length,
    deployments: [members],
    link: { latency: { kind: 'uniform', min: ms, max: 9 * ms } },
    workloads: clients.map((client) =>
      workload([client], call({ targets: [client % members.length], start: random.nextInt(400) * ms, limit: 1 })),
    ),
  });
  const { program, rounds } = makeGossips(members, random);
  const { sample } = runWithSample(system, [program], makeScenario({ duration: 5 * s, expectations: [roundsOfAsk] }), seed, {
    trace: false,
  });
  const measured = [...sample.operations.get('0 Ask')!.rounds];
  expect(measured).toEqual(rounds.toSorted((a, b) => a - b));
  expect(measured.length).toBeGreaterThan(0);
});
