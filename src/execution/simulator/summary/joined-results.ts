// What the results of one scenario say together. Every table reads them through this file.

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

/** The search for the largest rate, or what a list of rates says about it. Both assume that more load never helps. */
export function findLoadSearch(results: readonly ScenarioResult[]): LoadSearchReport | undefined {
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
