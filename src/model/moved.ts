import { isSpan, type Span } from '../base/source.ts';

/** Of code that is a moved copy: what it was copied from, and how far behind that it stands. */
export interface Origin<T> {
  readonly original: T;
  readonly by: number;
}

const origins = new WeakMap<object, Origin<object>>();

/** Undefined for code that is no moved copy. What doesn't depend on places is the same for a copy and its original. */
export function originOf<T extends object>(code: T): Origin<T> | undefined {
  return origins.get(code) as Origin<T> | undefined;
}

/** A span so many characters further on. What the language gives stands in no file, and stays. */
export function movedSpan(span: Span, by: number): Span {
  return span.uri === '' ? span : { uri: span.uri, start: span.start + by, end: span.end + by };
}

type Fields = Record<string | number, unknown>;

/** An object with places inside: under which keys it has parts with places, and their numbers. */
interface Holder {
  readonly object: object;
  readonly keys: readonly (string | number)[];
  readonly parts: readonly number[];
}

/**
 * Plain data of one file, ready to be copied to other places in it. It is gone over once. A copy shares with it what has no
 * places, and what is one object in it is one in the copy.
 */
export class Movable<T extends object> {
  /** Each behind all of its parts. */
  private readonly steps: (Span | Holder)[] = [];

  constructor(private readonly original: T) {
    this.add(original, new Map());
  }

  /** The data as it would be so many characters further on. */
  moved(by: number): T {
    const copies: object[] = [];
    for (const step of this.steps) copies.push('object' in step ? copyOf(step, copies) : movedSpan(step, by));
    const copy = copies.at(-1) as T | undefined;
    if (copy === undefined) return this.original;
    origins.set(copy, { original: this.original, by });
    return copy;
  }

  /** The number of the step that copies an object; -1 where it has no places. */
  private add(object: object, numbers: Map<object, number>): number {
    let number = numbers.get(object);
    if (number !== undefined) return number;
    const step = isSpan(object) ? object : this.holder(object, numbers);
    number = step === null ? -1 : this.steps.push(step) - 1;
    numbers.set(object, number);
    return number;
  }

  private holder(object: object, numbers: Map<object, number>): Holder | null {
    const keys: (string | number)[] = [];
    const parts: number[] = [];
    for (const key of Array.isArray(object) ? object.keys() : Object.keys(object)) {
      const value = (object as Fields)[key];
      const part = typeof value === 'object' && value !== null ? this.add(value, numbers) : -1;
      if (part < 0) continue;
      keys.push(key);
      parts.push(part);
    }
    return keys.length === 0 ? null : { object, keys, parts };
  }
}

function copyOf({ object, keys, parts }: Holder, copies: readonly object[]): object {
  const copy = (Array.isArray(object) ? object.slice() : { ...object }) as Fields;
  for (let i = 0; i < keys.length; i++) copy[keys[i] as string | number] = copies[parts[i] as number];
  return copy;
}
