import { closeSync, fstatSync, openSync, rmSync, writeSync } from 'node:fs';
import { UsageError } from '../api/exit-code.ts';
import { reason } from '../api/reason.ts';

/** An output file that is written incrementally, and of which a part is useful too, such as a trace. Every failure becomes a `UsageError`. */
export class OutFile {
  /** Whether the file has been discarded. */
  isGone = false;
  private readonly file: number;

  constructor(
    readonly path: string,
    /** Describes the content in error messages, such as `the trace to `. */
    private readonly what = '',
  ) {
    this.file = this.guarded(() => openSync(path, 'w'));
  }

  /** Loops because a pipe or a nearly full disk may accept only part of a write. */
  write(text: string): void {
    this.guarded(() => {
      const bytes = Buffer.from(text, 'utf8');
      for (let at = 0; at < bytes.length;) at += writeSync(this.file, bytes, at);
    });
  }

  close(): void {
    this.guarded(() => closeSync(this.file));
  }

  /** Closes and deletes the file. A device or a pipe is only closed. */
  discard(): void {
    this.guarded(() => {
      const isPlain = fstatSync(this.file).isFile();
      closeSync(this.file);
      if (isPlain) rmSync(this.path, { force: true });
      this.isGone = true;
    });
  }

  private guarded<Result>(act: () => Result): Result {
    try {
      return act();
    } catch (error) {
      throw outFailure(this.path, this.what, error);
    }
  }
}

export function outFailure(path: string, what: string, error: unknown): UsageError {
  const why = (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'no such folder' : reason(error);
  return new UsageError(`can't write ${what}\`${path}\`: ${why}`);
}
