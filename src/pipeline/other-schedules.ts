/* The second half of a scenario's test. The commands, the API and the editor all judge a scenario with it. */

import type { Schedule } from '../language/model/builtins/schedules.ts';
import type { RunReport, RunRequest } from './api.ts';
import { foundBreak, isMeasurement, isSearchable } from './search.ts';
import { planSearch, type SearchPart } from './search-plan.ts';

export interface Searched<Report extends RunReport = RunReport> {
  /** The number of runs that found no violation. */
  readonly runs: number;
  /** The schedules of those runs, if none found one. */
  readonly schedules?: readonly Schedule[];
  /** The first schedule that found a violation, and its report. */
  readonly found: (SearchPart & { readonly report: Report }) | null;
}

export interface SearchOptions<Report extends RunReport> {
  /** The number of runs for each schedule. By default, `planSearch` decides. */
  readonly search?: number | undefined;
  /** Whether to search even if the user has chosen the runs, or the scenario is a measurement. */
  readonly searchesAlways?: boolean | undefined;
  /** Whether the user has chosen the runs in a way that the request doesn't show. */
  readonly isChosen?: boolean | undefined;
  readonly signal: AbortSignal;
  /** Runs the scenario with these changes to its request. */
  readonly play: (changes: SearchPart & { readonly safetyOnly: true }) => Promise<Report>;
}

/**
 * Before a scenario counts as passed, runs it with adversarial schedules, which produce message orders that realistic
 * latencies almost never do. This is skipped if the scenario is not searchable, or if the user selected the runs
 * without giving `--search`.
 * @param request that of the scenario's own runs, whose report follows.
 */
export async function searchSchedules<Report extends RunReport>(
  request: RunRequest,
  { results, stopped }: RunReport,
  { search, searchesAlways = search !== undefined, isChosen, signal, play }: SearchOptions<Report>,
): Promise<Searched<Report>> {
  const { code, scenarios, seed, runs, schedule, coverage } = request;
  const scenario = code.scenarios.find(({ name }) => name === scenarios[0]);
  const hasPassed = stopped === 'no' && results.length > 0 && results.every(({ passed }) => passed);
  if (!hasPassed || !scenario || !isSearchable(code, scenario)) return { runs: 0, found: null };
  const isExact = isChosen || seed !== null || runs !== null || schedule || coverage || isMeasurement(code, scenario.name);
  if (isExact && !searchesAlways) return { runs: 0, found: null };
  let done = 0;
  const parts = planSearch(request, scenario, results, search);
  for (const part of parts) {
    if (signal.aborted) break;
    const report = await play({ ...part, safetyOnly: true });
    if (report.results.some(foundBreak)) return { runs: done, found: { ...part, report } };
    done += report.results.reduce((sum, result) => sum + result.seeds.count, 0);
  }
  return { runs: done, found: null, schedules: parts.map((part) => part.schedule) };
}
