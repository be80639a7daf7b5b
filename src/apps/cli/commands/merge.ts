import { counted } from '../../../base/units.ts';
import type { ScenarioResult } from '../../../execution/simulator/result.ts';
import { resultOfScenario } from '../../../execution/simulator/verdicts/not-checked.ts';
import type { Schedule } from '../../../language/model/builtins/schedules.ts';
import { parseSchedule } from '../../../language/model/text/schedule-text.ts';
import type { SimulationPool } from '../../../pipeline/workers/pool.ts';
import { type CampaignContent, type CampaignHeader, difference, shardText } from '../../../stored/campaign/campaign-file.ts';
import { CampaignRecord, DuplicateSeedError } from '../../../stored/campaign/campaign-record.ts';
import { isSameRelease, listAppliedConstants, releaseText } from '../../../stored/campaign/releases.ts';
import { SeedSet } from '../../../stored/campaign/seed-set.ts';
import { libraryChange } from '../../../stored/same-code.ts';
import { UsageError } from '../../api/exit-code.ts';
import { repeatCommands, simulate, simulationPool } from '../../api/simulate.ts';
import {
  type CampaignSpecification,
  isOfOtherRelease,
  isSameCode,
  type NamedHeader,
  relocate,
  specificationOf,
} from '../campaign-specification.ts';
import { readCampaign, writeCampaign } from '../campaign-target.ts';
import type { MergeOptions } from '../options.ts';
import { Output } from '../output.ts';
import { plotStudies } from '../plot.ts';
import { campaignHeaderOf } from '../protected-files.ts';
import type { Terminal } from '../terminal.ts';

/**
 * `dsys merge CAMPAIGN…` combines the shards of a campaign into the report that one run of all seeds would give.
 * `asksAboutToday` is true if the user asked about the current code, which these seeds may not have run. A pass is then
 * incomplete.
 */
export async function merge(terminal: Terminal, paths: readonly string[], options: MergeOptions, asksAboutToday = false): Promise<void> {
  const { header, record } = mergedOf(paths);
  const campaign = paths[0] as string;
  const specification = specificationOf(campaign, header, options.spec);
  const { checker, uri, path, code, constants, isCurrent } = specification;
  const otherRelease = isOfOtherRelease(header) ? releaseText(header.tool) : undefined;
  if (options.out !== undefined && checkReplacement(options.out, { path: campaign, header, record }, isCurrent === true)) {
    terminal.complain(`dsys: \`${options.out}\` held the results of earlier code; they are replaced by results of the current code\n`);
  }
  if (otherRelease && !asksAboutToday) {
    terminal.complain(`dsys: these are the results of dsys ${otherRelease}; for those of this release, run the scenario with a new file\n`);
  }
  // A file that this release can't run may still have the text that another one ran.
  if (isCurrent === false && (!otherRelease || specification.today)) {
    const library = specification.today && libraryChange(code, specification.today.code);
    const change = library ? `${library} since these seeds ran` : `\`${path}\` no longer has the code that these seeds ran`;
    terminal.complain(`dsys: ${change}; this report uses the copy in \`${campaign}\`\n`);
  }
  const output = new Output(terminal, 'run', checker.sources, { ...options, allowsOpen: true });
  output.ran(uri, checker.check(uri, 1).systems);
  if (options.out !== undefined) {
    writeCampaign(options.out, { header: { ...header, ...relocate(campaign, header, specification, options.out), shard: null }, record });
  }
  const pool = simulationPool();
  const { firstSeed: seed, runs, settings, coverage } = header;
  const schedule = header.schedule === undefined ? undefined : (parseSchedule(header.schedule) ?? undefined);
  const request = {
    seed,
    runs,
    constants: listAppliedConstants(header, code, constants),
    schedule,
    coverage,
    trace: true,
    // Shrinking would add runs of this release to the report.
    ...(otherRelease && { shrink: false }),
    runsListed: output.runsListed,
    campaign: { record, concludeOnly: true },
  };
  const report = await simulate(terminal, pool, code, header.scenario, request);
  const hasPassed = report.stopped === 'no' && report.results.every(({ passed }) => passed);
  const isOfOtherCode = asksAboutToday || isCurrent !== true;
  const isStale = isOfOtherCode || otherRelease !== undefined;
  const isIncomplete =
    hasPassed &&
    isOfOtherCode &&
    (asksAboutToday || header.programs !== undefined || (await failsToday(terminal, pool, specification, report.results[0], schedule)));
  pool.close();
  const results = report.results.map((stored) => {
    const result = { ...stored, otherRelease };
    if (isIncomplete) return { ...asStale(result), stopped: 'cancelled' as const };
    return isStale && resultOfScenario(result) !== 'breaks' ? asStale(result) : result;
  });
  for (const result of results)
    output.scenario({
      result,
      isInGrid: results.length > 1,
      acceptedGaps: result.isStale ? [] : code.acceptedGaps,
      ...repeatCommands(path, result, { set: settings, program: header.programs?.map((id) => id.replace(/\w+$/, 'FILE')) ?? [] }, schedule),
    });
  output.late(uri, report.findings);
  output.stop(isIncomplete ? 'cancelled' : report.stopped);
  process.exitCode = await output.finish();
  if (options.plot !== undefined) plotStudies(terminal, options.plot, output.report());
  if (report.stopped === 'cancelled' && !asksAboutToday) {
    const missing = header.shard ? 'run the other shards' : 'resume it with `dsys run --campaign`';
    const rest = otherRelease ? `only dsys ${otherRelease} can add the others` : missing;
    terminal.complain(`dsys: the campaign is not complete: these files hold ${counted(record.seeds, 'seed')} of it; ${rest}\n`);
  }
}

