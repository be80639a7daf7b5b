import { listAccepted } from '../../../base/item-names.ts';
import type { Statement } from '../../../findings/statement.ts';
import { onOneLine } from '../../../findings/words/grammar.ts';
import type { AcceptedGap } from '../../../language/model/system-code.ts';

/** Turns the statements of one system or scenario that these lines name into accepted ones. An ambiguous line accepts nothing. */
export function withAcceptedGaps(statements: readonly Statement[], lines: readonly AcceptedGap[]): Statement[] {
  const open = statements.filter((each) => each.kind === 'not-checked');
  const reasons = new Map<string, string>();
  for (const { item, because } of lines) for (const { text } of listAccepted(item, open)) reasons.set(text, because);
  return statements.map((each) => (each.kind === 'not-checked' ? acceptedFor(each, reasons.get(each.text)) : each));
}

/** Accepts a statement if there is a reason. */
export function acceptedFor(statement: Statement, because: string | undefined): Statement {
  if (!because || statement.kind === 'holds' || statement.kind === 'breaks') return statement;
  const { kind, text, lacksVerdict: _, ...rest } = statement;
  const lead = kind === 'not-checked' ? 'not checking ' : '';
  return { ...rest, kind: 'accepted', text: `${lead}${text}${reasonSuffix(because)}`, openText: text, because };
}

/** How the user's reason follows something that was accepted. */
export function reasonSuffix(because: string): string {
  return `. Reason: "${onOneLine(because).replace(/\.$/, '')}"`;
}
