import type { Expression } from '../../language/model/code.ts';
import { and, countOf, implies, ite, not, type Term, TRUE } from './formula.ts';
import { inexact, isIndex, optional, type Symbolic, scalar, setOf, termOf, type Values } from './values.ts';

/** A call of a built-in method whose receiver has been translated. */
export interface MethodCall {
  readonly expression: Extract<Expression, { kind: 'method' }>;
  readonly receiver: Symbolic;
  /** Evaluates an argument. A default has a `guard`, because it is evaluated only if it is needed. */
  argument(at: number, guard?: Term): Symbolic;
  /** Applies the lambda argument to an element, or to the entry of a map that has this key. */
  lambda(element: Symbolic): Symbolic;
  /** Notes that the call fails at run time unless the condition holds. */
  check(condition: Term): void;
  /** An arbitrary element of the receiver. */
  someElement(): Symbolic;
}

const bool = (term: Term): Symbolic => scalar('Bool', term);

/** Translates the methods of optionals and collections. Throws `Inexact` for the others. */
export function translateMethod(call: MethodCall, values: Values): Symbolic {
  const { expression, receiver, lambda } = call;
  const { method, type } = expression;
  const holds = (element: Symbolic): Term => termOf(lambda(element));
  if (expression.receiver.type.kind === 'Optional') {
    const { isSome, value } = optional(receiver);
    if (method === 'is_none') return bool(not(isSome));
    if (method !== 'or') inexact();
    const otherwise = call.argument(0, not(isSome));
    return value ? values.pick(isSome, value, otherwise) : otherwise;
  }
  if (receiver.kind === 'scalar' || receiver.kind === 'record' || receiver.kind === 'optional') inexact();
  switch (method) {
    case 'is_empty':
      return bool(receiver.kind === 'list' ? `(= ${receiver.size} 0)` : not(values.over('exists', receiver, () => TRUE)));
    case 'contains':
      return bool(values.asSet(receiver).has(call.argument(0)));
    case 'all':
    case 'any':
      return bool(values.over(method === 'all' ? 'forall' : 'exists', receiver, holds));
    case 'keys':
    case 'to_set':
      return values.asSet(receiver);
    case 'to_list':
    case 'sorted':
    case 'sorted_by':
    case 'reversed':
      return receiver.kind === 'list' && method === 'to_list' ? receiver : { ...values.asSet(receiver), kind: 'elements' };
    case 'filter': {
      const { has, ...rest } = receiver.kind === 'list' ? { ...values.asSet(receiver), kind: 'elements' as const } : receiver;
      return { ...rest, has: (element) => and(has(element), holds(element)) };
    }
    case 'values':
    case 'map': {
      if (type.kind !== 'List') inexact();
      if (receiver.kind === 'list') return { ...receiver, of: type.of, at: (index) => lambda(receiver.at(index)) };
      const image = method === 'map' ? lambda : receiver.kind === 'map' ? receiver.get : inexact();
      const has = (value: Symbolic): Term => values.over('exists', receiver, (element) => values.equal(image(element), value));
      return { ...setOf(type.of, has, values.nodes ? receiver.candidates?.map(image) : undefined), kind: 'elements' };
    }
    case 'associate':
      return { ...values.asSet(receiver), kind: 'map', get: lambda };
    case 'get': {
      const key = call.argument(0);
      if (receiver.kind !== 'list' && receiver.kind !== 'map') inexact();
      const isFound = receiver.kind === 'list' ? isIndex(termOf(key), receiver.size) : receiver.has(key);
      const found = receiver.kind === 'list' ? receiver.at(termOf(key)) : receiver.get(key);
      return values.pick(isFound, found, call.argument(1, not(isFound)));
    }
    case 'size':
    case 'count': {
      if (receiver.kind === 'list') return method === 'size' ? scalar('Int', receiver.size) : inexact();
      if (!values.nodes || receiver.kind === 'elements' || receiver.of.kind !== 'Node') inexact();
      return scalar('Int', countOf(values.nodes.map((node) => and(receiver.has(node), method === 'size' ? TRUE : holds(node)))));
    }
    case 'first':
    case 'last':
      if (receiver.kind !== 'list') return call.someElement();
      call.check(`(> ${receiver.size} 0)`);
      return receiver.at(method === 'first' ? '0' : `(- ${receiver.size} 1)`);
    case 'min':
    case 'max':
    case 'min_by':
    case 'max_by':
      // The ends of an empty range aren't elements of it.
      return expression.receiver.type.kind === 'Range' ? inexact() : call.someElement();
    case 'take': {
      if (receiver.kind !== 'list') inexact();
      const count = termOf(call.argument(0));
      call.check(`(>= ${count} 0)`);
      return { ...receiver, size: ite(`(< ${count} 0)`, '0', ite(`(< ${count} ${receiver.size})`, count, receiver.size)) };
    }
    default:
      return inexact();
  }
}

/** Says that a value is an element of a collection, unless that is empty, in which case the code fails at run time. */
export function isElementIfAny(collection: Symbolic, element: Symbolic, values: Values): Term {
  return implies(
    values.over('exists', collection, () => TRUE),
    values.asSet(collection).has(element),
  );
}
