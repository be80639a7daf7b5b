import type { SpecialFunction } from '../../model/builtins/functions.ts';
import type { Expression } from '../../model/code.ts';
import type { Type } from '../../model/types.ts';
import { convert, tryConvert } from '../types/convert.ts';
import {
  BOOL,
  DURATION,
  distributionOf,
  INT,
  isCarriable,
  isError,
  isNodeSet,
  isOrdered,
  isQuantity,
  listOf,
  NODES,
  QUORUM,
  REAL,
  SCHEME,
  SIZE,
  STRING,
  setOf,
  typeToString,
} from '../types/type.ts';
import { elaborateAmount } from './amounts.ts';
import { unify } from './binary.ts';
import { asCollection } from './expressions.ts';
import { type BuiltinCall, type CheckedCall, checkArgument, inferArgument, mismatch } from './signature.ts';

export const randomHelp = 'give it a range: `random(0..9)`, `random(0ms..period)`, `random(0.0..1.0)`';

type Rule = (call: BuiltinCall) => CheckedCall | null;

/** Typing rules for the built-in functions whose types a signature can't express. */
export const functionRules: Readonly<Record<SpecialFunction, Rule>> = {
  random: (call) => {
    const source = inferArgument(call, 0, null);
    const { type } = source;
    if (type.kind === 'Range' || type.kind === 'Distribution') return { arguments: [source], type: type.of };
    const help = type.kind === 'List' || type.kind === 'Set' ? 'to draw an element, write `choose(…)`' : randomHelp;
    return mismatch(source, 'a range or a distribution', call, help);
  },
  choose: (call) => {
    const source = elements(call);
    if (!source) return null;
    const { collection, of } = source;
    const drawn = call.nodes[1]
      ? { arguments: [collection, checkArgument(call, 1, INT)], type: setOf(of) }
      : { arguments: [collection], type: of };
    if (!call.nodes[2]) return drawn;
    const byWeight = checkArgument(call, 2, BOOL);
    if (byWeight.kind !== 'literal') return mismatch(byWeight, 'the word `true` or `false`', call, 'put an `if` around `choose`');
    if (byWeight.value !== true) return drawn;
    return of.kind === 'Node' ? { ...drawn, isByWeight: true } : mismatch(collection, 'a list or a set of nodes', call);
  },
  shuffle: (call) => {
    const source = elements(call);
    return source && { arguments: [source.collection], type: listOf(source.of) };
  },
  min: (call) => extreme('min', call),
  max: (call) => extreme('max', call),
  normal_tail: (call) => {
    const numbers = sameQuantity(call, 3);
    return numbers && { arguments: numbers.values, type: REAL };
  },
  text: (call) => {
    const value = inferArgument(call, 0, null);
    const known = value.type.kind === 'Optional' ? value.type.of : value.type;
    return known.kind === 'Data' || isCarriable(known)
      ? { arguments: [value], type: STRING }
      : mismatch(value, 'a value that can be converted to a string', call);
  },
  scheme: (call) => ({
    arguments: [SIZE, DURATION, DURATION, DURATION, BOOL].map((type, at) => checkArgument(call, at, type)),
    type: SCHEME,
  }),
  weight: (call) => ({ arguments: [nodeSet(call, 0)], type: REAL }),
  spread: (call) => {
    const source = elements(call);
    if (!source) return null;
    if (source.of.kind !== 'Node') return mismatch(source.collection, 'a list or a set of nodes', call);
    const count = checkArgument(call, 1, INT);
    return {
      arguments: [source.collection, count, ...(call.nodes.length > 2 ? [checkArgument(call, 2, INT)] : [])],
      type: listOf(source.of),
    };
  },
  hubs: (call) => ({ arguments: [nodeSet(call, 0), elaborateAmount(call.nodes[1]!, call.scope, call.context)], type: NODES }),
  dialable: (call) => ({ arguments: [nodeSet(call, 0)], type: NODES }),
  by_zone: (call) => ({ arguments: [nodeSet(call, 0)], type: listOf(NODES) }),
  majority: (call) => {
    const of = parts(call, 0);
    return of && { arguments: [of], type: QUORUM };
  },
  atleast: (call) => {
    const count = elaborateAmount(call.nodes[0]!, call.scope, call.context);
    const of = parts(call, 1);
    return of && { arguments: [count, of], type: QUORUM };
  },
  weighted: (call) => ({ arguments: [nodeSet(call, 0), checkArgument(call, 1, REAL)], type: QUORUM }),
  grid: (call) => ({ arguments: [nodeSet(call, 0), checkArgument(call, 1, INT), checkArgument(call, 2, INT)], type: QUORUM }),
  uniform: (call) => distribution(call, 2),
  normal: (call) => distribution(call, 2),
  lognormal: (call) => distribution(call, 1),
  exponential: (call) => distribution(call, 1),
  pareto: (call) => distribution(call, 1),
  empirical: (call) => {
    const wanted = wantedDraw(call);
    const values = wanted ? checkArgument(call, 0, listOf(wanted)) : inferArgument(call, 0, null);
    if (values.type.kind !== 'List' || !isQuantity(values.type.of)) return mismatch(values, 'a list of numbers or quantities', call);
    return { arguments: [values], type: distributionOf(values.type.of) };
  },
};

