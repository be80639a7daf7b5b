import { converted, unified } from './types.ts';
import {
  areEqual,
  asNumber,
  asText,
  EvaluationFailure,
  entriesOf,
  inOrder,
  isList,
  isMap,
  itemsOf,
  setOf,
  Unknown,
  unknownFrom,
  unknownIn,
  unsupported,
  type Value,
} from './values.ts';

/* The functions of Terraform that commonly decide counts, switches and names. Each returns undefined for arguments that it can't handle. */

type Arguments = readonly Value[];
type Implementation = (args: Arguments) => Value | undefined;

/** Terraform refuses longer ranges. */
const maxRange = 1024;
/** `join` and `replace` multiply the lengths of their arguments. */
const maxTextLength = 1e6;

const functions: Readonly<Record<string, Implementation>> = {
  tostring: as('string'),
  tonumber: as('number'),
  tobool: as('bool'),
  tolist: as('list'),
  tomap: as('map'),
  toset: ofList((items) => setOf(unified(items))),
  sensitive: ([value]) => value,
  nonsensitive: ([value]) => value,

  min: ofNumbers((numbers) => numbers.toSorted(inOrder)[0]),
  max: ofNumbers((numbers) => numbers.toSorted(inOrder).at(-1)),
  abs: ofNumbers(([number = 0]) => Math.abs(number)),
  ceil: ofNumbers(([number = 0]) => Math.ceil(number)),
  floor: ofNumbers(([number = 0]) => Math.floor(number)),
  range: ofNumbers(range),

  lower: ofTexts(([text = '']) => text.toLowerCase()),
  upper: ofTexts(([text = '']) => text.toUpperCase()),
  trimspace: ofTexts(([text = '']) => text.trim()),
  startswith: ofTexts(([text = '', part = '']) => text.startsWith(part)),
  endswith: ofTexts(([text = '', part = '']) => text.endsWith(part)),
  strcontains: ofTexts(([text = '', part = '']) => text.includes(part)),
  trimprefix: ofTexts(([text = '', part = '']) => (text.startsWith(part) ? text.slice(part.length) : text)),
  trimsuffix: ofTexts(([text = '', part = '']) => (text.endsWith(part) ? text.slice(0, text.length - part.length) : text)),
  split: ofTexts(([separator = '', text = '']) => (separator === '' ? undefined : text.split(separator))),
  // A pattern between slashes is a regular expression in Go's dialect.
  replace: ofTexts(([text = '', old = '', now = '']) => (/^(\/.*\/)?$/s.test(old) ? undefined : joined(text.split(old), now))),
  join: ([separator, list, other]) => (other === undefined ? joined(itemsOf(list), asText(separator)) : undefined),
  format,

  length: ([value]) => (typeof value === 'string' && /^[ -~]*$/.test(value) ? value.length : entriesOf(value)?.length),
  keys: ([map]) => (isMap(map) ? entriesOf(map)?.map(([key]) => key) : undefined),
  values: ([map]) => (isMap(map) ? entriesOf(map)?.map(([, value]) => value) : undefined),
  concat: (lists) => (lists.every(isList) ? lists.flat() : undefined),
  flatten: ofList(flattened),
  compact: ofList((items) => allTexts(items.filter((item) => item !== null))?.filter((text) => text !== '')),
  distinct: ofList((items) => (items.every((item) => typeof item !== 'object') ? [...new Set(unified(items))] : undefined)),
  sort: ofList((items) => allTexts(items)?.toSorted(inOrder)),
  one: ofList((items) => (items.length > 1 ? undefined : (items[0] ?? null))),
  alltrue: ofList((items) => (items.every((item) => typeof item === 'boolean') ? !items.includes(false) : undefined)),
  anytrue: ofList((items) => (items.every((item) => typeof item === 'boolean') ? items.includes(true) : undefined)),
  merge: (maps) => (maps.every((map) => map === null || isMap(map)) ? new Map(maps.flatMap((map) => [...(map ?? [])])) : undefined),
  zipmap,
  contains,
  element,
  slice,
  lookup,
  coalesce,
  coalescelist: (lists) => (lists.every(isList) ? (lists.find(({ length }) => length > 0) ?? fail()) : undefined),
};

export function called(name: string, args: Arguments): Value {
  if (!Object.hasOwn(functions, name)) return new Unknown(`the function \`${name}\`, which dsys doesn't evaluate`);
  const result = functions[name]?.(args);
  return result === undefined ? unknownFrom(...args) : result;
}

