import type { RecordedCall } from './calls.ts';
import { readJepsenHistory, readJepsenLog } from './jepsen.ts';
import { readJsonCalls } from './json-calls.ts';

/** The calls in a file, whose format is seen from its first character. */
export function readCalls(text: string): readonly RecordedCall[] {
  // The first line that isn't blank or an EDN comment.
  const first = /(?<![^\n])[ \t\r\f\v\u00a0\ufeff,]*(?=[^\s,;])/.exec(text);
  const start = first ? first.index + first[0].length : text.length;
  if (/^(\[\s*)?\{\s*"/.test(text.slice(start, start + 1_000))) return readJsonCalls(text);
  if (/^[{[(#]/.test(text.slice(start))) return readJepsenHistory(text);
  return readJepsenLog(text);
}
