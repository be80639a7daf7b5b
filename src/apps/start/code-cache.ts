import { closeSync, fstatSync, mkdirSync, openSync, readdirSync, readFileSync, readSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { getHeapCodeStatistics } from 'node:v8';
import type { Script } from 'node:vm';
import zlib from 'node:zlib';

/** The cache is rewritten once the compiled code has grown by this factor, since earlier commands may have compiled little. */
const growth = 1.1;

/** Each version of dsys and of Node has about ten files of a few megabytes, and uninstalling doesn't remove them. */
const maxFiles = 24;

/** A V8 code cache in the user's cache folder. The file holds the bytecode size at the time of writing, a checksum, and V8's cached data. */
export class CodeCache {
  /** The bytecode size recorded in the file, or 0 if there is no file. */
  private size = 0;
  private readonly file: string | undefined;

  constructor(name: string) {
    const folder = cacheFolder();
    this.file = folder && join(folder, name);
  }

  /** Reads into `spare` if it is large enough, because memory that is already mapped is faster to fill. */
  read(spare: Buffer): Buffer | undefined {
    if (this.file === undefined) return undefined;
    try {
      const content = readInto(spare, this.file);
      if (content === undefined) return undefined;
      const data = content.subarray(8);
      // V8 would crash on corrupt data.
      if (zlib.crc32(data) !== content.readUInt32LE(4)) return undefined;
      this.size = content.readUInt32LE(0);
      return data;
    } catch {
      // There is no cache yet, or this version of Node has no `crc32`.
      return undefined;
    }
  }

  save(script: Script): void {
    if (this.file === undefined) return;
    // Node has checksums since 20.15.
    if (zlib.crc32 === undefined) return;
    // Measuring walks the whole heap, which takes at least 3 ms, so processes shorter than a second do it only at
    // random.
    if (this.size > 0 && !script.cachedDataRejected && Math.random() > process.uptime()) return;
    const size = getHeapCodeStatistics().bytecode_and_metadata_size;
    if (!script.cachedDataRejected && size < this.size * growth) return;
    const write = (target: string): void => {
      const data = script.createCachedData();
      const head = Buffer.alloc(8);
      head.writeUInt32LE(size, 0);
      head.writeUInt32LE(zlib.crc32(data), 4);
      writeFileSync(target, Buffer.concat([head, data]));
    };
    try {
      mkdirSync(dirname(this.file), { recursive: true, mode: 0o700 });
      // Most commands save nothing, and needn't load it.
      const { sync } = require('write-file-atomic') as typeof import('write-file-atomic');
      // The new file must not inherit the owner or mode of one that another user has put there.
      const chown = process.getuid && process.getgid && { uid: process.getuid(), gid: process.getgid() };
      // Creating the data is slow, so it waits until the file is known to be writable.
      sync(this.file, '', { chown, mode: 0o600, fsync: false, tmpfileCreated: write });
      removeOldest(dirname(this.file));
    } catch {
      // Without write access, dsys simply starts without a cache.
    }
  }
}

/** Returns undefined if the user has no home folder. */
function cacheFolder(): string | undefined {
  try {
    // In that case, this package throws while it loads.
    const { default: envPaths } = require('env-paths') as typeof import('env-paths');
    const { cache } = envPaths('dsys', { suffix: '' });
    return isAbsolute(cache) ? join(cache, 'v8') : undefined;
  } catch {
    return undefined;
  }
}

function removeOldest(folder: string): void {
  const paths = readdirSync(folder).map((name) => join(folder, name));
  const files = paths.map((path) => ({ path, written: statSync(path).mtimeMs }));
  files.sort((a, b) => b.written - a.written);
  for (const { path } of files.slice(maxFiles)) rmSync(path, { force: true });
}

/** Returns undefined for another user's file, because its content would run as code. */
function readInto(spare: Buffer, file: string): Buffer | undefined {
  const descriptor = openSync(file, 'r');
  try {
    const { size, uid } = fstatSync(descriptor);
    if (process.geteuid && uid !== process.geteuid()) return undefined;
    return size > spare.length ? readFileSync(descriptor) : spare.subarray(0, readSync(descriptor, spare));
  } finally {
    closeSync(descriptor);
  }
}
