import { type collectionMethods, handlerOf, type MethodTable } from '../../language/model/builtins/methods.ts';
import type { Expression } from '../../language/model/code.ts';
import { hasBundles } from '../../language/model/payloads.ts';
import type { Type } from '../../language/model/types.ts';
import type { Context } from '../context.ts';
import { hasDirectKeys, isPlain } from '../layout.ts';
import { arrayOf, emitMembership, knownNodes, sizeText } from './collections.ts';
import { emit, emitOperand } from './expression.ts';
import { loops, type MethodCall } from './lambda-methods.ts';
import { elementType } from './loops.ts';
import { arithmetic, comparison, derivedKey, markedElements } from './operators.ts';
import { quorumMethods } from './quorums.ts';
import { setFromArray } from './values.ts';

/** Translates a call of a built-in method. `type` is the expected type if the expression's own type is incomplete. */
export function emitMethod(e: Extract<Expression, { kind: 'method' }>, type: Type, c: Context): string {
  return handlerOf(emitters, e.receiver.type, e.method)({ ...e, type, c });
}

type Emitter = (call: MethodCall) => string;

const where = ({ span, c }: MethodCall): string => c.module.span(span);
const receiverText = (call: MethodCall): string => emitOperand(call.receiver, call.arguments, call.c);
const argument = (call: MethodCall, at: number, type?: Type): string => emit(call.arguments[at] as Expression, call.c, type);
/** The receiver's elements as an array. No fuel is charged. */
const itemsOf = (call: MethodCall): string => arrayOf(call.receiver, call.c, call.arguments);
const paidItems = (call: MethodCall): string => `paid(${itemsOf(call)},${call.c.host},${where(call)})`;
const elementOf = (call: MethodCall): Type => elementType(call.receiver.type);

const contains: Emitter = ({ arguments: [element], receiver, span, c }) => emitMembership(element as Expression, receiver, span, c);

/** Translates the `keys` of a map of nodes in a large system. Null for any other expression. */
function nodeKeys(e: Expression, toSetSpan: string, c: Context): string | null {
  if (e.kind !== 'method' || e.method !== 'keys' || c.module.layout(e.type) !== 'nodes') return null;
  if (c.module.layout(e.receiver.type) !== 'int-map') return null;
  return `paidNodeKeys(${emit(e.receiver, c)},${c.host},${c.module.span(e.span)},${toSetSpan})`;
}

/** The least or greatest element. */
function extreme(call: MethodCall): string {
  const element = elementOf(call);
  if (isPlain(element)) return `${call.method}Plain(${paidItems(call)},${where(call)})`;
  return `${call.method}By(${paidItems(call)},(a,b)=>${comparison('a', 'b', element, call.c)},${where(call)})`;
}

/** Translates `sum` without a lambda. */
function plainSum(call: MethodCall): string {
  const { type, span } = call;
  const total = call.c.module.fresh('r');
  return call.c.lift((c) => {
    const add = arithmetic('+', type, total, 'x', type, elementOf(call), span, c);
    return `let ${total}=0;for(const x of ${paidItems({ ...call, c })})${total}=${add};return ${total};`;
  });
}

const ofCollection: Readonly<Record<keyof typeof collectionMethods, Emitter>> = {
  ...loops,
  size: (call) => {
    const known = knownNodes(call.receiver, call.c);
    return known === null ? sizeText(receiverText(call), call.receiver.type, call.c) : `${known}.length`;
  },
  is_empty: (call) => {
    const { type } = call.receiver;
    const text = receiverText(call);
    return `(${call.c.module.layout(type) === 'mask' ? text : sizeText(text, type, call.c)}===0)`;
  },
  contains,
  sum: (call) => (call.arguments.length > 0 ? loops.sum(call) : plainSum(call)),
  min: extreme,
  max: extreme,
  sorted: (call) => {
    const { type, c } = call;
    return markedElements(`new List(sorted(${itemsOf(call)},${c.module.operations(elementOf(call))},${c.host},${where(call)}))`, type, c);
  },
  to_list: (call) => markedElements(`new List(${paidItems(call)}.slice())`, call.type, call.c),
  to_set: (call) => nodeKeys(call.receiver, where(call), call.c) ?? setFromArray(paidItems(call), elementOf(call), call.c),
};

