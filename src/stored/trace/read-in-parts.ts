// Reads a trace for its pictures. Unlike an export, they can show a file that is large or damaged, as far as it is intact.

import type { TraceEnding } from './trace-opening.ts';
import { type TraceFile, TraceFileError, TraceReader } from './trace-reader.ts';

export interface TracePart {
  readonly file: TraceFile;
  readonly ending: TraceEnding;
}

/** As many as the editor keeps of a run that it makes itself. */
export const maxShownRows = 1_000_000;

/** Takes the bytes of a file in chunks. */
export class PartReader {
  private readonly reader = new TraceReader({ readsAnnex: true });
  private readonly decoder = new TextDecoder();
  private stopped: 'damaged' | 'large' | undefined;

  /** Returns whether it wants more. Throws `TraceFileError` if nothing of the file can be shown. */
  push(bytes: Uint8Array): boolean {
    this.attempt(() => this.reader.push(this.decoder.decode(bytes, { stream: true })));
    if (this.reader.confirmedRows >= maxShownRows) this.stopped ??= 'large';
    return this.stopped === undefined;
  }

  /** What has been read so far, unless that is nothing. */
  peek(): TracePart | undefined {
    return this.reader.hasIntactPart ? { file: this.reader.intactPart(), ending: 'loading' } : undefined;
  }

  finish(): TracePart {
    const file = this.stopped ? undefined : this.attempt(() => this.reader.finish());
    if (file?.whole) return { file, ending: 'whole' };
    if (!this.reader.hasIntactPart) throw new TraceFileError('is incomplete, and ends before its first intact event');
    const intact = file ?? this.reader.intactPart();
    // The lines after the end of a trace are no part of it.
    return { file: intact, ending: intact.whole ? 'whole' : (this.stopped ?? 'incomplete') };
  }

  private attempt<Result>(read: () => Result): Result | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof TraceFileError) || !this.reader.hasIntactPart) throw error;
      this.stopped = 'damaged';
      return undefined;
    }
  }
}

const chunkBytes = 1 << 20;
/** A smaller file is read before anybody could look at its beginning. */
const maxBytesAtOnce = 4 * chunkBytes;

/** Yields the beginning of a large file, and then all that can be shown. Other work goes on between chunks. */
export async function* listParts(bytes: Uint8Array, signal?: AbortSignal): AsyncGenerator<TracePart> {
  const reader = new PartReader();
  let isBegun = bytes.length <= maxBytesAtOnce;
  for (let at = 0; at < bytes.length && reader.push(bytes.subarray(at, at + chunkBytes)); at += chunkBytes) {
    const beginning = isBegun ? undefined : reader.peek();
    if (beginning) yield beginning;
    isBegun ||= beginning !== undefined;
    await new Promise((resolve) => setTimeout(resolve));
    signal?.throwIfAborted();
  }
  yield reader.finish();
}
