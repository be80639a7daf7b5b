import { objectIn } from '../../base/append-only-file.ts';
import { Digest } from '../../execution/simulator/digest.ts';
import type { CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import type { LostSeed } from '../../execution/simulator/verdicts/lost-seeds.ts';
import { fromStoredCoverage } from '../fault-words.ts';
import { type CampaignHeader, damagedCampaign } from './campaign-file.ts';
import { type CampaignRecord, DuplicateSeedError, type PartRecord } from './campaign-record.ts';
import { encodeOld, type OldSeed } from './old-outcomes.ts';
import { SeedBlockBuilder } from './seed-block.ts';

interface OldLine extends OldSeed {
  readonly variant: string;
  readonly lost?: LostSeed;
  readonly coverage?: CoverageData;
}

/** The number of outcomes that are packed into a block at a time. */
const maxPacked = 1_000;

/**
 * Reads a campaign file of version 1 or 2. It consists of JSON lines: a header, a line for each finished or lost seed,
 * and a trailer with the line count and a checksum. A file without the trailer is truncated. Throws
 * `CampaignFileError`.
 */
export function readOldCampaign(
  lines: () => Iterable<string>,
  version: 1 | 2,
  { record, check }: { readonly record: CampaignRecord; readonly check: (header: CampaignHeader) => void },
): CampaignHeader {
  const count = verifiedLineCount(lines());
  const packing = new Map<PartRecord, SeedBlockBuilder>();
  let header: CampaignHeader | null = null;
  const pack = (part: PartRecord): void => {
    const builder = packing.get(part);
    if (builder) part.add(builder.build());
    packing.delete(part);
  };
  const take = (line: string): void => {
    if (!header) {
      const { format: _1, version: _2, ...rest } = JSON.parse(line) as CampaignHeader & { format: string; version: number };
      header = rest;
      check(header);
      return;
    }
    const { variant, lost, coverage, ...seed } = JSON.parse(line) as OldLine;
    const part = record.part(variant);
    if (lost) part.lost.push(lost);
    else if (coverage) part.cover(fromStoredCoverage(coverage));
    else {
      if (part.seeds.has(seed.seed)) throw new DuplicateSeedError(seed.seed, variant);
      const builder = packing.get(part) ?? new SeedBlockBuilder(0);
      packing.set(part, builder);
      const outcome = line.slice(line.indexOf('"outcome":') + '"outcome":'.length, -1);
      builder.add(encodeOld(version, { ...seed, outcome }));
      if (builder.length === maxPacked) pack(part);
    }
  };
  let taken = 0;
  for (const line of lines()) if (taken++ < count) take(line);
  for (const part of [...packing.keys()]) pack(part);
  if (!header) throw damagedCampaign();
  return header;
}

/** The number of lines before the last one, which holds their checksum. Nothing else is parsed before this has passed. */
function verifiedLineCount(lines: Iterable<string>): number {
  const digest = new Digest();
  let count = 0;
  let last: string | null = null;
  for (const line of lines) {
    if (last !== null) {
      digest.addText(last);
      count += 1;
    }
    last = line;
  }
  const end = objectIn(last ?? '');
  if (count === 0 || typeof end?.checksum !== 'string') throw damagedCampaign('is cut short');
  if (end.lines !== count || end.checksum !== digest.toString()) throw damagedCampaign();
  return count;
}
