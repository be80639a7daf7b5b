import {
  closeSync,
  existsSync,
  fdatasyncSync,
  ftruncateSync,
  openSync,
  readdirSync,
  rmdirSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  checksumOf,
  firstLineOf,
  headerLine,
  isTornHeader,
  readAt,
  verifiedFields,
  writtenLength,
} from '../../../base/append-only-file.ts';
import type { CheckpointOrigin, SavedProgress } from '../../../pipeline/saved-progress.ts';
import { CannotResume, type Checkpoint, type CheckpointStore } from '../search/checkpoint.ts';
import { hasFirstReductions } from '../search/step-semantics.ts';
import { inOrder } from '../states/state-records.ts';
import { encodeCheckpoint, readCheckpoint } from './checkpoint-encoding.ts';
import { explorationFormat, explorationVersion } from './saved-exploration.ts';

/* Each search of an exploration has a file that is named by its number: a header, then appended checkpoints. See docs/reference/formats.md. */

/** Version 1 begins with a SHA-256 in hexadecimal instead of a header. */
const digestBytes = 64;

/** The origin that a file states; of version 1, only its digest. */
export type StoredOrigin = CheckpointOrigin | string;

export interface FindOptions {
  /** Throws if the file belongs to another exploration. */
  readonly check: (stored: StoredOrigin) => void;
  /** Verifying gigabytes takes seconds. Once this is aborted, the promise rejects. */
  readonly signal?: AbortSignal;
}

/** Finds and verifies the latest search in a folder, and changes nothing. Throws CannotResume and errors of the file system. */
export async function findSaved(folder: string, origin: CheckpointOrigin, { check, signal }: FindOptions): Promise<SavedProgress> {
  // The latest search may not have a complete checkpoint yet.
  for (const search of searchesIn(folder).sort((a, b) => b - a)) {
    if (!statSync(pathOf(folder, search)).isFile()) throw new CannotResume(`\`${nameOf(search)}\` is not a file`);
    const file = openSync(pathOf(folder, search), 'r');
    try {
      const written = writtenLength(file);
      const header = readHeader(file, written, search);
      if (!header) continue;
      const { stored, start, salt } = header;
      check(stored);
      let bytes = start;
      let states = 0;
      for (let read = readCheckpoint(file, bytes, written, salt); read !== 'torn'; read = readCheckpoint(file, bytes, written, salt)) {
        if (read === 'corrupt') throw corrupt(search, bytes);
        // States are numbered consecutively, which exposes checkpoints that are duplicated, missing or out of order.
        for (const { offset } of inOrder(read.checkpoint.states)) if (offset !== states++) throw corrupt(search, bytes);
        bytes = read.end;
        await nextTurn(undefined, { signal });
      }
      if (bytes === start) continue;
      // The files of later searches keep the version if it determines the reductions.
      const semantics = typeof stored === 'string' ? 1 : stored.semantics;
      return { folder, origin: hasFirstReductions(semantics) ? { ...origin, semantics } : origin, search, start, bytes, salt };
    } finally {
      closeSync(file);
    }
  }
  return { folder, origin, search: -1, start: 0, bytes: 0, salt: '' };
}

/** Null if a crash interrupted the writing of the header. */
function readHeader(
  file: number,
  written: number,
  search: number,
): (Pick<SavedProgress, 'start' | 'salt'> & { stored: StoredOrigin }) | null {
  const digest = readAt(file, 0, Math.min(written, digestBytes)).toString();
  if (/^[0-9a-f]*$/.test(digest)) return digest.length < digestBytes ? null : { stored: digest, start: digestBytes, salt: '' };
  const line = firstLineOf(file, written);
  if (isTornHeader(line, explorationFormat)) return null;
  const { fields, end } = line;
  if (fields?.format !== explorationFormat || end === null) throw corrupt(search, 0);
  if (typeof fields.version === 'number' && fields.version > explorationVersion) {
    throw new CannotResume(`a newer dsys saved it (format ${fields.version}; this dsys reads up to format ${explorationVersion})`);
  }
  const header = verifiedFields(fields) as (CheckpointOrigin & { readonly search: number }) | null;
  if (fields.version !== explorationVersion || header?.search !== search) throw corrupt(search, 0);
  return { stored: header, start: end, salt: saltOf(`${line.text}\n`) };
}

