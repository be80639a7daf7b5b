import type { SpecialMethod } from '../../model/builtins/methods.ts';
import type { Expression } from '../../model/code.ts';
import type { Type } from '../../model/types.ts';
import { convert, tryConvert } from '../types/convert.ts';
import { INT, isError, isQuantity, listOf, NEVER, optionalOf, typeToString } from '../types/type.ts';
import { inferExpression } from './expressions.ts';
import { type BuiltinCall, type CheckedCall, checkArgument, checkLambda, inferArgument } from './signature.ts';

export interface MethodCall extends BuiltinCall {
  readonly receiver: Expression;
}

/** Typing rules for the built-in methods whose types a signature can't express. */
export const methodRules: Readonly<Record<SpecialMethod, (call: MethodCall) => CheckedCall | null>> = {
  sum: (call) => {
    const each = call.nodes.length > 0 ? checkLambda(call, 0, itemsOf(call), NEVER) : null;
    const type = each?.result ?? heldBy(call);
    if (isQuantity(type) || isError(type)) return { arguments: each ? [each.lambda] : [], type };
    const place = call.receiver.type.kind === 'Map' && each ? each.lambda.span : call.span;
    call.context.error('DS1005', place, `values of type ${typeToString(type)} can't be summed`, {
      help: 'sum a number or quantity of each: `sum(x => …)`',
    });
    return null;
  },
  fold: (call) => {
    const hint = call.expected && call.expected.kind !== 'Never' ? call.expected : null;
    const foldFrom = (initial: Expression): CheckedCall => {
      const { type } = initial;
      return { arguments: [initial, checkLambda(call, 1, [type, heldBy(call)], type).lambda], type };
    };
    const given = inferArgument(call, 0, hint);
    const initial = (hint && tryConvert(given, hint)) ?? given;
    if (initial.type.kind === 'Never') return foldFrom({ ...initial, type: optionalOf(heldBy(call)) });
    // Where `none` is allowed as the result, the steps may still rely on a value.
    const plain = initial.type.kind === 'Optional' && given.type.kind !== 'Never' ? tryConvert(given, initial.type.of) : null;
    return plain ? (call.context.tentatively(() => foldFrom(initial)) ?? foldFrom(plain)) : foldFrom(initial);
  },
  flat_map: (call) => {
    const { lambda, result } = checkLambda(call, 0, itemsOf(call), NEVER);
    if (result.kind === 'List' || result.kind === 'Set') return { arguments: [lambda], type: listOf(result.of) };
    if (!isError(result)) {
      call.context.error('DS1003', lambda.span, `\`flat_map\` joins lists or sets, but this gives ${typeToString(result)}`, {
        help: 'if each element gives one value, write `map`',
      });
    }
    return null;
  },
  /** Without a default, `get` returns `none` for a missing entry. */
  get: (call) => {
    const { type } = call.receiver;
    const of = heldBy(call);
    const key = checkArgument(call, 0, type.kind === 'Map' ? type.key : INT);
    if (call.nodes.length === 2) return { arguments: [key, checkArgument(call, 1, of)], type: of };
    const none: Expression = { kind: 'literal', value: null, type: optionalOf(of), span: call.span };
    return { arguments: [key, none], type: none.type };
  },
  /** `a.or(b)` with an optional `b` stays optional. */
  or: (call) => {
    const of = heldBy(call);
    const value = inferExpression(call.nodes[0]!, of, call.scope, call.context);
    const plain = tryConvert(value, of);
    const type = !plain && value.type.kind === 'Optional' ? optionalOf(of) : of;
    return { arguments: [plain ?? convert(value, type, call.context)], type };
  },
};

/** The element type of the receiver, or the value type of a map. */
function heldBy({ receiver: { type } }: MethodCall): Type {
  return type.kind === 'Map' ? type.value : 'of' in type ? type.of : NEVER;
}

/** The parameter types of a lambda that iterates over the receiver. */
function itemsOf(call: MethodCall): readonly Type[] {
  const { type } = call.receiver;
  return type.kind === 'Map' ? [type.key, type.value] : [heldBy(call)];
}
