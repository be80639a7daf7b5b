import { type RecordedCall, RecordingError } from './calls.ts';
import { type Datum, datumText, Entries, fullText, isList, NumberText, nameOf, Word } from './datum.ts';
import { EdnReader } from './edn.ts';
import { jsonRecords } from './json.ts';

type Kind = 'invoke' | 'ok' | 'fail' | 'info';

interface Event {
  readonly process: string;
  /** Jepsen numbers its clients. A process with a name may be a client too, or may only log `:info` about faults. */
  readonly hasName: boolean;
  readonly kind: Kind;
  readonly operation: string;
  readonly value: Datum | undefined;
  /** Further entries, such as `:key`. */
  readonly named: ReadonlyMap<string, Datum> | undefined;
  /** Whether the event has an `:error`. */
  readonly hasError: boolean;
  readonly line: number;
}

const kinds: ReadonlySet<string> = new Set(['invoke', 'ok', 'fail', 'info'] satisfies Kind[]);
const known = new Set(['process', 'type', 'f', 'value', 'time', 'index', 'error', 'link', 'exception', 'final?', 'start', 'end']);

/** Reads a Jepsen history in EDN: a sequence of maps, optionally wrapped in vectors. */
export function readJepsenHistory(text: string): readonly RecordedCall[] {
  const reader = new EdnReader(text);
  const events: Event[] = [];
  let [isWrapped, isEmpty] = [false, true];
  for (;;) {
    if (isWrapped ? reader.leave() : reader.enter()) {
      isWrapped = !isWrapped;
      continue;
    }
    const form = reader.next();
    if (!form) break;
    isEmpty = false;
    const event = eventOf(form.datum, form.line);
    if (event) events.push(event);
  }
  if (isEmpty) throw new RecordingError('the history is empty');
  return callsOf(events);
}

/** Reads the same events as JSON objects, one a line or in an array. */
export function readJepsenJson(text: string): readonly RecordedCall[] {
  const events: Event[] = [];
  for (const { datum, line } of jsonRecords(text)) {
    const event = eventOf(datum, line);
    if (event) events.push(event);
  }
  return callsOf(events);
}

const noLineEnd = 'the last line is unterminated; if the log is not cut off, add a newline';

/** Reads the operations from a Jepsen log, such as `INFO  jepsen.util - 0 :invoke :read nil`. Other lines are ignored. */
export function readJepsenLog(text: string): readonly RecordedCall[] {
  const events: Event[] = [];
  const rows = text.split('\n');
  if (text.endsWith('\0'))
    throw new RecordingError('the log ends in zeros, so calls may be missing; remove this line to judge the rest', rows.length);
  // A last line that stops before the name of its operation wouldn't be recognized below.
  if (/(\s-\s*\d*|[\d"]\s+:[a-z]*)\s*$/.test(rows.at(-1) ?? '')) throw new RecordingError(noLineEnd, rows.length);
  for (const [at, row] of rows.entries()) {
    const [, process, kind, rest] = /(?:^|[\s:-])(\d+|:[\w-]+|"[^"]*")\s+:(invoke|ok|fail|info)\s+(:.*)$/.exec(row) ?? [];
    // A damaged answer must not turn into a call that was never answered, which any result would explain.
    if (row.includes('\0') || (process === undefined && /\bjepsen\.(util|print)\b[\s:-]+\d+(\s+:|\s*$)/.test(row))) {
      throw new RecordingError(
        'this line is damaged, so a call or an answer may be missing; repair it, or remove it to judge the rest',
        at + 1,
      );
    }
    if (process === undefined || kind === undefined || rest === undefined || isNemesis(process)) continue;
    // A truncated value can look like a complete one.
    if (at === rows.length - 1) throw new RecordingError(noLineEnd, at + 1);
    const reader = new EdnReader(rest, at + 1);
    const operation = nameOf(reader.next()?.datum) as string;
    const value = reader.next()?.datum;
    // Jepsen writes the error as any text, which need not be EDN.
    const hasError = !reader.isAtEnd();
    const hasName = !/^\d/.test(process);
    events.push({ process, hasName, kind: kind as Kind, operation, value, named: undefined, hasError, line: at + 1 });
  }
  if (events.length > 0) return callsOf(events);
  throw new RecordingError(
    'no calls found; a recording has lines such as {"client": "c1", "op": "Read", …}, or is a Jepsen history or log',
  );
}

function eventOf(datum: Datum, line: number): Event | null {
  if (!(datum instanceof Entries))
    throw new RecordingError(`expected a map such as {:process 0, :type :invoke, …}, not \`${datumText(datum)}\``, line);
  const process = datum.get('process');
  const hasName = process instanceof Word || typeof process === 'string';
  const value = datum.get('value');
  // Histories of transactions may leave out the process and the name of the operation.
  const isTransaction = isList(value) && value.every(isList);
  const client = hasName || process instanceof NumberText ? fullText(process) : isTransaction ? '' : undefined;
  if (client === undefined) throw new RecordingError('the operation has no `:process`', line);
  if (isNemesis(client)) return null;
  const kind = nameOf(datum.get('type'));
  const operation = nameOf(datum.get('f')) ?? (isTransaction ? 'txn' : undefined);
  if (kind === undefined || !kinds.has(kind)) throw new RecordingError('`:type` must be :invoke, :ok, :fail or :info', line);
  if (operation === undefined) throw new RecordingError('the operation has no name, `:f`', line);
  const others = datum.pairs.filter(([key]) => !known.has(nameOf(key) ?? ''));
  const named = others.length === 0 ? undefined : new Map(others.map(([key, entry]) => [nameOf(key) ?? '', entry]));
  const hasError = kind === 'fail' && (datum.get('error') ?? null) !== null;
  return { process: client, hasName, kind: kind as Kind, operation, value, named, hasError, line };
}

const isNemesis = (process: string): boolean => process.includes('nemesis');

/** Pairs each completion with its invocation. Events are in chronological order. */
function callsOf(events: readonly Event[]): readonly RecordedCall[] {
  const open = new Map<string, number>();
  const calls: RecordedCall[] = [];
  for (const [at, event] of events.entries()) {
    const { process, kind, line } = event;
    const index = open.get(process);
    const call = index === undefined ? undefined : calls[index];
    if (kind === 'invoke') {
      if (call && process === '') throw new RecordingError('calls overlap here, so each needs a `:process`', line);
      if (call) throw new RecordingError(`process ${process} starts a call while its call in line ${call.line} is still open`, line);
      open.set(process, calls.length);
      calls.push(started(event, at));
      continue;
    }
    if (!call && kind === 'info' && event.hasName) continue;
    if (!call || index === undefined) throw new RecordingError(`process ${process} gets an answer without a call`, line);
    if (call.operation !== event.operation) {
      throw new RecordingError(
        `process ${process} called \`${call.operation}\` in line ${call.line}, but \`${event.operation}\` is answered`,
        line,
      );
    }
    open.delete(process);
    if (kind === 'info') continue;
    const outcome = kind === 'ok' ? 'answered' : event.hasError ? 'failed' : 'declined';
    calls[index] = { ...call, end: at, outcome, answer: event.value, answerLine: line };
  }
  return calls;
}

function started({ process, operation, value, named, line }: Event, at: number): RecordedCall {
  return {
    client: process,
    operation,
    given: value,
    form: 'jepsen',
    named,
    start: at,
    end: null,
    outcome: 'open',
    answer: undefined,
    line,
  };
}
