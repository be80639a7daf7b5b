// The CPU time and memory of whole commands on the files of simulations/. DSYS_BENCH_RELEASE names the dsys.cjs of release 0.8 as the reference.
import { join } from 'node:path';
import { measureOnce, type Usage } from './cpu-seconds.ts';
import { report } from './report.ts';

const release = process.env.DSYS_BENCH_RELEASE;

const commands: Readonly<Record<string, readonly string[]>> = {
  'bft-100': ['run'],
  'pow-1000': ['run'],
  'gossipsub-2000': ['run'],
  'raft-store': ['run'],
  'million-requests': ['run'],
  'plan-validators': ['plan', '--simulate'],
  'kademlia-churn': ['run'],
  sweep: ['test'],
  'own-protocol': ['test'],
  tiny: ['test'],
};

const maxRatios: Readonly<Record<string, number>> = { 'million-requests': 0.35 };
const maxRatiosOfFirstRuns = { 'kademlia-churn': 0.5, 'gossipsub-2000': 0.5, 'pow-1000': 0.5, 'bft-100': 0.75 };

/** A short command is measured this often, because its noise is larger than its gain. */
const shortRounds = 5;
const shortSeconds = 4;

interface Pair {
  readonly now: Usage;
  readonly before: Usage | undefined;
}

function argumentsOf(name: string, command: readonly string[]): string[] {
  return [...command, join(import.meta.dirname, `../../bench/simulations/${name}.dsys`)];
}

/** The builds run in turns, and the pair with the median ratio counts. */
function measure(args: readonly string[]): Pair {
  const measurePair = (): Pair => ({ now: measureOnce(args, 0), before: release ? measureOnce(args, 0, release) : undefined });
  const first = measurePair();
  if ((first.before ?? first.now).seconds > shortSeconds) return first;
  const ratioOf = ({ now, before }: Pair): number => now.seconds / (before?.seconds ?? 1);
  const pairs = [first, ...Array.from({ length: shortRounds - 1 }, measurePair)];
  return pairs.sort((a, b) => ratioOf(a) - ratioOf(b))[shortRounds >> 1] as Pair;
}

function compare(name: string, unit: string, value: number, before: number | undefined, maxRatio: number): void {
  report({ name, unit, value, ...(before !== undefined && { reference: { name: '0.8', value: before }, maxRatio }) });
}

// The first process of a build saves its code cache.
for (const cli of [undefined, release]) measureOnce(argumentsOf('tiny', ['test']), 0, cli);

const pairs = Object.entries(commands).map(([name, command]) => {
  const { now, before } = measure(argumentsOf(name, command));
  compare(`${command.join(' ')} ${name}`, 'CPU-s', now.seconds, before?.seconds, maxRatios[name] ?? 1);
  compare(`${command.join(' ')} ${name}, peak memory`, 'MB', now.peakMegabytes, before?.peakMegabytes, 1.1);
  return { now, before };
});
const sum = (build: keyof Pair): number => pairs.reduce((total, pair) => total + (pair[build]?.seconds ?? 0), 0);
compare('all ten, with default options', 'CPU-s', sum('now'), release ? sum('before') : undefined, 0.3);

for (const [name, maxRatio] of Object.entries(maxRatiosOfFirstRuns)) {
  const { now, before } = measure(argumentsOf(name, ['run', '--search', '0']));
  compare(`run --search 0 ${name}`, 'CPU-s', now.seconds, before?.seconds, maxRatio);
}

// Release 0.8 takes many minutes for this.
const { waitedSeconds } = measureOnce(argumentsOf('plan-30-validators', ['plan', '--simulate']), 0);
report({ name: 'waiting for plan --simulate with 30 validators', value: waitedSeconds, unit: 's', maxValue: 10 });
