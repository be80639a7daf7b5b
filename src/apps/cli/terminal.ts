import { setMaxListeners } from 'node:events';
import { writeSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { printable } from '../../base/printable.ts';
import { Cancelled } from '../../base/work.ts';
import { coloured, plain, type Style } from '../../output/report/style.ts';
import { ExitCode } from '../api/exit-code.ts';
import { reason } from '../api/reason.ts';
import { ProgressLine } from './progress.ts';

export type ColorChoice = 'auto' | 'always' | 'never';

/** Where a command reports to, and how it is interrupted. */
export interface Terminal extends Omit<ProcessTerminal, 'progress' | 'close'> {
  readonly progress: Pick<ProgressLine, 'isEnabled' | 'update' | 'clear' | 'logging'>;
}

/**
 * The terminal of the real process. Results go to stdout, and everything else to stderr. Commands set an exit code
 * rather than calling `process.exit`, which would truncate output that is still buffered for a pipe.
 */
export class ProcessTerminal {
  readonly progress = new ProgressLine(process.stderr);
  private readonly interrupted = new AbortController();
  private readonly onInterrupt = (name: NodeJS.Signals): void => this.interrupt(name);

  constructor() {
    // Every pending scenario adds a listener, so a large number doesn't indicate a leak.
    setMaxListeners(0, this.interrupted.signal);
    // A reader that closes the pipe early (`dsys … | head`) is not an error, so exit quietly.
    process.stdout.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EPIPE') process.exit();
      this.complain(`dsys: can't write the output: ${reason(error)}\n`);
      process.exit(ExitCode.usage);
    });
    process.stderr.on('error', () => undefined);
  }

  print(text: string): void {
    if (text === '') return;
    this.progress.clear();
    process.stdout.write(text);
  }

  /** Writes to stderr. Control characters are escaped, because messages may quote file names, options and input. */
  complain(text: string): void {
    this.progress.clear();
    process.stderr.write(printable(text));
  }

  /**
   * A signal that Ctrl-C and SIGTERM abort, with their name as its reason. Once it has been requested, the first of them no longer
   * kills the process, but a second one does.
   */
  get signal(): AbortSignal {
    this.listen('SIGINT');
    this.listen('SIGTERM');
    return this.interrupted.signal;
  }

  /**
   * Yields to the event loop so that a pending signal is handled, and returns whether there was one. Call it before long synchronous
   * work, during which no handler can run: SIGTERM then kills the process, until `signal` is requested again.
   */
  async isInterrupted(): Promise<boolean> {
    this.listen('SIGINT');
    // Only between two turns is the event loop sure to poll for signals.
    await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
    process.off('SIGTERM', this.onInterrupt);
    return this.interrupted.signal.aborted;
  }

  /** Runs synchronous work that Ctrl-C ends at once, without its `finally` blocks. It then throws Cancelled. */
  interruptibly<T>(work: () => T): T {
    try {
      return runInNewContext('work()', { work }, { breakOnSigint: true, displayErrors: false }) as T;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error;
      this.interrupt('SIGINT');
      throw new Cancelled();
    }
  }

  /** The width of stdout in columns, or undefined if it is not a terminal. */
  get width(): number | undefined {
    return process.stdout.isTTY ? process.stdout.columns : undefined;
  }

  /** Whether and how to color what goes to stdout. */
  style(choice: ColorChoice): Style {
    return choice === 'always' || (choice === 'auto' && wantsColor()) ? coloured : plain;
  }

  close(): void {
    this.progress.clear();
    process.off('SIGINT', this.onInterrupt);
    process.off('SIGTERM', this.onInterrupt);
  }

  private listen(name: NodeJS.Signals): void {
    if (process.listenerCount(name, this.onInterrupt) === 0 && !this.interrupted.signal.aborted) process.on(name, this.onInterrupt);
  }

  private interrupt(name: NodeJS.Signals): void {
    process.off('SIGINT', this.onInterrupt);
    process.off('SIGTERM', this.onInterrupt);
    if (process.stderr.isTTY) writeSync(2, '\n');
    this.interrupted.abort(name);
  }
}

/** https://no-color.org, https://force-color.org, then what the terminal can do. */
function wantsColor(): boolean {
  const { NO_COLOR, FORCE_COLOR, TERM } = process.env;
  if (NO_COLOR !== undefined && NO_COLOR !== '') return false;
  if (FORCE_COLOR !== undefined && FORCE_COLOR !== '') return FORCE_COLOR !== '0' && FORCE_COLOR !== 'false';
  return process.stdout.isTTY === true && TERM !== 'dumb';
}
