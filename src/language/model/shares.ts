/* Where a share is meant, a plain number above 1 has lost its `%`: `link_utilization <= 80` would allow 8,000%. */

import { WeakMemo } from '../../base/memo.ts';
import { type Span, spanAfter } from '../../base/source.ts';
import { formatRatio } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import { functions } from './builtins/functions.ts';
import { metricTable } from './builtins/metrics.ts';
import { givenNames } from './builtins/names.ts';
import { questions } from './builtins/questions.ts';
import { signaturePattern } from './builtins/signature.ts';
import { shareParameters, type WordEntry } from './builtins/word.ts';
import type { Expression } from './code.ts';
import { type NumberOrigins, type PlainNumber, type Unit, walkUnit } from './number-origins.ts';

const callables: Readonly<Record<string, WordEntry>> = { ...functions, ...questions };
const names: Readonly<Record<string, WordEntry>> = givenNames;
const comparisons: ReadonlySet<string> = new Set(['<', '<=', '>', '>=', '==', '!=', 'in']);
const known = new WeakMemo<Unit, readonly Expression[]>();

/** The expressions that are compared with a built-in share, or passed as one. */
export function listShareUses(unit: Unit): readonly Expression[] {
  return known.get(unit, () => {
    const uses: Expression[] = [];
    walkUnit(unit, (part) => {
      if (part.kind === 'intrinsic') uses.push(...listShareArguments(part));
      if (part.kind !== 'binary' || !comparisons.has(part.operator)) return;
      if (isShare(part.left)) uses.push(part.right);
      if (isShare(part.right)) uses.push(part.left);
    });
    return uses;
  });
}

function listShareArguments({ name, arguments: given }: Extract<Expression, { kind: 'intrinsic' }>): Expression[] {
  const entry = callables[name];
  const parameters = entry ? signaturePattern(entry.signature).parameters : [];
  return given.filter((argument, at) => argument && shareParameters.has(parameters[at]?.name ?? ''));
}

function isShare(expression: Expression): boolean {
  switch (expression.kind) {
    case 'metric':
      return metricTable.get(expression.metric.kind)?.unit === 'ratio';
    case 'given':
      return names[expression.name]?.unit === 'ratio';
    case 'intrinsic':
      return callables[expression.name]?.unit === 'ratio';
    case 'binary':
      return expression.operator === '-' && isShare(expression.right) && expression.left.kind === 'literal';
    default:
      return false;
  }
}

/** @param place is where to report a number that is written in another file than `uri`. */
export function findPlainShares(uses: readonly Expression[], origins: NumberOrigins, uri: string, place: Span): Finding[] {
  const numbers = uses.flatMap((use) => origins.trace(use).filter((origin) => typeof origin === 'object'));
  return [...new Set(numbers)].map((number) => reportPlainShare(number, number.span.uri === uri ? null : place));
}

function reportPlainShare({ value, span }: PlainNumber, elsewhere: Span | null): Finding {
  const fixes = [{ title: `Change to \`${value}%\``, edits: [{ span: spanAfter(span), text: '%' }], preferred: true }];
  return {
    code: 'DS1052',
    severity: 'error',
    span: elsewhere ?? span,
    message: `this is a share, so \`${value}\` would mean ${formatRatio(Number(value))}`,
    why: 'Without `%`, a share is a fraction, and 1 is the whole.',
    help: `Write \`${value}%\`.`,
    ...(elsewhere === null && { fixes, isHelpInFixes: true }),
  };
}
