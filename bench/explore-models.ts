// Exploring well-known models from the command line, in CPU time with one worker. Reference: SPIN on the same model.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { explore } from '../src/tools/explorer/explore.ts';
import { ringElection, twoPhaseCommit } from '../test/tools/explorer/known-models.ts';
import { prepare } from './dsys.ts';
import { cpuTimeOf, ewd840InPromela, ewd998InPromela, hasSpin, ringInPromela, spin } from './promela.ts';
import { report } from './report.ts';

const cli = join(import.meta.dirname, '../cli/dsys.cjs');
const example = (name: string): string => readFileSync(join(import.meta.dirname, `../../examples/${name}.dsys`), 'utf8');

if (!hasSpin) process.stdout.write('No comparison with SPIN, because `spin` or `cc` is not installed (apt-get install spin gcc).\n');
for (const { name, text, options, promela } of [
  { name: 'ring election, 40 nodes', text: ringElection(40), options: '', promela: ringInPromela(40) },
  { name: 'EWD840, 8 nodes', text: example('ewd840'), options: 'Safe --set size=8', promela: ewd840InPromela(8) },
  { name: 'EWD998, counters up to 3', text: example('ewd998'), options: 'Safe --set most=3', promela: ewd998InPromela(3, 3) },
]) {
  const { output, seconds } = cpuTimeOf(`"${process.execPath}" "${cli}" explore model.dsys ${options} --jobs 1`, 'model.dsys', text);
  const states = Number(/\(([\d,]+) states/.exec(output)?.[1]?.replaceAll(',', ''));
  const peer = hasSpin ? spin(promela) : undefined;
  report({ name, value: seconds, unit: 'CPU-s', reference: peer && { name: 'SPIN', value: peer.seconds }, maxRatio: peer && 1 });
  report({ name: `${name}, states`, value: states, unit: 'states', reference: peer && { name: 'SPIN', value: peer.states } });
}

const raft = (members: number, timeouts: number, calls: string): string => `import Raft from "dsys/consensus/raft"
system Cluster {
  node replica[${members}]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Raft on replica
  explore EveryRun (timeouts: ${timeouts}) { ${calls} }
}`;

const twoWrites = 'call Submit("a") from client to replica[0]  call Submit("b") from client to replica[2]';
const large = raft(3, 3, twoWrites).replace('timeouts: 3', 'timeouts: 3, abstraction: true, states: 10000000');
const proof = cpuTimeOf(`"${process.execPath}" "${cli}" explore model.dsys --jobs 1`, 'model.dsys', large);
if (!proof.output.startsWith('pass')) throw new Error(proof.output);
report({ name: 'Raft, 3 members, 3 timeouts, 2 calls, with abstraction', value: proof.seconds, unit: 'CPU-s' });

function explored(text: string): { readonly states: number; readonly seconds: number } {
  const { system, programs } = prepare(text);
  const [exploration] = system.explorations;
  if (!exploration) throw new Error('no exploration');
  const before = process.cpuUsage();
  const { ending, states } = explore(system, programs, exploration);
  const { user, system: kernel } = process.cpuUsage(before);
  if (ending !== 'all') throw new Error(`the search ended with "${ending}"`);
  return { states, seconds: (user + kernel) / 1e6 };
}

// Otherwise the first search would also pay for V8's compilation of the explorer.
explored(raft(3, 3, ''));
for (const { name, text } of [
  { name: 'Raft, 3 members, 2 timeouts, 1 call', text: raft(3, 2, 'call Submit(command: "a") from client to any(replica)') },
  { name: 'two-phase commit, 9 participants', text: twoPhaseCommit(9) },
]) {
  const { seconds, states } = explored(text);
  report({ name, value: seconds, unit: 'CPU-s' });
  report({ name: `${name}, states`, value: states, unit: 'states' });
}
