import { closeSync, fstatSync, mkdirSync, openSync, readFileSync, readSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { getHeapCodeStatistics } from 'node:v8';
import type { Script } from 'node:vm';
import zlib from 'node:zlib';

/** What is compiled is kept again once it has grown by this factor, since the first commands may have been small ones. */
const growth = 1.1;

/** Seeing how much is compiled takes milliseconds. A command that is repeated hardly compiles more: it looks once in so many ms. */
const lookEveryMs = 600_000;

/** The file begins with three numbers: who has last looked, how much was compiled, and a checksum of what V8 made of that. */
enum At {
  looker = 0,
  size = 4,
  checksum = 8,
  data = 16,
}

/** Compiled functions in a file of the installation. */
export class Compiled {
  /** Bytes; 0: there is no file. */
  private size = 0;
  private looker = 0;

  constructor(private readonly file: string) {}

  /** `spare` is written over if it is large enough: memory that was used before is faster to fill. */
  read(spare: Buffer): Buffer | undefined {
    try {
      const content = readInto(spare, this.file);
      const data = content.subarray(At.data);
      // V8 would crash on damaged ones.
      if (zlib.crc32(data) !== content.readUInt32LE(At.checksum)) return undefined;
      this.size = content.readUInt32LE(At.size);
      this.looker = content.readUInt32LE(At.looker);
      return data;
    } catch {
      // There is none yet, or this Node is too old for checksums.
      return undefined;
    }
  }

  /** `command`: the command line, where there is one. */
  keep(script: Script, command?: string): void {
    // Node has checksums since 20.15.
    if (zlib.crc32 === undefined) return;
    const looker = command === undefined ? 0 : zlib.crc32(command);
    const isUsed = this.size > 0 && !script.cachedDataRejected;
    try {
      if (isUsed && looker !== 0 && looker === this.looker && Date.now() - statSync(this.file).mtimeMs < lookEveryMs) return;
      const size = getHeapCodeStatistics().bytecode_and_metadata_size;
      const head = Buffer.alloc(At.data);
      head.writeUInt32LE(looker, At.looker);
      head.writeUInt32LE(size, At.size);
      if (!isUsed || size >= this.size * growth) this.write(head, script);
      else if (looker !== 0) writeFileSync(this.file, head.subarray(0, At.size), { flag: 'r+' });
    } catch {
      // Who may not write here starts as before.
    }
  }

  private write(head: Buffer, script: Script): void {
    // Threads of one process may write at the same time.
    const written = `${this.file}.${process.pid}${Math.random()}`;
    // Making the data takes long: first see whether it can be written.
    mkdirSync(dirname(this.file), { recursive: true });
    writeFileSync(written, '');
    const data = script.createCachedData();
    head.writeUInt32LE(zlib.crc32(data), At.checksum);
    writeFileSync(written, Buffer.concat([head, data]));
    renameSync(written, this.file);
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
