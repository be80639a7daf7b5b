/* Promises that depend on connections, and what a failed run says about them. */

import { describe, expect, test } from 'vitest';
import { findFact } from '../../../src/findings/explanation/explanation.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { judge } from '../../support/promises.ts';
import { fileWith } from '../../support/replays.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

/** Each member learns two peers from the boot node, once, and never replaces them. */
const ring = `protocol Ring(boot: Set<Node>, needsBoot: Bool = false) {
  connects kept
  quorum Boot = atleast(1, boot)
  requires liveness n > 2
  pauses never
  var kept: Set<Node> = {}
  message Ask
  message Told
  on start { if needsBoot { send Ask to boot } else { join() } }
  on recover { join() }
  on m: Ask { reply Told }
  on m: Told { join() }
  fun join() {
    let order = (members \\ boot).to_list()
    let at = order.index_of(self).or(0)
    kept = {order[(at + 1) mod order.size], order[(at + order.size - 1) mod order.size]}
  }
}`;

const write = (lines: string, layer = 'Ring(seed)') => `import Flooding from "dsys/broadcast/flooding"
${ring}
system Net {
  node seed[1]
  node peer[6]
  run ${layer} as peers on nodes
  run Flooding as news over peers on peer
  workload authors on peer[2] { call Publish(payload(1KB)) to peer[2] with (rate: 1/s, timeout: 1s, start: 1s) }
  requires max(time_to_reach(Heard, 100%)) <= 1s
  ${lines}
}`;

describe('generated runs', () => {
  test('confirm a layer that survives its faults', async () => {
    expect((await judge(write('faults One { crash 1 of peer \\ peer[2] }'), 'test')).mark).toBe('holds');
  });

  test('hit the boot nodes before anybody has joined', async () => {
    const faults = 'faults One { crash 1 of seed }';
    expect((await judge(write(faults), 'test')).mark).toBe('holds');
    const { errors } = await judge(write(faults, 'Ring(seed, needsBoot: true)'), 'test');
    expect(errors).toMatchObject([{ code: 'DS5040', witness: { time: 0 } }]);
  });

  test("hit a member's connections, although any two neighbors of the ring may fail", async () => {
    const { errors, requests } = await judge(write('faults Two { crash 2 of peer \\ peer[2] }'), 'test');
    expect(errors).toMatchObject([{ code: 'DS5040' }]);
    const { code, scenarios } = requests.at(-1)!;
    expect(JSON.stringify(code.scenarios.find(({ name }) => name === scenarios[0]))).toContain('remote-state');
  });

  test('leave a broadcast open if nothing shows whether it arrives', async () => {
    const idle = write('faults One { crash 1 of seed }').replace(/workload.*\n.*\n/, '');
    expect((await judge(idle, 'test')).open).toContainEqual(expect.objectContaining({ name: 'connections', obstacle: 'unobserved' }));
  });
});

const chain = (lines: string, gossip = 'GossipSub') => `import GossipSub from "dsys/broadcast/gossipsub"
import PeerDiscovery from "dsys/dht/discovery"
import CometBFT from "dsys/products"
system Chain {
  node validator[4] (forwards: false)
  node sentry[8] (forwards: false)
  node seed[2] (forwards: false)
  link validator -- own(sentry) with (latency: 2ms)
  link mesh(sentry + seed) with (latency: 20ms)
  timing partially_synchronous(delay: 1s, gst: 0s)
  run PeerDiscovery(boot: seed, private: validator, target: 4) as peers on nodes
  run ${gossip} as gossip over peers on validator + sentry
  run CometBFT(full_nodes: sentry) as chain over gossip on validator
  ${lines}
}`;

function run(actions: string) {
  const code = fileWith(chain(`scenario X (duration: 30s, seeds: 1) { ${actions}  expect count(Decided) >= 30 }`)).systems[0]!;
  const request = { code, scenarios: [], seed: null, runs: 1, trace: false, summary: true, constants: {}, limits: defaultLimits };
  const { explanation, result } = runScenarios(request).results[0]!.summary!;
  return { result, explanation: explanation!, split: findFact(explanation!.facts, 'split-layer') };
}

describe('a chain of three layers', () => {
  test('halts without seeds at the start, and names the lowest layer', () => {
    const { split, explanation } = run('crash(seed)');
    expect(split).toMatchObject({ layer: 'peers', name: 'chain', largest: 1, total: 4, from: 0, isUnfinished: true });
    expect(explanation.trigger.faults).toMatchObject([{ kind: 'crash', names: ['seed[0]', 'seed[1]'] }]);
  });

  test('survives the later loss of its seeds, and one eclipsed validator', () => {
    expect(run('at 5s crash(seed)').split).toBeUndefined();
    expect(run('at 5s crash(seed)').result).toBe('holds');
    expect(run('at 5s crash(connections(peers, validator[0]))').result).toBe('holds');
  });

  test('halts with two eclipsed validators, and says who is cut off when', () => {
    const { split, explanation } = run('at 5s omission(connections(peers, validator[0]) + connections(peers, validator[1]))');
    expect(split).toMatchObject({ largest: 2, names: ['validator[0]', 'validator[1]'], from: 5e9 });
    expect(explanation.layerHistory!.cutOff.filter(([, from]) => from > 4e9)).toEqual([
      [0, 5e9, 30e9],
      [1, 5e9, 30e9],
    ]);
  });

  test('stays open if its relays validate, since runs send only the first copy', async () => {
    const { open } = await judge(chain('', 'GossipSub(validation: 5ms)'));
    expect(open).toContainEqual(expect.objectContaining({ name: 'relay-costs', subjects: ['chain'] }));
  });

  test('has no yearly figure', async () => {
    const text = chain('requires availability(chain) >= 90%').replace('(forwards: false)', '(forwards: false, mtbf: 100d, mttr: 1h)');
    expect((await judge(text)).open.map(({ name }) => name)).toContain('availability-goal');
  });
});

test('messages that find no connection count against the steps of a run', () => {
  const [code] = fileWith(`protocol Alone { connects kept  var kept: Set<Node> = {} }
    protocol Shout { message Hello  on start { broadcast Hello }  on m: Hello { } }
    system S { node n[100]  run Alone as below on n  run Shout over below on n  scenario Try (duration: 1s, seeds: 1) {} }`).systems;
  const request = { code: code!, scenarios: [], seed: null, runs: null, trace: false, constants: {} };
  const stops = [10_000, 1_000_000].map((runSteps) => runScenarios({ ...request, limits: { ...defaultLimits, runSteps } }).stopped);
  expect(stops).toEqual(['limit', 'no']);
});
