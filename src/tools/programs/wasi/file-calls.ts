import type { DiskErrorCode } from '../disk.ts';
import { type FileStatus, type OpenFiles, rootDescriptor } from '../open-files.ts';
import { maxChunkBytes } from './channel.ts';
import { Errno, type Process, type SystemCalls } from './process.ts';

const errnos: Readonly<Record<DiskErrorCode, number>> = {
  EBADF: 8,
  EEXIST: 20,
  EINVAL: 28,
  EISDIR: 31,
  ENOENT: 44,
  ENOTDIR: 54,
  ENOTEMPTY: 55,
};

enum FileType {
  unknown = 0,
  directory = 3,
  regular = 4,
}

enum OpenFlag {
  create = 1,
  directory = 2,
  exclusive = 4,
  truncate = 8,
}

enum DescriptorFlag {
  append = 1,
  dataSync = 2,
  nonBlocking = 4,
  sync = 16,
}

class Failed {
  constructor(readonly errno: number) {}
}

/** The system calls for the standard streams and for files, which are on the simulator's side. */
export function fileCalls(process: Process): SystemCalls {
  const calls = Object.entries(new Files(process).calls()).map(([name, call]) => {
    const withErrno = (...values: never[]): number => {
      try {
        return call(...values) ?? Errno.success;
      } catch (error) {
        if (error instanceof Failed) return error.errno;
        throw error;
      }
    };
    return [name, withErrno];
  });
  return Object.fromEntries(calls);
}

class Files {
  /** By descriptor. Paths in system calls are relative to an open directory. */
  private readonly paths = new Map<number, string>([[rootDescriptor, '/']]);

  constructor(private readonly process: Process) {}

  calls(): Record<string, (...values: never[]) => number | undefined> {
    const { process } = this;
    const onPath = (act: (path: string) => undefined) => (fd: number, at: number, length: number) => act(this.path(fd, at, length));
    const sync = (fd: number): undefined => this.call('sync', fd);
    return {
      fd_read: (fd: number, list: number, count: number, out: number) => this.read(fd, list, count, null, out),
      fd_pread: (fd: number, list: number, count: number, at: bigint, out: number) => this.read(fd, list, count, Number(at), out),
      fd_write: (fd: number, list: number, count: number, out: number) => this.write(fd, list, count, null, out),
      fd_pwrite: (fd: number, list: number, count: number, at: bigint, out: number) => this.write(fd, list, count, Number(at), out),
      fd_seek: (fd: number, by: bigint, whence: number, out: number) =>
        process.put64(out, this.call<number>('seek', fd, Number(by), ['start', 'position', 'end'][whence])),
      fd_tell: (fd: number, out: number) => process.put64(out, this.call<number>('seek', fd, 0, 'position')),
      fd_sync: sync,
      fd_datasync: sync,
      fd_close: (fd: number) => (this.paths.delete(fd) ? this.call('close', fd) : Errno.success),
      fd_filestat_get: (fd: number, out: number) => this.putStatus(fd < rootDescriptor ? null : this.call('status', fd), out),
      fd_filestat_set_size: (fd: number, size: bigint) => this.call('truncate', fd, Number(size)),
      fd_fdstat_get: (fd: number, out: number) => this.putDescriptor(fd, out),
      fd_fdstat_set_flags: () => Errno.success,
      fd_prestat_get: (fd: number, out: number) => (fd === rootDescriptor ? process.put64(out, 2 ** 32) : Errno.badDescriptor),
      fd_prestat_dir_name: (_: number, out: number) => void process.memory.write('/', out),
      fd_readdir: (fd: number, into: number, size: number, cookie: bigint, out: number) => this.list(fd, into, size, Number(cookie), out),
      path_open: (fd: number, _: number, at: number, length: number, how: number, _r: bigint, _i: bigint, flags: number, out: number) =>
        process.put32(out, this.open(this.path(fd, at, length), how, flags)),
      path_filestat_get: (fd: number, _: number, at: number, length: number, out: number) =>
        this.putStatus(this.call('status', this.path(fd, at, length)), out),
      path_create_directory: onPath((path) => this.call('makeDirectory', path)),
      path_remove_directory: onPath((path) => this.call('remove', path, 'directory')),
      path_unlink_file: onPath((path) => this.call('remove', path, 'file')),
      path_rename: (fd: number, at: number, length: number, toFd: number, toAt: number, toLength: number) =>
        this.call('rename', this.path(fd, at, length), this.path(toFd, toAt, toLength)),
    };
  }

