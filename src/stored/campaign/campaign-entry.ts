import { createHash } from 'node:crypto';
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import { checksumBytes, checksumOf, hasZeroSector, objectIn, readAt } from '../../base/append-only-file.ts';
import type { CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import type { LostSeed } from '../../execution/simulator/verdicts/lost-seeds.ts';

/* An entry of a campaign file holds one save: a fixed-size head, a compressed index and compressed blocks. See docs/reference/formats.md. */

/** Two lengths and a checksum. */
const headBytes = 16;
/** Bounds the memory that a corrupt length can claim. Real indexes have a few kilobytes. */
const maxIndexBytes = 256 * 1024 * 1024;
/** A deflate stream can end in this many zeros by itself. */
const maxOwnZeros = 2;

/** Describes the blocks that follow it, and everything else that is new in this save. */
export interface EntryIndex {
  readonly blocks: readonly { readonly variant: string; readonly first: number; readonly last: number; readonly length: number }[];
  /** Coverage counts to add to those of earlier entries, by variant. In a sorted file, only the last entry has them. */
  readonly coverage?: Readonly<Record<string, CoverageData>>;
  /** All seeds that have been lost so far, by variant. */
  readonly lost?: Readonly<Record<string, readonly LostSeed[]>>;
  /** Marks the end of a sorted file, in which all seeds are stored in ascending order. */
  readonly isSorted?: true;
}

export interface Entry {
  readonly index: EntryIndex;
  readonly checksum: string;
  /** The compressed blocks, which are the last bytes of the entry. */
  readonly blocks: Buffer;
  /** The offset of the next entry. */
  readonly end: number;
}

/** The head and the index that precede these compressed blocks. */
export function entryStart(index: EntryIndex, blocks: readonly Uint8Array[]): Buffer {
  const packed = deflateRawSync(JSON.stringify(index));
  const head = Buffer.alloc(headBytes);
  head.writeUInt32LE(packed.length, 0);
  head.writeUInt32LE(lengthOf(blocks), 4);
  checksumOf(packed, ...blocks).copy(head, 8);
  return Buffer.concat([head, packed]);
}

/** Reads the entry at `from` of a file whose data ends at `written`. `torn` is a last save that a crash interrupted. */
export function readEntry(fd: number, from: number, written: number): Entry | 'torn' | 'corrupt' {
  const start = from + headBytes;
  if (start >= written) return 'torn';
  const head = readAt(fd, from, headBytes);
  const [indexLength, blocksLength, checksum] = [head.readUInt32LE(0), head.readUInt32LE(4), head.subarray(8)];
  const end = start + indexLength + blocksLength;
  const packed = readAt(fd, start, Math.min(indexLength, maxIndexBytes));
  const unpacked = unpackIndex(packed);
  // The checksum doesn't cover the two lengths, so they are compared with the index.
  const lengthsAgree = unpacked?.length === indexLength && lengthOf(unpacked.index.blocks) === blocksLength;
  if (unpacked && !lengthsAgree) return 'corrupt';
  const blocks = unpacked ? readAt(fd, start + indexLength, blocksLength) : Buffer.alloc(0);
  if (unpacked && blocks.length === blocksLength && checksumOf(packed, blocks).equals(checksum)) {
    return { index: unpacked.index, checksum: checksum.toString('hex'), blocks, end };
  }
  if (end < written) return 'corrupt';
  const missing = end - written;
  if (indexLength > maxIndexBytes) return 'corrupt';
  if (hasZeroSector(fd, start, Math.min(end, written))) return 'torn';
  if (!unpacked && (start + indexLength <= written || !beginsAnIndex(packed.subarray(0, written - start)))) return 'corrupt';
  if (missing > maxOwnZeros) return 'torn';
  return canBeCompleted(readAt(fd, start, written - start), missing, checksum) ? 'torn' : 'corrupt';
}

/** Whether any `missing` further bytes give the checksum. This tells a torn entry from a corrupt one that happens to end in zeros. */
function canBeCompleted(content: Buffer, missing: number, checksum: Buffer): boolean {
  const hash = createHash('sha256').update(content);
  const ending = Buffer.alloc(maxOwnZeros);
  for (let value = 0; value < 256 ** missing; value += 1) {
    ending.writeUInt16LE(value);
    if (hash.copy().update(ending.subarray(0, missing)).digest().subarray(0, checksumBytes).equals(checksum)) return true;
  }
  return false;
}

/** Tells a torn index from foreign data at the end of the file. */
function beginsAnIndex(packed: Buffer): boolean {
  const opening = '{"blocks":[';
  try {
    const text = inflateRawSync(packed, { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: maxIndexBytes });
    return opening.startsWith(text.toString('latin1', 0, opening.length));
  } catch {
    return false;
  }
}

/** The index at the beginning of these bytes, with its compressed length. */
function unpackIndex(packed: Buffer): { readonly index: EntryIndex; readonly length: number } | null {
  try {
    const { buffer, engine } = inflateRawSync(packed, { info: true, maxOutputLength: maxIndexBytes }) as unknown as {
      readonly buffer: Buffer;
      readonly engine: { readonly bytesWritten: number };
    };
    const index = objectIn(buffer.toString());
    if (!Array.isArray(index?.blocks) || !index.blocks.every((block) => typeof block?.length === 'number')) return null;
    return { index: index as unknown as EntryIndex, length: engine.bytesWritten };
  } catch {
    return null;
  }
}

const lengthOf = (blocks: readonly { readonly length: number }[]): number => blocks.reduce((sum, { length }) => sum + length, 0);
