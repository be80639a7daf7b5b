import { isHint } from '../../findings/mark.ts';
import type { Statement } from '../../findings/statement.ts';
import { foldedStatements, subjectKey } from './statement-lines.ts';

/** The summary without `--verbose`. With `--strict`, whatever fails the command stays. */
export function briefStatements(statements: readonly Statement[], isStrict: boolean, showsHints: boolean = isStrict): Statement[] {
  const shown = statements.filter((each) => each.kind === 'breaks' || (!each.isDetail && (showsHints || !isHint(each))));
  const needed = isStrict ? shown : [...Map.groupBy(shown, subjectKey).values()].flatMap(listNeeded);
  return foldedStatements(needed.map((each) => (each.kind === 'accepted' && !each.forTwins ? each : shorten(each))));
}

function shorten(statement: Statement): Statement {
  const { forTwins, briefText, text } = statement;
  if (!forTwins || statement.kind !== 'risk') return { ...statement, text: forTwins?.text ?? briefText ?? text };
  const { risk, parts } = statement;
  return {
    ...statement,
    text: forTwins.text,
    ...(parts && { parts: { ...parts, subject: forTwins.subject } }),
    ...(risk && { risk: { ...risk, deployment: forTwins.path ?? risk.deployment } }),
  };
}

/** No gap can change the verdict on a system that fails. */
function listNeeded(ofSystem: readonly Statement[]): readonly Statement[] {
  const breaks = ofSystem.find(({ kind }) => kind === 'breaks');
  if (!breaks) return ofSystem;
  const failedModels = breaks.failedModels ?? [];
  const isOfSameFaults = ({ risk, trigger, isTriggered }: Statement): boolean =>
    isTriggered === true && trigger !== undefined && failedModels.some((model) => risk?.faultModels.includes(model));
  // Those faults need an answer first, so such a risk gets no advice of its own.
  const dropAdvice = (each: Statement): Statement => {
    if (each.kind !== 'risk' || !isOfSameFaults(each)) return each;
    const { risk: _, ...rest } = each;
    return rest;
  };
  return ofSystem.flatMap((each) => (each.kind === 'not-checked' ? [] : dropAdvice(each)));
}
