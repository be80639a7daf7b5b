/** Finds the steps in a log that an application shares with its other output. */

import { RecordingError } from '../calls.ts';
import { type Datum, Entries, nameOf } from '../datum.ts';
import { jsonRecords, jsonValue } from '../json.ts';
import { stateIn, withNestedKeys } from './dotted-keys.ts';

export interface LogRecord {
  /** Null for a line of plain text. */
  readonly datum: Entries | null;
  readonly line: number;
}

/** A key that shows that a line is meant as a step, also inside a quoted message. */
const stepKey = /"(event|node)\\?"\s*:/i;
const eventPair = /(^|\s)event=/i;
const nodePair = /(^|\s)node=/i;
/** Logback and Log4j write their context as `{a=1, b=2}` or `[a=1, b=2]`. */
const context = /(?:^|\s)[{[]([^{}[\]]*)[}\]]/g;
const keyAndValue = /(?:^|\s)([^\s="]+)=("(?:[^"\\]|\\.){0,100000}"|\S*)/g;

/** The records of a log. A file that is all JSON may spread an object over several lines. In any other file, each line stands alone. */
export function logRecords(text: string): readonly LogRecord[] {
  let records: readonly LogRecord[];
  try {
    records = [...jsonRecords(text)];
  } catch (error) {
    if (!(error instanceof RecordingError) || /^\s*(\[\s*\{|\{\s*\n)/.test(text)) throw error;
    records = text.split('\n').flatMap((row, at) => (row.trim() === '' ? [] : recordsIn(row, at + 1)));
  }
  return records.flatMap(unwrapped).map(({ datum, line }) => ({ datum: datum && withNestedKeys(datum), line }));
}

/** Loggers put a step into their message or into an object such as `mdc`, and Docker puts each line into `log`. */
function unwrapped(record: LogRecord): readonly LogRecord[] {
  const { datum, line } = record;
  if (!datum || nameOf(datum.get('event')) !== undefined) return [record];
  for (const [key, value] of datum.pairs) {
    const inner = recordsUnder(nameOf(key) ?? '', value, line).flatMap(unwrapped);
    if (inner.some((each) => each.datum)) return inner.map((each) => withState(each, datum.pairs));
  }
  return [record];
}

function recordsUnder(key: string, value: Datum, line: number): readonly LogRecord[] {
  if (value instanceof Entries) return value.get('node') !== undefined && nameOf(value.get('event')) ? [{ datum: value, line }] : [];
  if (typeof value !== 'string') return [];
  const isStep = (): boolean => stepKey.test(value) || (eventPair.test(value) && nodePair.test(value));
  return key === 'log' || (/^(msg|message)$/i.test(key) && isStep()) ? recordsIn(value, line) : [];
}

/** Adds the state that the logger wrote next to a step. */
function withState({ datum, line }: LogRecord, outside: Entries['pairs']): LogRecord {
  const state = stateIn(outside);
  return { datum: datum && state.length > 0 ? new Entries([...datum.pairs, ...state]) : datum, line };
}

/** A line holds JSON after any prefix, or `key=value` pairs. A damaged step is an error, because skipping it could hide a difference. */
function recordsIn(row: string, line: number): readonly LogRecord[] {
  if (row.includes('\0')) throw new RecordingError('this line is damaged, so a step may be missing; repair it or remove it', line);
  const start = row.search(/\{\s*"/);
  const event = row.search(eventPair);
  const lacksEvent = event < 0 && nodePair.test(row) && /\sstate\.[^\s=]+=/i.test(row) && !stepKey.test(row);
  if (lacksEvent || (event >= 0 && (start < 0 || event < start || !stepKey.test(row)))) {
    const appended = start > 0 ? jsonValue(row.slice(start)) : undefined;
    const isSeparate = appended instanceof Entries && row[start - 1] !== '=';
    return [withState({ datum: new Entries(pairsIn(row)), line }, isSeparate ? appended.pairs : [])];
  }
  if (!stepKey.test(row) && !/^\s*\{("|$)/.test(row)) return [{ datum: null, line }];
  const message = start < 0 ? pairsIn(row).find(([key]) => key === 'msg')?.[1] : undefined;
  if (message instanceof Entries) return [withState({ datum: message, line }, pairsIn(row))];
  const end = row.lastIndexOf('}') + 1;
  const hasSuffix = end > 0 && !/["{]/.test(row.slice(end));
  const json = row.slice(Math.max(0, start), hasSuffix ? end : undefined);
  const around = `${row.slice(0, Math.max(0, start))} ${hasSuffix ? row.slice(end) : ''}`;
  const outside = pairsIn(around.replace(context, (_, pairs: string) => ` ${pairs.replaceAll(', ', ' ')} `));
  try {
    return [...jsonRecords(json)].map(({ datum }) => withState({ datum, line }, outside));
  } catch (error) {
    throw error instanceof RecordingError ? new RecordingError(error.message, line) : error;
  }
}

/** The pairs of logfmt, which Go's `slog` and logrus write by default. Values are read as JSON where possible. */
function pairsIn(row: string): (readonly [key: string, value: Datum])[] {
  return [...row.matchAll(keyAndValue)].map(([, key = '', written = '']) => {
    const value = written === '<nil>' ? null : jsonValue(written);
    if (value === undefined) return [key, written];
    return [key, typeof value === 'string' && /^[[{]/.test(value) ? (jsonValue(value) ?? value) : value];
  });
}
