import { acceptedFor } from '../../analysis/views/summary/accepted-gaps.ts';
import type { Span } from '../../base/source.ts';
import type { Statement, StatementKind, Topic } from '../../base/statement.ts';

/** `dsys diff` matches statements by their topics, so only a statement that it doesn't compare may lack one. */
export type AuditStatement = Statement & ({ readonly topic: Topic } | { readonly kind: 'holds' | 'assumed'; readonly isCompared?: false });

/** The text of a statement, or of the reason in one, with its topic. */
export interface Clause {
  readonly text: string;
  readonly topic: Topic;
}

/** The first subject is the main one. A statement counts as new if it gains a subject, or if its name or a figure changes. */
export function clause(name: string, subjects: readonly (string | undefined)[], text: string, figures: Topic['figures'] = []): Clause {
  return { text, topic: { name, subjects: [...new Set(subjects)].filter((subject) => subject !== undefined), figures } };
}

/** Completes a text about `subject` with a reason, whose topic it takes. */
export function explained(subject: string, lead: string, { text, topic }: Clause): Clause {
  return clause(topic.name, [subject, ...topic.subjects], `${lead}${text}`, topic.figures);
}

/** The statement is accepted if the user has given a reason. */
export function statementAt(span: Span, kind: StatementKind, { text, topic }: Clause, because?: string): AuditStatement {
  return { ...acceptedFor({ kind, text, subject: null, span }, because), topic };
}

/** An assumption that `dsys diff` doesn't compare. */
export function assumedAt(span: Span, text: string): AuditStatement {
  return { kind: 'assumed', text, subject: null, span };
}
