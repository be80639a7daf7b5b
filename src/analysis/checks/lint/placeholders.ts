import type { Finding } from '../../../findings/finding.ts';
import type { Expression, Handler, ProtocolCode } from '../../../language/model/code.ts';
import { expressionsOf, walkExpression, walkStatements } from '../../../language/model/walk.ts';
import { codeWith } from './contents.ts';

/** DS4034: `"id ${x}"`. Other languages interpolate the value, but dsys keeps the text as it is. */
export function placeholders(protocol: ProtocolCode): Finding[] {
  const state = [...protocol.state, ...protocol.parameters, ...protocol.constants].map(({ name }) => name);
  return codeWith(protocol, hasBrace).flatMap((code) => {
    const names = new Set([...state, ...('trigger' in code ? boundBy(code) : code.parameters.map(({ name }) => name))]);
    const findings: Finding[] = [];
    walkStatements(code.body, (statement) => {
      if (statement.kind === 'let') names.add(statement.name);
      if (statement.kind === 'for') names.add(statement.variable);
      for (const expression of expressionsOf(statement)) {
        walkExpression(expression, (part) => findings.push(...findingsFor(part, names)));
      }
    });
    return findings;
  });
}

const hasBrace = (part: Expression): boolean => part.kind === 'literal' && typeof part.value === 'string' && part.value.includes('{');

function boundBy({ trigger }: Handler): readonly string[] {
  const sender = 'sender' in trigger && trigger.sender !== null ? [trigger.sender] : [];
  return ['self', 'now', ...('variable' in trigger ? [trigger.variable] : []), ...sender];
}

function findingsFor(expression: Expression, names: ReadonlySet<string>): Finding[] {
  if (expression.kind !== 'literal' || typeof expression.value !== 'string') return [];
  const pieces = expression.value.split(/(\$?\{[^{}]+\})/);
  const values = pieces.map((piece, at) => (at % 2 === 1 ? piece.replace(/^\$?\{|\}$/g, '').trim() : null));
  const isMeant = values.some((value) => value !== null && names.has(/^\w+/.exec(value)?.[0] ?? ''));
  if (!isMeant) return [];
  const text = pieces
    .flatMap((piece, at) => (values[at] ? [`text(${values[at]})`] : piece === '' ? [] : [JSON.stringify(piece)]))
    .join(' + ');
  return [
    {
      code: 'DS4034',
      severity: 'warning',
      span: expression.span,
      message: `Strings aren't interpolated here: \`${pieces[values.findIndex((value) => value !== null)]}\` isn't replaced by a value.`,
      help: `Join the parts with \`+\`: \`${text}\`.`,
      fixes: [{ title: 'Put the values in', edits: [{ span: expression.span, text }], preferred: true }],
    },
  ];
}
