import { copyOf, listCopyGrowth, spreadChange } from '../../analysis/fixes/copy-fixes.ts';
import { helpWith } from '../../analysis/fixes/fixes.ts';
import { acceptanceOfFinding } from '../../analysis/rules/accept.ts';
import { familyOf } from '../../base/copy-names.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { amendFinding, type Finding, type Fix, type TextEdit } from '../../findings/finding.ts';
import { rankFixes } from '../../findings/words/findings.ts';
import { withoutFixes } from '../../language/frontend/try-fixes.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { groupTwins } from './twins.ts';

/*
 * The search for quick fixes judges one copy at a time. A report shows the findings of equal copies as one, so its fixes are extended to
 * them all, and only offered if a check of the edited text confirms that.
 */

/** The findings of the analysis after some edits. Null if they cause an error in the text. */
export type CheckEdits = (edits: readonly TextEdit[]) => readonly Finding[] | null;

/** The most fixes that are tried for one finding, and the most copies that one adds. */
const maxFixes = 3;
const maxAddedCopies = 3;

export class TwinFixes {
  private readonly checked = new Map<string, readonly Finding[] | null>();

  /** @param maxChecks how many edited texts may be checked. */
  constructor(
    private readonly code: SystemCode,
    private readonly system: System,
    private readonly findings: readonly Finding[],
    private readonly checkEdits: CheckEdits,
    private readonly maxChecks: number,
  ) {}

  apply(): Finding[] {
    const { code, findings } = this;
    const open = findings.filter((finding) => !acceptanceOfFinding(code.acceptances, finding).isAccepted);
    const fixed = new Map<Finding, Finding>();
    for (const twins of groupTwins(code, open)) {
      const fixes = this.findFixes(twins);
      for (const finding of fixes ? twins : []) fixed.set(finding, withFixes(finding, fixes as Fix[]));
    }
    return findings.map((finding) => fixed.get(finding) ?? finding);
  }

  /** Null if their fixes stay as they are. */
  private findFixes(twins: readonly Finding[]): Fix[] | null {
    const { code } = this;
    const failing = twins.flatMap((finding) => copyOf(code, finding)?.name ?? []);
    const own = rankFixes(twins.find(({ fixes }) => fixes?.length) ?? {});
    const spread = own.map((fix) => spreadChange(code, fix, failing));
    const reachesOthers = failing.length > 1 || spread.some(({ edits }) => edits.some((edit) => (edit.arguments?.length ?? 0) > 1));
    const confirmed = reachesOthers ? spread.slice(0, maxFixes).filter((fix) => this.repairs(fix, twins)) : spread;
    const grown = failing.length === 0 ? this.addCopies(twins) : [];
    if (grown.length === 0 && confirmed.length === own.length && confirmed.every((fix, at) => fix === own[at]) && failing.length < 2)
      return null;
    if (own.length + grown.length === 0) return null;
    return [...confirmed, ...grown.map((fix) => (confirmed.length === 0 ? { ...fix, preferred: true } : fix))];
  }

  /** The fewest further copies that help a deployment on nodes such as `site.validator`. */
  private addCopies(twins: readonly Finding[]): Fix[] {
    const { code, system } = this;
    const [{ deployment, severity, requirementIndex }] = twins as [Finding];
    const { members = [] } = system.deployments.find(({ called }) => called === deployment) ?? {};
    if (severity !== 'error' || requirementIndex === undefined) return [];
    const growth = members
      .map((node) => listCopyGrowth(code, system, system.nodes[node]?.group ?? -1, maxAddedCopies))
      .find(({ length }) => length);
    const found = growth?.find((fix) => this.repairs(fix, twins));
    return found ? [spreadChange(code, { title: found.title, edits: found.edits }, [])] : [];
  }

  /** Whether none of these findings remains, and there is no new error. */
  private repairs({ edits, isInsufficient }: Fix, twins: readonly Finding[]): boolean {
    const { code, checked } = this;
    const key = JSON.stringify(edits.map(({ span, text }) => [span.uri, span.start, span.end, text]));
    if (edits.length === 0 || (!checked.has(key) && checked.size >= this.maxChecks)) return false;
    const after = getOrInsert(checked, key, () => this.checkEdits(edits));
    if (after === null) return false;
    const identify = (finding: Finding, name: (subject: string) => string = String): string => {
      const { code: id, deployment, service, caller, span, faultModel, requirementIndex } = finding;
      return `${id} ${name(deployment ?? service ?? caller ?? span.copy ?? '')} ${faultModel} ${requirementIndex}`;
    };
    const asked = new Set(twins.map((finding) => identify(finding)));
    if (!isInsufficient && after.some((finding) => asked.has(identify(finding)))) return false;
    const known = new Set(this.findings.map((finding) => identify(finding)));
    // A new copy may have the accepted errors of the others.
    const inFamily = (subject: string): string => familyOf(code.copies, subject.replace(/\[\d+\]/g, '[0]'));
    const accepted = this.findings.filter((finding) => acceptanceOfFinding(code.acceptances, finding).isAccepted);
    const ofFamilies = new Set(accepted.map((finding) => identify(finding, inFamily)));
    return after.every(
      (finding) => finding.severity !== 'error' || known.has(identify(finding)) || ofFamilies.has(identify(finding, inFamily)),
    );
  }
}

function withFixes(finding: Finding, fixes: readonly Fix[]): Finding {
  if (fixes.length === 0) return withoutFixes(finding);
  const keepsHelp = finding.fixes?.length && !finding.isHelpInFixes;
  return amendFinding(finding, { fixes, ...(!keepsHelp && helpWith(fixes)) });
}
