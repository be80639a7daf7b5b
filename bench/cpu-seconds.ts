// The CPU time and memory of the command line.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const ownCli = join(import.meta.dirname, '../cli/dsys.cjs');

export interface Usage {
  readonly seconds: number;
  readonly waitedSeconds: number;
  readonly peakMegabytes: number;
}

/** Of three runs, the one with the median CPU time. */
export function measureUsage(args: readonly string[], expectedStatus: number): Usage {
  const runs = Array.from({ length: 3 }, () => measureOnce(args, expectedStatus));
  return runs.sort((a, b) => a.seconds - b.seconds)[1] as Usage;
}

export function measureOnce(args: readonly string[], expectedStatus: number, cli: string = ownCli): Usage {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
  const clock = join(folder, 'clock.cjs');
  writeFileSync(
    clock,
    "if (require('node:worker_threads').isMainThread) process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())));",
  );
  const begun = performance.now();
  const { status, stderr } = spawnSync(process.execPath, ['--require', clock, cli, ...args], { encoding: 'utf8', maxBuffer: 1e9 });
  const waitedSeconds = (performance.now() - begun) / 1000;
  rmSync(folder, { recursive: true });
  if (status !== expectedStatus) throw new Error(stderr);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(stderr.trim().split('\n').at(-1) ?? '') as NodeJS.ResourceUsage;
  return { seconds: (userCPUTime + systemCPUTime) / 1e6, waitedSeconds, peakMegabytes: maxRSS / 1024 };
}
