import { contains } from '../../base/source.ts';
import type { Finding } from '../../findings/finding.ts';
import { getDeclaredName } from '../../language/model/alternative.ts';
import { isWrittenFor } from '../../language/model/parts.ts';
import { textKey } from '../../language/model/span-key.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckedSystem } from '../api.ts';

/* Parts and variants let several systems and copies share a line, so its place no longer says whose a finding is. */

/** These call a line useless, which it isn't if one alternative, copy or variant needs it. */
export const aboutUselessLines: readonly Finding['code'][] = ['DS2090', 'DS2091', 'DS2094'];

export function sharesLines(systems: readonly Pick<CheckedSystem, 'code'>[]): boolean {
  return systems.some(({ code }) => code.copies !== undefined || code.bases !== undefined);
}

/** Whether a finding belongs to this system by its `system`, or else by its place. */
export function isInSystem(code: SystemCode, { system, span, within = [], variants = [] }: Finding): boolean {
  return system === undefined ? contains(code.span, span) : [system, ...within, ...variants].includes(getDeclaredName(code));
}

export function isOfOtherSystem(code: SystemCode, finding: Finding): boolean {
  return finding.system !== undefined && !isInSystem(code, finding);
}

/** Gives the findings of each system their `system`, and drops those that call a line useless although another copy or variant needs it. */
export function assignFindings(systems: readonly CheckedSystem[], lists: readonly (readonly Finding[])[]): (readonly Finding[])[] {
  if (!sharesLines(systems)) return [...lists];
  const lineOf = ({ code, span }: Finding): string => `${code} ${textKey(span)}`;
  const complaints = lists.map((findings) => Map.groupBy(findings.filter(callsLineUseless), lineOf));
  const isUseless = (finding: Finding, { uri, bases = [] }: SystemCode): boolean => {
    // The other users of an imported line are unknown.
    if (finding.span.uri !== uri) return false;
    const isChecked = (name: string): boolean => systems.some(({ code }) => getDeclaredName(code) === name);
    if (bases.some(({ name, span }) => contains(span, finding.span) && !isChecked(name))) return false;
    return systems.every(({ code }, at) => (complaints[at]?.get(lineOf(finding))?.length ?? 0) >= countUses(code, finding));
  };
  // Alternatives share the object of a finding that they all have.
  const assigned = new Map<Finding, Finding>();
  return systems.map(({ code }, at) =>
    (lists[at] ?? []).flatMap((finding) => {
      if (callsLineUseless(finding) && isWrittenFor(code, finding.span) && !isUseless(finding, code)) return [];
      const system = getDeclaredName(code);
      if (assigned.get(finding)?.system !== system) assigned.set(finding, finding.system === system ? finding : { ...finding, system });
      return assigned.get(finding) as Finding;
    }),
  );
}

export function callsLineUseless({ code, tags }: Finding): boolean {
  return aboutUselessLines.includes(code) || code === 'DS2013' || tags?.includes('unnecessary') === true;
}

/** How many lines of the written-out system come from the line of this finding. */
function countUses(code: SystemCode, { span }: Finding): number {
  const accepts = code.acceptances.filter((line) => textKey(line.span) === textKey(span)).length;
  const copies = code.copies?.filter(({ body }) => contains(body, span)).length ?? 0;
  return accepts || copies || Number(isWrittenFor(code, span));
}
