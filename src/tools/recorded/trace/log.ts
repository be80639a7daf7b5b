import { once } from '../../../base/once.ts';
import { RecordingError } from '../calls.ts';
import { type Datum, datumText, Entries, isSameName, NumberText, nameOf } from '../datum.ts';
import { logRecords } from './log-records.ts';

const events = ['start', 'crash', 'recover', 'receive', 'send', 'timeout', 'call', 'reply'] as const;
const known = ['node', 'event', 'message', 'from', 'to', 'fields', 'timer', 'op', 'id', 'args', 'result', 'state', 'random', 'now'];

/** One line of a log. Missing entries are empty, null or undefined. */
export interface LogLine {
  readonly file: string;
  readonly line: number;
  readonly node: string;
  readonly event: (typeof events)[number];
  readonly message: string;
  /** The node that a message came from or goes to. */
  readonly peer: string;
  readonly fields: Entries;
  readonly timer: string;
  readonly operation: string;
  readonly id: string;
  readonly result: Datum | undefined;
  readonly state: Entries | null;
  readonly random: readonly number[] | null;
  /** ns. */
  readonly now: number | null;
  readonly monotonic: number | null;
  /** The node that made a call. */
  readonly client: string;
  /** The entries that aren't part of the step. */
  readonly others: Entries['pairs'];
}

const nothing = new Entries([]);

/** The keys of a step in any notation, such as that of a Python dict or a Go map. */
const stepKeys = [/\bnode[\\"']*\s*[:=]/i, new RegExp(`\\bevent[\\\\"']*\\s*[:=]>?[\\s\\\\"']*(${events.join('|')})\\b`, 'i')];

/** The steps of a log. `onSkipped` gets the number of each line that is other output of the application. */
export function readLog(file: string, text: string, onSkipped?: (line: number) => void): readonly LogLine[] {
  const rows = once(() => text.split('\n'));
  return logRecords(text).flatMap(({ datum, line }) => {
    if (datum && isStep(datum)) return [lineOf(file, datum, line)];
    if (stepKeys.every((key) => key.test(rows()[line - 1] ?? '')))
      throw new RecordingError("this line looks like a step, but dsys can't read its format; log each step as a JSON object", line);
    onSkipped?.(line);
    return [];
  });
}

/** A record that is only partly a step counts as one, so that its mistake is reported. Loggers may add `node` to all their messages. */
function isStep(record: Entries): boolean {
  const has = (name: string): boolean => record.get(name) !== undefined;
  const event = nameOf(record.get('event'));
  const hasState = record.get('state') instanceof Entries;
  if (!has('node')) return events.some((each) => isSameName(event, each)) || (hasState && ['from', 'timer', 'op'].some(has));
  const isMessage = ['level', 'msg', 'message'].some(has) && !['fields', 'timer', 'args'].some(has);
  return event !== undefined || !isMessage || hasState;
}

function lineOf(file: string, entry: Entries, line: number): LogLine {
  const fail = (message: string): never => {
    throw new RecordingError(message, line);
  };
  const text = (name: string, isNeeded: boolean): string => {
    const datum = entry.get(name);
    const found = datum instanceof NumberText ? datum.text : nameOf(datum);
    if (found !== undefined || !isNeeded) return found ?? '';
    return fail(
      datum === undefined || datum === null
        ? `the line has no \`${name}\``
        : `\`${name}\` must be a string or a number, not \`${datumText(datum)}\``,
    );
  };
  const entries = (name: string): Entries | null => {
    const datum = entry.get(name) ?? null;
    return datum === null || datum instanceof Entries ? datum : fail(`\`${name}\` must be an object, not \`${datumText(datum)}\``);
  };
  const number = (datum: Datum, name: string): number =>
    datum instanceof NumberText && Number.isFinite(Number(datum.text))
      ? Number(datum.text)
      : fail(`\`${name}\` must be numeric, not \`${datumText(datum)}\``);
  const draw = (datum: Datum): number => {
    const value = number(datum, 'random');
    return value >= 0 ? value : fail(`\`random\` must have numbers from 0 to 1, not ${value}`);
  };
  const other = entry.pairs.find(([key]) => !known.includes(nameOf(key) ?? '') && isNear(nameOf(key) ?? ''));
  if (other) fail(`unknown entry \`${datumText(other[0])}\`; a line has ${known.join(', ')}`);
  const twin = entry.pairs.find(([key]) => !known.includes(nameOf(key) ?? '') && isShadowed(nameOf(key) ?? '', entry));
  if (twin) fail(`the line has \`${nameOf(twin[0])}\` twice, in different spellings`);
  if (entry.pairs.filter(([key]) => isSameName(nameOf(key), 'state')).length > 1) fail('the line has `state` twice');
  const written = text('event', true);
  const event =
    events.find((each) => each === written.toLowerCase()) ?? fail(`unknown event \`${written}\`; there are ${events.join(', ')}`);
  const isMessage = event === 'receive' || event === 'send';
  const isCall = event === 'call' || event === 'reply';
  const random = entry.get('random') ?? null;
  const now = entry.get('now') ?? null;
  const monotonic = entry.get('monotonic');
  const isRead = (name = ''): boolean =>
    name === 'fields' ? isMessage : name === 'args' ? isCall : name === 'monotonic' || known.includes(name);
  return {
    file,
    line,
    node: text('node', true),
    event,
    message: text('message', isMessage),
    peer: isMessage ? text(event === 'receive' ? 'from' : 'to', true) : '',
    fields: entries(isCall ? 'args' : 'fields') ?? nothing,
    timer: text('timer', event === 'timeout'),
    operation: text('op', event === 'call'),
    id: text('id', isCall),
    result: entry.get('result'),
    state: entries('state'),
    random: random === null ? null : (Array.isArray(random) ? random : [random]).map(draw),
    now: now === null ? null : number(now, 'now'),
    monotonic: monotonic instanceof NumberText ? number(monotonic, 'monotonic') : null,
    client: event === 'call' ? (nameOf(entry.get('from')) ?? '') : '',
    others: entry.pairs.filter(([key]) => !isRead(nameOf(key)?.toLowerCase())),
  };
}

function isShadowed(name: string, entry: Entries): boolean {
  const lower = name.toLowerCase();
  return known.includes(lower) && entry.pairs.some(([key]) => key === lower);
}

/** Whether a key looks like a misspelling of a known one. Ignoring it would silently weaken the check. */
function isNear(name: string): boolean {
  const lower = name.toLowerCase();
  return known.some((each) => `${each}s` === lower || each === `${lower}s`);
}
