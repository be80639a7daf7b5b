import { constants } from 'node:fs';
import { posix } from 'node:path';
import { DiskError } from '../disk.ts';
import type { OpenMode } from '../open-files.ts';
import { type Callback, type EventLoop, immediateNs } from './event-loop.ts';

type File = string | number;
type Data = string | ArrayBufferView;
interface Options {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string | number;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly throwIfNoEntry?: boolean;
}
type GivenOptions = Options | BufferEncoding | null;

const optionsOf = (given?: GivenOptions): Options => (typeof given === 'string' ? { encoding: given } : (given ?? {}));
const positionOf = (given: unknown): number | null => (Number(given ?? -1) >= 0 ? Number(given) : null);

/** The flags have Linux's values on every platform, so that a run is the same everywhere. */
const flags = {
  O_RDONLY: 0,
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_DSYNC: 4096,
  O_SYNC: 1052672,
};

function modeOf(flag: string | number): OpenMode {
  const has = (letters: RegExp, bit: number): boolean => (typeof flag === 'string' ? letters.test(flag) : (flag & bit) !== 0);
  return {
    creates: has(/[wa]/, flags.O_CREAT),
    isExclusive: has(/x/, flags.O_EXCL),
    truncates: has(/w/, flags.O_TRUNC),
    appends: has(/a/, flags.O_APPEND),
    syncs: has(/s/, flags.O_DSYNC),
  };
}

function bytesOf(data: Data, encoding?: BufferEncoding | null): Buffer {
  return typeof data === 'string' ? Buffer.from(data, encoding ?? 'utf8') : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
}

/** The synchronous functions of `node:fs`, without their suffix. */
function operations({ world }: EventLoop): Record<string, (...values: never[]) => unknown> {
  const { files } = world;
  const using = <Result>(file: File, flag: string | number, act: (descriptor: number) => Result): Result => {
    if (typeof file === 'number') return act(file);
    const descriptor = files.open(String(file), modeOf(flag));
    const result = act(descriptor);
    files.close(descriptor);
    return result;
  };
  const exists = (path: string): boolean => {
    try {
      return Boolean(files.status(String(path)));
    } catch {
      return false;
    }
  };
  const write = (descriptor: number, bytes: Buffer, at: number | null): number => {
    if (descriptor === 1 || descriptor === 2) world[descriptor === 1 ? 'stdout' : 'stderr'](bytes.toString());
    else files.write(descriptor, bytes, at);
    return bytes.length;
  };
  const writeFile = (defaultFlag: string) => (file: File, data: Data, given?: GivenOptions) => {
    const { encoding, flag = defaultFlag, flush } = optionsOf(given);
    using(file, flag, (descriptor) => {
      write(descriptor, bytesOf(data, encoding), null);
      if (flush) files.sync(descriptor);
    });
  };
  const stat = (file: File, options?: Options): object | undefined => {
    if (options?.throwIfNoEntry === false && !exists(file as string)) return undefined;
    const { isDirectory, size } = files.status(file);
    return { size, isDirectory: () => isDirectory, isFile: () => !isDirectory };
  };
  const mkdir = (path: string, options?: Options): void => {
    if (options?.recursive && exists(path)) return;
    if (options?.recursive) mkdir(posix.dirname(path), options);
    files.makeDirectory(path);
  };
  const rm = (path: string, options?: Options): void => {
    if (options?.force && !exists(path)) return;
    const isTree = options?.recursive && files.status(path).isDirectory;
    if (isTree) for (const name of files.list(path)) rm(`${path}/${name}`, options);
    files.remove(path, isTree ? 'directory' : 'file');
  };
  const truncate = (file: File, size = 0): void => using(file, 'r+', (descriptor) => files.truncate(descriptor, size));
  const sync = (descriptor: number): void => files.sync(descriptor);
  return {
    ...{ exists, stat, lstat: stat, fstat: stat, mkdir, rm, truncate, ftruncate: truncate, fsync: sync, fdatasync: sync },
    open: (path: string, flag?: string | number) => files.open(String(path), modeOf(flag ?? 'r')),
    close: (descriptor: number) => files.close(descriptor),
    access: (path: string) => void files.status(path),
    readdir: (path: string) => files.list(path),
    rename: (from: string, to: string) => files.rename(from, to),
    unlink: (path: string) => files.remove(path, 'file'),
    rmdir: (path: string) => files.remove(path, 'directory'),
    writeFile: writeFile('w'),
    appendFile: writeFile('a'),
    readFile(file: File, given?: GivenOptions) {
      const { encoding, flag = 'r' } = optionsOf(given);
      const bytes = using(file, flag, (descriptor) => files.read(descriptor, Number.POSITIVE_INFINITY, null));
      return encoding ? bytes.toString(encoding) : bytes;
    },
    read(descriptor: number, into: ArrayBufferView, offset = 0, length = into.byteLength - offset, at: unknown = null) {
      return files.read(descriptor, length, positionOf(at)).copy(bytesOf(into), offset);
    },
    write(descriptor: number, data: Data, ...rest: (number | undefined)[]) {
      if (typeof data === 'string') return write(descriptor, bytesOf(data, rest[1] as BufferEncoding | undefined), positionOf(rest[0]));
      const [offset, length] = [rest[0] ?? 0, rest[1] ?? data.byteLength];
      return write(descriptor, bytesOf(data).subarray(offset, offset + length), positionOf(rest[2]));
    },
  };
}