/** The `first` and `last` methods for the array that `items` returns. */
const endsOf = (items: Emitter) => ({
  first: (call: MethodCall) => `firstOf(${items(call)},'first',${where(call)})`,
  last: (call: MethodCall) => `lastOf(${items(call)},'last',${where(call)})`,
});

/** Translates `take` and `drop`, which copy part of a list. */
const part: Emitter = (call) =>
  markedElements(`${call.method}(${receiverText(call)},${argument(call, 0)},${call.c.host},${where(call)})`, call.type, call.c);

/** Translates a method that counts the calls in the elements that it copies. */
function emitPrefix(name: string, call: MethodCall): string {
  const { c } = call;
  const given = [receiverText(call), ...call.arguments.map((_, at) => argument(call, at))];
  return markedElements(`${name}(${c.module.operations(elementOf(call))},${c.host},${where(call)},${given})`, call.type, c);
}

const emitters: MethodTable<Emitter> = {
  List: {
    ...ofCollection,
    ...endsOf(itemsOf),
    take: (call) => (hasBundles(call.c.module.system) ? emitPrefix('takeBundles', call) : part(call)),
    fill: (call) => emitPrefix('fill', call),
    drop: part,
    get: (call) => {
      const list = call.c.temp();
      const index = call.c.temp();
      const inside = `(${index}=${argument(call, 0)})>=0&&${index}<${list}.length`;
      return `(${list}=${itemsOf(call)},${inside}?${list}[${index}]:${argument(call, 1, elementOf(call))})`;
    },
    index_of: (call) => {
      const element = elementOf(call);
      const { c } = call;
      const value = argument(call, 0, element);
      return `orNone(indexIn(${receiverText(call)},${value},${c.module.operations(element)},${c.host},${where(call)}))`;
    },
    reversed: (call) => markedElements(`reversed(${receiverText(call)},${call.c.host},${where(call)})`, call.type, call.c),
  },
  // On a set, `first` and `last` cost as many steps as `min` and `max`.
  Set: { ...ofCollection, ...endsOf(paidItems) },
  Map: {
    ...loops,
    size: (call) => `${receiverText(call)}.size`,
    is_empty: (call) => `(${receiverText(call)}.size===0)`,
    contains,
    get: (call) => {
      const of = call.receiver.type as Extract<Type, { kind: 'Map' }>;
      const map = receiverText(call);
      const text = argument(call, 0, of.key);
      const found = call.c.temp();
      const get = `${map}.get(${hasDirectKeys(of) ? text : derivedKey(text, of.key, call.c)})`;
      return `((${found}=${get})!==undefined?${found}:${argument(call, 1, of.value)})`;
    },
    keys: (call) =>
      nodeKeys({ ...call, kind: 'method', method: 'keys' }, 'null', call.c) ??
      setFromArray(`paidKeys(${receiverText(call)},${call.c.host},${where(call)})`, elementOf(call), call.c),
    values: (call) => markedElements(`new List(paidValues(${receiverText(call)},${call.c.host},${where(call)}))`, call.type, call.c),
  },
  Range: {
    min: (call) => `${receiverText(call)}.min`,
    max: (call) => `${receiverText(call)}.max`,
    contains,
  },
  Optional: {
    or: (call) => `(${emit(call.receiver, call.c)}??${argument(call, 0, (call.receiver.type as Extract<Type, { kind: 'Optional' }>).of)})`,
    is_none: (call) => `(${emit(call.receiver, call.c)}===null)`,
  },
  Signed: {
    value: (call) => `${receiverText(call)}.value`,
    signer: (call) => `${receiverText(call)}.signer`,
  },
  Quorum: quorumMethods,
  String: {
    size: (call) => `${receiverText(call)}.length`,
    is_empty: (call) => `(${receiverText(call)}==='')`,
  },
};
