import type { RecordedCall } from './calls.ts';
import { readJepsenHistory, readJepsenJson, readJepsenLog } from './jepsen.ts';
import { jsonRecords } from './json.ts';
import { readJsonCalls } from './json-calls.ts';

/** Reads the calls in a file, detecting the format from its first characters. */
export function readCalls(text: string): readonly RecordedCall[] {
  // The first line that isn't blank or an EDN comment.
  const first = /(?<![^\n])[ \t\r\f\v\u00a0\ufeff,]*(?=[^\s,;])/.exec(text);
  const start = first ? first.index + first[0].length : text.length;
  if (/^(\[\s*)?\{\s*"/.test(text.slice(start, start + 1_000))) return hasJepsenEvents(text) ? readJepsenJson(text) : readJsonCalls(text);
  if (/^[{[(#]/.test(text.slice(start))) return readJepsenHistory(text);
  // The reader of JSON names the line that is in the way, such as a comment.
  if (/^[ \t]*(\[\s*)?\{\s*"/m.test(text) && !/\s:invoke\s/.test(text)) return readJsonCalls(text);
  return readJepsenLog(text);
}

function hasJepsenEvents(json: string): boolean {
  const [first] = jsonRecords(json);
  return first !== undefined && first.datum.get('op') === undefined && first.datum.get('type') !== undefined;
}
