import { closeSync, openSync, readFileSync, realpathSync, renameSync, rmSync, statSync, utimesSync, writeSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { TransientError } from './waiting.ts';

/** How often the holder of a lock renews it, ms. */
const refreshMs = 5_000;
/** A lock that wasn't renewed for this long is free, ms. */
const staleMs = 60_000;

interface Holder {
  readonly process: number;
  readonly host: string;
}

/**
 * Keeps other processes from writing to a file, also those of other machines that share its folder: a second file beside it
 * that names the holder. What a killed process leaves behind is taken over. Throws TransientError if another one holds it, and
 * what the file system says.
 */
export class FileLock {
  private readonly path: string;
  private readonly timer: NodeJS.Timeout;
  private readonly onExit = (): void => this.release();

  constructor(file: string) {
    this.path = `${resolved(file)}.lock`;
    while (!this.take()) {
      const holder = holderOf(this.path);
      if (holder && isHeld(this.path, holder)) {
        throw new TransientError(
          `\`${file}\` is in use by another dsys (process ${holder.process} on ${holder.host})`,
          'wait for it, or name another file',
        );
      }
      // Only one of several that see this takes the file away; a lock that was new by then is put back.
      const aside = `${this.path}.${process.pid}`;
      try {
        renameSync(this.path, aside);
      } catch {
        continue;
      }
      const taken = holderOf(aside);
      if (taken && isHeld(aside, taken)) renameSync(aside, this.path);
      else rmSync(aside, { force: true });
    }
    this.timer = setInterval(() => this.refresh(), refreshMs).unref();
    process.once('exit', this.onExit);
  }

  release(): void {
    clearInterval(this.timer);
    process.off('exit', this.onExit);
    const holder = holderOf(this.path);
    if (holder && isOwn(holder)) rmSync(this.path, { force: true });
  }

  /** False where somebody else has it. */
  private take(): boolean {
    try {
      const file = openSync(this.path, 'wx');
      writeSync(file, JSON.stringify({ process: process.pid, host: hostname() } satisfies Holder));
      closeSync(file);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
      throw error;
    }
  }

  private refresh(): void {
    try {
      utimesSync(this.path, new Date(), new Date());
    } catch {
      // It was taken over; the next write notices if somebody else has written.
    }
  }
}

const isOwn = ({ process: id, host }: Holder): boolean => id === process.pid && host === hostname();

function isHeld(path: string, holder: Holder): boolean {
  // A process before this one had its number.
  if (isOwn(holder)) return false;
  const { mtimeMs = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {};
  if (Date.now() - mtimeMs > staleMs) return false;
  if (holder.host !== hostname()) return true;
  try {
    process.kill(holder.process, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Null where there is no lock any more. One that is being written has no content yet. */
function holderOf(path: string): Holder | null {
  try {
    const text = readFileSync(path, 'utf8');
    return text === '' ? { process: 0, host: 'unknown' } : (JSON.parse(text) as Holder);
  } catch {
    return null;
  }
}

/** Two names of one file have one lock. */
function resolved(file: string): string {
  try {
    return realpathSync(file);
  } catch {
    return join(realpathSync(dirname(file)), basename(file));
  }
}
