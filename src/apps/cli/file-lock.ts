import { closeSync, openSync, readFileSync, realpathSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { TransientError } from './waiting.ts';

/** How often the holder of a lock renews it, ms. */
const refreshMs = 5_000;
/** A lock that wasn't renewed for this long is free, ms. */
const staleMs = 60_000;
/** A lock that is still empty after this long was left by a kill, ms. */
const emptyMs = 2_000;

interface Holder {
  readonly process: number;
  readonly host: string;
}

/**
 * An advisory lock on a file, which also works across machines that share its folder. The lock is a second file that
 * names its holder, and a stale lock is taken over. Throws `TransientError` if another process holds it, and passes on
 * file system errors.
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
      // Renaming is atomic, so only one contender removes a stale lock. If the lock turns out to be fresh, it is put
      // back.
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

  /** Returns false if the lock file already exists. */
  private take(): boolean {
    let file: number;
    try {
      // A rename would replace the lock of another process.
      file = openSync(this.path, 'wx');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
      throw error;
    }
    try {
      writeFileSync(file, JSON.stringify({ process: process.pid, host: hostname() } satisfies Holder));
      return true;
    } catch (error) {
      rmSync(this.path, { force: true });
      throw error;
    } finally {
      closeSync(file);
    }
  }

  private refresh(): void {
    try {
      utimesSync(this.path, new Date(), new Date());
    } catch {
      // The lock was taken over. The next write detects whether another process has changed the file.
    }
  }
}

const isOwn = ({ process: id, host }: Holder): boolean => id === process.pid && host === hostname();

function isHeld(path: string, holder: Holder): boolean {
  // The lock was left by an earlier process with the same process id.
  if (isOwn(holder)) return false;
  const { mtimeMs = 0, size } = statSync(path, { throwIfNoEntry: false }) ?? {};
  if (Date.now() - mtimeMs > (size === 0 ? emptyMs : staleMs)) return false;
  if (holder.host !== hostname()) return true;
  try {
    process.kill(holder.process, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Returns null if the lock no longer exists. An empty lock file is still being written, and counts as held. */
function holderOf(path: string): Holder | null {
  try {
    const text = readFileSync(path, 'utf8');
    return text === '' ? { process: 0, host: 'unknown' } : (JSON.parse(text) as Holder);
  } catch {
    return null;
  }
}

/** Resolves symbolic links, so that all paths to a file share one lock. */
function resolved(file: string): string {
  try {
    return realpathSync(file);
  } catch {
    return join(realpathSync(dirname(file)), basename(file));
  }
}
