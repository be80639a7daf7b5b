import type { Expression } from '../../language/model/code.ts';
import { and, implies, type Term } from './formula.ts';
import { positiveLiteral } from './syntax.ts';

/* The integers of formulas have no bounds, but arithmetic in a run fails beyond the safe integers. */

const largest = Number.MAX_SAFE_INTEGER;
/** Far more than any deployment or collection can have. Without these bounds, even `n + 1` could overflow. */
const [maxMembers, maxElements] = [2 ** 26, 2 ** 32];

/** Whether the outermost operation can overflow, as far as its text tells. */
export function mayOverflow(part: Expression): boolean {
  if (part.kind !== 'binary' || !['+', '-', '*'].includes(part.operator)) return false;
  const isChecked = part.type.kind === 'Int' || (part.type.kind === 'Duration' && part.operator !== '*');
  return isChecked && resultBound(part) > largest;
}

/** That a result is in range. Its operands are, because whatever computed them has a check of its own. */
export function staysInRange(result: Term, operands: readonly Term[], code: readonly Expression[] = []): Term {
  const bounds = code.map(boundOf);
  return implies(and(...operands.map((term, at) => isWithin(term, bounds[at] ?? largest))), isWithin(result, largest));
}

function isWithin(term: Term, bound: number): Term {
  return `(<= (- ${bound}) ${term} ${bound})`;
}

/** A bound on the absolute value of an expression that doesn't fail. */
function boundOf(part: Expression): number {
  if (part.kind === 'literal' && Number.isSafeInteger(part.value)) return Math.abs(part.value as number);
  if (part.kind === 'given' && part.name === 'n') return maxMembers;
  if (part.kind === 'method' && (part.method === 'size' || part.method === 'count') && part.receiver.type.kind !== 'Range')
    return maxElements;
  return part.kind === 'binary' && part.type.kind === 'Int' ? Math.min(largest, resultBound(part)) : largest;
}

function resultBound({ operator, left, right }: Extract<Expression, { kind: 'binary' }>): number {
  if (operator === '+' || operator === '-') return boundOf(left) + boundOf(right);
  if (operator === '*') return boundOf(left) * boundOf(right);
  if (operator === '/') return Math.ceil(boundOf(left) / (positiveLiteral(right) ?? 1));
  return operator === 'mod' ? boundOf(right) : largest;
}
