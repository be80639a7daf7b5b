/* All broadcasts take the same call and emit the same event, so one file can compare them. */
import { expect, test } from 'vitest';
import { scenarioProblems } from '../support/scenario-problems.ts';
import { verdictOf } from './verdict.ts';

const broadcasts: Readonly<Record<string, string>> = {
  GossipSub: 'gossipsub',
  Plumtree: 'plumtree',
  Flooding: 'flooding',
  Gossip: 'gossip',
  PushPullGossip: 'push_pull_gossip',
  CausalBroadcast: 'causal_broadcast',
  ReliableBroadcast: 'reliable_broadcast',
  TotalOrderBroadcast: 'total_order_broadcast',
};

// 15 members each need a copy of 3 values, and one copy takes 800us on an uplink.
test.for(Object.keys(broadcasts))('%s carries each payload to every member', (name) => {
  const { report, errors } = verdictOf(`import ${name} from "dsys/broadcast/${broadcasts[name]}"
system S {
  node peer[16] (uplink: 1Gbps)
  run ${name} on peer
  workload news on peer[0] { call Publish(data: payload(100KB)) to peer[0] with (rate: 1/s, arrival: constant, limit: 3, start: 2s) }
  scenario Spread (duration: 20s, seeds: 1) {
    expect count(Heard) == 48
    expect bytes >= 45 * 100KB
    expect mean(time_to_reach(Heard, 100%)) >= 800us
    expect max(time_to_reach(Heard, 100%)) <= 10s
  }
}`);
  const { code, system } = report.systems[0]!;
  expect(errors).toEqual([]);
  expect(scenarioProblems(code, system!.scenarios[0]!)).toEqual([]);
});