function fail(): never {
  throw new EvaluationFailure();
}

function as(name: string): Implementation {
  return ([value = unsupported]) => converted(value, { kind: 'name', name }, () => unsupported);
}

function ofList(compute: (items: Arguments) => Value | undefined): Implementation {
  return ([list]) => {
    const items = itemsOf(list);
    return items && compute(items);
  };
}

function ofNumbers(compute: (numbers: readonly number[]) => Value | undefined): Implementation {
  return (args) => {
    const numbers = args.map(asNumber);
    return numbers.length > 0 && numbers.every((each) => each !== undefined) ? compute(numbers) : undefined;
  };
}

function ofTexts(compute: (texts: readonly string[]) => Value | undefined): Implementation {
  return (args) => {
    const texts = allTexts(args);
    return texts && compute(texts);
  };
}

function allTexts(values: Arguments | undefined): readonly string[] | undefined {
  const texts = values?.map(asText);
  return texts?.every((each) => each !== undefined) ? texts : undefined;
}

function joined(items: Arguments | undefined, separator: string | undefined): Value | undefined {
  const texts = allTexts(items);
  return texts && separator !== undefined && texts.length * separator.length <= maxTextLength ? texts.join(separator) : undefined;
}

function range(numbers: readonly number[]): Value | undefined {
  const [start = 0, limit = 0, step = limit < start ? -1 : 1] = numbers.length === 1 ? [0, ...numbers] : numbers;
  const length = Math.ceil((limit - start) / step);
  if (!numbers.every(Number.isInteger) || !(length >= 0 && length <= maxRange)) return undefined;
  return Array.from({ length }, (_, at) => start + at * step);
}

/** Only `%s`, `%d` and `%03d`. */
function format([pattern, ...args]: Arguments): Value | undefined {
  if (typeof pattern !== 'string') return undefined;
  const rest = [...args];
  const pieces = pattern.split(/(%\d*.?)/s).map((piece, at) => {
    if (at % 2 === 0 || piece === '%%') return at % 2 === 0 ? piece : '%';
    const text = asText(rest.shift());
    if (piece === '%s') return text;
    const width = /^%(?:0(\d))?d$/.exec(piece);
    return width && /^(0|[1-9]\d*)$/.test(text ?? '') ? text?.padStart(Number(width[1] ?? 0), '0') : undefined;
  });
  return rest.length > 0 || pieces.includes(undefined) ? undefined : pieces.join('');
}

/** An unknown item may be a list, so then even the length is unknown. */
function flattened(items: Arguments): Value | undefined {
  const flat = (value: Value): Arguments => itemsOf(value)?.flatMap(flat) ?? [value];
  const all = flat(items);
  return all.some((item) => item instanceof Unknown) ? undefined : all;
}

function zipmap([keys, values]: Arguments): Value | undefined {
  const names = isList(keys) ? allTexts(keys) : undefined;
  if (!names || !isList(values) || names.length !== values.length) return undefined;
  return new Map(names.map((name, at) => [name, values[at] as Value]));
}

function contains([list, value = unsupported]: Arguments): Value | undefined {
  const answers = itemsOf(list)?.map((item) => areEqual(item, value));
  if (answers?.includes(true)) return true;
  return answers?.every((answer) => answer === false) ? false : undefined;
}

function element([list, index]: Arguments): Value | undefined {
  const at = asNumber(index);
  if (!isList(list) || at === undefined || at < 0) return undefined;
  return list.length === 0 ? fail() : list[at % list.length];
}

function slice([list, from, to]: Arguments): Value | undefined {
  const [start = -1, end = -1] = [asNumber(from), asNumber(to)];
  return isList(list) && start >= 0 && start <= end && end <= list.length ? list.slice(start, end) : undefined;
}

function lookup([map, key, otherwise]: Arguments): Value | undefined {
  const name = asText(key);
  if (!isMap(map) || name === undefined) return undefined;
  if (map.has(name)) return map.get(name);
  return otherwise === undefined ? fail() : otherwise;
}

function coalesce(args: Arguments): Value | undefined {
  const first = unified(args).find((value) => value !== null && value !== '');
  if (first === undefined) return fail();
  // An unknown value may be null, and then a later argument counts.
  return first instanceof Unknown || unknownIn(first) ? undefined : first;
}
