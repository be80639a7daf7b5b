import { closeSync, fstatSync, mkdirSync, openSync, readFileSync, readSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { getHeapCodeStatistics } from 'node:v8';
import type { Script } from 'node:vm';
import zlib from 'node:zlib';

/** What is compiled is kept again once it has grown by this factor, since the first commands may have been small ones. */
const growth = 1.1;

/** Compiled functions in a file of the installation: their size when it was written, a checksum, and what V8 makes of them. */
export class Compiled {
  /** Bytes; 0: there is no file. */
  private size = 0;

  constructor(private readonly file: string) {}

  /** `spare` is written over if it is large enough: memory that was used before is faster to fill. */
  read(spare: Buffer): Buffer | undefined {
    try {
      const content = readInto(spare, this.file);
      const data = content.subarray(8);
      // V8 would crash on damaged ones.
      if (zlib.crc32(data) !== content.readUInt32LE(4)) return undefined;
      this.size = content.readUInt32LE(0);
      return data;
    } catch {
      // There is none yet, or this Node is too old for checksums.
      return undefined;
    }
  }

  keep(script: Script): void {
    // Node has checksums since 20.15.
    if (zlib.crc32 === undefined) return;
    // Measuring walks the whole heap, which takes 3 ms and more. Processes that last less than a second do it only now and then.
    if (this.size > 0 && !script.cachedDataRejected && Math.random() > process.uptime()) return;
    const size = getHeapCodeStatistics().bytecode_and_metadata_size;
    if (!script.cachedDataRejected && size < this.size * growth) return;
    // Threads of one process may write at the same time.
    const written = `${this.file}.${process.pid}${Math.random()}`;
    try {
      // Making the data takes long: first see whether it can be written.
      mkdirSync(dirname(this.file), { recursive: true });
      writeFileSync(written, '');
      const data = script.createCachedData();
      const head = Buffer.alloc(8);
      head.writeUInt32LE(size, 0);
      head.writeUInt32LE(zlib.crc32(data), 4);
      writeFileSync(written, Buffer.concat([head, data]));
      renameSync(written, this.file);
    } catch {
      // Who may not write here starts as before.
    }
  }
}

function readInto(spare: Buffer, file: string): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    return fstatSync(descriptor).size > spare.length ? readFileSync(descriptor) : spare.subarray(0, readSync(descriptor, spare));
  } finally {
    closeSync(descriptor);
  }
}
