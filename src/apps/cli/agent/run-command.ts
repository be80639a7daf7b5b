import { type ChildProcess, spawn } from 'node:child_process';
import { childVariable } from './end-with-parent.ts';

/** The time limit for a command, because an agent is waiting for it. */
const limitSeconds = 120;
/** Seconds that a command then gets to report its partial results. */
const graceSeconds = 10;

export interface CommandResult {
  readonly code: number | null;
  readonly output: string;
  readonly errors: string;
}

const running = new Set<ChildProcess>();

/** Runs a dsys command in a process of its own, as a user would. Aborting the signal kills the process and rejects. */
export function runCommand(args: readonly string[], signal: AbortSignal, input = ''): Promise<CommandResult> {
  const child = spawn(process.execPath, [process.argv[1] as string, ...args], {
    env: { ...process.env, [childVariable]: '1' },
    stdio: ['pipe', 'pipe', 'pipe', 'ipc'],
    signal,
    timeout: (limitSeconds + graceSeconds) * 1_000,
    killSignal: 'SIGKILL',
  });
  running.add(child);
  const limit = setTimeout(() => child.kill('SIGINT'), limitSeconds * 1_000).unref();
  let output = '';
  let errors = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => {
    output += text;
  });
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    errors += text;
  });
  // The command may exit before it has read all of its input, so write errors are ignored.
  child.stdin?.on('error', () => undefined).end(input);
  return new Promise((done, fail) => {
    child.on('error', fail);
    child.on('close', (code, endedBy) => {
      running.delete(child);
      clearTimeout(limit);
      const why = child.killed ? `stopped after ${limitSeconds} s; ask for fewer runs` : `dsys was ended by ${endedBy}`;
      done(endedBy ? { code, output: '', errors: why } : { code, output, errors });
    });
  });
}

/** Kills the commands that are still running. One that is busy on its main thread wouldn't notice that the server is gone. */
export function killCommands(): void {
  for (const child of running) child.kill('SIGKILL');
}
