import { statSync } from 'node:fs';
import type { Schedule } from '../../language/model/builtins/schedules.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { scheduleText } from '../../language/model/text/schedule-text.ts';
import {
  BlankCampaignFile,
  type CampaignContent,
  CampaignFileError,
  type CampaignHeader,
  damagedCampaign,
  difference,
  shardText,
} from '../../stored/campaign/campaign-file.ts';
import { CampaignRecord, DuplicateSeedError, type Shard } from '../../stored/campaign/campaign-record.ts';
import { CampaignWriter, type ReadOptions, readCampaignFile, type StoredCampaign } from '../../stored/campaign/campaign-store.ts';
import { releaseText } from '../../stored/campaign/releases.ts';
import { hasSameMeaning } from '../../stored/same-code.ts';
import type { Checker } from '../api/checker.ts';
import { UsageError } from '../api/exit-code.ts';
import { toolVersion } from '../api/installation.ts';
import { reason } from '../api/reason.ts';
import { isOfOtherRelease, pathFrom, sourcesOf, specificationOf } from './campaign-specification.ts';
import { FileLock } from './file-lock.ts';
import { replaceFile } from './whole-file.ts';

/** The minimum interval between saves. It is stretched if saving would take more than a tenth of the time. */
const saveEveryMs = 3_000;
/** The delay before the first save. */
const firstSaveMs = 500;

export interface CampaignOptions {
  readonly checker: Checker;
  /** The URI of the specification. */
  readonly uri: string;
  readonly code: SystemCode;
  readonly scenario: string;
  readonly settings: readonly string[];
  readonly programs?: readonly string[];
  readonly schedule: Schedule | undefined;
  readonly coverage: boolean;
  readonly seed: number | null;
  readonly runs: number | null;
  readonly shard: Shard | null;
}

/**
 * The file that `--campaign` names. If it exists, it is read first so that its seeds are not run again. New outcomes
 * are appended every few seconds, while a lock keeps other processes from writing to it.
 */
export class CampaignTarget {
  readonly record: CampaignRecord;
  /** The reason why no more seeds may be added, as a sentence without a full stop. Null if the campaign can continue. */
  readonly closed: string | null;
  private readonly header: CampaignHeader;
  private readonly lock: FileLock;
  /** Null if the file is not being written. */
  private writer: CampaignWriter | null = null;
  /** Whether the file is in canonical, sorted form. */
  private isSorted = false;
  private savedAt = performance.now();
  private pause = firstSaveMs;

  constructor(
    private readonly path: string,
    options: CampaignOptions,
  ) {
    if (isSpecial(path)) throw new UsageError(`can't save a campaign in \`${path}\`: it isn't a file`);
    this.lock = guarded(path, () => new FileLock(path));
    const header = headerOf(path, options);
    const found = readCampaign(path, { allowsBlank: true });
    if (found) {
      const other =
        difference(found.header, header) ??
        (found.header.shard?.index === header.shard?.index
          ? null
          : `different shards: ${shardText(found.header.shard)} and ${shardText(header.shard)}`);
      if (other)
        throw new UsageError(`\`${path}\` belongs to another campaign (${other}); name another file, or delete this one to start again`);
    }
    this.record = found?.record ?? new CampaignRecord();
    this.closed = found ? closedBecause(path, found.header, options.code) : null;
    this.header = header;
    if (this.closed !== null) {
      this.lock.release();
      return;
    }
    // Lost seeds are retried, because more memory may be available now.
    for (const part of this.record.parts.values()) part.lost = [];
    // Open the file now, so that an unwritable path is reported before anything runs.
    if (found?.end != null) this.writer = guarded(path, () => CampaignWriter.resume(path, found.end as number));
    else this.rewrite();
    this.isSorted = found?.isSorted ?? false;
  }

  /** Called when seeds finish. Saves them if the interval has passed. */
  progressed(): void {
    if (performance.now() - this.savedAt >= this.pause) this.save();
  }

  /**
   * Saves and closes the file. If all seeds have run (`isWhole`), it is also sorted, so that it doesn't depend on where
   * and in which order they ran. Returns a message if sorting failed, for example on a full disk; no seeds are lost in
   * that case.
   */
  finish(isWhole: boolean): string | null {
    this.save();
    try {
      if (isWhole && !this.isSorted) this.rewrite();
      return null;
    } catch (error) {
      if (error instanceof UsageError) return `\`${this.path}\` has all seeds, but could not be sorted: ${error.message}`;
      throw error;
    } finally {
      this.close();
    }
  }

