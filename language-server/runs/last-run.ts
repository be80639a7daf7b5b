import type { RunSummary } from '../../src/execution/simulator/summary/summary.ts';
import { sweepSummary } from '../../src/execution/simulator/summary/sweep.ts';
import { notCheckedIn } from '../../src/execution/simulator/verdicts/not-checked.ts';
import type { Finding } from '../../src/findings/finding.ts';
import { type Mark, markOf } from '../../src/findings/mark.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { markOfScenario } from '../../src/output/report/scenario-mark.ts';
import type { RunReport } from '../../src/pipeline/api.ts';
import { type ExplorationOutcome, outcomeOf } from '../../src/pipeline/exploration-outcome.ts';
import type { SearchPart } from '../../src/pipeline/search-plan.ts';

/** The result of a scenario's last run. It is shown in the code lens and as diagnostics while it is current. */
export interface LastRun {
  /** As in `dsys test`. Null if the scenario promises nothing. */
  readonly mark: Mark | null;
  readonly seeds: number;
  readonly notChecked: readonly string[];
  readonly findings: readonly Finding[];
  /** Set if the scenario's own seeds have passed, and these runs haven't. */
  readonly brokenBy?: SearchPart | undefined;
  /** Set only under `vary`. */
  readonly sweep?: RunSummary | undefined;
  /** Set only for explorations. */
  readonly explored?: ExplorationOutcome | undefined;
}

/** @param report one with a result. */
export function summarizeRun({ acceptedGaps }: SystemCode, report: RunReport): LastRun {
  const { results, findings, stopped } = report;
  const runs = results.map((result) => markOfScenario({ result, acceptedGaps }));
  const worst = markOf({ findings, runs: stopped === 'no' ? runs : [...runs, 'not-checked'], statements: [] });
  return {
    mark: worst === 'holds' && !runs.includes(worst) ? null : worst,
    seeds: results[0]!.seeds.count,
    notChecked: [...new Set(results.flatMap((result) => notCheckedIn(result)))],
    findings: listFindings(report),
    sweep: sweepSummary(results) ?? undefined,
    explored: outcomeOf(results[0]!),
  };
}

export function listFindings({ findings, results }: RunReport): Finding[] {
  return [...findings, ...results.flatMap((result) => result.findings)];
}
