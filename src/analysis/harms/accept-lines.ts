import { stringLiteral } from '../../base/source-text.ts';
import { enumerated } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Statement } from '../../findings/statement.ts';
import { joined } from '../../findings/words/grammar.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { Acceptance, SystemCode } from '../../language/model/system-code.ts';
import { acceptanceOf } from '../rules/accept.ts';

/** The start of an `accept` line, without its reason. */
export function acceptHead(outcome: string, deployment: string, faultModel: string | null = null): string {
  return `accept ${outcome} of ${deployment}${faultModel === null ? '' : ` under ${faultModel}`}`;
}

export function adviseOnRisk({ deployment, outcomes, faultModels }: NonNullable<Statement['risk']>, trigger?: string): string {
  const under = faultModels.length === 1 ? faultModels[0] : null;
  const lines = outcomes.map((outcome) => `\`${acceptHead(outcome, deployment, under)} because "…"\``);
  return `${trigger ? `It can happen after ${trigger}. ` : ''}If that is fine, add ${enumerated(lines, Infinity)}.`;
}

export type Advice = Pick<Finding, 'help' | 'acceptedHelp'>;

/** Help that offers `accept` lines, given by their heads, as the alternative to a remedy. */
export function orAccept(remedy: string, ...heads: readonly string[]): Advice {
  const lines = heads.map((head) => `\`${head} because "…"\``);
  return { help: `${remedy}, or accept the risk: ${joined(lines)}.`, acceptedHelp: `${remedy}.` };
}

/** Takes the place of general advice if there is no quick fix. Those only try other sizes where a number is written. */
export function adviseRepair({ nodes, groups }: System, some: readonly number[]): string {
  const untried = some
    .map((node) => groups[nodes[node]?.group ?? -1])
    .find((group) => group && !group.map && !(group.sizeSpan && group.sizeIsLiteral));
  if (untried) return `Run \`dsys check --fix\` to try other sizes of \`${untried.name}\` and further changes`;
  return 'No quick fix is enough. Run `dsys check --fix` to try several together';
}

/** Whether the search for fixes can try out more of these nodes. A single node usually needs a partner that someone has to declare. */
export function canGrow({ nodes, groups }: System, some: readonly number[]): boolean {
  return some.some((node) => (groups[nodes[node]?.group ?? -1]?.size ?? 0) > 1);
}

/** The placeholder in a generated line, which the user replaces with the real reason. */
export const missingReason = 'TODO: say why this is acceptable';

/** Whether a reason is the one that a quick fix writes, the ellipsis of a help text, or a similar reminder. */
export function isPlaceholderReason(because: string): boolean {
  return /^\s*((TODO|FIXME|TBD)\b|(todo|\u2026|\.{3})\s*$)/.test(because);
}

type Problem = Pick<Finding, 'service' | 'caller' | 'deployment' | 'outcomes' | 'faultModel'>;

/**
 * The narrowest `accept` lines that cover these findings and that the system doesn't have yet. Null if `accept` can't cover one
 * of them, because it has no outcome or its deployment has no name of its own.
 */
export function acceptLines(code: SystemCode, findings: readonly Problem[], because: string = missingReason): string[] | null {
  const heads = new Set<string>();
  for (const { caller, service = caller, deployment = service, outcomes, faultModel = null } of findings) {
    if (deployment === undefined || outcomes === undefined) return null;
    if (service === undefined && code.runs.filter(({ called }) => called === deployment).length !== 1) return null;
    for (const outcome of acceptanceOf(code.acceptances, deployment, outcomes, [faultModel]).open) {
      heads.add(acceptHead(outcome, deployment, code.faultModels.length > 1 ? faultModel : null));
    }
  }
  return [...heads].map((head) => `${head} because ${stringLiteral(because.trim() === '' ? missingReason : because)}`);
}

/** The reasons of some lines as one text. */
export function reasonsOf(lines: readonly Acceptance[]): string {
  return [...new Set(lines.map((line) => line.because))].reduce((all, next) => `${all.replace(/\.$/, '')}; ${next}`);
}

/** The name to write after `under` in an `accept` line, so that it hides nothing under the other fault models. */
export function narrowest({ faultModels }: System, model: FaultModel | null): string | null {
  return model !== null && faultModels.length > 1 ? model.name : null;
}
