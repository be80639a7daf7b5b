import type { Span } from '../../base/source.ts';
import type { Expression } from '../../language/model/code.ts';
import type { Type } from '../../language/model/types.ts';
import type { Context } from '../context.ts';
import { isFresh, isMarkable, overlaps, rootsOf } from '../ownership.ts';
import { emit, store } from './expression.ts';
import { roleNodes } from './given.ts';

/** The statement that charges one step to the fuel. */
export function chargedStep(span: Span, c: Context): string {
  return `if(--${c.host}.fuel<0)limit(${c.module.span(span)});`;
}

/** The type of the loop variable when iterating over a collection. */
export function elementType(type: Type): Type {
  switch (type.kind) {
    case 'List':
    case 'Set':
    case 'Range':
      return type.of;
    case 'Map':
      return type.key;
    default:
      throw new Error(`no loop over a ${type.kind}`);
  }
}

export interface LoopOptions {
  readonly span: Span;
  /** The body's write set. If it includes the collection's owner, the collection is marked as shared so that the loop sees a snapshot. */
  readonly writes?: { readonly state: ReadonlySet<number>; readonly locals: ReadonlySet<string> };
}

/**
 * Generates a loop over a collection in the language's iteration order. `body` receives the JavaScript name of the
 * element and returns statements. `name` is the source name to bind to the element, or null if there is none.
 */
export function emitLoop(
  collection: Expression,
  name: string | null,
  c: Context,
  options: LoopOptions,
  body: (element: string) => string,
): string {
  const domain = asSequence(collection, c);
  return c.block(() => {
    const step = chargedStep(options.span, c);
    const property = c.mode === 'property' ? propertyDomain(domain, c) : null;
    if (property !== null) return nodeArrayLoop(property, name, c, step, body);
    const element = c.module.fresh('l');
    const type = domain.type;
    if (type.kind === 'Range') return rangeLoop(domain, element, name, c, step, body);
    const keys = keysArray(domain, c);
    if (keys !== null) {
      if (name !== null) c.declare(name, { js: element });
      return arrayLoop(keys, element, `${step}${body(element)}`, c);
    }
    const protectedDomain =
      options.writes !== undefined && isMarkable(type, c.module) && !isFresh(domain) && overlaps(rootsOf(domain, c), options.writes);
    const text = protectedDomain ? store(domain, c) : emit(domain, c);
    if (name !== null) c.declare(name, { js: element });
    const inner = `${step}${body(element)}`;
    const i = c.module.fresh('i');
    switch (c.module.layout(type)) {
      case 'mask':
        return `for(let ${i}=${text};${i}!==0;${i}&=${i}-1){let ${element}=31-Math.clz32(${i}&-${i});${inner}}`;
      case 'nodes': {
        const set = c.module.fresh('d');
        return `{const ${set}=${text};for(let ${i}=${set}.next(-1);${i}>=0;${i}=${set}.next(${i})){let ${element}=${i};${inner}}}`;
      }
      case 'list':
        return arrayLoop(`${text}.items`, element, inner, c);
      case 'set':
      case 'keyed-set':
        return arrayLoop(`${text}.items()`, element, inner, c);
      case 'map':
      case 'int-map':
      case 'keyed-map':
        return arrayLoop(`${text}.keys()`, element, inner, c);
      default:
        throw new Error(`no loop over a ${type.kind}`);
    }
  });
}

/** A filtered set keeps its order, so a loop takes it as a list, which needs no hashing or sorting. */
function asSequence(e: Expression, c: Context): Expression {
  if (e.kind !== 'method' || e.method !== 'filter' || e.type.kind !== 'Set' || c.module.layout(e.type) === 'mask') return e;
  return { ...e, type: { kind: 'List', of: e.type.of } };
}

/** The elements of `map.keys` as a sorted array, which saves building the set. Null for any other expression. */
export function keysArray(e: Expression, c: Context): string | null {
  if (e.kind !== 'method' || e.method !== 'keys') return null;
  return `paidKeys(${emit(e.receiver, c)},${c.host},${c.module.span(e.span)})`;
}

function arrayLoop(items: string, element: string, inner: string, c: Context): string {
  const array = c.module.fresh('d');
  const i = c.module.fresh('i');
  // The length is read only once, so the loop doesn't visit elements that its body appends.
  return `{const ${array}=${items};for(let ${i}=0,n=${array}.length;${i}<n;${i}++){let ${element}=${array}[${i}];${inner}}}`;
}

function rangeLoop(
  domain: Expression,
  element: string,
  name: string | null,
  c: Context,
  step: string,
  body: (element: string) => string,
): string {
  const i = c.module.fresh('i');
  const end = c.module.fresh('e');
  let setup: string;
  if (domain.kind === 'binary' && domain.operator === '..') {
    setup = `let ${i}=${emit(domain.left, c)},${end}=${emit(domain.right, c)}`;
  } else {
    const range = c.module.fresh('d');
    setup = `let ${range}=${emit(domain, c)},${i}=${range}.min,${end}=${range}.max`;
  }
  if (name !== null) c.declare(name, { js: element });
  return `for(${setup};${i}<=${end};${i}++){let ${element}=${i};${step}${body(element)}}`;
}

/** The array that a property iterates over for `members`, `correct` or a role. Returns null for any other domain. */
export function propertyDomain(domain: Expression, c: Context): string | null {
  if (domain.kind === 'given' && domain.name === 'members') return 'MEMBERS';
  if (domain.kind === 'given' && domain.name === 'correct') return 'CORRECT';
  if (domain.kind !== 'role') return null;
  return roleNodes(domain.name, c.module).length === c.module.deployment.members.length ? 'MEMBERS' : c.module.membersOf(domain.name);
}

function nodeArrayLoop(array: string, name: string | null, c: Context, step: string, body: (element: string) => string): string {
  const element = c.module.fresh('l');
  const instance = c.module.fresh('n');
  const i = c.module.fresh('i');
  if (name !== null) c.declare(name, { js: element, instance });
  return `for(let ${i}=0;${i}<${array}.length;${i}++){const ${element}=${array}[${i}];const ${instance}=I[${element}];${step}${body(element)}}`;
}

/** `forall` and `exists` inside an expression; nested ones of the same kind become nested loops. */
export function emitQuantifier(e: Extract<Expression, { kind: 'quantifier' }>, c: Context): string {
  const every = e.quantifier === 'forall';
  return c.lift((inner) => `${quantifierLoops(e, e.quantifier, inner)}return ${every};`);
}

function quantifierLoops(e: Expression, quantifier: 'forall' | 'exists', c: Context): string {
  if (e.kind === 'quantifier' && e.quantifier === quantifier) {
    const writes = { state: c.module.effects.writesOfExpression(e.body, c.scope), locals: new Set<string>() };
    return emitLoop(e.domain, e.variable, c, { span: e.span, writes }, () => quantifierLoops(e.body, quantifier, c));
  }
  return quantifier === 'forall' ? `if(!${emit(e, c)})return false;` : `if(${emit(e, c)})return true;`;
}
