// Exploring: transitions per CPU-second of the library's Paxos with two proposals, what is left out of Raft with four members,
// two workers against one, and a tiny exploration from the command line. Reference: a plain search that runs every handler each time.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { explore } from '../src/tools/explorer/explore.ts';
import { BreadthFirstSearch } from '../src/tools/explorer/search/bfs.ts';
import { setUp } from '../src/tools/explorer/search/setup.ts';
import { plainSearch } from '../test/tools/explorer/plain-search.ts';
import { prepare } from './dsys.ts';
import { explorePaxos, paxos, proposals } from './paxos.ts';
import { secondsOf } from './process.ts';
import { percentile, report } from './report.ts';

const unlimited = Number.POSITIVE_INFINITY;

/** What an action gives, and its CPU-seconds. */
function spent<T>(action: () => T): { readonly value: T; readonly seconds: number } {
  const before = process.cpuUsage();
  const value = action();
  const { user, system } = process.cpuUsage(before);
  return { value, seconds: (user + system) / 1e6 };
}

const { system, programs } = prepare(paxos(`{ ${proposals.join('  ')} }`));
const [exploration] = system.explorations;
const [program] = programs;
if (!exploration || !program) throw new Error('no exploration');
const model = setUp(system, programs, exploration);
const search = (): BreadthFirstSearch => {
  const made = new BreadthFirstSearch(model, {
    maxStates: unlimited,
    maxBytes: unlimited,
    maxCacheSize: Number.POSITIVE_INFINITY,
    maxStatesAfterRefutation: unlimited,
    shouldStop: () => false,
  });
  made.run();
  return made;
};
const learning = spent(search);
// V8 takes a while to compile this for steps that are known.
const again = Array.from({ length: 5 }, () => spent(search)).sort((a, b) => a.seconds - b.seconds);
const known = again[2] as (typeof again)[number];
const plain = spent(() =>
  plainSearch(program, {
    members: model.cache.nodes,
    timeouts: 0,
    crashes: 0,
    duplicates: 0,
    calls: model.calls.slice(0, 1).map(({ handle }) => handle),
    losses: [undefined],
    recovers: false,
  }),
);
const rate = { name: 'plain search', value: (plain.value?.transitions ?? 0) / plain.seconds / 1e6 };
const speedOf = ({ value, seconds }: typeof learning): number => value.successors.transitions / seconds / 1e6;
report({ name: 'transitions while learning', value: speedOf(learning), unit: 'M/CPU-s', reference: rate });
report({ name: 'transitions over known steps, median', value: speedOf(known), unit: 'M/CPU-s', reference: rate });

const raft = prepare(`import Raft from "dsys/consensus/raft"
system Small {
  node replica[4]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Raft on replica
  explore EveryRun (timeouts: 2) { }
}`);
const [elections] = raft.system.explorations;
if (!elections) throw new Error('no exploration');
const [reduced, whole] = [10_000, unlimited].map((maxUnreducedStates) =>
  spent(() => explore(raft.system, raft.programs, elections, { maxUnreducedStates })),
) as [ReturnType<typeof spent<ReturnType<typeof explore>>>, ReturnType<typeof spent<ReturnType<typeof explore>>>];
const everything = 'nothing left out';
report({
  name: 'Raft, 4 members, 2 timeouts',
  value: reduced.value.states,
  unit: 'states',
  reference: { name: everything, value: whole.value.states },
  maxValue: 4000,
});
report({
  name: 'Raft, 4 members, 2 timeouts, time',
  value: reduced.seconds,
  unit: 'CPU-s',
  reference: { name: everything, value: whole.seconds },
  maxRatio: 0.3,
});

// All workers compile the same code and learn the same steps: the shorter a search is, the more that counts.
for (const { name, states, minRatio } of [
  { name: '5 million states', states: 5_000_000 },
  { name: 'all 27.6 million states', states: 30_000_000, minRatio: 1.6 },
]) {
  const speedWith = async (workers: number): Promise<number> => {
    const explored = await explorePaxos(1, states, workers);
    return explored.states / explored.seconds / 1e6;
  };
  const [one, two]: [number[], number[]] = [[], []];
  for (let round = 0; round < 3; round++) {
    one.push(await speedWith(1));
    two.push(await speedWith(2));
  }
  const reference = { name: 'one worker', value: percentile(one, 0.5) };
  report({
    name: `${name}, two workers, median`,
    value: percentile(two, 0.5),
    unit: 'M states/s',
    reference,
    minRatio,
  });
}

const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'tiny.dsys');
writeFileSync(file, paxos(`{ ${proposals[0]} }`));
const cli = join(import.meta.dirname, '../cli/dsys.cjs');
const runs = Array.from({ length: 9 }, () => [secondsOf(['-e', '0']), secondsOf([cli, 'explore', file])] as const);
rmSync(folder, { recursive: true });
report({
  name: 'a tiny exploration from the command line, median',
  value: percentile(
    runs.map(([, tiny]) => tiny),
    0.5,
  ),
  unit: 's',
  reference: {
    name: 'node -e 0',
    value: percentile(
      runs.map(([empty]) => empty),
      0.5,
    ),
  },
  maxRatio: 10,
});
