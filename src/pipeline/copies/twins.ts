import { copyOf } from '../../analysis/fixes/copy-fixes.ts';
import { familyOf, findCopy } from '../../base/copy-names.ts';
import type { Finding } from '../../findings/finding.ts';
import { textKey } from '../../language/model/span-key.ts';
import type { SystemCode } from '../../language/model/system-code.ts';

/** Equal for findings with the same code, line, fault model and figures. */
export function identifyProblem(finding: Finding): string {
  const { code, severity, span, faultModel, outcomes, requirementIndex, numbers, figures, expected, alternative } = finding;
  return JSON.stringify([code, severity, textKey(span), faultModel, outcomes, requirementIndex, numbers, figures, expected, alternative]);
}

/** Groups the findings of one system that say the same about different copies, in the order of their first members. */
export function groupTwins(code: SystemCode, findings: readonly Finding[]): Finding[][] {
  const seen = new Map<string, number>();
  const keyOf = (finding: Finding): string => {
    const copy = copyOf(code, finding);
    const { faultModel = '' } = finding;
    // Each copy has its own version of a fault model that the part declares.
    const isOwnModel = copy !== undefined && findCopy(code.copies, faultModel) === copy;
    const problem = identifyProblem(isOwnModel ? { ...finding, faultModel: familyOf(code.copies, faultModel) } : finding);
    if (!copy) return `${problem} ${finding.message}`;
    // A copy can have several such findings, which differ only in their words.
    const place = `${problem} ${copy.name}`;
    seen.set(place, (seen.get(place) ?? 0) + 1);
    return `${problem} ${textKey(copy.body)} ${seen.get(place)}`;
  };
  return [...Map.groupBy(findings, keyOf).values()];
}