  private call<Result = undefined>(method: keyof OpenFiles, ...values: unknown[]): Result {
    const order = this.process.request({ kind: 'file', method, values });
    if (order.kind === 'result' && order.error) throw new Failed(errnos[order.error]);
    return (order.kind === 'result' ? order.value : undefined) as Result;
  }

  private path(fd: number, at: number, length: number): string {
    const base = this.paths.get(fd);
    if (base === undefined) throw new Failed(Errno.badDescriptor);
    return `${base}/${this.process.memory.toString('utf8', at, at + length)}`;
  }

  private open(path: string, how: number, flags: number): number {
    if (how & OpenFlag.directory && !this.call<FileStatus>('status', path).isDirectory) throw new Failed(errnos.ENOTDIR);
    const fd = this.call<number>('open', path, {
      creates: (how & OpenFlag.create) !== 0,
      isExclusive: (how & OpenFlag.exclusive) !== 0,
      truncates: (how & OpenFlag.truncate) !== 0,
      appends: (flags & DescriptorFlag.append) !== 0,
      syncs: (flags & (DescriptorFlag.sync | DescriptorFlag.dataSync)) !== 0,
    });
    this.paths.set(fd, path);
    return fd;
  }

  /** Fills only the first buffer that has room, since a short read is allowed. */
  private read(fd: number, list: number, count: number, at: number | null, out: number): number {
    const { process } = this;
    const into = process.buffers(list, count).find(({ length }) => length > 0);
    if (into === undefined) return process.put32(out, 0);
    if (fd !== 0) {
      const data = this.call<string>('read', fd, Math.min(into.length, maxChunkBytes), at);
      return process.put32(out, into.write(data, 'base64'));
    }
    if (process.isGo && process.input.length === 0) return Errno.again;
    while (process.input.length === 0) process.wait(Number.POSITIVE_INFINITY);
    const length = process.input.copy(into);
    process.input = process.input.subarray(length);
    return process.put32(out, length);
  }

  private write(fd: number, list: number, count: number, at: number | null, out: number): number {
    const { process } = this;
    const data = Buffer.concat(process.buffers(list, count)).subarray(0, maxChunkBytes);
    if (fd === 1 || fd === 2) process.print(fd === 1 ? 'stdout' : 'stderr', data);
    else this.call('write', fd, data.toString('base64'), at);
    return process.put32(out, data.length);
  }

  /** Writes a `filestat`. The status is null for a standard stream. */
  private putStatus(status: FileStatus | null, out: number): number {
    this.process.memory.fill(0, out, out + 64)[out + 16] = typeOf(status);
    return this.process.put64(out + 32, status?.size ?? 0);
  }

  /** Writes an `fdstat` with all rights. */
  private putDescriptor(fd: number, out: number): number {
    const type = typeOf(fd < rootDescriptor ? null : this.call('status', fd));
    const { memory, isGo } = this.process;
    memory.fill(0, out, out + 8).fill(255, out + 8, out + 24)[out] = type;
    memory[out + 2] = fd === 0 && isGo ? DescriptorFlag.nonBlocking : 0;
    return Errno.success;
  }

  /** Writes `dirent`s, from the entry with the index `cookie` until the buffer is full. */
  private list(fd: number, into: number, size: number, cookie: number, out: number): number {
    const path = this.path(fd, 0, 0);
    const entries = this.call<string[]>('list', path).map((name, index) => {
      const entry = Buffer.concat([Buffer.alloc(24), Buffer.from(name)]);
      // The next cookie, and an inode number, which must not be 0.
      entry.writeUInt32LE(index + 1, 0);
      entry.writeUInt32LE(index + 1, 8);
      entry.writeUInt32LE(entry.length - 24, 16);
      entry[20] = typeOf(this.call('status', path + name));
      return entry;
    });
    return this.process.put32(out, Buffer.concat(entries.slice(cookie)).copy(this.process.memory, into, 0, size));
  }
}

function typeOf(status: FileStatus | null): FileType {
  if (status === null) return FileType.unknown;
  return status.isDirectory ? FileType.directory : FileType.regular;
}