function corrupt(search: number, intactBytes: number): CannotResume {
  const name = nameOf(search);
  if (intactBytes === 0) return new CannotResume(`the header of \`${name}\` is damaged`, 'Restore the file from a backup');
  return new CannotResume(
    `\`${name}\` is damaged after its first ${intactBytes} bytes`,
    `Truncate the file to ${intactBytes} bytes to continue from there`,
  );
}

/** Removes all that was saved, and the folder if nothing else is in it. */
export function removeSaved(folder: string): void {
  for (const search of searchesIn(folder)) rmSync(pathOf(folder, search), { force: true });
  if (existsSync(folder) && readdirSync(folder).length === 0) rmdirSync(folder);
}

function searchesIn(folder: string): number[] {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.flatMap((name) => /^(0|[1-9]\d*)\.search$/.exec(name)?.[1] ?? []).map(Number);
}

/** Stores the checkpoints of an exploration in a folder. */
export class CheckpointFile implements CheckpointStore {
  readonly minStates: number = 50_000;
  private search = -1;
  private file: number | null = null;
  private salt = '';
  private isFailing = false;

  constructor(
    private readonly saved: SavedProgress,
    readonly writes: boolean,
    /** Called with the reason when saving fails. The search continues without checkpoints. */
    private readonly onError: (reason: string) => void = () => {},
  ) {}

  get keepsFirstReductions(): boolean {
    return hasFirstReductions(this.saved.origin.semantics);
  }

  begin(): Iterable<Checkpoint> | null {
    if (this.file !== null) closeSync(this.file);
    this.file = null;
    this.search += 1;
    return this.search === this.saved.search ? this.checkpoints() : null;
  }

  write(checkpoint: Checkpoint): void {
    // Searches before the one that was saved are only repeated.
    if (this.search < this.saved.search || this.isFailing) return;
    try {
      this.file ??= this.open();
      for (const each of encodeCheckpoint(checkpoint, this.salt)) writeAll(this.file, each);
      this.sync(this.file);
    } catch (error) {
      this.isFailing = true;
      this.onError(error instanceof Error ? error.message : String(error));
    }
  }

  /** Without this, a power failure could tear earlier checkpoints as well as the last one. */
  protected sync(file: number): void {
    fdatasyncSync(file);
  }

  private open(): number {
    const { folder, origin, search, bytes, salt } = this.saved;
    if (this.search === search) {
      const file = openSync(pathOf(folder, search), 'r+');
      ftruncateSync(file, bytes);
      closeSync(file);
      this.salt = salt;
      return openSync(pathOf(folder, search), 'a');
    }
    const file = openSync(pathOf(folder, this.search), 'w');
    const header = headerLine(explorationFormat, explorationVersion, { ...origin, search: this.search });
    writeAll(file, Buffer.from(header));
    this.sync(file);
    this.salt = saltOf(header);
    return file;
  }

  private *checkpoints(): Generator<Checkpoint> {
    const { folder, search, start, bytes, salt } = this.saved;
    const file = openSync(pathOf(folder, search), 'r');
    try {
      for (let at = start; at < bytes;) {
        const read = readCheckpoint(file, at, bytes, salt);
        if (typeof read === 'string') throw corrupt(search, at);
        yield read.checkpoint;
        at = read.end;
      }
    } finally {
      closeSync(file);
    }
  }
}

const nameOf = (search: number): string => `${search}.search`;
const pathOf = (folder: string, search: number): string => join(folder, nameOf(search));
const saltOf = (header: string): string => checksumOf(header).toString('hex');

function writeAll(file: number, content: Buffer): void {
  for (let at = 0; at < content.length;) at += writeSync(file, content, at);
}
