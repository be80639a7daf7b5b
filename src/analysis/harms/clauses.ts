import { isLibraryUri } from '../../base/source.ts';
import { formatRatio } from '../../base/units.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import type { Comparator, NamedValue } from '../../findings/explanation/quorum-facts.ts';
import { faultFigures } from '../../findings/explanation/quorum-facts.ts';
import type { GivenName } from '../../language/model/builtins/names.ts';
import type { Expression, Sentence } from '../../language/model/code.ts';
import { unconverted } from '../facts/expressions.ts';
import type { Facts } from '../facts/facts.ts';
import { requirementEnvironment } from '../rules/evaluate.ts';
import { asWritten, formatValue, valueIfAny } from '../wording/expression-text.ts';

/* Reads the violated part of a requirement as facts, so that no message has to show a formula. */

const mirrored: Readonly<Record<Comparator, Comparator>> = { '==': '==', '!=': '!=', '<': '>', '<=': '>=', '>': '<', '>=': '<=' };

interface Comparison {
  readonly subject: Expression;
  readonly operator: Comparator;
  readonly bound: Expression;
}

/** A comparison, read from left to right and from right to left. Empty for any other expression. */
function readingsOf(part: Expression): Comparison[] {
  if (part.kind !== 'binary' || !Object.hasOwn(mirrored, part.operator)) return [];
  const operator = part.operator as Comparator;
  const left = unconverted(part.left);
  const right = unconverted(part.right);
  return [
    { subject: left, operator, bound: right },
    { subject: right, operator: mirrored[operator], bound: left },
  ];
}

/** The fault that a clause such as `wiped == 0` rules out. */
export function ruledOut(part: Expression): GivenName | undefined {
  const reading = readingsOf(part).find(({ operator, bound }) => operator === '==' && bound.kind === 'literal' && bound.value === 0);
  return reading?.subject.kind === 'given' ? reading.subject.name : undefined;
}

export function limitsByzantine(part: Expression): boolean {
  return readingsOf(part).some(({ subject, operator }) => subject.kind === 'given' && subject.name === 'byzantine' && operator[0] === '<');
}

/** The number that a clause compares this name with. */
export function findLimit(part: Expression, name: GivenName, facts: Facts): number | null {
  const reading = readingsOf(part).find(({ subject }) => subject.kind === 'given' && subject.name === name);
  return reading ? findNumber(reading.bound, facts) : null;
}

function findNumber(expression: Expression, facts: Facts): number | null {
  const value = valueIfAny(expression, requirementEnvironment(facts));
  return typeof value === 'number' ? value : null;
}

/** A clause that limits the faults, or asks for an availability. */
export function explainBound(part: Expression, facts: Facts): Fact | null {
  for (const { subject, operator, bound } of readingsOf(part)) {
    const isAvailability = subject.kind === 'intrinsic' && subject.name === 'availability' && operator[0] === '>';
    const figure = faultFigures.find((name) => subject.kind === 'given' && subject.name === name);
    if (!isAvailability && figure === undefined) continue;
    const value = findNumber(subject, facts);
    const limit = findNumber(bound, facts);
    if (value === null || limit === null) continue;
    if (figure === undefined) return { kind: 'availability', name: null, value, limit };
    if (value <= 0 || !(operator[0] === '<' || (operator === '==' && limit === 0))) continue;
    if (subject.type.kind !== 'Int') return { kind: 'excess', figure, value, limit, isStrict: operator === '<' };
    return { kind: 'excess', figure, value, limit: operator === '<' ? Math.ceil(limit) - 1 : Math.floor(limit), isStrict: false };
  }
  return null;
}

/** The values of any other clause, if it is a flag or a comparison. */
export function explainValues(part: Expression, facts: Facts): Fact[] {
  const isNegated = part.kind === 'unary' && part.operator === 'not';
  const flag = nameValue(isNegated ? part.operand : part)?.name;
  if (flag) return [{ kind: 'setting', name: flag, value: String(isNegated) }];
  const readings = readingsOf(part);
  const reading = readings.find(({ subject }) => nameValue(subject) !== null) ?? readings[0];
  if (reading === undefined) return [];
  const value = showValue(reading.subject, facts);
  const limit = showValue(reading.bound, facts);
  if (value === null || limit === null) return [];
  return [
    {
      kind: 'comparison',
      of: 'value',
      name: quoteOwn(reading.subject),
      ...nameValue(reading.subject),
      value,
      must: reading.operator,
      limit,
    },
  ];
}

/** A short expression of the user's own protocol can stand for itself. */
function quoteOwn(expression: Expression): string | null {
  const text = asWritten(expression);
  return text.length <= 50 && !isLibraryUri(expression.span.uri) ? text : null;
}

function nameValue(expression: Expression): NamedValue | null {
  const { kind } = expression;
  if (kind === 'given' && expression.name === 'n') return { of: 'size', name: null };
  if (kind === 'given' || kind === 'parameter' || kind === 'constant') return { of: 'value', name: expression.name };
  if (kind === 'method' && expression.method === 'size' && expression.receiver.kind === 'role')
    return { of: 'size', name: expression.receiver.name };
  return null;
}

/** An author's sentence with its values. Null if a placeholder has none. */
export function interpolated(sentence: Sentence, facts: Facts): string | null {
  const pieces = sentence.map((piece) => (typeof piece === 'string' ? piece : showValue(piece.value, facts, piece.isPercentage)));
  return pieces.includes(null) ? null : pieces.join('').trim().replace(/\.$/, '');
}

function showValue(expression: Expression, facts: Facts, isPercentage: boolean = false): string | null {
  const environment = requirementEnvironment(facts);
  const value = valueIfAny(expression, environment);
  if (value === undefined) return null;
  return isPercentage && typeof value === 'number' ? formatRatio(value) : formatValue(value, expression.type, environment);
}
