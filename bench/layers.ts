// Runs with layers against the same protocols side by side, and how they grow with the peers.
import { type Prepared, prepare, simulate } from './dsys.ts';
import { percentile, report } from './report.ts';

const imports = `import CometBFT from "dsys/products"
import GossipSub from "dsys/broadcast/gossipsub"
import PeerDiscovery from "dsys/dht/discovery"`;

type Write = (size: number, isLayered: boolean) => string;

const writeChain: Write = (validators, isLayered) => `${imports}
system Chain {
  node validator[${validators}] (forwards: false)
  node sentry[${2 * validators}] (forwards: false)
  node seed[2] (forwards: false)
  link validator -- own(sentry) with (latency: 2ms)
  link mesh(sentry + seed) with (latency: uniform(20ms, 60ms))
  timing partially_synchronous(delay: 2s, gst: 0s)
  run PeerDiscovery(boot: seed, private: validator, target: 10) as peers on nodes
  run GossipSub as gossip ${isLayered ? 'over peers' : ''} on validator + sentry
  run CometBFT(full_nodes: sentry) as chain ${isLayered ? 'over gossip' : ''} on validator
  scenario Restart (duration: 150s, seeds: 1) {
    at 20s crash(validator[12], for: 1min)
    expect count(Decided) >= 100
  }
}`;

const writeOverlay: Write = (peers, isLayered) => `${imports}
system Overlay {
  node peer[${peers}]
  channel peer -- peer with (latency: uniform(20ms, 80ms))
  timing partially_synchronous(delay: 200ms, gst: 0s)
  run PeerDiscovery as peers on peer
  run GossipSub(flood_publish: false) as gossip ${isLayered ? 'over peers' : ''} on peer
  workload authors on peer[9] { call Publish(payload(1KB)) to peer[9] with (rate: 1/s, start: 20s, timeout: 1s) }
  scenario Churn (duration: 60s, seeds: 1) {
    churn(peer[10..${peers - 1}], up: exponential(10min), down: exponential(1min))
    expect count(Heard) >= 100
  }
}`;

function time(prepared: Prepared): number {
  const before = process.threadCpuUsage();
  simulate(prepared, 1);
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1000;
}

/** The medians of runs that take turns, after one round to warm up. */
function measure(...texts: readonly string[]): number[] {
  const all = texts.map(prepare);
  const rounds = Array.from({ length: 4 }, () => all.map(time)).slice(1);
  return all.map((_, at) =>
    percentile(
      rounds.map((round) => round[at]!),
      0.5,
    ),
  );
}

const [chain = 0, flatChain = 0] = measure(writeChain(30, true), writeChain(30, false));
const [small = 0, flat = 0, large = 0] = measure(writeOverlay(200, true), writeOverlay(200, false), writeOverlay(2000, true));
const unit = 'CPU-ms';
report({ name: '30 validators in three layers', value: chain, unit, reference: { name: 'without `over`', value: flatChain }, maxRatio: 2 });
report({ name: '200 peers in two layers', value: small, unit, reference: { name: 'without `over`', value: flat }, maxRatio: 2 });
report({ name: 'growth to 2,000 peers', value: large, unit, reference: { name: '200 peers', value: small }, maxRatio: 12 });
