import type { Span } from '../../base/source.ts';
import type { Type } from '../../language/model/types.ts';
import { fail } from './failure.ts';
import { type Measure, measureOf } from './measure.ts';
import type { CoreOperations, TypeOperations } from './operations.ts';

/** The type of the value inside a `Data`, with that type's operations in the program that created the value. */
export interface CarriedType {
  /** Identifies the type uniquely across all programs of a run. */
  readonly text: string;
  /** The name shown to users. */
  readonly name: string;
  readonly type: Type;
  readonly operations: TypeOperations;
}

/** The maximum length of a canonical text that a record, a `Signed` or a `Data` caches. */
export const maxCachedTextLength: number = 256;

/**
 * A value tagged with its type. It is immutable, because its content is marked as shared when it is wrapped. Other
 * programs can compare, format and measure it without knowing the type.
 */
export class Data {
  measure: Measure | null = null;
  private text: string | null = null;

  constructor(
    readonly carried: CarriedType,
    readonly value: unknown,
  ) {}

  canonical(): string {
    if (this.text !== null) return this.text;
    const text = `[${JSON.stringify(this.carried.text)},${this.carried.operations.canonical(this.value)}]`;
    if (text.length <= maxCachedTextLength) this.text = text;
    return text;
  }
}

/** A total order that is consistent with equality: first by type, then by value. */
function compare(a: Data, b: Data): number {
  if (a === b) return 0;
  const [left, right] = [a.carried.text, b.carried.text];
  if (left !== right) return left < right ? -1 : 1;
  return a.carried.operations.compare(a.value, b.value);
}

function equals(a: Data, b: Data): boolean {
  if (a === b) return true;
  if (a.carried.text !== b.carried.text) return false;
  if (a.carried.operations === b.carried.operations) return a.carried.operations.equals(a.value, b.value);
  // The values come from two programs, which may represent node sets differently.
  return a.canonical() === b.canonical();
}

export const dataOperations: CoreOperations = {
  equals: (a, b) => equals(a as Data, b as Data),
  compare: (a, b) => compare(a as Data, b as Data),
  key: (value) => (value as Data).canonical(),
  canonical: (value) => (value as Data).canonical(),
  write(value, out) {
    out.takeParts();
    (value as Data).carried.operations.write((value as Data).value, out);
  },
  size: (value) => measureOf(value as Data, (value as Data).carried.operations).sizeOf((value as Data).value),
  addCargo: (value, cargo) => measureOf(value as Data, (value as Data).carried.operations).addCargoOf((value as Data).value, cargo),
};

/** Unwraps a `Data` value. It is a run-time error if the content has another type. */
export function carriedValue(data: Data, wanted: CarriedType, span: Span): unknown {
  if (data.carried.text === wanted.text) return data.value;
  return fail(`this Data carries a value of type ${data.carried.name}, not ${wanted.name}`, span);
}

export function carries(data: Data, wanted: CarriedType): boolean {
  return data.carried.text === wanted.text;
}