/** The first argument as a list or set, with the type of its elements. */
function elements(call: BuiltinCall): { collection: Expression; of: Type } | null {
  const collection = asCollection(inferArgument(call, 0, null));
  const { type } = collection;
  return type.kind === 'List' || type.kind === 'Set' ? { collection, of: type.of } : mismatch(collection, 'a list or a set', call);
}

/** Checks `min` or `max`, which take any number of ordered values and convert them to a common type. */
function extreme(name: string, call: BuiltinCall): CheckedCall | null {
  let values = [inferArgument(call, 0, call.expected)];
  for (let at = 1; at < call.nodes.length; at++) {
    const first = values[0]!;
    const value = inferArgument(call, at, first.type);
    const pair = isError(first.type) || isError(value.type) ? null : unify(first, value);
    if (!pair && !isError(first.type) && !isError(value.type)) {
      call.context.error('DS1003', value.span, `\`${name}\` compares ${typeToString(first.type)} with ${typeToString(value.type)}`);
      return null;
    }
    values = pair ? [...values.map((each) => tryConvert(each, pair[0].type) ?? each), pair[1]] : [...values, value];
  }
  const { type } = values[0]!;
  return isOrdered(type, call.context.types) ? { arguments: values, type } : mismatch(values[0]!, 'values that have an order', call);
}

/** Elaborates an argument as a set of nodes. A single node or a list of nodes is converted. */
function nodeSet(call: BuiltinCall, at: number): Expression {
  const given = inferArgument(call, at, NODES);
  const { type, span } = given;
  if (type.kind === 'Node') return { kind: 'set', items: [given], type: NODES, span };
  if (type.kind === 'List' && type.of.kind === 'Node') {
    return { kind: 'method', receiver: given, method: 'to_set', arguments: [], type: NODES, span };
  }
  return convert(given, NODES, call.context);
}

/** The parts of a quorum system: a set of nodes, or a list of quorum systems. */
function parts(call: BuiltinCall, at: number): Expression | null {
  // In `[a, b * c]`, every item is a quorum system, and a single node counts as a trivial one.
  if (call.nodes[at]!.$type === 'ListLiteral') return checkArgument(call, at, listOf(QUORUM));
  const given = inferArgument(call, at, NODES);
  const { type, span } = given;
  if (type.kind === 'List' && type.of.kind === 'Node') {
    return { kind: 'method', receiver: given, method: 'to_set', arguments: [], type: NODES, span };
  }
  if (isNodeSet(type) || (type.kind === 'List' && type.of.kind === 'Quorum')) return given;
  return tryConvert(given, NODES) ?? mismatch(given, 'a set of nodes or a list of quorum systems', call);
}

const wantedDraw = ({ expected }: BuiltinCall): Type | null => (expected?.kind === 'Distribution' ? expected.of : null);

/** Elaborates the first `count` arguments as quantities of one type. An Int becomes a Real unless Int samples are expected. */
function sameQuantity(call: BuiltinCall, count: number): { values: Expression[]; of: Type } | null {
  const rest = (of: Type) => Array.from({ length: count - 1 }, (_, at) => checkArgument(call, at + 1, of));
  const wanted = wantedDraw(call);
  if (wanted) return { values: [checkArgument(call, 0, wanted), ...rest(wanted)], of: wanted };
  const first = inferArgument(call, 0, null);
  if (isError(first.type)) return null;
  if (!isQuantity(first.type)) return mismatch(first, 'a number or a quantity', call);
  const of = first.type.kind === 'Int' ? REAL : first.type;
  return { values: [tryConvert(first, of) ?? first, ...rest(of)], of };
}

/** Checks a distribution. Its samples have the type of the first `own` arguments, and the other arguments are plain numbers. */
function distribution(call: BuiltinCall, own: number): CheckedCall | null {
  const drawn = sameQuantity(call, own);
  const rest = call.nodes.slice(own).map((_, at) => checkArgument(call, own + at, REAL));
  return drawn && { arguments: [...drawn.values, ...rest], type: distributionOf(drawn.of) };
}
