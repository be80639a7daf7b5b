import { readFileSync } from 'node:fs';
import { encodingOf } from '../../base/decode-text.ts';
import { UsageError } from '../api/exit-code.ts';
import { writeWhole } from './whole-file.ts';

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
  try {
    writeWhole(path, encodeLike(old, text));
  } catch (error) {
    // A file that can't be replaced, such as one with hard links, was written in place.
    if (!readFileSync(path).equals(old)) writeWhole(path, old);
    throw error;
  }
}
