import { closeSync, openSync, readSync } from 'node:fs';
import { TraceFileError } from '../../stored/trace/trace-reader.ts';
import { UsageError } from '../api/exit-code.ts';
import { reason } from '../api/reason.ts';

interface ChunkReader<Result> {
  /** Returns whether it wants more. */
  push(bytes: Uint8Array): boolean;
  finish(): Result;
}

/** Passes a file or pipe to a reader, and turns its failures into usage errors. */
export function readTraceFile<Result>(path: string, reader: ChunkReader<Result>): Result {
  try {
    const file = openSync(path, 'r');
    try {
      const buffer = Buffer.alloc(1 << 20);
      let read = readSync(file, buffer);
      while (read > 0 && reader.push(buffer.subarray(0, read))) read = readSync(file, buffer);
      return reader.finish();
    } finally {
      closeSync(file);
    }
  } catch (error) {
    if (error instanceof TraceFileError) throw new UsageError(`\`${path}\` ${error.message}`);
    throw new UsageError(`can't read \`${path}\`: ${reason(error)}`);
  }
}
