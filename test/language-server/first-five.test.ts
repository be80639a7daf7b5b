import { expect, it } from 'vitest';
import { offered } from './typing.ts';

/* Each row has what is typed, and the words that must be among the first five completions. */

const network = (line: string): string => `system Net {
  zone eu, us
  node site[8] in [eu, us]
  node hub
  faults Cut { cut 1 of site }
  ${line}
}`;
const validators = (line: string): string => `import Pbft from "dsys/consensus/pbft"
system Chain {
  zone eu, us
  node v[7] in [eu, us]
  node wallet
  faults TwoByzantine { byzantine 2 of v }
  run Pbft on v
  ${line}
}`;
const shop = (line: string): string => `import Etcd from "dsys/products"
system Shop {
  zone a, b, c
  node api[6] in [a, b, c] (capacity: 100/s)
  node store[3] in [a, b, c]
  faults ZoneLoss { outage any zone }
  run Etcd as db on store
  service Search { needs serving(api) }
  ${line}
}`;
const protocol = (line: string): string => `protocol Beat(patience: Duration = 1s) {
  quorum Most = majority(members)
  message Ping(round: Int)
  event Suspected
  timer beat
  var round = 0
  var leading = false
  var heard: Set<Node> = {}
  var last = 0s
  on start { let other = 1 }
  ${line}
}`;
const places = {
  file: (line: string) => line,
  empty: (line: string) => `system S {\n  ${line}\n}`,
  network,
  cut: (line: string) => network(`scenario X {\n${line}\n}`),
  validators,
  faults: (line: string) => validators(`faults F {\n${line}\n}`),
  workload: (line: string) => validators(`workload w on wallet {\n${line}\n}`),
  scenario: (line: string) => validators(`scenario X {\n${line}\n}`),
  shop,
  service: (line: string) => shop(`service Checkout {\n${line}\n}`),
  drill: (line: string) => shop(`scenario X {\n${line}\n}`),
  protocol,
  handler: (line: string) => protocol(`on m: Ping from sender {\n${line}\n}`),
};

it.each<[keyof typeof places, string, string]>([
  ['file', '', 'system protocol import'],
  ['empty', '', 'node zone'],
  ['empty', 'node a[3]\n', 'node link faults run'],
  ['empty', 'node a[3]\nlink ring(a)\n', 'link faults run'],
  ['network', '', 'faults run requires'],
  ['network', 'link ', 'ring mesh site hub'],
  ['network', 'link ring(', 'site hub'],
  ['network', 'link small_world(site, ', 'neighbors rewire'],
  ['network', 'link site -- ', 'site hub'],
  ['network', 'link ring(site) ', 'with'],
  ['network', 'link ring(site) with (', 'latency bandwidth loss'],
  ['network', 'link ring(site) with (latency: ', '10ms normal lognormal exponential uniform'],
  ['network', 'link ring(site) with (bandwidth: ', '1Gbps'],
  ['network', 'requires ', 'stays_connected connected_share worst_latency worst_diameter'],
  ['network', 'requires stays_connected under ', 'Cut'],
  ['network', 'requires stays_connected on ', 'site'],
  ['network', 'node more[2] in ', 'eu us'],
  ['network', 'node more[2] (', 'capacity cpu weight'],
  ['network', 'run ', 'Raft Etcd Tendermint'],
  ['cut', 'expect ', 'connected_share worst_latency'],
  ['cut', 'at 1s cut(', 'site hub'],
  ['validators', '', 'workload scenario service'],
  ['validators', 'timing ', 'partially_synchronous synchronous asynchronous'],
  ['validators', 'timing partially_synchronous(', 'delay gst'],
  ['validators', 'run Pbft on ', 'v'],
  ['validators', 'scenario X under ', 'TwoByzantine'],
  ['validators', 'scenario X (', 'duration seeds'],
  ['validators', 'workload w on ', 'wallet'],
  ['faults', '', 'crash byzantine outage partition cut'],
  ['faults', 'crash ', '1'],
  ['faults', 'byzantine 1 of ', 'v'],
  ['faults', 'crash 1 of v with (', 'recovers'],
  ['workload', 'call ', 'Submit'],
  ['workload', 'call Submit(command: ', 'unique'],
  ['workload', 'call Submit(command: unique) to ', 'any v'],
  ['workload', 'call Submit(command: unique) to any(v) with (', 'rate timeout'],
  ['workload', 'call Shop with (', 'rate timeout retries arrival start'],
  ['scenario', '', 'at expect'],
  ['scenario', 'at ', '5s'],
  ['scenario', 'at 5s ', 'crash partition outage byzantine'],
  ['scenario', 'at 5s partition(', 'v eu us'],
  ['scenario', 'at 5s crash(v[0], ', 'for'],
  ['scenario', 'at 5s byzantine(v[0], ', 'equivocate silent'],
  ['scenario', 'expect ', 'success p99 count'],
  ['scenario', 'expect p99(', 'latency'],
  ['shop', 'workload w { call ', 'Search'],
  ['service', '', 'needs survives requires'],
  ['service', 'needs ', 'db api serving Search'],
  ['service', 'needs serving(', 'api'],
  ['service', 'survives ', 'ZoneLoss'],
  ['service', 'survives ZoneLoss with (', 'rto rpo'],
  ['service', 'requires ', 'availability downtime p99(latency) utilization'],
  ['drill', 'expect ', 'downtime success'],
  ['drill', 'expect success(', 'Search'],
  ['drill', 'at 5s outage(', 'a b c'],
  ['file', 'protocol P {\n', 'message var timer on'],
  ['protocol', '', 'on invariant'],
  ['protocol', 'on ', 'start timeout recover'],
  ['protocol', 'on p: ', 'Ping'],
  ['protocol', 'var votes: ', 'Int Bool Node Set Map'],
  ['protocol', 'message Pong(round: ', 'Int Bool Node'],
  ['protocol', 'requires liveness ', 'available'],
  ['protocol', 'requires safety ', 'intersect'],
  ['protocol', 'invariant One { ', 'forall exists'],
  ['protocol', 'invariant One { forall a in ', 'members correct'],
  ['handler', '', 'if send broadcast'],
  ['handler', 'send ', 'Ping'],
  ['handler', 'send Ping(round) to ', 'sender heard members'],
  ['handler', 'set beat after ', 'patience'],
  ['handler', 'last = ', 'now patience'],
  ['handler', 'leading = ', 'true false'],
  ['handler', 'heard += ', 'sender self'],
  ['handler', 'if ', 'm leading'],
  ['handler', 'for p in ', 'members heard'],
  ['handler', 'if heard.', 'size'],
])('%s: %j', (place, typed, wanted) => {
  const first = offered(places[place](`${typed}|`)).slice(0, 5);
  const words = first.map(({ label }) => label.split(' ')[0]);
  expect(words).toEqual(expect.arrayContaining(wanted.split(' ')));
});
