/*
 * A node's virtual disk. Changes go to a cache, which survives the crash of a process but not `loses: unsynced`.
 *
 * A file's content is durable after its `fsync`. Names are in one journal, as in ext4: any `fsync` makes all earlier creations, renames
 * and removals durable. Of the other changes, a crash keeps a random prefix, and may tear the next write at a sector boundary.
 */
import { ProgramFailure } from '../../execution/simulator/foreign-program.ts';

export type DiskErrorCode = 'EBADF' | 'EEXIST' | 'EINVAL' | 'EISDIR' | 'ENOENT' | 'ENOTDIR' | 'ENOTEMPTY';

export class DiskError extends Error {
  constructor(readonly code: DiskErrorCode) {
    super(code);
  }
}

/** A uniform draw from 0 to `count` - 1. */
type Pick = (count: number) => number;

const sectorBytes = 512;
const maxDiskMib = 256;
/** Older changes count as written back, which bounds the memory of a program that never syncs. */
const maxUnsynced = 256;

interface Change {
  readonly at: number;
  /** The number of bytes written, or 0 for a truncation. */
  readonly length: number;
  readonly sizeBefore: number;
  readonly bytesBefore: Buffer;
}

export class DiskFile {
  size = 0;
  private bytes: Buffer = Buffer.alloc(0);
  private unsynced: Change[] = [];

  constructor(private readonly reserve: (bytes: number) => void) {}

  /** A copy of up to `length` bytes. */
  read(at: number, length: number): Buffer {
    return Buffer.from(this.bytes.subarray(at, Math.max(at, Math.min(this.size, at + length))));
  }

  write(at: number, data: Uint8Array): void {
    this.remember({ at, length: data.length, sizeBefore: this.size, bytesBefore: this.read(at, data.length) });
    this.put(at, data);
  }

  truncate(size: number): void {
    this.remember({ at: size, length: 0, sizeBefore: this.size, bytesBefore: this.read(size, this.size) });
    this.resize(size);
  }

  sync(): void {
    this.unsynced = [];
  }

  loseUnsynced(pick: Pick): void {
    const [first, ...later] = this.unsynced.slice(survivors(this.unsynced.length, pick));
    this.sync();
    if (first === undefined) return;
    for (const change of later.reverse()) this.undo(change);
    const torn = this.read(first.at, tornLength(first, pick));
    this.undo(first);
    if (torn.length > 0) this.put(first.at, torn);
  }

  private remember(change: Change): void {
    if (this.unsynced.push(change) > maxUnsynced) this.unsynced.shift();
  }

  private undo({ at, sizeBefore, bytesBefore }: Change): void {
    this.resize(sizeBefore);
    if (bytesBefore.length > 0) this.bytes.set(bytesBefore, at);
  }

  private put(at: number, data: Uint8Array): void {
    this.resize(Math.max(this.size, at + data.length));
    this.bytes.set(data, at);
  }

  private resize(size: number): void {
    if (size > this.bytes.length) {
      this.reserve(size - this.size);
      this.bytes = Buffer.concat([this.bytes], Math.ceil(size * 1.5));
    }
    if (size > this.size) this.bytes.fill(0, this.size, size);
    this.size = size;
  }
}

/** How many unsynced changes a crash keeps. Losing all of them finds the most bugs, so it happens in at least half of the crashes. */
function survivors(count: number, pick: Pick): number {
  return count === 0 || pick(2) === 0 ? 0 : pick(count + 1);
}

/** The length of a write up to a random sector boundary within it, or 0. */
function tornLength({ at, length }: Change, pick: Pick): number {
  const firstSector = Math.floor(at / sectorBytes);
  const sectors = length === 0 ? 0 : pick(Math.ceil((at + length) / sectorBytes) - firstSector);
  return sectors === 0 ? 0 : (firstSector + sectors) * sectorBytes - at;
}

