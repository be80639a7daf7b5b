// 100 blocks of 535 KB, announced and requested, among 1,000 and 6,000 miners: CPU time and memory of a process that checks the system and
// runs it once. Reference: SimBlock, if DSYS_BENCH_SIMBLOCK is the class path of a copy that is built for the same, without compact blocks.
// SimBlock compiles its settings in, so `{nodes}` in that path stands for 1000 and 6000.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { prepare, simulate } from './dsys.ts';
import { report } from './report.ts';

/** SimBlock's nodes pass a block to nearly nine others on average. Here, they pass it to all neighbors but the sender. */
const specification = (miners: number): string => `
import ProofOfWork from "dsys/ledger/proof_of_work"
system Coin {
  zone world = internet.bitcoin_2019
  node miner[${miners}] across world
  link random(miner, degree: 10)
  timing partially_synchronous(delay: 10s)
  run ProofOfWork(block_size: 535KB, announce: true) on miner
  scenario Blocks (duration: 1000min, seeds: 1) { expect mean(time_to_reach(Heard, 50%)) <= 10s }
}`;

interface Usage {
  readonly seconds: number;
  readonly megabytes: number;
  readonly output: string;
}

function usageOf(...command: readonly string[]): Usage {
  const { status, stdout, stderr, error } = spawnSync('time', ['-f', '%U %S %M', ...command], { encoding: 'utf8', maxBuffer: 1e9 });
  if (status !== 0) throw error ?? new Error(stderr);
  const [user = 0, system = 0, kibibytes = 0] = stderr.trim().split(/\s/).slice(-3).map(Number);
  return { seconds: user + system, megabytes: (kibibytes * 1024) / 1e6, output: stdout };
}

/** Mining is random, so the time is scaled to 100 blocks. */
function mine(miners: number): Usage {
  const usage = usageOf(process.execPath, fileURLToPath(import.meta.url), String(miners));
  return { ...usage, seconds: (100 * usage.seconds) / Number(usage.output) };
}

/** Reports the time beside SimBlock's, and returns the usage of both. */
function compare(miners: number): { readonly ours: Usage; readonly theirs: Usage | undefined } {
  const ours = mine(miners);
  const classPath = process.env.DSYS_BENCH_SIMBLOCK?.replaceAll('{nodes}', String(miners));
  const theirs = classPath === undefined ? undefined : usageOf('java', '-cp', classPath, 'simblock.simulator.Main');
  report({
    name: `100 blocks on ${miners.toLocaleString('en-US')} nodes`,
    value: ours.seconds,
    unit: 'CPU-s',
    ...(theirs && { reference: { name: 'SimBlock', value: theirs.seconds }, maxRatio: 0.5 }),
  });
  return { ours, theirs };
}

if (process.argv[2]) process.stdout.write(String(simulate(prepare(specification(Number(process.argv[2]))), 1).metrics.counts.Found));
else {
  compare(1000);
  const { ours, theirs } = compare(6000);
  report({
    name: '  memory',
    value: ours.megabytes,
    unit: 'MB',
    reference: theirs && { name: 'SimBlock', value: theirs.megabytes },
    maxValue: 400,
  });
  const reference = { name: '600 nodes', value: mine(600).seconds };
  report({ name: '  ten times the nodes', value: ours.seconds, unit: 'CPU-s', reference, maxRatio: 15 });
}
