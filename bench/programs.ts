// Users' programs on three nodes that exchange 2,000 messages in 10 simulated seconds. Reference: real time. Needs Go.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { externalProgram } from '../src/tools/programs/external-program.ts';
import { readProgram } from '../src/tools/programs/read-program.ts';
import { type Prepared, prepare, simulate } from './dsys.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true }));
const simulatedSeconds = 10;

/** The expectation on `messages` keeps the work from shrinking unnoticed. */
function systemOf(imported: string, calls: string): string {
  return `${imported}
system Bench {
  node server[3]
  node store
  node client
  channel nodes -- nodes with (latency: exponential(10ms))
  run Program on server: server, services: store
  workload calls on client { ${calls} }
  scenario Calm (duration: ${simulatedSeconds}s) { expect messages in 1800..2600 }
}`;
}

function withProgram(text: string, file: string): Prepared {
  const { system, programs } = prepare(text);
  return { system, programs: programs.map((compiled) => externalProgram(compiled, readProgram(null, file))) };
}

/** Runs the seeds, and reports the median speed and the growth of memory from the first fifth of them to the last. */
function measure(name: string, prepared: Prepared, seeds: number, minRatio: number): void {
  const runs = Array.from({ length: seeds }, (_, seed) => {
    const started = performance.now();
    simulate(prepared, seed);
    return { seconds: (performance.now() - started) / 1e3, megabytes: process.memoryUsage.rss() / 2 ** 20 };
  });
  const value =
    simulatedSeconds /
    percentile(
      runs.map(({ seconds }) => seconds),
      0.5,
    );
  report({ name: `${name}, simulated time`, value, unit: 's/s', reference: { name: 'real time', value: 1 }, minRatio });
  const peakOf = (part: typeof runs): number => Math.max(...part.map(({ megabytes }) => megabytes));
  const early = { name: 'the first fifth', value: peakOf(runs.slice(0, seeds / 5)) };
  report({ name: `${name}, peak memory over ${seeds} seeds`, value: peakOf(runs), unit: 'MB', reference: early, maxRatio: 1.2 });
}

const seeds = Number(process.env.DSYS_BENCH_SEEDS ?? 1_000);
const [raft, broadcast] = [join(folder, 'raft.cjs'), join(folder, 'broadcast.wasm')];
const bundling = ['--bundle', '--platform=node', '--log-level=error', `--outfile=${raft}`];
execFileSync(join(root, 'node_modules/.bin/esbuild'), [join(root, 'examples/programs/raft.ts'), ...bundling]);
execFileSync('go', ['build', '-o', broadcast, join(root, 'examples/programs/broadcast.go')], {
  env: { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm', GOTOOLCHAIN: 'local' },
});

const writes = 'call Write(key: uniform_key(3), value: unique) to any(server) with (rate: 28/s, start: 500ms, arrival: constant)';
const broadcasts = 'call Broadcast(message: unique) to any(server) with (rate: 50/s, arrival: constant)';
measure('Raft in JavaScript', withProgram(systemOf('import LinKv as Program from "dsys/maelstrom/lin-kv"', writes), raft), seeds, 80);
measure(
  'broadcast in Go',
  withProgram(systemOf('import Broadcast as Program from "dsys/maelstrom/broadcast"', broadcasts), broadcast),
  seeds,
  15,
);
