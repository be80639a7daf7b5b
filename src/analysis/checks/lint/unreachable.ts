import { WeakMemo } from '../../../base/memo.ts';
import { spanNear } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode, Statement } from '../../../language/model/code.ts';
import { blocksOf, isNone } from '../../../language/model/walk.ts';
import { unconverted } from '../../facts/expressions.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { contentsOf } from './contents.ts';
import { removal } from './fixes.ts';

/** DS4013: unreachable statements after a `return`. One finding covers all of them in a block. */
export function unreachableStatements(protocol: ProtocolCode): Finding[] {
  const findings: Finding[] = [];
  for (const { body } of [...protocol.handlers, ...protocol.functions]) {
    if (contentsOf(body).statements.some(({ kind }) => kind === 'return')) visit(body, findings);
  }
  return findings;
}

function visit(statements: readonly Statement[], findings: Finding[]): void {
  const end = statements.findIndex(alwaysReturns);
  const dead = end < 0 ? [] : statements.slice(end + 1);
  const first = dead[0];
  const last = dead[dead.length - 1];
  if (first && last) {
    findings.push({
      code: 'DS4013',
      severity: 'warning',
      span: spanNear(first.span, { end: last.span.end }),
      message: dead.length === 1 ? 'This statement never runs.' : `These ${dead.length} statements never run.`,
      why: 'Every path returns before this point.',
      help: dead.length === 1 ? 'Remove it, or move the `return` after it.' : 'Remove them, or move the `return` after them.',
      labels: [{ span: (statements[end] as Statement).span, message: 'returns here' }],
      fixes: [removal(dead.length === 1 ? 'Remove it' : 'Remove them', spanNear(first.span, { end: last.span.end }))],
      tags: ['unnecessary'],
    });
  }
  for (const statement of end < 0 ? statements : statements.slice(0, end + 1)) {
    for (const block of blocksOf(statement)) visit(block, findings);
  }
}

/** DS4013: `map[key] == none`. Reading a missing key is a runtime error, so the comparison can never detect one. */
export function missingKeys(protocol: ProtocolCode): Finding[] {
  const findings: Finding[] = [];
  for (const { body } of [...protocol.handlers, ...protocol.functions]) {
    contentsOf(body).expressions.forEach((expression) => {
      if (expression.kind !== 'binary' || (expression.operator !== '==' && expression.operator !== '!=')) return;
      if (!isNone(unconverted(expression.right))) return;
      const value = unconverted(expression.left);
      if (value.kind !== 'index' || value.object.type.kind !== 'Map' || value.type.kind === 'Optional') return;
      const written = `${asWritten(value.object)}.get(${asWritten(value.index)})`;
      findings.push({
        code: 'DS4013',
        severity: 'warning',
        span: expression.span,
        message: `This is always ${expression.operator === '!='}: \`${asWritten(value)}\` is never \`none\`.`,
        why: 'If a map lacks the key, reading it in brackets stops the run with an error.',
        help: `Write \`${written}\`, which can be \`none\`.`,
        fixes: [{ title: `Write \`${written}\``, edits: [{ span: value.span, text: written }], preferred: true }],
      });
    });
  }
  return findings;
}

const known = new WeakMemo<Statement, boolean>();

/** Whether every path through a statement returns. A loop may run zero times, and a `match` must have an `else`. */
export function alwaysReturns(statement: Statement): boolean {
  if (statement.kind !== 'if' && statement.kind !== 'match') return statement.kind === 'return';
  return known.get(statement, () => endsInReturn(statement));
}

function endsInReturn(statement: Statement & { readonly kind: 'if' | 'match' }): boolean {
  const ends = (block: readonly Statement[]): boolean => block.some(alwaysReturns);
  if (statement.kind === 'if') return ends(statement.then) && ends(statement.otherwise);
  return statement.arms.some((arm) => arm.patterns.length === 0) && statement.arms.every((arm) => ends(arm.body));
}

export function mayReturn(statement: Statement): boolean {
  return statement.kind === 'return' || blocksOf(statement).some((block) => block.some(mayReturn));
}