/** Runs the first stored seed with today's code, which exposes most edits that have turned a stored pass into a failure. */
async function failsToday(
  terminal: Terminal,
  pool: SimulationPool,
  { today, path }: CampaignSpecification,
  stored: ScenarioResult | undefined,
  schedule: Schedule | undefined,
): Promise<boolean> {
  if (!today || !stored) return false;
  const seed = stored.seeds.first;
  const request = { seed, runs: 1, constants: today.constants, schedule, trace: false };
  const { results } = await simulate(terminal, pool, today.code, stored.scenario, request);
  const hasFailed = results.some(({ runs }) => runs.some(({ fails }) => fails));
  if (hasFailed)
    terminal.complain(`dsys: seed ${seed} passed when it was stored, but fails with the current \`${path}\`; run the scenario again\n`);
  return hasFailed;
}

function asStale(result: ScenarioResult): ScenarioResult {
  const origin = result.otherRelease ? `computed by dsys ${result.otherRelease}` : 'not computed from the current files';
  const notChecked = `the result is stored, and was ${origin}`;
  return {
    ...result,
    isStale: true,
    summary: result.summary?.result === 'holds' ? { ...result.summary, result: 'not-checked' } : result.summary,
    verdicts: result.verdicts.map((verdict) => ({ ...verdict, notChecked, detail: `in the earlier run, ${verdict.detail}` })),
  };
}

/**
 * `--out` may only replace an earlier result of the same campaign, and only if none of its seeds is dropped. Results of today's code
 * may replace those of other code, because that is how a merged file is renewed after an edit. Returns whether they do.
 */
function checkReplacement(path: string, merged: CampaignContent & { readonly path: string }, isCurrent: boolean): boolean {
  const stored = campaignHeaderOf(path) && readCampaign(path);
  if (!stored) return false;
  const other = stored.header;
  const refusal = (which: string): UsageError => new UsageError(`--out would overwrite \`${path}\`, ${which}; name another file`);
  if (isOfOtherRelease(other)) throw refusal(`which has the results of dsys ${releaseText(other.tool)}`);
  if (isOfOtherRelease(merged.header)) throw refusal('which has the results of this release');
  const { system, scenario, settings, schedule, coverage } = merged.header;
  if (other.system !== system || other.scenario !== scenario) throw refusal(`the campaign of \`${other.system}.${other.scenario}\``);
  if (JSON.stringify(other.settings) !== JSON.stringify(settings)) throw refusal('a campaign with other values of --set');
  if (other.schedule !== schedule) throw refusal('a campaign with another schedule');
  if (other.coverage && !coverage) throw refusal('which has the coverage of its seeds');
  if (
    ![...stored.record.parts].every(([variant, { seeds }]) => seeds.isSubsetOf(merged.record.parts.get(variant)?.seeds ?? new SeedSet()))
  ) {
    throw refusal('which has seeds that the merged files lack');
  }
  const isOtherCode = !isSameCode(merged, { path, header: other });
  if (isOtherCode && !isCurrent) throw refusal('a campaign of other code');
  return isOtherCode;
}

/** Merges the outcomes of all files. Refuses files from different campaigns or releases, and seeds that occur in two files. */
function mergedOf(paths: readonly string[]): CampaignContent {
  const record = new CampaignRecord();
  let first: NamedHeader | null = null;
  for (const [at, path] of paths.entries()) {
    const check = (header: CampaignHeader): void => {
      first ??= { header, path };
      const other = findMismatch(first, { header, path });
      if (other) throw new UsageError(`\`${first.path}\` and \`${path}\` do not belong to the same campaign (${other})`);
    };
    try {
      if (!readCampaign(path, { record, check })) throw new UsageError(`cannot read \`${path}\`: there is no such file`);
    } catch (error) {
      if (!(error instanceof DuplicateSeedError)) throw error;
      throw overlapping(paths.slice(0, at), path, error);
    }
  }
  if (!first) throw new UsageError('name the campaign files to merge');
  return { header: (first as NamedHeader).header, record };
}

function findMismatch(a: NamedHeader, b: NamedHeader): string | null {
  const other = difference(a.header, b.header);
  if (other) return other;
  if (a.header.tool !== b.header.tool) return `different releases of dsys: ${releaseText(a.header.tool)} and ${releaseText(b.header.tool)}`;
  if (!isSameRelease(a.header, b.header)) return 'different releases of dsys ran their seeds';
  if (!a.header.sources !== !b.header.sources) return 'only one of them records the code that it ran';
  return isSameCode(a, b) ? null : 'different code';
}

/** Builds the error for a duplicate seed. It rereads the earlier files, because the record doesn't track each seed's file. */
function overlapping(before: readonly string[], path: string, { seed, variant }: DuplicateSeedError): UsageError {
  const other = before.find((candidate) => readCampaign(candidate)?.record.part(variant).seeds.has(seed));
  const shard = shardText(readCampaign(path)?.header.shard ?? null);
  return new UsageError(`\`${other ?? path}\` and \`${path}\` (${shard}) both hold seed ${seed}: shards must not overlap`);
}
