// Hunting and starting in the middle: the CPU time and the states that it takes to find figure 8 of the Raft paper, in the library's Raft without its commit rule.
// Also the time of the hunts that reach a second leader of `EtcdRaft` and a view change of `Pbft`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exploration } from '../src/language/model/exploration.ts';
import { explore } from '../src/tools/explorer/explore.ts';
import { statesOf } from '../src/tools/explorer/hunt/middle.ts';
import { leaderChanges } from '../test/tools/explorer/known-models.ts';
import { type Prepared, prepare } from './dsys.ts';
import { percentile, report } from './report.ts';

const raft = readFileSync(join(import.meta.dirname, '../../library/consensus/raft.dsys'), 'utf8');
const commitRule = ' and log[index - 1].term == term';
if (!raft.includes(commitRule)) throw new Error('Raft has no commit rule to remove');
const broken = prepare(`${raft.replace(commitRule, '')}
system Cluster {
  node replica[3]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Raft on replica
  explore Figure8 (timeouts: 4, hunt: true) {
    call Submit("a") from client to replica[0]
    call Submit("b") from client to replica[2]
  }
  scenario TenSteps (duration: 11ms, seeds: 1) {
    at 1ms fire(replica[0], election_timer)
    at 2ms deliver(replica[0], replica[1], RequestVote)
    at 3ms deliver(replica[1], replica[0], Vote)
    at 4ms call Submit("a") from client to replica[0]
    at 5ms deliver(replica[0], replica[2], RequestVote)
    at 6ms fire(replica[2], election_timer)
    at 7ms deliver(replica[2], replica[1], RequestVote)
    at 8ms deliver(replica[1], replica[2], Vote)
    at 9ms call Submit("b") from client to replica[2]
    at 10ms deliver(replica[2], replica[0], RequestVote)
  }
  explore FromStep10 from TenSteps (timeouts: 2) { }
}`);
const [hunt, fromStep10] = broken.system.explorations;
if (!hunt || !fromStep10) throw new Error('an exploration is missing');

function measured(
  exploration: Exploration,
  { system, programs }: Prepared = broken,
): { readonly states: number; readonly seconds: number } {
  const before = process.cpuUsage();
  const result = explore(system, programs, exploration);
  if (result.found.length === 0) throw new Error(`${exploration.name} with seed ${exploration.seed} found no run`);
  const { user, system: kernel } = process.cpuUsage(before);
  return { states: statesOf(result), seconds: (user + kernel) / 1e6 };
}

const middle = measured(fromStep10);
report({ name: 'figure 8 from step 10', value: middle.states, unit: 'states', maxValue: 50_000 });
report({ name: 'figure 8 from step 10, time', value: middle.seconds, unit: 'CPU-s' });

const hunts = [1, 2, 3, 4, 5].map((seed) => measured({ ...hunt, seed }));
const states = hunts.map((each) => each.states);
report({ name: 'figure 8, median of 5 seeds', value: percentile(states, 0.5), unit: 'states' });
report({ name: 'figure 8, slowest of 5 seeds', value: Math.max(...hunts.map(({ seconds }) => seconds)), unit: 'CPU-s' });

for (const [name, text] of Object.entries(leaderChanges)) {
  const prepared = prepare(text);
  const { seconds } = measured(prepared.system.explorations[0] as Exploration, prepared);
  report({ name, value: seconds, unit: 'CPU-s' });
}
