import type { Expression } from '../../language/model/code.ts';
import { type Environment, EvaluationError, evaluate } from '../../language/model/evaluate/evaluate.ts';
import type { Value } from '../../language/model/values.ts';
import { walkExpression } from '../../language/model/walk.ts';

/** An expression and all its subexpressions, in preorder. */
export function subexpressions(expression: Expression): Expression[] {
  const parts: Expression[] = [];
  walkExpression(expression, (part) => parts.push(part));
  return parts;
}

export function unconverted(expression: Expression): Expression {
  return expression.kind === 'convert' ? unconverted(expression.value) : expression;
}

/** Undefined if the expression fails or depends on a run. Real mistakes are reported when the system is expanded. */
export function tryEvaluate(expression: Expression, environment: Environment): Value | undefined {
  return ifEvaluable(() => evaluate(expression, environment));
}

/** Undefined after an error, which the expansion or the run reports. */
export function ifEvaluable<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}
