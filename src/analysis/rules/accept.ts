import type { Finding } from '../../findings/finding.ts';
import type { OutcomeName } from '../../findings/outcomes.ts';
import type { Acceptance } from '../../language/model/system-code.ts';

export interface Accepted {
  /** The lines that cover at least a part of the problem. */
  readonly lines: readonly Acceptance[];
  /** The outcomes that aren't covered under every fault model. */
  readonly open: readonly OutcomeName[];
  readonly isAccepted: boolean;
}

/**
 * Applies `accept` lines to a problem of a service or deployment.
 * @param faultModels the names of those under which it happens. Null stands for no faults, which a line with `under` doesn't cover.
 */
export function acceptanceOf(
  all: readonly Acceptance[],
  subject: string | undefined,
  outcomes: readonly OutcomeName[],
  faultModels: readonly (string | null)[],
): Accepted {
  const covers = (line: Acceptance, model: string | null): boolean => line.faultModel === null || line.faultModel === model;
  const lines = all.filter(
    (line) => line.deployment === subject && outcomes.includes(line.outcome) && faultModels.some((model) => covers(line, model)),
  );
  const isCovered = (outcome: OutcomeName): boolean =>
    faultModels.every((model) => lines.some((line) => line.outcome === outcome && covers(line, model)));
  const open = outcomes.filter((outcome) => !isCovered(outcome));
  return { lines, open, isAccepted: lines.length > 0 && open.length === 0 };
}

export function acceptanceOfFinding(all: readonly Acceptance[], finding: Finding): Accepted {
  return acceptanceOf(all, finding.deployment ?? finding.service ?? finding.caller, finding.outcomes ?? [], [finding.faultModel ?? null]);
}
