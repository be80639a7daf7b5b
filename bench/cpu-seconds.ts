// The CPU time of the command line, in this checkout and in release 0.4.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Measurement } from './report.ts';

const root = join(import.meta.dirname, '../..');

/** The median of three runs, compared with release 0.4 if DSYS_BENCH_RELEASE_04 names a built copy. */
export function againstRelease(name: string, args: readonly string[], expectedStatus: number, maxRatio: number = 0.2): Measurement {
  const released = process.env.DSYS_BENCH_RELEASE_04;
  const reference =
    released === undefined ? undefined : { name: 'release 0.4', value: measureUsage(released, args, expectedStatus).seconds };
  return { name, value: measureUsage(root, args, expectedStatus).seconds, unit: 'CPU-s', reference, maxRatio: reference && maxRatio };
}

export interface Usage {
  readonly seconds: number;
  readonly peakMegabytes: number;
}

/** Of three runs, the one with the median CPU time. */
export function measureUsage(checkout: string, args: readonly string[], expectedStatus: number): Usage {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
  const clock = join(folder, 'clock.cjs');
  writeFileSync(
    clock,
    "if (require('node:worker_threads').isMainThread) process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())));",
  );
  const command = ['--require', clock, join(checkout, 'dist/cli/dsys.cjs'), ...args];
  const runs = Array.from({ length: 3 }, () => {
    const { status, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8', maxBuffer: 1e9 });
    if (status !== expectedStatus) throw new Error(stderr);
    const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(stderr.trim().split('\n').at(-1) ?? '') as NodeJS.ResourceUsage;
    return { seconds: (userCPUTime + systemCPUTime) / 1e6, peakMegabytes: maxRSS / 1024 };
  });
  rmSync(folder, { recursive: true });
  return runs.sort((a, b) => a.seconds - b.seconds)[1] as Usage;
}
