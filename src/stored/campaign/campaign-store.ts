import { closeSync, fdatasyncSync, fstatSync, ftruncateSync, openSync, statSync, writeSync } from 'node:fs';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import {
  firstLineOf,
  headerLine,
  isTornHeader,
  mayStartWithHeader,
  readAt,
  verifiedFields,
  writtenLength,
} from '../../base/append-only-file.ts';
import type { CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import type { LostSeed } from '../../execution/simulator/verdicts/lost-seeds.ts';
import { fromStoredCoverage } from '../fault-words.ts';
import { type EntryIndex, entryStart, readEntry } from './campaign-entry.ts';
import {
  BlankCampaignFile,
  type CampaignContent,
  CampaignFileError,
  type CampaignHeader,
  campaignFormat,
  campaignVersion,
  damagedCampaign,
} from './campaign-file.ts';
import { type BlockLocation, CampaignRecord, maxBlockSeeds, type StoredBlock, storedBlock } from './campaign-record.ts';
import { readOldCampaign } from './old-campaign-file.ts';
import { BlockError, SeedBlock, SeedBlockBuilder } from './seed-block.ts';
import { seedsInOrder } from './seeds-in-order.ts';

/*
 * Reads and writes campaign files, which are append-only logs: a header line followed by checksummed entries. Each
 * entry holds everything that was new at one save, so a file that is truncated anywhere still has all earlier saves.
 * The format is documented in docs/reference/formats.md.
 */

export interface StoredCampaign extends CampaignContent {
  /** The offset for the next entry. Null for a file in an older format, which is never appended to. */
  readonly end: number | null;
  readonly isSorted: boolean;
}

export interface ReadOptions {
  /** The record to add the outcomes to. By default, a new record is created. */
  readonly record?: CampaignRecord;
  /** Called with the header before any outcome is added, so that it can reject the file by throwing. */
  readonly check?: (header: CampaignHeader) => void;
}

/** Throws if the file is not a valid campaign, contains a seed twice, or can't be read. */
export function readCampaignFile(file: string, { record = new CampaignRecord(), check = () => {} }: ReadOptions = {}): StoredCampaign {
  const fd = openSync(file, 'r');
  try {
    // Finding the end of the data reads all trailing zeros, so a large file of another kind must be refused first.
    if (!mayStartWithHeader(fd)) throw notACampaign();
    const written = writtenLength(fd);
    const line = firstLineOf(fd, written);
    if (isTornHeader(line, campaignFormat)) throw new BlankCampaignFile();
    const { fields, end: start } = line;
    if (fields?.format !== campaignFormat || start === null) {
      const isOurs = line.text.startsWith(`{"format":"${campaignFormat}"`);
      throw isOurs ? damagedCampaign() : notACampaign();
    }
    const { version } = fields;
    if (version === 1 || version === 2) {
      return { header: readOldCampaign(() => linesOf(fd, written), version, { record, check }), record, end: null, isSorted: false };
    }
    if (typeof version === 'number' && version > campaignVersion) {
      throw new CampaignFileError(`was written by a newer dsys (format ${version}, this one reads up to ${campaignVersion}); upgrade dsys`);
    }
    const header = verifiedFields(fields) as CampaignHeader | null;
    if (version !== campaignVersion || !header) throw damagedCampaign();
    check(header);
    return { header, record, ...readEntries({ fd, file, start, written }, header, record) };
  } finally {
    closeSync(fd);
  }
}

const notACampaign = (): CampaignFileError => new CampaignFileError('is not a campaign file; name another file');

function readEntries(
  { fd, file, start, written }: { readonly fd: number; readonly file: string; readonly start: number; readonly written: number },
  header: CampaignHeader,
  record: CampaignRecord,
): Pick<StoredCampaign, 'end' | 'isSorted'> {
  const lost = new Map<string, readonly LostSeed[]>();
  const checksums = new Set<string>();
  let isSorted = false;
  // A sorted file has the coverage of all its seeds in its last entry, so these seeds are useless without that entry.
  let lacksCoverage = false;
  let end = start;
  for (let entry = readEntry(fd, end, written); entry !== 'torn'; entry = readEntry(fd, end, written)) {
    if (entry === 'corrupt' || checksums.has(entry.checksum)) throw damagedCampaign(undefined, lacksCoverage ? undefined : end);
    const { index, blocks } = entry;
    const coverage = Object.entries(index.coverage ?? {});
    // Only an entry that lists nothing but lost seeds can rightly occur twice.
    if (index.blocks.length > 0 || coverage.length > 0 || index.isSorted) checksums.add(entry.checksum);
    let at = 0;
    for (const { variant, length } of index.blocks) {
      const block = new SeedBlock(inflateRawSync(blocks.subarray(at, at + length)));
      record.part(variant).addStored(block, { file, offset: entry.end - blocks.length + at, length });
      at += length;
    }
    for (const [variant, counts] of coverage) record.part(variant).cover(fromStoredCoverage(counts));
    for (const [variant, all] of Object.entries(index.lost ?? {})) lost.set(variant, all);
    isSorted = index.isSorted ?? false;
    lacksCoverage = header.coverage && !isSorted && (lacksCoverage || index.coverage === undefined);
    end = entry.end;
  }
  if (lacksCoverage) throw damagedCampaign('is cut short and has lost the coverage of its seeds');
  // A seed is no longer lost if a later save has an outcome for it.
  for (const [variant, all] of lost) record.part(variant).lost.push(...all.filter(({ seed }) => !record.part(variant).seeds.has(seed)));
  return { end, isSorted };
}

/** Appends to a campaign file. A failed write is rolled back. */
export class CampaignWriter {
  /** The number of lost seeds at the last save. */
  private lostCount = 0;

  private constructor(
    private readonly file: string,
    private readonly fd: number,
    private end: number,
  ) {}

  /** Creates or truncates a file. `name` is its final name, if the caller is going to rename it. */
  static create(file: string, header: CampaignHeader, name = file): CampaignWriter {
    const writer = new CampaignWriter(name, openSync(file, 'w'), 0);
    writer.write([Buffer.from(headerLine(campaignFormat, campaignVersion, header))]);
    return writer;
  }

  /** Continues writing at `end`, and discards whatever an interrupted save left after it. */
  static resume(file: string, end: number): CampaignWriter {
    const fd = openSync(file, 'r+');
    ftruncateSync(fd, end);
    return new CampaignWriter(file, fd, end);
  }

  /** Whether the file is still exclusively ours: no other process has written to it or replaced it. */
  get isExclusive(): boolean {
    const there = statSync(this.file, { throwIfNoEntry: false });
    const own = fstatSync(this.fd);
    return there !== undefined && there.ino === own.ino && own.size === this.end;
  }

  /** Appends the record's unsaved outcomes and releases their memory. Returns whether there was anything to save. */
  save(record: CampaignRecord): boolean {
    const fresh: { readonly variant: string; readonly blocks: StoredBlock[]; readonly at: number }[] = [];
    const coverage: Record<string, CoverageData> = {};
    const lost: Record<string, readonly LostSeed[]> = {};
    for (const [variant, part] of record.parts) {
      const blocks = part.closed();
      blocks.forEach(({ content }, at) => {
        if (content instanceof Uint8Array) fresh.push({ variant, blocks, at });
      });
      if (part.unsaved) coverage[variant] = part.unsaved;
      if (part.lost.length > 0) lost[variant] = part.lost;
    }
    const lostCount = Object.values(lost).reduce((sum, all) => sum + all.length, 0);
    if (fresh.length === 0 && Object.keys(coverage).length === 0 && lostCount === this.lostCount) return false;
    const places = this.append(
      fresh.map(({ variant, blocks, at }) => ({ variant, block: blocks[at] as StoredBlock })),
      { coverage, lost },
    );
    fresh.forEach(({ blocks, at }, turn) => {
      blocks[at] = { ...(blocks[at] as StoredBlock), content: places[turn] as BlockLocation };
    });
    fdatasyncSync(this.fd);
    for (const part of record.parts.values()) part.unsaved = null;
    this.lostCount = lostCount;
    return true;
  }

  /** Writes the whole record in canonical order, so that equal records give identical files. Returns the new blocks of each part. */
  saveSorted(record: CampaignRecord): ReadonlyMap<string, StoredBlock[]> {
    const stored = new Map<string, StoredBlock[]>();
    const coverage: Record<string, CoverageData> = {};
    const lost: Record<string, readonly LostSeed[]> = {};
    for (const [variant, part] of [...record.parts].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
      const blocks: StoredBlock[] = [];
      let builder: SeedBlockBuilder | null = null;
      const close = (): void => {
        if (!builder) return;
        const block = storedBlock(builder);
        blocks.push({ ...block, content: this.append([{ variant, block }], {})[0] as BlockLocation });
        builder = null;
      };
      for (const { block, at } of seedsInOrder(part.closed(), openBlock)) {
        if (builder && (builder.width !== block.width || builder.length === maxBlockSeeds)) close();
        builder ??= new SeedBlockBuilder(block.width);
        block.copyTo(builder, at);
      }
      close();
      stored.set(variant, blocks);
      if (part.coverage) coverage[variant] = ordered(part.coverage);
      if (part.lost.length > 0) lost[variant] = part.lost.toSorted((a, b) => a.seed - b.seed);
    }
    this.append([], { coverage, lost, isSorted: true });
    if (fstatSync(this.fd).isFile()) fdatasyncSync(this.fd);
    return stored;
  }

  close(): void {
    closeSync(this.fd);
  }

  private append(
    blocks: readonly { readonly variant: string; readonly block: StoredBlock }[],
    rest: Omit<EntryIndex, 'blocks'>,
  ): BlockLocation[] {
    const packed = blocks.map(({ block }) => deflateRawSync(block.content as Uint8Array, { level: 1 }));
    const listed = blocks.map(({ variant, block: { first, last } }, at) => ({ variant, first, last, length: packed[at]?.length ?? 0 }));
    const start = entryStart({ blocks: listed, ...rest }, packed);
    let offset = this.end + start.length;
    this.write([start, ...packed]);
    return packed.map(({ length }) => {
      offset += length;
      return { file: this.file, offset: offset - length, length };
    });
  }

  private write(parts: readonly Uint8Array[]): void {
    const bytes = Buffer.concat(parts);
    const isFile = fstatSync(this.fd).isFile();
    try {
      for (let done = 0; done < bytes.length;) {
        done += writeSync(this.fd, bytes, done, bytes.length - done, isFile ? this.end + done : null);
      }
    } catch (error) {
      if (isFile) ftruncateSync(this.fd, this.end);
      throw error;
    }
    this.end += bytes.length;
  }
}

/** Loads a block. Throws `CampaignFileError` if its file has changed since it was read. */
export function openBlock({ content }: StoredBlock): SeedBlock {
  if (content instanceof Uint8Array) return new SeedBlock(content);
  const fd = openSync(content.file, 'r');
  try {
    return new SeedBlock(inflateRawSync(readAt(fd, content.offset, content.length)));
  } catch (error) {
    if (error instanceof BlockError || (error as NodeJS.ErrnoException).code?.startsWith('Z_')) throw damagedCampaign();
    throw error;
  } finally {
    closeSync(fd);
  }
}

/** Sorts the keys, so that the file doesn't depend on the order in which runs finished. */
function ordered(coverage: CoverageData): CoverageData {
  return { ...coverage, faults: Object.fromEntries(Object.entries(coverage.faults).toSorted(([a], [b]) => (a < b ? -1 : 1))) };
}

/** Yields the lines of a file without their line endings. An unterminated last line is yielded as an empty line. */
function* linesOf(fd: number, size: number): Generator<string> {
  const chunkBytes = 1024 * 1024;
  let rest: Buffer[] = [];
  for (let from = 0; from < size; from += chunkBytes) {
    const part = readAt(fd, from, Math.min(chunkBytes, size - from));
    let at = 0;
    for (let end = part.indexOf('\n'); end >= 0; end = part.indexOf('\n', at)) {
      yield Buffer.concat([...rest, part.subarray(at, end)]).toString();
      rest = [];
      at = end + 1;
    }
    rest.push(part.subarray(at));
  }
  if (rest.some(({ length }) => length > 0)) yield '';
}
