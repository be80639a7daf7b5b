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
  return ofSystem.some(({ kind }) => kind === 'breaks') ? ofSystem.filter(({ kind }) => kind !== 'not-checked') : ofSystem;
}
