// 100 blocks of 535 KB, announced and requested, among 6,000 miners and among a tenth of them: CPU time and memory of a process that
// expands the system and runs it once. Reference: SimBlock, if DSYS_BENCH_SIMBLOCK is the class path of a copy that is built for the same.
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

if (process.argv[2]) process.stdout.write(String(simulate(prepare(specification(Number(process.argv[2]))), 1).metrics.counts.Found));
else {
  const [small, large] = [mine(600), mine(6000)];
  const classPath = process.env.DSYS_BENCH_SIMBLOCK;
  const theirs = classPath === undefined ? undefined : usageOf('java', '-cp', classPath, 'simblock.simulator.Main');
  const time = { value: large.seconds, unit: 'CPU-s' };
  report({
    name: '100 blocks on 6,000 nodes',
    ...time,
    ...(theirs && { reference: { name: 'SimBlock', value: theirs.seconds }, maxRatio: 0.33 }),
  });
  report({
    name: '  memory',
    value: large.megabytes,
    unit: 'MB',
    reference: theirs && { name: 'SimBlock', value: theirs.megabytes },
    maxValue: 400,
  });
  report({ name: '  ten times the nodes', ...time, reference: { name: '600 nodes', value: small.seconds }, maxRatio: 15 });
}
