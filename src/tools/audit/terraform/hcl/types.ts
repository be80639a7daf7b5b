import type { Expression } from './syntax.ts';
import { asBool, asNumber, asText, isMap, itemsOf, setOf, Unknown, unknownFrom, type Value } from './values.ts';

const primitives: ReadonlyMap<string, (value: Value) => Value | undefined> = new Map<string, (value: Value) => Value | undefined>([
  ['string', asText],
  ['number', asNumber],
  ['bool', asBool],
  ['any', (value) => value],
  ['list', (value) => itemsOf(value) && unified(itemsOf(value) ?? [])],
  ['map', (value) => (isMap(value) ? unifiedMap(value) : undefined)],
]);

/** Converts a value to the `type` of a variable, and fills in the defaults of optional attributes. */
export function converted(value: Value, type: Expression | undefined, evaluate: (constant: Expression) => Value): Value {
  if (type === undefined || value === null || value instanceof Unknown) return value;
  if (type.kind === 'name') return primitives.get(type.name)?.(value) ?? unknownFrom(value);
  if (type.kind !== 'call') return unknownFrom(value);
  const [inner] = type.args;
  const convert = (item: Value): Value => converted(item, inner, evaluate);
  const items = itemsOf(value);
  if (type.name === 'optional') return convert(value);
  if (type.name === 'list' && items) return unified(items.map(convert));
  if (type.name === 'set' && items) return setOf(items.map(convert));
  if (type.name === 'tuple' && items && inner?.kind === 'tuple') return items.map((item, at) => converted(item, inner.items[at], evaluate));
  if (type.name === 'map' && isMap(value)) return unifiedMap(new Map([...value].map(([key, item]) => [key, convert(item)])));
  if (type.name !== 'object' || !isMap(value) || inner?.kind !== 'object') return unknownFrom(value);
  return new Map(
    inner.entries.map(([key, own]) => {
      const name = asText(evaluate(key)) ?? '';
      const otherwise = own.kind === 'call' && own.name === 'optional' ? own.args[1] : undefined;
      return [name, converted(value.get(name) ?? (otherwise ? evaluate(otherwise) : null), own, evaluate)];
    }),
  );
}

/** The items of a list have one type, so numbers and booleans next to a string become strings. */
export function unified(items: readonly Value[]): readonly Value[] {
  if (!items.some((item) => typeof item === 'string')) return items;
  return items.map((item) => (typeof item === 'object' ? item : (asText(item) ?? unknownFrom(item))));
}

function unifiedMap(map: ReadonlyMap<string, Value>): Value {
  const values = unified([...map.values()]);
  return new Map([...map.keys()].map((key, at) => [key, values[at] as Value]));
}