  close(): void {
    this.writer?.close();
    this.writer = null;
    this.lock.release();
  }

  private save(): void {
    const { writer } = this;
    if (!writer) return;
    const begun = performance.now();
    if (!writer.isExclusive) {
      throw new UsageError(`another program has changed \`${this.path}\`; dsys left it untouched, so it lacks the latest seeds`);
    }
    guarded(this.path, () => {
      if (writer.save(this.record)) this.isSorted = false;
    });
    this.savedAt = performance.now();
    this.pause = Math.max(saveEveryMs, 10 * (this.savedAt - begun));
  }

  private rewrite(): void {
    const end = writeCampaign(this.path, { header: this.header, record: this.record }) as number;
    this.writer?.close();
    this.writer = guarded(this.path, () => CampaignWriter.resume(this.path, end));
    this.isSorted = true;
  }
}

function closedBecause(path: string, header: CampaignHeader, code: SystemCode): string | null {
  if (isOfOtherRelease(header)) return `the seeds in \`${path}\` ran in another release (dsys ${releaseText(header.tool)})`;
  return hasSameMeaning(specificationOf(path, header).code, code) ? null : `the code has changed since the seeds in \`${path}\` ran`;
}

/** Whether the path is not a regular file. Devices and pipes must be written directly, never replaced. */
const isSpecial = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === false;

/**
 * Atomically writes a complete, sorted campaign, by writing a temporary file and renaming it. The record's blocks then
 * refer to the new file. Returns the size of the file.
 */
export function writeCampaign(path: string, { header, record }: CampaignContent): number {
  return guarded(path, () => {
    let stored: ReturnType<CampaignWriter['saveSorted']> | undefined;
    const write = (target: string): void => {
      const writer = CampaignWriter.create(target, header, path);
      stored = writer.saveSorted(record);
      writer.close();
    };
    if (isSpecial(path)) {
      write(path);
      return 0;
    }
    // Never in place, because the blocks are read from the old file meanwhile.
    replaceFile(path, write);
    for (const [variant, blocks] of stored ?? []) record.part(variant).moved(blocks);
    return statSync(path).size;
  });
}

function guarded<Result>(path: string, act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    const why = (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'there is no such folder' : reason(error);
    throw new UsageError(`cannot write the campaign to \`${path}\`: ${why}`);
  }
}

/**
 * Reads a campaign file. Returns null if it doesn't exist or, with `allowsBlank`, if its header is incomplete. A seed
 * that is already in the given record is reported by the record's own error, so that `merge` can name the overlapping
 * files.
 */
export function readCampaign(path: string, options: ReadOptions & { readonly allowsBlank?: boolean } = {}): StoredCampaign | null {
  try {
    return readCampaignFile(path, options);
  } catch (error) {
    if (error instanceof BlankCampaignFile && options.allowsBlank) return null;
    if (error instanceof CampaignFileError) throw new UsageError(`\`${path}\` ${error.message}`);
    if (error instanceof DuplicateSeedError && !options.record) {
      throw new UsageError(`\`${path}\` ${damagedCampaign(`is damaged: it holds seed ${error.seed} twice`).message}`);
    }
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return null;
    if (code === undefined) throw error;
    throw new UsageError(`cannot read \`${path}\`: ${reason(error)}`);
  }
}

function headerOf(
  path: string,
  { checker, uri, code, scenario, settings, programs = [], schedule, coverage, seed, runs, shard }: CampaignOptions,
): CampaignHeader {
  return {
    tool: toolVersion(),
    file: pathFrom(path, uri),
    sources: sourcesOf(path, checker, uri),
    system: code.name,
    scenario,
    settings: settings.map((setting) => setting.replace(/^\s*(\S+?)\s*=\s*/, '$1=').trim()),
    ...(programs.length > 0 ? { programs } : {}),
    ...(schedule ? { schedule: scheduleText(schedule) } : {}),
    coverage,
    firstSeed: seed,
    runs,
    shard,
  };
}
