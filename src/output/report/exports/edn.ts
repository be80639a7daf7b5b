import { getOrInsert } from '../../../base/get-or-insert.ts';
import { jsonText } from '../../../base/printable.ts';
import { EventKind, type Trace } from '../../../execution/simulator/trace/trace.ts';
import { detailAt, nameAt, stepsOf } from '../../../execution/simulator/trace/trace-steps.ts';
import type { TraceFile } from '../../../stored/trace/trace-reader.ts';

/**
 * Renders the calls as a Jepsen history for Knossos and Elle, with one operation map per line.
 *
 * A call is an `:invoke` and its reply is `:ok`. It is `:fail` if it was refused or no node could be reached, and
 * `:info` if it may have taken effect: after a timeout, or if only the last of several attempts was refused. A Jepsen
 * process has one call at a time and none after `:info`, so a client with concurrent calls becomes several processes.
 * `:node` is the client's name.
 */
export function* renderEdn({ trace, header }: TraceFile): Generator<string> {
  const { causeOf, endOf } = stepsOf(trace);
  const operations = new Map((header.operations ?? []).map((operation) => [operation.name, operation]));
  const processes = new Map<number, number>();
  const free = new Map<number, number[]>();
  let count = 0;
  let index = 0;
  const line = (type: string, call: number, time: number, answer: string | null, more = ''): string => {
    const asked = fieldsValue(detailAt(trace, call));
    const value = valueText(asked, answer, operations.get(nameAt(trace, call))?.hasValue ?? answer !== null);
    const node = jsonText(trace.nodes[trace.node[call] as number] ?? '');
    return `{:index ${index++}, :type ${type}, :process ${processes.get(call)}, :f ${keyword(nameAt(trace, call))}, :value ${value}, :time ${time}, :node ${node}${more}}\n`;
  };
  const release = (client: number, call: number): void => {
    getOrInsert(free, client, () => []).push(processes.get(call) as number);
  };
  for (let row = 0; row < trace.length; row += 1) {
    const kind = trace.kind[row];
    const time = trace.time[row] as number;
    const client = trace.node[row] as number;
    if (kind === EventKind.call) {
      processes.set(row, free.get(client)?.pop() ?? count++);
      yield line(':invoke', row, time, null);
      continue;
    }
    const call = causeOf[row] as number;
    if (call < 0 || endOf.get(call) !== row) continue;
    const answer = detailAt(trace, row);
    if (kind === EventKind.giveUp && answer === '') {
      yield line(':info', call, time, null, ', :error :timeout');
      continue;
    }
    if (kind === EventKind.giveUp) {
      yield line(':fail', call, time, null, ', :error :connection-refused');
      release(client, call);
      continue;
    }
    if (kind !== EventKind.reply) continue;
    const isRefused = answer === 'none' && operations.get(nameAt(trace, call))?.refuses === true;
    // A trace truncates long values, and different values may have the same prefix.
    if (answer.endsWith('…') || detailAt(trace, call).endsWith('…')) {
      yield line(':info', call, time, null, ', :error :value-cut');
      continue;
    }
    const wasTriedOnce = isRefused && header.sample === 1 && attemptsOf(trace, call, row) === 1;
    if (!isRefused) yield line(':ok', call, time, answer === '' ? null : literal(answer));
    else yield line(wasTriedOnce ? ':fail' : ':info', call, time, null, ', :error :refused');
    if (isRefused && !wasTriedOnce) continue;
    release(client, call);
  }
  for (const call of processes.keys()) if (!endOf.has(call)) yield line(':info', call, header.end, null, ', :error :open');
}

/** How often the client sent the call before the reply. Retries of an identical call by the same client count too. */
function attemptsOf(trace: Trace, call: number, reply: number): number {
  let count = 1;
  for (let row = call; row < reply; row += 1) {
    const isSame = trace.node[row] === trace.node[call] && trace.name[row] === trace.name[call] && trace.detail[row] === trace.detail[call];
    if (isSame && trace.kind[row] === EventKind.send) count += 1;
    else if (isSame && trace.kind[row] === EventKind.call) count -= 1;
  }
  return count;
}

/** The `:value` of an operation: its arguments, its result, or `[arguments result]` if it has both. */
function valueText(asked: string | null, answer: string | null, hasAnswers: boolean): string {
  if (!hasAnswers) return asked ?? 'nil';
  return asked === null ? (answer ?? 'nil') : `[${asked} ${answer ?? 'nil'}]`;
}

/** `CompareAndSet` → `:compare-and-set` */
function keyword(name: string): string {
  return `:${name
    .replaceAll(/(?<=[a-z0-9])(?=[A-Z])/g, '-')
    .replaceAll('_', '-')
    .toLowerCase()}`;
}

/** A call's fields as EDN: the value of a single field, a map for several, and null for none. */
function fieldsValue(fields: string): string | null {
  if (fields === '') return null;
  const parts = topLevel(fields).map((part) => /^([\w\u00a1-\uffff]+): (.*)$/s.exec(part));
  if (fields.endsWith('…') || !parts.every((part) => part !== null)) return jsonText(fields);
  const [only] = parts;
  if (parts.length === 1 && only) return literal(only[2] as string);
  return `{${parts.map((part) => `${keyword(part?.[1] as string)} ${literal(part?.[2] as string)}`).join(', ')}}`;
}

/**
 * Converts a formatted dsys value to EDN. Numbers, booleans, collections and records map to their EDN counterparts,
 * enum members become keywords, and anything else becomes a string. `none` is not `nil`, which Knossos treats as an
 * unknown value. JSON's string escapes are also valid in EDN.
 */
function literal(text: string): string {
  if (/^-?\d{1,18}(\.\d+)?(e[+-]?\d+)?$/.test(text) || text === 'true' || text === 'false') return text;
  if (text === 'none') return ':none';
  const member = /^(?!\d)[\w\u00a1-\uffff]+\.([\w\u00a1-\uffff]+)$/.exec(text)?.[1];
  if (member !== undefined) return `:${member}`;
  const [, name = '', open, inside = ''] = /^([\w\u00a1-\uffff]*)([[{(])(.*)[\]})]$/s.exec(text) ?? [];
  const parts = topLevel(inside);
  if (open === '[' && name === '') return `[${parts.map(literal).join(' ')}]`;
  if (open === '{' || (open === '(' && name !== '')) {
    const pairs = parts.map((part) => topLevel(part, ':'));
    if (pairs.length === 0 || pairs.some(({ length }) => length !== 2)) return `#{${parts.map(literal).join(' ')}}`;
    return `{${pairs.map(([key = '', value = '']) => `${open === '(' ? keyword(key) : literal(key)} ${literal(value)}`).join(', ')}}`;
  }
  return jsonText(isString.test(text) ? JSON.parse(text) : text);
}

const isString = /^"(?:[^"\\]|\\.)*"$/s;

/** Splits at commas, or at the first colon, outside brackets and strings. */
function topLevel(text: string, separator: ',' | ':' = ','): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"?|[()[\]{},:]/gs)) {
    if ('([{'.includes(token)) depth += 1;
    else if (')]}'.includes(token)) depth -= 1;
    else if (token === separator && depth === 0 && (separator === ',' || parts.length === 0)) {
      parts.push(text.slice(from, index).trim());
      from = index + 1;
    }
  }
  const last = text.slice(from).trim();
  return last === '' && parts.length === 0 ? [] : [...parts, last];
}
