import { parse } from 'lossless-json';
import { asClause } from '../../base/json-mistake.ts';
import { JsonError, jsonObjects } from '../../base/json-objects.ts';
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

/** Text that the built-in parser could misread: a number that it would round or respell, or a key that it treats specially. */
const needsCare = /\d[.eE]|\d{16}|-0|__proto__|\\u/;

/** The built-in parser is several times faster. Returns undefined if the text needs the exact one, which also words the errors. */
function parsedQuickly(text: string): Datum | undefined {
  if (needsCare.test(text)) return undefined;
  let keys = 0;
  const convert = (value: unknown): Datum => {
    if (typeof value === 'number') return new NumberText(String(value));
    if (Array.isArray(value)) return value.map(convert);
    if (value === null || typeof value !== 'object') return value as Datum;
    const pairs = Object.keys(value).map((key) => [key, convert((value as Record<string, unknown>)[key])] as const);
    keys += pairs.length;
    return new Entries(pairs);
  };
  try {
    const datum = convert(JSON.parse(text));
    // The built-in parser drops duplicate keys silently.
    return keys === (text.match(/"\s*:/g)?.length ?? 0) ? datum : undefined;
  } catch {
    return undefined;
  }
}

function parsed(text: string): Datum {
  const quick = parsedQuickly(text);
  if (quick !== undefined) return quick;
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
