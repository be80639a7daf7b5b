/* The values of Terraform's expressions. An operation that dsys can't reproduce exactly gives `Unknown`. */

export type Value = null | boolean | number | string | readonly Value[] | ValueSet | ValueMap | LazyObject | Unknown;

/** A map or an object. */
export type ValueMap = ReadonlyMap<string, Value>;

export class Unknown {
  constructor(
    /** What it depends on, as a noun phrase that holds no value of the input. */
    readonly cause: string,
    readonly details: {
      /** Set if it is an attribute of the resource with this address. */
      readonly resource?: string;
      /** How to supply it, if not with a plan. */
      readonly next?: string;
    } = {},
  ) {}
}

export class ValueSet {
  /** Sorted, and without repetitions. */
  constructor(readonly items: readonly (string | number)[]) {}
}

/** A resource, a module or a namespace such as `var`. Its attributes are evaluated on demand, because modules may refer to each other. */
export class LazyObject {
  constructor(readonly attribute: (name: string) => Value) {}
}

/** Thrown only where Terraform certainly fails too, because `try` and `can` turn it into a value. */
export class EvaluationFailure extends Error {}

export const unsupported: Unknown = new Unknown("an expression that dsys can't evaluate");

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

export function isMap(value: Value | undefined): value is ValueMap {
  return value instanceof Map;
}

export function itemsOf(value: Value | undefined): readonly Value[] | undefined {
  if (value instanceof ValueSet) return value.items;
  return isList(value) ? value : undefined;
}

/** The keys and values of a collection, in Terraform's order. */
export function entriesOf(value: Value | undefined): readonly (readonly [string | number, Value])[] | undefined {
  if (isMap(value)) return [...value].sort(([a], [b]) => inOrder(a, b));
  if (value instanceof ValueSet) return value.items.map((item) => [item, item]);
  return isList(value) ? [...value.entries()] : undefined;
}

export function inOrder(a: string | number, b: string | number): number {
  return Number(a > b) - Number(a < b);
}

/** The first part of a value that isn't known. */
export function unknownIn(value: Value | undefined): Unknown | undefined {
  if (value instanceof Unknown) return value;
  if (value instanceof LazyObject) return unsupported;
  for (const item of isMap(value) ? value.values() : (itemsOf(value) ?? [])) {
    const unknown = unknownIn(item);
    if (unknown) return unknown;
  }
  return undefined;
}

/** The result of an operation that can't be done on these operands. */
export function unknownFrom(...operands: readonly (Value | undefined)[]): Unknown {
  const { cause, details } = operands.map(unknownIn).find(Boolean) ?? unsupported;
  return new Unknown(cause, details.next === undefined ? {} : { next: details.next });
}

/** Terraform's numbers are more precise than JavaScript's, so a long one has other digits. */
export function asText(value: Value | undefined): string | undefined {
  if (typeof value === 'number') return /^-?[\d.]{1,15}$/.test(`${value}`) ? `${value}` : undefined;
  return typeof value === 'string' || typeof value === 'boolean' ? `${value}` : undefined;
}

export function asNumber(value: Value | undefined): number | undefined {
  if (typeof value === 'string') return /^-?\d+(\.\d+)?$/.test(value) ? Number(value) : undefined;
  return typeof value === 'number' ? value : undefined;
}

export function asBool(value: Value | undefined): boolean | undefined {
  if (value === 'true' || value === 'false') return value === 'true';
  return typeof value === 'boolean' ? value : undefined;
}

export function setOf(items: readonly Value[]): Value {
  const isUniform = ['string', 'number'].some((type) => items.every((item) => typeof item === type));
  return isUniform ? new ValueSet([...new Set(items as readonly (string | number)[])].sort(inOrder)) : unknownFrom(items);
}

/** Collections are never known to be equal, because that also depends on types that dsys doesn't track, such as list and tuple. */
export function areEqual(a: Value, b: Value): boolean | Unknown {
  if (a instanceof Unknown || b instanceof Unknown) return unknownFrom(a, b);
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [first, second] = [entriesOf(a), entriesOf(b)];
  return first && second && first.length !== second.length ? false : unknownFrom(a, b);
}
