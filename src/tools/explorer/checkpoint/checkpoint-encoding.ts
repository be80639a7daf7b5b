import { checksumBytes, checksumOf, hasZeroSector, objectIn, readAt } from '../../../base/append-only-file.ts';
import type { Checkpoint, SearchProgress } from '../search/checkpoint.ts';

/* A checkpoint consists of a prefix, a JSON head, arrays of words, and a checksum. docs/reference/formats.md calls it a part. */

/** Two doubles: the size of the whole checkpoint, and the size of its head. */
const prefixBytes = 16;
/** Bounds the memory that a corrupt prefix can claim. */
const maxHeadBytes = 256 * 1024 * 1024;

type StoredCounterexample = Omit<SearchProgress['found'][number], 'property'> & { readonly question: number };

interface Head {
  /** In the file, the `property` of a counterexample is called `question`. */
  readonly progress: Omit<SearchProgress, 'found'> & { readonly found: readonly StoredCounterexample[] };
  /** The lengths in words of the intern log and of each stream of states. */
  readonly lengths: readonly number[];
}

export function encodeCheckpoint({ progress, internLog, states }: Checkpoint, salt: string): readonly Buffer[] {
  const arrays = [internLog, ...states];
  const lengths = arrays.map(({ length }) => length);
  const found = progress.found.map(({ property, ...rest }) => ({ question: property, ...rest }));
  const head = Buffer.from(JSON.stringify({ progress: { ...progress, found }, lengths } satisfies Head));
  const content = [head, ...arrays.map(({ buffer, byteOffset, byteLength }) => Buffer.from(buffer, byteOffset, byteLength))];
  const prefix = Buffer.alloc(prefixBytes);
  prefix.writeDoubleLE(sizeOf(head.length, lengths), 0);
  prefix.writeDoubleLE(head.length, 8);
  return [prefix, ...content, checksumOf(salt, ...content)];
}

/** Reads the checkpoint at `from` of a file whose data ends at `written`. `torn` means that a crash interrupted the last save. */
export function readCheckpoint(
  fd: number,
  from: number,
  written: number,
  salt: string,
): { readonly checkpoint: Checkpoint; readonly end: number } | 'torn' | 'corrupt' {
  const start = from + prefixBytes;
  if (start >= written) return 'torn';
  const prefix = readAt(fd, from, prefixBytes);
  const [size, headBytes] = [prefix.readDoubleLE(0), prefix.readDoubleLE(8)];
  if (![size, headBytes].every(Number.isSafeInteger) || headBytes <= 0 || headBytes > Math.min(size, maxHeadBytes)) return 'corrupt';
  const end = from + size;
  const hasHole = (): boolean => end >= written && hasZeroSector(fd, start, Math.min(end, written));
  if (start + headBytes > written) return end > written ? 'torn' : 'corrupt';
  const headText = readAt(fd, start, headBytes);
  const head = objectIn(headText.toString()) as Partial<Head> | null;
  if (!Array.isArray(head?.lengths)) return hasHole() ? 'torn' : 'corrupt';
  // The checksum doesn't cover the prefix, so it is compared with the head.
  if (!head.lengths.every((length) => Number.isSafeInteger(length) && length >= 0)) return 'corrupt';
  if (sizeOf(headBytes, head.lengths) !== size) return 'corrupt';
  const checksumStart = end - checksumBytes;
  if (checksumStart > written) return 'torn';
  let at = start + headBytes;
  const arrays = head.lengths.map((length) => {
    at += 4 * length;
    return readAt(fd, at - 4 * length, 4 * length);
  });
  const [expected, stored] = [checksumOf(salt, headText, ...arrays), readAt(fd, checksumStart, checksumBytes)];
  if (!stored.equals(expected)) {
    const kept = written - checksumStart;
    return stored.subarray(0, kept).equals(expected.subarray(0, kept)) || hasHole() ? 'torn' : 'corrupt';
  }
  const [internLog = new Int32Array(0), ...states] = arrays.map(
    ({ buffer, byteOffset, length }) => new Int32Array(buffer, byteOffset, length / 4),
  );
  const progress = head.progress as Head['progress'];
  const found = progress.found.map(({ question, ...rest }) => ({ property: question, ...rest }));
  return { checkpoint: { progress: { ...progress, found }, internLog, states }, end };
}

function sizeOf(headBytes: number, lengths: readonly number[]): number {
  return lengths.reduce((sum, length) => sum + 4 * length, prefixBytes + headBytes + checksumBytes);
}
