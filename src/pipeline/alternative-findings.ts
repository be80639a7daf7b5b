import { sameSpan } from '../base/source.ts';
import type { Finding } from '../findings/finding.ts';
import { nameAlternative } from '../findings/words/findings.ts';
import { spanKey } from '../language/model/span-key.ts';
import type { CheckedSystem, CheckReport } from './api.ts';
import { aboutUselessLines, assignFindings, isOfOtherSystem } from './copies/owners.ts';
import { keyOf } from './summary.ts';

function identify(finding: Finding): string {
  if (aboutUselessLines.includes(finding.code)) return `${finding.code} ${spanKey(finding.span)}`;
  // The message has its numbers rounded.
  return `${finding.severity} ${keyOf(finding)} ${JSON.stringify(finding.numbers)}`;
}

/** The findings of each system. One that all alternatives have becomes the same object in each, and any other names its alternative. */
export function reconcileFindings(
  systems: readonly CheckedSystem[],
  list: (system: CheckedSystem) => readonly Finding[],
): (readonly Finding[])[] {
  const lists = systems.map(list);
  const reconciled = systems.map(({ code: { alternative, runs } }, at) => {
    if (!alternative) return lists[at]!;
    const siblings = lists
      .filter((_, other) => systems[other]?.code.alternative?.system === alternative.system)
      .map((findings) => new Map(findings.map((finding) => [identify(finding), finding])));
    return lists[at]!.flatMap((finding) => {
      const twins = siblings.flatMap((findings) => findings.get(identify(finding)) ?? []);
      if (twins.length === alternative.count) return twins[0]!;
      if (aboutUselessLines.includes(finding.code)) return [];
      const isNamed = runs.some(({ called, nameSpan }) => called === alternative.title && sameSpan(nameSpan, finding.span));
      return isNamed ? finding : nameAlternative(finding, alternative.title);
    });
  });
  return assignFindings(systems, reconciled);
}

export function reconcileSystems(systems: readonly CheckedSystem[]): readonly CheckedSystem[] {
  const findings = reconcileFindings(systems, (system) => system.findings);
  return systems.map((system, at) => (findings[at] === system.findings ? system : { ...system, findings: findings[at]! }));
}

/** Whether a finding within a system's text belongs only to other alternatives, or to a variant. */
export function isOfSibling({ systems }: CheckReport, checked: CheckedSystem, finding: Finding): boolean {
  const has = ({ findings }: CheckedSystem): boolean => findings.some((each) => keyOf(each) === keyOf(finding));
  if (isOfOtherSystem(checked.code, finding)) return true;
  return checked.code.alternative !== undefined && !has(checked) && systems.some(has);
}
