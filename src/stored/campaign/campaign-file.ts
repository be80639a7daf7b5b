import { Digest } from '../../execution/simulator/digest.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { RunningCode } from '../running-code.ts';
import type { CampaignRecord, Shard } from './campaign-record.ts';

/** A source file as it was when the seeds ran. */
export interface StoredSource {
  /** Relative to the folder of the campaign file, an import path such as `dsys/consensus/raft`, or `dsys:maelstrom/echo`. */
  readonly path: string;
  readonly text: string;
}

/** Identifies the code, scenario and options whose outcomes a campaign file holds. */
export interface CampaignHeader {
  /** Version of dsys that ran the seeds. */
  readonly tool: string;
  /** The specification's path, as in `StoredSource`. */
  readonly file: string;
  /** The specification and all its imports. Absent in version 1, which has `content` instead. */
  readonly sources?: readonly StoredSource[];
  /** Version 1 only: a hash of the code and its spans. Even a comment changes it, so it is only used to compare campaign files. */
  readonly content?: string;
  readonly system: string;
  readonly scenario: string;
  /** The overridden constants, each as `NAME=VALUE`. */
  readonly settings: readonly string[];
  /** The programs of external protocols, each as `NAME=HASH` or `HASH`. */
  readonly programs?: readonly string[];
  /** The `--schedule` option, formatted by `scheduleText`. If absent, the scenario's own schedule applies. */
  readonly schedule?: string;
  /** Whether coverage is measured. */
  readonly coverage: boolean;
  /** Null if the scenario's own first seed applies. */
  readonly firstSeed: number | null;
  /** The number of seeds per variant across all shards, or null if the scenario's own number applies. */
  readonly runs: number | null;
  /** Null if the campaign is not sharded. */
  readonly shard: Shard | null;
}

export interface CampaignContent {
  readonly header: CampaignHeader;
  readonly record: CampaignRecord;
}

export const campaignFormat = 'dsys-campaign';
/** Versions 1 and 2 are JSON lines, see `old-campaign-file.ts`. */
export const campaignVersion = 3;

/** Why a file cannot be read as a campaign, and what to do about it. The message follows the file's name in a sentence. */
export class CampaignFileError extends Error {}

/** The file is empty, or a crash interrupted the writing of its header. It holds no seeds, so it is safe to replace. */
export class BlankCampaignFile extends CampaignFileError {
  constructor() {
    super('is not a campaign file, or was cut off before its first save; run its seeds again');
  }
}

/** `intactBytes`: the length of the complete saves before the damage, if the campaign can continue from them. */
export function damagedCampaign(what = 'is damaged or was changed after dsys wrote it', intactBytes?: number): CampaignFileError {
  const keep = intactBytes === undefined ? '' : ` truncate it to ${intactBytes} bytes to keep the seeds before the damage,`;
  return new CampaignFileError(`${what}; restore it from a backup,${keep} or delete it and run its seeds again`);
}

/** Describes why two files can't belong to the same campaign, or returns null if they can. Ignores the code and the shard index. */
export function difference(a: CampaignHeader, b: CampaignHeader): string | null {
  const say = (what: string, of: (header: CampaignHeader) => string): string | null =>
    of(a) === of(b) ? null : `${what}: ${of(a)} and ${of(b)}`;
  return (
    say('different systems', ({ system }) => `\`${system}\``) ??
    say('different scenarios', ({ scenario }) => `\`${scenario}\``) ??
    say('different constants', ({ settings }) => (settings.length === 0 ? 'none set' : settings.join(', '))) ??
    say('different programs', ({ programs }) => programs?.map((id) => id.slice(0, -48)).join(', ') ?? 'none') ??
    say('different schedules', ({ schedule }) => schedule ?? 'the scenario’s') ??
    (a.coverage === b.coverage ? null : 'only one of them counts coverage') ??
    say('different first seeds', ({ firstSeed }) => (firstSeed === null ? 'the scenario’s' : String(firstSeed))) ??
    say('different numbers of seeds', ({ runs }) => (runs === null ? 'the scenario’s' : String(runs))) ??
    say('different shards', ({ shard }) => (shard === null ? 'none' : `${shard.of} shards`))
  );
}

export function shardText(shard: Shard | null): string {
  return shard === null ? 'all seeds' : `shard ${shard.index}/${shard.of}`;
}

/** A 16-digit hexadecimal hash of everything that a system's runs depend on. It is independent of file locations. */
export function contentOf(code: SystemCode): string {
  const digest = new Digest();
  digest.addText(new RunningCode(code).meaning);
  return digest.toString();
}
