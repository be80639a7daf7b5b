// Delivered messages a second of the PBFT of the library with 16 replicas, without a trace; reference: the same protocol
// simulated by hand in JavaScript, in the same process, in turn.
import { prepare, simulate } from './dsys.ts';
import { inTurns } from './in-turns.ts';
import { pbftByHand } from './pbft-by-hand.ts';
import { report } from './report.ts';
import { reportTraced } from './traced.ts';

const seconds = Number(process.argv[2] ?? 6);
const rounds = 9;
const prepared = prepare(`import Pbft from "dsys/consensus/pbft"
system Bench {
  node replica[16]
  node client[4]
  link replica -- replica with (latency: normal(6ms, 1ms))
  link client -- replica with (latency: normal(6ms, 1ms))
  timing partially_synchronous(delay: 100ms, gst: 0s)
  faults Liars { byzantine 5 of replica }
  run Pbft(patience: 1s) on replica
  workload submits on client { call Submit(command: unique) to any(replica) with (rate: 100/s, timeout: 10s) }
  scenario Calm (duration: ${seconds}s, seeds: 1) { expect success(Submit) >= 90% }
}`);
const { value, reference } = inTurns(
  rounds,
  (seed) => simulate(prepared, seed).delivered,
  () => pbftByHand({ replicas: 16, durationMs: seconds * 1000, requestsPerSecond: 400 }).delivered,
);
report({
  name: 'PBFT, 16 replicas, delivered messages',
  value,
  unit: 'M/s',
  reference: { name: 'by hand', value: reference },
  minRatio: 2,
});
reportTraced(prepared, { traceEvents: 20_000_000, counted: 'delivered', share: 0.5 });
