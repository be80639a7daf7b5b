// Hunting: the CPU time and the states that it takes to find figure 8 of the Raft paper, in the library's Raft without its commit rule.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { explore } from '../src/explorer/explore.ts';
import { prepare } from './dsys.ts';
import { percentile, report } from './report.ts';

const raft = readFileSync(join(import.meta.dirname, '../../library/consensus/raft.dsys'), 'utf8');
const commitRule = ' and log[index - 1].term == term';
if (!raft.includes(commitRule)) throw new Error('Raft has no commit rule to remove');
const { system, programs } = prepare(`${raft.replace(commitRule, '')}
system Cluster {
  node replica[3]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Raft on replica
  explore Figure8 (timeouts: 4, hunt: true) {
    call Submit("a") from client to replica[0]
    call Submit("b") from client to replica[2]
  }
}`);
const [exploration] = system.explorations;
if (!exploration) throw new Error('no exploration');

const hunts = [1, 2, 3, 4, 5].map((seed) => {
  const before = process.cpuUsage();
  const { found, states } = explore(system, programs, { ...exploration, seed });
  if (found.length === 0) throw new Error(`the hunt with seed ${seed} missed figure 8`);
  const { user, system: kernel } = process.cpuUsage(before);
  return { states, seconds: (user + kernel) / 1e6 };
});
const states = hunts.map((each) => each.states);
report({ name: 'figure 8, median of 5 seeds', value: percentile(states, 0.5), unit: 'states' });
report({ name: 'figure 8, slowest of 5 seeds', value: Math.max(...hunts.map(({ seconds }) => seconds)), unit: 'CPU-s', maxValue: 60 });
