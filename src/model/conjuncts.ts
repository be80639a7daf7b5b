import type { Expression } from './code.ts';

/** `a and b and c` as its parts. */
export function conjuncts(expression: Expression): Expression[] {
  return partsOf(expression, 'and');
}

/** `a or b or c` as its parts. */
export function disjuncts(expression: Expression): Expression[] {
  return partsOf(expression, 'or');
}

function partsOf(expression: Expression, operator: 'and' | 'or'): Expression[] {
  if (expression.kind !== 'binary' || expression.operator !== operator) return [expression];
  return [...partsOf(expression.left, operator), ...partsOf(expression.right, operator)];
}
