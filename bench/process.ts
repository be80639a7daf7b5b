import { spawnSync } from 'node:child_process';

/** How long a new process of Node takes, seconds. Throws if it fails, or gives an exit code that isn't among `expected`. */
export function secondsOf(args: readonly string[], expected: readonly number[] = [0], env: NodeJS.ProcessEnv = process.env): number {
  const started = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', env });
  if (status === null || !expected.includes(status)) throw new Error(`exit ${status}: ${stdout}${stderr}`);
  return (performance.now() - started) / 1000;
}
