import { posix } from 'node:path';
import { type Disk, DiskError, type DiskFile, directory, type Entry } from './disk.ts';

export interface OpenMode {
  readonly creates?: boolean;
  readonly isExclusive?: boolean;
  readonly truncates?: boolean;
  readonly appends?: boolean;
  /** `O_SYNC` or `O_DSYNC`. */
  readonly syncs?: boolean;
}

export interface FileStatus {
  readonly isDirectory: boolean;
  readonly size: number;
}

interface OpenFile {
  readonly entry: Entry;
  readonly mode: OpenMode;
  position: number;
}

/** After the standard streams comes the root directory, which WASI programs expect to be open. */
export const rootDescriptor: number = 3;

/** The system calls for files of one process. The working directory is the root. All methods throw DiskError. */
export class OpenFiles {
  private readonly files = new Map<number, OpenFile>([[rootDescriptor, { entry: directory, mode: {}, position: 0 }]]);
  private lastDescriptor = rootDescriptor;

  /** @param beforeChange is called before each change or sync, and throws if the process crashes there. */
  constructor(
    private readonly disk: Disk,
    private readonly beforeChange: () => void = () => {},
  ) {}

  open(name: string, mode: OpenMode): number {
    const path = absolute(name);
    const creates = mode.creates && (mode.isExclusive || this.disk.find(path) === undefined);
    if (creates || mode.truncates) this.beforeChange();
    const entry = creates ? this.disk.create(path, 'file') : this.disk.existing(path);
    if (mode.truncates && fileOf(entry).size > 0) fileOf(entry).truncate(0);
    this.files.set(++this.lastDescriptor, { entry, mode, position: 0 });
    return this.lastDescriptor;
  }

  close(descriptor: number): void {
    if (!this.files.delete(descriptor)) throw new DiskError('EBADF');
  }

  /** Without `at`, this and `write` use and advance the position of the descriptor. */
  read(descriptor: number, length: number, at: number | null): Buffer {
    const open = this.of(descriptor);
    const data = fileOf(open.entry).read(at ?? open.position, length);
    if (at === null) open.position += data.length;
    return data;
  }

  write(descriptor: number, data: Uint8Array, at: number | null): void {
    const open = this.of(descriptor);
    const file = fileOf(open.entry);
    this.beforeChange();
    const start = open.mode.appends ? file.size : (at ?? open.position);
    if (data.length > 0) file.write(start, data);
    if (at === null) open.position = start + data.length;
    if (open.mode.syncs) this.sync(descriptor);
  }

  seek(descriptor: number, offset: number, from: 'start' | 'position' | 'end'): number {
    const open = this.of(descriptor);
    const position = offset + { start: 0, position: open.position, end: statusOf(open.entry).size }[from];
    if (position < 0) throw new DiskError('EINVAL');
    open.position = position;
    return position;
  }

  truncate(descriptor: number, size: number): void {
    this.beforeChange();
    fileOf(this.of(descriptor).entry).truncate(Math.max(0, size));
  }

  sync(descriptor: number): void {
    this.beforeChange();
    this.disk.sync(this.of(descriptor).entry);
  }

  status(file: number | string): FileStatus {
    return statusOf(typeof file === 'number' ? this.of(file).entry : this.disk.existing(absolute(file)));
  }

  list(name: string): string[] {
    return this.disk.list(absolute(name));
  }

  makeDirectory(name: string): void {
    this.beforeChange();
    this.disk.create(absolute(name), 'directory');
  }

  remove(name: string, kind: 'file' | 'directory'): void {
    if (this.status(name).isDirectory !== (kind === 'directory')) throw new DiskError(kind === 'file' ? 'EISDIR' : 'ENOTDIR');
    this.beforeChange();
    this.disk.remove(absolute(name));
  }

  rename(from: string, to: string): void {
    this.beforeChange();
    this.disk.rename(absolute(from), absolute(to));
  }

  private of(descriptor: number): OpenFile {
    const open = this.files.get(descriptor);
    if (open === undefined) throw new DiskError('EBADF');
    return open;
  }
}

function absolute(name: string): string {
  return posix.resolve('/', name);
}

function fileOf(entry: Entry): DiskFile {
  if (entry === directory) throw new DiskError('EISDIR');
  return entry;
}

function statusOf(entry: Entry): FileStatus {
  return { isDirectory: entry === directory, size: entry === directory ? 0 : entry.size };
}
