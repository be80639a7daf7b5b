import { createHash } from 'node:crypto';
import { fstatSync, readSync } from 'node:fs';

/*
 * Campaigns and saved explorations are append-only files. A crash can tear only the last write: the file then ends early or, after a
 * power failure, has zeros where the disk never received the data. Any other mismatch is corruption.
 */

export const checksumBytes = 8;
/** A disk writes at least this many bytes at once. */
const sectorBytes = 512;
const chunkBytes = 64 * 1024;
/** The first line holds the text of the specification. */
const maxFirstLineBytes = 256 * 1024 * 1024;
const zeros = Buffer.alloc(chunkBytes);

export function checksumOf(...parts: readonly (Uint8Array | string)[]): Buffer {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest().subarray(0, checksumBytes);
}

/** Returns fewer bytes than `length` if the file ends first. */
export function readAt(fd: number, from: number, length: number): Buffer {
  const bytes = Buffer.alloc(Math.max(0, Math.min(length, fstatSync(fd).size - from)));
  for (let done = 0; done < bytes.length;) {
    const count = readSync(fd, bytes, done, Math.min(bytes.length - done, 2 ** 30), from + done);
    if (count === 0) return bytes.subarray(0, done);
    done += count;
  }
  return bytes;
}

/** Whether a file begins with JSON, or is small enough to be a header that never reached the disk. */
export function mayStartWithHeader(fd: number): boolean {
  const [first = 0] = readAt(fd, 0, 1);
  return first === '{'.charCodeAt(0) || (first === 0 && fstatSync(fd).size <= maxFirstLineBytes);
}

/** The length of a file without its trailing zeros. */
export function writtenLength(fd: number): number {
  for (let end = fstatSync(fd).size; end > 0; end -= chunkBytes) {
    const from = Math.max(0, end - chunkBytes);
    const chunk = readAt(fd, from, end - from);
    if (!isZero(chunk)) return from + chunk.findLastIndex((byte) => byte !== 0) + 1;
  }
  return 0;
}

/** Whether a range contains a whole sector of zeros. Disks reorder writes, so a torn write can have a hole in its middle. */
export function hasZeroSector(fd: number, from: number, to: number): boolean {
  for (let at = Math.ceil(from / sectorBytes) * sectorBytes; at < to; at += chunkBytes) {
    const chunk = readAt(fd, at, Math.min(chunkBytes, to - at));
    if (chunk.length === 0) break;
    for (let end = sectorBytes; end <= chunk.length; end += sectorBytes) if (isZero(chunk.subarray(end - sectorBytes, end))) return true;
  }
  return false;
}

export interface FirstLine {
  /** Without the line break. */
  readonly text: string;
  /** The offset after the line break; null if there is none. */
  readonly end: number | null;
  /** The JSON object on the line; null if it is anything else. */
  readonly fields: Record<string, unknown> | null;
}

/** Reads the JSON header of a file whose data ends at `written`. */
export function firstLineOf(fd: number, written: number): FirstLine {
  const chunks: Buffer[] = [];
  let end: number | null = null;
  for (let from = 0; end === null && from < Math.min(written, maxFirstLineBytes); from += chunkBytes) {
    const chunk = readAt(fd, from, Math.min(chunkBytes, written - from));
    const lineBreak = chunk.indexOf('\n');
    chunks.push(lineBreak < 0 ? chunk : chunk.subarray(0, lineBreak));
    if (lineBreak >= 0) end = from + lineBreak + 1;
    if (from === 0 && chunk[0] !== '{'.charCodeAt(0)) break;
  }
  const text = Buffer.concat(chunks).toString();
  return { text, end, fields: objectIn(text) };
}

/** Whether a line is empty or the beginning of a header of this format, so that the file cannot contain anything of value. */
export function isTornHeader({ text, end }: FirstLine, format: string): boolean {
  const opening = `{"format":"${format}"`;
  return end === null && !text.includes('\0') && (text.startsWith(opening) || opening.startsWith(text));
}

/** The header line of a file, with a checksum of its fields. */
export function headerLine(format: string, version: number, fields: object): string {
  return `${JSON.stringify({ format, version, ...fields, checksum: checksumOf(JSON.stringify(fields)).toString('hex') })}\n`;
}

/** The fields that were passed to `headerLine`; null if they don't match their checksum. */
export function verifiedFields({ format: _1, version: _2, checksum, ...fields }: Record<string, unknown>): object | null {
  return checksum === checksumOf(JSON.stringify(fields)).toString('hex') ? fields : null;
}

export function objectIn(json: string): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(json);
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : null;
  } catch {
    return null;
  }
}

const isZero = (chunk: Buffer): boolean => chunk.equals(zeros.subarray(0, chunk.length));
