// What the results of one scenario say together. Every table reads them through this file.

import { type Coordinate, describeCell } from '../../../findings/figure-summary.ts';
import type { LoadSearchReport, ScenarioResult } from '../result.ts';

/** One result for each variant. A failure under another schedule makes that of the scenario's own runs fail too. */
export function joinSchedules(results: readonly ScenarioResult[]): ScenarioResult[] {
  return [...Map.groupBy(results, ({ scenario, variant }) => `${scenario} ${variant}`).values()].map((same) => {
    const own = same.find(({ schedule }) => !schedule);
    const other = same.find(({ schedule, passed }) => schedule && !passed);
    return own && other ? addFailure(own, other) : same[0]!;
  });
}

function addFailure(result: ScenarioResult, { schedule, verdicts, findings, listedLoad }: ScenarioResult): ScenarioResult {
  const failed = verdicts.filter(({ passed }) => !passed);
  const kept = result.verdicts.filter(({ text }) => !failed.some((each) => each.text === text));
  return { ...result, passed: false, schedule, listedLoad, verdicts: [...kept, ...failed], findings: [...result.findings, ...findings] };
}

/** The results of every rate that a search has tried. Any other result is its own only trial. */
export function listTrials(result: ScenarioResult): ScenarioResult[] {
  return result.search?.trials.map((trial) => trial.result) ?? [result];
}

export interface CellSearch {
  /** The values of the other `vary` lines. */
  readonly cell: readonly Coordinate[];
  readonly search: LoadSearchReport;
  readonly results: readonly ScenarioResult[];
}

/** One for each combination of the other constants. */
export function listLoadSearches(results: readonly ScenarioResult[]): CellSearch[] {
  const listOthers = ({ cell = [], search, listedLoad }: ScenarioResult): Coordinate[] =>
    cell.filter(({ constant }) => constant !== (search ?? listedLoad)?.constant);
  return [...Map.groupBy(results, (result) => describeCell(listOthers(result))).values()].flatMap((same) => {
    const search = findLoadSearch(same);
    return search ? { cell: listOthers(same[0]!), search, results: same } : [];
  });
}

/** The search for the largest rate, or what a list of rates says about it. Both assume that more load never helps. */
function findLoadSearch(results: readonly ScenarioResult[]): LoadSearchReport | undefined {
  const trials = results.flatMap((result) => (result.listedLoad ? { ...result.listedLoad, result } : [])).sort((a, b) => a.rate - b.rate);
  if (trials.length < 2) return results[0]?.search;
  const unsafe = trials.find(({ outcome }) => outcome === 'unsafe');
  const failed = unsafe ?? trials.find(({ outcome }) => outcome !== 'holds');
  const held = unsafe ? undefined : trials.findLast(({ rate }) => rate < (failed?.rate ?? Infinity));
  return {
    constant: trials[0]!.constant,
    holdsUpTo: held?.rate ?? null,
    isOpen: held !== undefined && hasOpenExpectation(held.result),
    failsAt: failed?.rate ?? null,
    hitsLimit: failed?.outcome === 'limit',
    isErratic: false,
    limitedBy: null,
    isUpperBound: trials[0]!.isUpperBound,
    trials,
  };
}

export function hasOpenExpectation({ verdicts }: ScenarioResult): boolean {
  return verdicts.some(({ kind, notChecked }) => kind === 'expectation' && notChecked !== undefined);
}
