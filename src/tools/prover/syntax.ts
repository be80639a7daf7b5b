import type { Expression } from '../../language/model/code.ts';
import { childrenOf } from '../../language/model/walk.ts';

/** The local variables that an expression reads but doesn't bind, with repetitions. */
export function freeLocalsOf(expression: Expression): string[] {
  if (expression.kind === 'local') return [expression.name];
  const own = expression.kind === 'lambda' ? expression.parameters : expression.kind === 'quantifier' ? [expression.variable] : [];
  return childrenOf(expression)
    .flatMap(freeLocalsOf)
    .filter((name) => !own.includes(name));
}

export function positiveLiteral(expression: Expression): number | null {
  const isNumber = expression.kind === 'literal' && expression.type.kind === 'Int';
  return isNumber && (expression.value as number) > 0 ? (expression.value as number) : null;
}
