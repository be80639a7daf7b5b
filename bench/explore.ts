// Exploring: transitions per CPU-second of the library's Paxos with two proposals, memory, what is left out of Raft with four members,
// two workers against one, and a tiny exploration from the command line. Reference: a plain search that runs every handler each time.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { explore } from '../src/explorer/explore.ts';
import { Search } from '../src/explorer/search.ts';
import { worldOf } from '../src/explorer/world.ts';
import { defaultLimits } from '../src/pipeline/api.ts';
import { SimulationPool } from '../src/pipeline/pool.ts';
import { plainSearch } from '../test/explorer/plain-search.ts';
import { codeOf, prepare } from './dsys.ts';
import { secondsOf } from './process.ts';
import { percentile, report } from './report.ts';

const workerFile = join(import.meta.dirname, '../worker/worker.cjs');
const unlimited = Number.POSITIVE_INFINITY;

/** What an action gives, and its CPU-seconds. */
function spent<T>(action: () => T): { readonly value: T; readonly seconds: number } {
  const before = process.cpuUsage();
  const value = action();
  const { user, system } = process.cpuUsage(before);
  return { value, seconds: (user + system) / 1e6 };
}

const paxos = (calls: string): string => `import Paxos from "dsys/consensus/paxos"
system Small {
  node replica[3]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Paxos on replica
  explore EveryRun { ${calls} }
}`;

const { system, programs } = prepare(
  paxos('call Propose(value: "a") from client to replica[0]  call Propose(value: "b") from client to replica[1]'),
);
const [exploration] = system.explorations;
const [program] = programs;
if (!exploration || !program) throw new Error('no exploration');
const world = worldOf(system, programs, exploration);
const search = (): Search => {
  const made = new Search(world, world.questions, null, {
    states: unlimited,
    bytes: unlimited,
    parts: Number.POSITIVE_INFINITY,
    patience: unlimited,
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
    members: world.automata.nodes,
    timeouts: 0,
    crashes: 0,
    duplicates: 0,
    calls: world.calls.slice(0, 1).map(({ handle }) => handle),
    losses: [undefined],
    recovers: false,
  }),
);
const rate = { name: 'plain search', value: (plain.value?.transitions ?? 0) / plain.seconds / 1e6 };
const speedOf = ({ value, seconds }: typeof learning): number => value.transitions / seconds / 1e6;
report({ name: 'transitions while learning', value: speedOf(learning), unit: 'M/CPU-s', reference: rate, atLeast: 1.5 });
report({ name: 'transitions over known steps, median', value: speedOf(known), unit: 'M/CPU-s', reference: rate, atLeast: 4 });
report({
  name: 'memory per state',
  value: known.value.bytes / known.value.states,
  unit: 'bytes',
  reference: { name: '60 million states in 4 GB', value: 4e9 / 60e6 },
  atMost: 4e9 / 60e6,
});

const raft = prepare(`import Raft from "dsys/consensus/raft"
system Small {
  node replica[4]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  run Raft on replica
  explore EveryRun (timeouts: 2) { }
}`);
const [elections] = raft.system.explorations;
if (!elections) throw new Error('no exploration');
const [reduced, whole] = [10_000, unlimited].map((plainStates) =>
  spent(() => explore(raft.system, raft.programs, elections, { plainStates })),
) as [ReturnType<typeof spent<ReturnType<typeof explore>>>, ReturnType<typeof spent<ReturnType<typeof explore>>>];
const everything = 'nothing left out';
report({
  name: 'Raft, 4 members, 2 timeouts',
  value: reduced.value.states,
  unit: 'states',
  reference: { name: everything, value: whole.value.states },
  atMost: 4000,
});
report({
  name: 'Raft, 4 members, 2 timeouts, time',
  value: reduced.seconds,
  unit: 'CPU-s',
  reference: { name: everything, value: whole.seconds },
  atMost: 1,
});

// A search that goes on for a while: what workers need to begin counts little.
const large = codeOf(`import Paxos from "dsys/consensus/paxos"
system Large {
  node replica[3]
  node client
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults OneCrash { crash 1 of replica }
  run Paxos on replica
  explore EveryRun under OneCrash (timeouts: 1, states: 5000000) {
    call Propose(value: "a") from client to replica[0]
    call Propose(value: "b") from client to replica[1]
  }
}`);
const one = await divided(1);
const two = await divided(2);
report({
  name: 'five million states, two workers',
  value: one / two,
  unit: 'times as fast',
  reference: { name: 'one worker', value: 1 },
  atLeast: 1.6,
});

/** Seconds that so many workers take. */
async function divided(workers: number): Promise<number> {
  const pool = new SimulationPool(workerFile, defaultLimits.memoryMb, workers);
  const begun = performance.now();
  await pool.explore({ code: large, scenarios: [], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits });
  pool.close();
  return (performance.now() - begun) / 1e3;
}

const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'tiny.dsys');
writeFileSync(file, paxos('call Propose(value: "a") from client to replica[0]'));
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
  atMost: 0.4,
});
