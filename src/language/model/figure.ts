import type { Span } from '../../base/source.ts';
import type { Unit } from '../../base/units.ts';
import { metrics } from './builtins/metrics.ts';
import type { Expression } from './code.ts';
import type { Type } from './types.ts';
import { childrenOf, someExpression } from './walk.ts';

/** A number that every run of a scenario keeps: an item of a `measure` line, or a side of an expectation's comparison. */
export interface Figure {
  /** As it is written, with the `on` of its line. */
  readonly text: string;
  readonly span: Span;
  readonly value: Expression;
}

const unitsOfTypes: Partial<Record<Type['kind'], Unit>> = {
  Int: 'number',
  Real: 'number',
  Duration: 'duration',
  Rate: 'rate',
  Size: 'size',
  Bandwidth: 'bandwidth',
};

/** Undefined unless its values are numbers. */
export function findUnitOfType({ kind }: Type): Unit | undefined {
  return unitsOfTypes[kind];
}

export function findUnit(value: Expression): Unit {
  return isShare(value) ? 'ratio' : (findUnitOfType(value.type) ?? 'number');
}

function isShare(value: Expression): boolean {
  if (value.kind === 'metric') return metrics[value.metric.kind].unit === 'ratio';
  return value.kind === 'binary' && ['+', '-'].includes(value.operator) && (isShare(value.left) || isShare(value.right));
}

/** The numbers of a condition that differ between runs, each as a whole: `messages / size` for `messages / size <= 9`. */
export function listSides(condition: Expression): Expression[] {
  if (!someExpression(condition, ({ kind }) => kind === 'metric')) return [];
  if (condition.kind === 'convert') return listSides(condition.value);
  return findUnitOfType(condition.type) ? [condition] : childrenOf(condition).flatMap(listSides);
}
