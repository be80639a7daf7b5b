import type { Expression, ShowCode } from '../language/model/code.ts';
import { shownMember } from '../language/model/show.ts';
import type { Type } from '../language/model/types.ts';
import type { Module } from './context.ts';
import { emitObservation, WANTED } from './properties.ts';

const int: Type = { kind: 'Int' };

/** An expression for the functions of a `CompiledShow`. A list of decisions is read from a position on, never as a whole. */
export function emitShow({ kind, value }: ShowCode, module: Module): string {
  if (value === undefined) return '{}';
  const emit = (expression: Expression): string => emitObservation(expression, shownMember, module);
  if (kind !== 'decided' || value.type.kind !== 'List') return `{value:${emit(value)}}`;
  return `{value:${emit(tailOf(value))},length:${emit(sizeOf(sourceOf(value)))}}`;
}

/** The list or range whose items a list such as `(a..b).map(f)` has one for one. */
function sourceOf(list: Expression): Expression {
  return list.kind === 'method' && list.method === 'map' && list.receiver.type.kind === 'List' ? sourceOf(list.receiver) : list;
}

function rangeOf(list: Expression): (Expression & { kind: 'binary' }) | null {
  const isRange = list.kind === 'convert' && list.value.kind === 'binary' && list.value.operator === '..';
  return isRange ? (list.value as Expression & { kind: 'binary' }) : null;
}

function sizeOf(list: Expression): Expression {
  const range = rangeOf(list);
  if (range) return add(add(range.right, '-', range.left), '+', literal(1, list));
  return { kind: 'method', method: 'size', receiver: list, arguments: [], type: int, span: list.span };
}

/** The items from the position `WANTED` on. */
function tailOf(list: Expression): Expression {
  if (list.kind === 'method' && sourceOf(list) !== list) return { ...list, receiver: tailOf(list.receiver) };
  const { span } = list;
  const first: Expression = { kind: 'local', name: WANTED, type: int, span };
  const range = rangeOf(list);
  if (range && list.kind === 'convert') return { ...list, value: { ...range, left: add(range.left, '+', first) } };
  const last = add(sizeOf(list), '-', literal(1, list));
  const index: Expression = { kind: 'binary', operator: '..', left: first, right: last, type: { kind: 'Range', of: int }, span };
  return { kind: 'index', object: list, index, type: list.type, span };
}

function add(left: Expression, operator: '+' | '-', right: Expression): Expression {
  return { kind: 'binary', operator, left, right, type: int, span: left.span };
}

function literal(value: number, { span }: Expression): Expression {
  return { kind: 'literal', value, type: int, span };
}
