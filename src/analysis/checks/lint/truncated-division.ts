import { spanBefore } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import { isNumberFunction, numberFunctions } from '../../../language/model/builtins/functions.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { expressionsOf, walkExpression } from '../../../language/model/walk.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { codeWith, contentsOf } from './contents.ts';
import { pureExpressionsOf } from './pure-expressions.ts';

type Division = Expression & { readonly kind: 'binary'; readonly operator: '/' };

/**
 * DS4031: integer division where a fraction is meant. In `ceil(n / 2)`, for example, nothing is left to round up.
 * Integer division is often intended, so it is reported only if its result goes to a function on real numbers or into a
 * product with a Real.
 */
export function truncatedDivisions(protocol: ProtocolCode): Finding[] {
  const dividing = codeWith(protocol, (part) => part.kind === 'binary' && part.operator === '/');
  const inCode = dividing.flatMap(({ body }) => contentsOf(body).statements.flatMap(expressionsOf));
  return [...pureExpressionsOf(protocol), ...inCode].flatMap(findingsIn);
}

/** DS4031 in a system's own constants, quorum systems and arguments. */
export function truncatedDivisionsInSystem({ constants, quorums, runs, uri, span }: SystemCode): Finding[] {
  const own = constants.filter(
    (constant) => constant.span.uri === uri && span.start <= constant.span.start && constant.span.end <= span.end,
  );
  return [...own, ...quorums, ...runs.flatMap((run) => run.arguments)].flatMap(({ value }) => findingsIn(value));
}

function findingsIn(expression: Expression): Finding[] {
  const found = new Map<Division, string | null>();
  const visit = (part: Expression): void => {
    if (part.kind === 'intrinsic' && takesFractions(part.name)) {
      for (const argument of part.arguments) if (isRounded(argument)) note(divisionIn(argument), part.name);
    }
    if (part.kind === 'binary' && (part.operator === '*' || part.operator === '/')) {
      for (const side of [part.left, part.right]) if (isRounded(side)) note(divisionIn(side), null);
    }
    // `2 / 3` can only be meant as a fraction.
    const fraction = part.kind === 'binary' && part.left.kind === 'literal' && part.right.kind === 'literal' ? divisionIn(part) : null;
    note(fraction, null);
  };
  const note = (division: Division | null, taker: string | null): void => {
    if (division && !found.has(division)) found.set(division, taker);
  };
  walkExpression(expression, visit);
  return [...found].map(([division, taker]) => findingFor(division, taker));
}

/** `floor` is exempt, because it gives the intended result either way. */
function takesFractions(name: string): boolean {
  return name !== 'floor' && isNumberFunction(name) && numberFunctions[name].signature.includes('(x: Real)');
}

const isRounded = (expression: Expression): boolean => expression.kind === 'convert' && expression.conversion === 'int-to-real';

/** Finds an integer division that may leave a remainder, looking through sums, differences and products. */
function divisionIn(expression: Expression): Division | null {
  if (expression.kind === 'convert') return divisionIn(expression.value);
  if (expression.kind !== 'binary' || expression.type.kind !== 'Int') return null;
  if (expression.operator === '/') return isWhole(expression) ? null : (expression as Division);
  return ['+', '-', '*'].includes(expression.operator) ? (divisionIn(expression.left) ?? divisionIn(expression.right)) : null;
}

/** Whether a division of literals is exact. Division by zero counts as exact, because it is reported elsewhere. */
function isWhole({ left, right }: Expression & { readonly kind: 'binary' }): boolean {
  if (left.kind !== 'literal' || right.kind !== 'literal') return false;
  return right.value === 0 || Number(left.value) % Number(right.value) === 0;
}

function findingFor({ left, right, span }: Division, taker: string | null): Finding {
  const written = `${asWritten(left)} / ${asWritten(right)}`;
  const exact =
    right.kind === 'literal' ? { text: `${asWritten(right)}.0`, span: right.span } : { text: '1.0 * ', span: spanBefore(left.span) };
  return {
    code: 'DS4031',
    severity: 'warning',
    span,
    message: messageFor(written, taker, left, right),
    why: '`/` of two Ints is an Int: 7 / 2 is 3.',
    help: 'Make one of the two a Real.',
    fixes: [{ title: 'Divide exactly', edits: [exact], preferred: true }],
  };
}

function messageFor(written: string, taker: string | null, left: Expression, right: Expression): string {
  if (left.kind === 'literal' && right.kind === 'literal')
    return `\`${written}\` is ${Math.floor(Number(left.value) / Number(right.value))}.`;
  if (taker === null) return `\`${written}\` is rounded down before it is multiplied.`;
  const nothingLeft = taker === 'ceil' || taker === 'round' ? ', so nothing is left to round' : '';
  return `\`${written}\` is rounded down before it is passed to \`${taker}\`${nothingLeft}.`;
}
