import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { decodeText } from '../../base/decode-text.ts';
import { mapTooLarge, maxFileLength, maxMapBytes } from '../../readers/limits.ts';
import { isDataFile } from '../../readers/maps/formats.ts';

/** The descriptor of standard input. */
export const standardInput = 0;

/**
 * No encoding needs four bytes for one UTF-16 unit. A source file that is cut off here is therefore still longer than `maxFileLength`,
 * and its parser refuses it.
 */
export const maxSourceBytes = 4 * maxFileLength;

/** Reads a file, a pipe or standard input to its end, but never more than `limit` bytes. */
export function readAtMost(source: string | typeof standardInput, limit: number): Buffer {
  const file = source === standardInput ? source : openSync(source, 'r');
  try {
    const chunks: Buffer[] = [];
    let total = 0;
    while (total < limit) {
      const chunk = Buffer.allocUnsafe(Math.min(2 ** 16, limit - total));
      const size = readChunk(file, chunk);
      if (size === 0) break;
      // A slow pipe delivers a line at a time, which must not keep a whole chunk alive.
      chunks.push(size === chunk.length ? chunk : Buffer.from(chunk.subarray(0, size)));
      total += size;
    }
    return Buffer.concat(chunks, total);
  } finally {
    if (source !== standardInput) closeSync(file);
  }
}

/** Waits for the next bytes, however slowly another process writes them. Returns 0 at the end. */
function readChunk(file: number, chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(file, chunk);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows reports the end of a pipe as an error.
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
    }
  }
}

/** Whether a path leads to a named pipe, a socket or a device. Opening or reading one can block forever. */
export function isSpecialFile(path: string): boolean {
  try {
    const stats = statSync(path);
    return !stats.isFile() && !stats.isDirectory();
  } catch {
    // Opening the path will report the reason.
    return false;
  }
}

/** The text of a file that dsys looks for by itself, such as an import or `dsys.json`. Undefined if it doesn't exist. */
export function readSourceFile(path: string): string | undefined {
  if (isSpecialFile(path)) throw new Error("it's a pipe, socket or device, not a regular file");
  try {
    if (!isDataFile(path)) return decodeText(readAtMost(path, maxSourceBytes));
    if (statSync(path).size > maxMapBytes) throw new Error(mapTooLarge);
    return decodeText(readAtMost(path, maxMapBytes));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw error;
  }
}

/** Git takes its own files as bytes, so a comment in another encoding must not cancel their other lines. Empty if it can't be read. */
export function readGitFile(path: string): string {
  try {
    return isSpecialFile(path) ? '' : new TextDecoder().decode(readAtMost(path, maxSourceBytes));
  } catch {
    return '';
  }
}

/** Spells a file's URI as Node does. Which characters Node escapes depends on its version. */
export function canonicalUri(uri: string): string {
  if (!uri.startsWith('file:')) return uri;
  try {
    return pathToFileURL(fileURLToPath(uri)).href;
  } catch {
    // The file is on another host, or this system can't have such a path.
    return uri;
  }
}
