import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { contentsOf } from './contents.ts';

/** DS4033: `for i in 0..k { }` that doesn't use `i`. Other languages run it k times, but dsys runs it k + 1 times. */
export function extraRounds(protocol: ProtocolCode): Finding[] {
  const statements = [...protocol.handlers, ...protocol.functions].flatMap(({ body }) => contentsOf(body).statements);
  return statements.filter((statement) => statement.kind === 'for').flatMap(findingsFor);
}

/** The kinds of expression that look like a repeat count. Sizes are left out, since an extra round up to a size is harmless. */
const counts: ReadonlySet<Expression['kind']> = new Set(['literal', 'parameter', 'constant', 'local', 'state', 'field']);

function findingsFor({ variable, domain, body }: Statement & { readonly kind: 'for' }): Finding[] {
  if (domain.kind !== 'binary' || domain.left.kind !== 'literal' || domain.left.value !== 0) return [];
  const { right } = domain;
  if (!counts.has(right.kind) || isUsed(variable, body)) return [];
  const written = asWritten(right);
  const times = right.kind === 'literal' ? String(Number(right.value) + 1) : `\`${written} + 1\``;
  return [
    {
      code: 'DS4033',
      severity: 'warning',
      span: domain.span,
      message: `This loop runs ${times} times: a range includes both ends.`,
      help: `For ${right.kind === 'literal' ? written : `\`${written}\``} times, write \`1..${written}\`.`,
      fixes: [{ title: `Write \`1..${written}\``, edits: [{ span: domain.left.span, text: '1' }], preferred: true }],
    },
  ];
}

function isUsed(variable: string, body: readonly Statement[]): boolean {
  return contentsOf(body).expressions.some((part) => part.kind === 'local' && part.name === variable);
}
