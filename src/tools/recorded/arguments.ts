import type { SpecificationCode } from '../../language/model/code.ts';
import type { FieldType } from '../../language/model/types.ts';
import type { RecordedCall } from './calls.ts';
import { type Datum, datumText, Entries, isList, isPair, isSameName, nameOf } from './datum.ts';
import { MismatchError } from './value-converter.ts';

export type Operation = SpecificationCode['operations'][number];

/** The recorded argument for each field of an operation, and the recorded result. */
export interface Matched {
  readonly given: readonly (Datum | undefined)[];
  readonly answer: Datum | undefined;
}

/** Matches a recorded call's arguments to the operation's fields. Throws if they don't fit. */
export function matched(call: RecordedCall, operation: Operation): Matched {
  return call.form === 'json' ? byNameOrPlace(call, operation) : asJepsen(call, operation);
}

/** `{"key": 7}`, `[7]`, or `7` where there is one field. */
function byNameOrPlace({ given: written, answer }: RecordedCall, { name, fields }: Operation): Matched {
  if (written instanceof Entries) {
    const given = withoutKeyword(written, fields);
    const extra = given.pairs.find(([key]) => !fields.some((field) => isSameName(nameOf(key), field.name)));
    if (extra) throw new MismatchError(`gives \`${datumText(extra[0])}\`, but ${name} takes ${fieldNames(fields)}`);
    return { given: fields.map((field) => given.get(field.name)), answer };
  }
  const values = written === undefined || written === null ? [] : isList(written) ? written : [written];
  if (values.length > fields.length) throw new MismatchError(`gives ${values.length} arguments, but ${name} takes ${fieldNames(fields)}`);
  return { given: fields.map((_, at) => values[at]), answer };
}

/**
 * Jepsen uses one value for both arguments and result: `3`, `[0 3]` for a compare-and-set, or `[key value]` in a test
 * with independent keys. `{:key 1, :value 5}` names the fields, as `dsys export edn` does. A read with arguments pairs
 * them with its result: `[1 nil]` when invoked, and `[1 5]` when completed.
 */
function asJepsen({ given = null, named, answer }: RecordedCall, { fields, result }: Operation): Matched {
  const open = fields.filter(({ name }) => !named?.has(name));
  const isBeside =
    isPair(given) && given[1] === null && (given[0] instanceof Entries || (open.length === 1 && open[0]?.type.kind !== 'List'));
  const values = partsOf(isBeside ? given[0] : given, open);
  let next = 0;
  const said = isBeside && isPair(answer) ? answer[1] : answer;
  return {
    given: fields.map(({ name }) => named?.get(name) ?? values[next++]),
    // A completed compare-and-set echoes its arguments, so `:ok` itself means true.
    answer: result.kind === 'Bool' && typeof said !== 'boolean' ? true : said,
  };
}

/** One value for each field: `[7 [0 3]]` for three of them is 7, 0 and 3. */
function partsOf(given: Datum, open: readonly FieldType[]): readonly (Datum | undefined)[] {
  if (open.length === 1) return [given];
  if (given instanceof Entries) return open.map(({ name }) => withoutKeyword(given, open).get(name));
  if (!isList(given)) return [given];
  const last = given.at(-1);
  return given.length < open.length && last !== undefined && isList(last) ? [...given.slice(0, -1), ...last] : given;
}

/** No field can be named `to`, which is a keyword. An entry of that name goes to the only field that has no entry. */
function withoutKeyword(given: Entries, fields: readonly FieldType[]): Entries {
  const [missing, another] = fields.filter(({ name }) => given.get(name) === undefined);
  if (!missing || another || fields.some(({ name }) => isSameName(name, 'to'))) return given;
  return new Entries(given.pairs.map(([key, value]) => [isSameName(nameOf(key), 'to') ? missing.name : key, value]));
}

function fieldNames(fields: readonly FieldType[]): string {
  return fields.length === 0 ? 'no arguments' : fields.map(({ name }) => `\`${name}\``).join(', ');
}
