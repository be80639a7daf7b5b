import { getOrInsert } from '../../base/get-or-insert.ts';
import { numberFunctions } from '../../language/model/builtins/functions.ts';
import type { Expression } from '../../language/model/code.ts';
import { childrenOf, someExpression } from '../../language/model/walk.ts';
import type { Context, Module } from '../context.ts';
import { isPlain } from '../layout.ts';

/*
 * Handlers ask for values such as `2 ^ bits` or `neighbors & members` with each message. These never change and cost no fuel, so they are
 * computed on first use. A mistake in one still fails only where it is reached.
 */

const fixedNames: readonly string[] = ['neighbors', 'members', 'peers'];
const setOperators: readonly string[] = ['&', '|', '\\'];

/** `text` is the expression's translation. It is returned unchanged unless the value is worth keeping. */
export function keepIfFixed(e: Expression, text: string, c: Context): string {
  if (isCostly(e) && isConstant(e, c)) {
    const name = c.module.fresh('v');
    c.module.top.push(`let ${name}=null;`);
    return `(${name}??=${text})`;
  }
  if (!isFixedSet(e) || !someExpression(e, (part) => part.kind === 'given' && part.name === 'neighbors')) return text;
  const fieldFor = (key: string): string => `this.${getOrInsert(c.module.neighborhoods, key, () => c.module.fresh('near'))}`;
  const kept = c.module.smallNodes ? text : `shared(${text})`;
  if (c.module.deployment.over === undefined) return `(${fieldFor(text)}??=${kept})`;
  // Over another layer, the host replaces its list whenever the neighbors change.
  const list = fieldFor(`list for ${text}`);
  return `(${list}===(${list}=this.h.neighbors(this.node))?${fieldFor(text)}:(${fieldFor(text)}=${kept}))`;
}

/** The assignments in a constructor of the fields for sets of neighbors. */
export function emitNeighborhoodFields({ neighborhoods }: Module): string {
  return [...neighborhoods.values()].map((field) => `this.${field}=null;`).join('');
}

/** V8 folds other arithmetic by itself. */
function isCostly(e: Expression): boolean {
  return e.kind === 'intrinsic' || (e.kind === 'binary' && e.operator === '^');
}

/** Whether it is a number that is the same on all nodes and at all times. */
function isConstant(e: Expression, c: Context): boolean {
  if (!isPlain(e.type) || e.type.kind === 'String') return false;
  const isOfConstants = (): boolean => childrenOf(e).every((part) => isConstant(part, c));
  switch (e.kind) {
    case 'literal':
      return true;
    case 'parameter':
    case 'constant':
      return !e.name.includes('.');
    case 'given':
      return e.name === 'n';
    case 'unary':
    case 'binary':
    case 'convert':
      return isOfConstants();
    case 'intrinsic':
      if (e.name !== 'weight') return Object.hasOwn(numberFunctions, e.name) && isOfConstants();
      // In a property, `members` leaves out the Byzantine ones.
      return c.mode !== 'property' && e.arguments.every((part) => part.kind === 'given' && part.name === 'members');
    default:
      return false;
  }
}

/** Whether it is a set of nodes that never changes on one node. */
function isFixedSet(e: Expression): boolean {
  if (e.type.kind !== 'Set') return false;
  if (e.kind === 'given') return fixedNames.includes(e.name);
  if (e.kind === 'role') return !e.name.includes('.');
  return e.kind === 'binary' && setOperators.includes(e.operator) && isFixedSet(e.left) && isFixedSet(e.right);
}
