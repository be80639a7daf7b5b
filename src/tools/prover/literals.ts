import type { Expression } from '../../language/model/code.ts';
import { FALSE, integer } from './formula.ts';
import { inexact, type Symbolic, scalar, type Values } from './values.ts';

export function translateLiteral({ value, type: written }: Extract<Expression, { kind: 'literal' }>, values: Values): Symbolic {
  const type = written.kind === 'Optional' ? written.of : written;
  if (value === null) return { kind: 'optional', isSome: FALSE, value: null };
  if (typeof value === 'object') inexact();
  if (typeof value === 'boolean') return scalar('Bool', String(value));
  return type.kind === 'Int' && typeof value === 'number' ? scalar('Int', integer(value)) : values.literal(type, JSON.stringify(value));
}
