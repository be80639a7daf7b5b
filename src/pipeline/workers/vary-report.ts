import type { UnusedValues } from '../../findings/ignored-value.ts';
import { canBeGap, listWrittenValues } from '../../language/model/written-values.ts';
import type { CheckedSystem, CheckReport } from '../api.ts';
import { thorough } from '../api.ts';
import type { CheckOptions } from '../check.ts';
import { errorsIn, reportOf } from '../check.ts';
import type { AnalysisClient } from './analysis-client.ts';

/** Whether a system has values to vary, and no error that would hide their effect. */
export function needsVariation({ code, system, findings, unused }: CheckedSystem, isForGaps: boolean = false): boolean {
  if (system === null || unused !== undefined || errorsIn(findings) > 0) return false;
  return listWrittenValues(code, system).some((value) => !isForGaps || canBeGap(value));
}

interface VaryOptions extends CheckOptions {
  /** Whether the output has no hints, so that only the values that can change the exit code need to be varied. */
  readonly hidesHints?: boolean;
}

/** Adds the unused values to a report. A worker finds them, because that runs protocols. Null if it is canceled. */
export async function addUnusedValues(report: CheckReport, analyst: AnalysisClient, options: VaryOptions): Promise<CheckReport | null> {
  const { constants = {}, severities, hidesHints = false } = options;
  // `dsys.json` can make the hint an error, and a comment can expect it.
  const isForGaps = hidesHints && severities?.DS2094 === undefined && !report.findings.some(({ code }) => code === 'DS2090');
  const systems = [...report.systems];
  for (const [at, checked] of report.systems.entries()) {
    if (!needsVariation(checked, isForGaps)) continue;
    const answer = await analyst.ask({ kind: 'unused', code: checked.code, constants, effort: thorough, isForGaps });
    if (answer.kind === 'stopped' && answer.why === 'cancelled') return null;
    systems[at] = { ...checked, unused: answer.kind === 'done' ? answer.unused : giveUp(checked) };
  }
  return reportOf(report.uri, report.text, report.ownFindings, systems, severities);
}

function giveUp({ code, system }: CheckedSystem): UnusedValues {
  return { faded: [], unchecked: [], untried: listWrittenValues(code, system!).length };
}
