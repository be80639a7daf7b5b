import { parse } from 'lossless-json';
import { asClause } from '../base/json-mistake.ts';
import { JsonError, jsonObjects } from '../base/json-objects.ts';
import { RecordingError } from './calls.ts';
import { type Datum, Entries, NumberText } from './datum.ts';

/** The objects of a text, one after the other, as loggers write them, or in an array; with the lines where they begin. */
export function* jsonRecords(text: string): Generator<{ readonly datum: Entries; readonly line: number }> {
  try {
    for (const { start, end, line } of jsonObjects(text)) yield { datum: objectOf(text.slice(start, end), line), line };
  } catch (error) {
    throw error instanceof JsonError ? new RecordingError(error.message, error.line) : error;
  }
}

/** The value that a text holds as JSON; undefined if it isn't JSON. */
export function jsonValue(text: string): Datum | undefined {
  try {
    return parsed(text);
  } catch {
    return undefined;
  }
}

function objectOf(text: string, line: number): Entries {
  try {
    return parsed(text) as Entries;
  } catch (error) {
    throw new RecordingError(`this isn't JSON: ${asClause((error as Error).message)}`, line);
  }
}

function parsed(text: string): Datum {
  return datumOf(parse(text, null, { parseNumber: (number) => new NumberText(number) }));
}

function datumOf(value: unknown): Datum {
  if (Array.isArray(value)) return value.map(datumOf);
  if (value === null || typeof value !== 'object') return value as Datum;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === NumberText.prototype) return value as NumberText;
  // The parser assigns this key like any other, which replaces the prototype and loses the entry.
  if (prototype !== Object.prototype) throw new Error("a key can't be named `__proto__`");
  return new Entries(Object.entries(value).map(([key, item]) => [key, datumOf(item)] as const));
}
