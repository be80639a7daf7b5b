import {
  chmodSync,
  chownSync,
  closeSync,
  fstatSync,
  ftruncateSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { encodingOf } from '../../base/decode-text.ts';
import { UsageError } from '../api/exit-code.ts';
import { outFailure } from './out-file.ts';

const utf8Mark = Buffer.from('\ufeff');

/** The text in the encoding of the old file, and with a byte order mark if that has one. */
function encodeLike(old: Buffer, text: string): Buffer {
  const encoding = encodingOf(old);
  if (encoding === 'utf-8') return Buffer.from(old.subarray(0, utf8Mark.length).equals(utf8Mark) ? `\ufeff${text}` : text);
  const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
  return encoding === 'utf-16be' ? bytes.swap16() : bytes;
}

/**
 * Replaces a file's text, and preserves its encoding, owner, mode and links. If the write fails, for example on a full disk, the old
 * text stays.
 */
export function rewrite(path: string, before: string, text: string): void {
  const old = readFileSync(path);
  if (!encodeLike(old, before).equals(old)) throw new UsageError(`can't write \`${path}\`: it was changed meanwhile`);
  const bytes = encodeLike(old, text);
  let file: number | undefined;
  try {
    file = openSync(path, 'r+');
    if (replace(realpathSync(path), fstatSync(file), bytes)) return;
    try {
      overwrite(file, bytes);
    } catch (error) {
      overwrite(file, old);
      throw error;
    }
  } catch (error) {
    throw outFailure(path, '', error);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

/** Writes a new file and renames it, so that nobody ever sees a part of it. Returns false if the new one can't be just like the old. */
function replace(path: string, { nlink, mode, uid, gid }: Stats, bytes: Buffer): boolean {
  if (nlink > 1) return false;
  const temporary = join(dirname(path), `.${basename(path)}.${process.pid}`);
  try {
    writeFileSync(temporary, bytes, { flag: 'wx', mode: 0o600, flush: true });
    chownSync(temporary, uid, gid);
    chmodSync(temporary, mode);
    renameSync(temporary, path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') rmSync(temporary, { force: true });
    return false;
  }
}

/** Truncates the file only after writing, so that the space for the old text stays allocated if the new one doesn't fit. */
function overwrite(file: number, bytes: Buffer): void {
  for (let at = 0; at < bytes.length; ) at += writeSync(file, bytes, at, bytes.length - at, at);
  ftruncateSync(file, bytes.length);
}
