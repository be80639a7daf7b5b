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
import { decodeText, decodeWindows1252 } from '../../base/decode-text.ts';
import { UsageError } from '../api/exit-code.ts';
import { outFailure } from './out-file.ts';

const mark = '\ufeff';
const wide = (text: string): Buffer => Buffer.from(text, 'utf16le');

type Encoder = (text: string, old: Buffer) => Buffer;

/** The encodings that `decodeText` reads. */
const encoders: readonly Encoder[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(mark + text),
  (text) => wide(mark + text),
  (text) => wide(text),
  (text) => wide(mark + text).swap16(),
  (text) => wide(text).swap16(),
  encodeWindows1252,
  encodeGb18030,
  (text, old) => encodeGb18030(mark + text, old),
  keepOldLines((text) => Buffer.from(text)),
  keepOldLines(encodeGb18030),
];

/** For a damaged file. Unchanged lines keep their bytes, and a changed line with damage can't be encoded. */
function keepOldLines(encode: Encoder): Encoder {
  return (text, old) => {
    const oldBytes = old.toString('latin1').split('\n');
    const oldLines = decodeText(old).split('\n');
    const known = new Map(oldLines.map((line, at) => [line, oldBytes[at]]));
    const lines = text.split('\n').map((line) => known.get(line) ?? encode(line.replaceAll('\ufffd', '?'), old).toString('latin1'));
    return Buffer.from(lines.join('\n'), 'latin1');
  };
}

/** Undefined if no encoding both gives the old file and can express the new text. */
function encodeLike(old: Buffer, before: string, text: string): Buffer | undefined {
  for (const encode of encoders) {
    if (!encode(before, old).equals(old)) continue;
    const bytes = encode(text, old);
    if (decodeText(bytes) === text) return bytes;
  }
  return undefined;
}

/** Node has no encoder for it, so each character gets the bytes that it has in the old file. */
function encodeGb18030(text: string, old: Buffer): Buffer {
  const decoder = new TextDecoder('gb18030', { ignoreBOM: true });
  const sequences = new Set(old.toString('latin1').match(/\x80|[\x81-\xfe](?:\d..|.)/g));
  const known = new Map(Array.from(sequences, (bytes) => [decoder.decode(Buffer.from(bytes, 'latin1')), bytes]));
  return Buffer.from(
    text.replace(/\P{ASCII}/gu, (character) => known.get(character) ?? '?'),
    'latin1',
  );
}

function encodeWindows1252(text: string): Buffer {
  const characters = decodeWindows1252(Uint8Array.from({ length: 256 }, (_, at) => at));
  return Buffer.from(Array.from(text, (character) => characters.indexOf(character)));
}

/**
 * Replaces a file's text, and preserves its encoding, owner, mode and links. If the write fails, for example on a full disk, the old
 * text stays.
 */
export function rewrite(path: string, before: string, text: string): void {
  const old = readFileSync(path);
  const bytes = encodeLike(old, before, text);
  if (!bytes) {
    const why = decodeText(old) === before ? "it isn't encoded as UTF-8; save it as UTF-8 first" : 'it was changed meanwhile';
    throw new UsageError(`can't write \`${path}\`: ${why}`);
  }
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