export const directory: 'directory' = 'directory';
export type Entry = DiskFile | typeof directory;
type Naming = readonly (readonly [path: string, entry: Entry | undefined])[];

const emptyDisk: readonly (readonly [string, Entry])[] = [
  ['/', directory],
  ['/tmp', directory],
];

/** Paths are absolute and normalized. */
export class Disk {
  private entries = new Map<string, Entry>(emptyDisk);
  /** For each unsynced change of names, the entries that it has replaced. */
  private journal: Naming[] = [];

  constructor(private readonly onSync: () => void = () => {}) {}

  find(path: string): Entry | undefined {
    return this.entries.get(path);
  }

  /** The sorted names in a directory. */
  list(path: string): string[] {
    if (this.existing(path) !== directory) throw new DiskError('ENOTDIR');
    const children = this.below(path).filter((each) => parentOf(each) === path);
    return children.map((each) => each.slice(each.lastIndexOf('/') + 1)).sort();
  }

  existing(path: string): Entry {
    const entry = this.entries.get(path);
    if (entry === undefined) throw new DiskError('ENOENT');
    return entry;
  }

  create(path: string, kind: 'file' | 'directory'): Entry {
    if (this.entries.has(path)) throw new DiskError('EEXIST');
    if (this.existing(parentOf(path)) !== directory) throw new DiskError('ENOTDIR');
    const entry = kind === 'file' ? new DiskFile((bytes) => this.reserve(bytes)) : directory;
    this.change([[path, entry]]);
    return entry;
  }

  remove(path: string): void {
    if (this.existing(path) === directory && this.below(path).length > 0) throw new DiskError('ENOTEMPTY');
    this.change([[path, undefined]]);
  }

  rename(from: string, to: string): void {
    const entry = this.existing(from);
    if (from === to) return;
    if (this.existing(parentOf(to)) !== directory) throw new DiskError('ENOTDIR');
    if (to.startsWith(`${from}/`)) throw new DiskError('EINVAL');
    if (entry !== directory && this.find(to) === directory) throw new DiskError('EISDIR');
    if (entry === directory && this.below(to).length > 0) throw new DiskError('ENOTEMPTY');
    const moved = entry === directory ? [from, ...this.below(from)] : [from];
    this.change(
      moved.flatMap(
        (path): Naming => [
          [to + path.slice(from.length), this.find(path)],
          [path, undefined],
        ],
      ),
    );
  }

  sync(entry: Entry): void {
    this.onSync();
    if (entry !== directory) entry.sync();
    this.journal = [];
  }

  erase(): void {
    this.entries = new Map(emptyDisk);
    this.journal = [];
  }

  loseUnsynced(pick: Pick): void {
    // The journal often reaches the disk before the data, so that a name outlives its content.
    const lost = pick(3) === 0 ? [] : this.journal.slice(survivors(this.journal.length, pick));
    for (const naming of lost.reverse()) this.apply(naming);
    this.journal = [];
    for (const entry of this.entries.values()) if (entry !== directory) entry.loseUnsynced(pick);
  }

  private change(naming: Naming): void {
    if (this.journal.push(naming.map(([path]) => [path, this.find(path)])) > maxUnsynced) this.journal.shift();
    this.apply(naming);
  }

  private apply(naming: Naming): void {
    for (const [path, entry] of naming) {
      if (entry === undefined) this.entries.delete(path);
      else this.entries.set(path, entry);
    }
  }

  private below(path: string): string[] {
    const prefix = path === '/' ? path : `${path}/`;
    return [...this.entries.keys()].filter((each) => each !== path && each.startsWith(prefix));
  }

  private reserve(bytes: number): void {
    let used = bytes;
    for (const entry of this.entries.values()) used += entry === directory ? 0 : entry.size;
    if (used > maxDiskMib * 2 ** 20) throw new ProgramFailure('memory', `the program filled its disk of ${maxDiskMib} MiB`);
  }
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}
