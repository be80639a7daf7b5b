import { spawn, spawnSync } from 'node:child_process';

/** How long a new process of Node takes, seconds. Throws if it fails, or gives an exit code that isn't among `expected`. */
export function secondsOf(args: readonly string[], expected: readonly number[] = [0], env: NodeJS.ProcessEnv = process.env): number {
  const started = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', env });
  if (status === null || !expected.includes(status)) throw new Error(`exit ${status}: ${stdout}${stderr}`);
  return (performance.now() - started) / 1000;
}

/** How long a new process of Node takes until it prints something, seconds. */
export function secondsToOutput(args: readonly string[]): Promise<number> {
  const started = performance.now();
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args);
    child.on('exit', () => reject(new Error('no output')));
    child.stdout.once('data', () => resolve((performance.now() - started) / 1000));
    child.stdout.on('data', () => child.kill());
  });
}
