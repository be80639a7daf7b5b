import { acceptedFor } from '../../analysis/views/summary/accepted-gaps.ts';
import type { Span } from '../../base/source.ts';
import { type AuditGapName, type GapId, gapId } from '../../findings/gap-names.ts';
import type { Statement, StatementKind, Topic } from '../../findings/statement.ts';

/** `dsys diff` matches statements by their topics, so only a statement that it doesn't compare may lack one. */
export type AuditStatement = Statement & ({ readonly topic: Topic } | { readonly kind: 'holds' | 'assumed'; readonly isCompared?: false });

/** The text of a statement, or of the reason in one, with its topic. */
export interface Clause<Name extends string = string> {
  readonly text: string;
  readonly topic: Topic & { readonly name: Name };
}

/** The first subject is the main one. A statement counts as new if it gains a subject, or if its name or a figure changes. */
export function clause<Name extends string>(
  name: Name,
  subjects: readonly (string | undefined)[],
  text: string,
  figures: Topic['figures'] = [],
): Clause<Name> {
  return { text, topic: { name, subjects: [...new Set(subjects)].filter((subject) => subject !== undefined), figures } };
}

/** Completes a text about `subject` with a reason, whose topic it takes. */
export function explained(subject: string, lead: string, { text, topic }: Clause): Clause {
  return clause(topic.name, [subject, ...topic.subjects], `${lead}${text}`, topic.figures);
}

/** The statement is accepted if the user has given a reason. */
export function statementAt(
  span: Span,
  kind: Exclude<StatementKind, 'not-checked'>,
  { text, topic }: Clause,
  because?: string,
): AuditStatement {
  return { ...acceptedFor({ kind, text, subject: null, span }, because), topic };
}

/** The name of an item, which a space and further subjects may follow. */
export type GapTopic = AuditGapName | `${AuditGapName} ${string}`;

/** An item that has the name of its topic. */
export function uncheckedAt(span: Span, item: Clause<GapTopic>, because?: string): AuditStatement {
  const [name, ...details] = item.topic.name.split(/[ ,]/);
  return gapAt(span, gapId(name as AuditGapName, [...item.topic.subjects, ...details]), item, because);
}

/** An item about a cluster or resource, whose topic is the reason why dsys can't judge it. See `explained`. */
export function doubtAt(span: Span, item: Clause, because?: string): AuditStatement {
  // Reports print the subjects of an item, whereas the rest of the topic may have values with secrets.
  const [cluster = ''] = item.topic.subjects;
  const [kind = ''] = item.topic.name.split(' ');
  return gapAt(span, gapId('doubtful-cluster', [cluster, kind]), item, because);
}

function gapAt(span: Span, gap: GapId, { text, topic }: Clause, because: string | undefined): AuditStatement {
  return { ...acceptedFor({ kind: 'not-checked', gap, text, subject: null, span }, because), topic };
}

/** A risk that a cluster has these outcomes. */
export function riskAt(span: Span, outcomes: readonly string[], { text, topic }: Clause, because?: string): AuditStatement {
  return statementAt(span, 'risk', { text, topic: { ...topic, outcomes } }, because);
}

/** An assumption that `dsys diff` doesn't compare. */
export function assumedAt(span: Span, text: string): AuditStatement {
  return { kind: 'assumed', text, subject: null, span };
}
