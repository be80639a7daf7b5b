/* Writes files that are complete at once, so that a full disk or a kill leaves the old file or the new one. */
import { accessSync, closeSync, constants, lstatSync, openSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { joined } from '../../output/report/exports/joined.ts';
import { outFailure } from './out-file.ts';

/**
 * Throws UsageError.
 * @param what describes the content in error messages, such as `the report to `.
 */
export function writeWhole(path: string, content: string | Buffer | Iterable<string>, what: string = ''): void {
  // Signals have no effect during the write, so slow rendering must come before it.
  const chunks =
    typeof content === 'string' || Buffer.isBuffer(content) ? [content] : Array.from(joined(content), (text) => Buffer.from(text));
  try {
    put(path, (target) => writeChunks(target, chunks));
  } catch (error) {
    throw outFailure(path, what, error);
  }
}

/** Throws the UsageError that `writeWhole` would, for commands that take long before they write. */
export function refuseUnwritable(path: string, what: string = ''): void {
  try {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isDirectory()) closeSync(openSync(path, 'r+'));
    accessSync(stats ? path : dirname(path), constants.W_OK);
  } catch (error) {
    throw outFailure(path, what, error);
  }
}

/** `write` gets the path of a temporary file, which then replaces this one, with its mode and owner. */
export function replaceFile(path: string, write: (target: string) => void): void {
  // It needs `node:crypto`, which is slow to load.
  const { sync } = require('write-file-atomic') as typeof import('write-file-atomic');
  // The library's own write takes a partial one for success, which is how a disk fills up.
  sync(path, '', { tmpfileCreated: write });
}

function put(path: string, write: (target: string) => void): void {
  try {
    if (isReplaceable(path)) replaceFile(path, write);
    else write(path);
  } catch (error) {
    // Only the rename shows that a single file is mounted, as containers do.
    if ((error as NodeJS.ErrnoException).code !== 'EBUSY') throw error;
    write(path);
  }
}

/** Whether a new file can be just like the old one. That excludes devices, pipes, hard links and the files of other users. */
function isReplaceable(path: string): boolean {
  if (/^\/(dev\/(std|fd\/)|proc\/)/.test(resolve(path))) return false;
  if (!lstatSync(path, { throwIfNoEntry: false })) return true;
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile() || stats.nlink > 1) return false;
  const folder = dirname(realpathSync(path));
  const mayOwn = [0, stats.uid].includes(process.getuid?.() ?? 0);
  return mayOwn && isWritable(path) && isWritable(folder);
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function writeChunks(path: string, chunks: readonly (string | Buffer)[]): void {
  const file = openSync(path, 'w');
  try {
    for (const chunk of chunks) writeFileSync(file, chunk);
  } finally {
    closeSync(file);
  }
}