/** `node:fs` on the virtual disk, with synchronous functions, callbacks and promises. */
export function fileSystem(loop: EventLoop): { readonly promises: object } {
  const all = Object.entries(operations(loop)).map(([name, run]) => [name, withNodeErrors(loop, name, run as Callback)] as const);
  const promises = Object.fromEntries(all.map(([name, run]) => [name, promising(loop, run)]));
  const sync = Object.fromEntries(all);
  const open = promising(loop, (...values) => fileHandle(loop, sync, sync.open?.(...values) as number));
  const { F_OK, R_OK, W_OK } = constants;
  return {
    ...Object.fromEntries(all.map(([name, run]) => [`${name}Sync`, run])),
    ...Object.fromEntries(all.map(([name, run]) => [name, withCallback(loop, run)])),
    ...{ constants: { ...flags, F_OK, R_OK, W_OK } },
    promises: { ...promises, open },
  };
}

function withNodeErrors({ global }: EventLoop, name: string, run: Callback): Callback {
  return (...values) => {
    try {
      return run(...values);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      throw Object.assign(new global.Error(`${error.code}: ${name} '${values[0]}'`), { code: error.code });
    }
  };
}

function promising(loop: EventLoop, run: Callback): Callback {
  return (...values) => loop.later(immediateNs, () => run(...values));
}

function withCallback(loop: EventLoop, run: Callback): Callback {
  return (...values) => {
    const done = (typeof values.at(-1) === 'function' ? values.pop() : () => {}) as Callback;
    loop.after(immediateNs, () => {
      let result: unknown;
      try {
        result = run(...values);
      } catch (error) {
        return done(error);
      }
      return done(null, result);
    });
  };
}

function fileHandle(loop: EventLoop, sync: Readonly<Record<string, Callback>>, fd: number): object {
  const method = (name: string, count?: string): Callback =>
    promising(loop, (...values) => {
      const result = sync[name]?.(fd, ...values);
      return count === undefined ? result : { [count]: result, buffer: values[0] };
    });
  const plain = ['close', 'stat', 'truncate', 'readFile', 'writeFile', 'appendFile'].map((name) => [name, method(name)]);
  const transfers = { read: method('read', 'bytesRead'), write: method('write', 'bytesWritten') };
  return { fd, ...Object.fromEntries(plain), ...transfers, sync: method('fsync'), datasync: method('fsync') };
}
