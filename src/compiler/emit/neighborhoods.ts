import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Expression } from '../../language/model/code.ts';
import { someExpression } from '../../language/model/walk.ts';
import type { Context, Module } from '../context.ts';

/* Protocols ask for sets such as `neighbors & members` with each message. A node's links never change, so it computes them once. */

const fixedNames: readonly string[] = ['neighbors', 'members', 'peers'];
const setOperators: readonly string[] = ['&', '|', '\\'];

/** Lets a node keep the value of `text` if the expression is such a set. */
export function keepNeighborhood(e: Expression, text: string, c: Context): string {
  if (!isFixed(e) || !someExpression(e, (part) => part.kind === 'given' && part.name === 'neighbors')) return text;
  const field = getOrInsert(c.module.neighborhoods, text, () => c.module.fresh('near'));
  return `(this.${field}??=${c.module.smallNodes ? text : `shared(${text})`})`;
}

/** The assignments of the fields in a constructor. */
export function emitNeighborhoodFields({ neighborhoods }: Module): string {
  return [...neighborhoods.values()].map((field) => `this.${field}=null;`).join('');
}

function isFixed(e: Expression): boolean {
  if (e.type.kind !== 'Set') return false;
  if (e.kind === 'given') return fixedNames.includes(e.name);
  if (e.kind === 'role') return !e.name.includes('.');
  return e.kind === 'binary' && setOperators.includes(e.operator) && isFixed(e.left) && isFixed(e.right);
}
