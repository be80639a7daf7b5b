import { counted, enumerated, listed } from '../../base/units.ts';
import { type RecordedCall, RecordingError } from './calls.ts';
import { type Datum, datumText, type Entries, fullText, isSameName, NumberText, nameOf } from './datum.ts';
import { jsonRecords } from './json.ts';
import type { Judgement } from './judgement.ts';
import { Timestamps } from './timestamps.ts';

/** What programs write for the error of a successful call, such as Go's `fmt.Sprint(err)`. */
const noError = /^(<nil>|nil|null|none|\{\}|\[\])$/i;
const known = ['client', 'op', 'args', 'start', 'end', 'result'];

/**
 * Reads one JSON object per call, as JSON Lines or in an array. Unknown keys are ignored, and the result names them.
 * `{"client": "c1", "op": "Read", "args": {}, "start": 1.0, "end": 1.02, "result": 3}`
 */
export function readJsonCalls(text: string): readonly RecordedCall[] {
  const moments = new Timestamps();
  const read = [...jsonRecords(text)].map(({ datum, line }) => callOf(datum, line, moments));
  if (moments.isMixed) throw new RecordingError("some times are dates and others are numbers, so they can't be ordered");
  const calls = read.map((call) => call());
  if (calls.length > 1 && calls.every(({ end, hasError }) => end === null && !hasError)) {
    throw new RecordingError('no call has an `end`, so no call is known to have completed');
  }
  return calls;
}

/** Returns a function that builds the call, because the ranks of its times are known only after all calls have been read. */
function callOf(record: Entries, line: number, moments: Timestamps): () => RecordedCall {
  const [client, operation, start, end] = ['client', 'op', 'start', 'end'].map((name) => record.get(name));
  if (client === undefined || client === null) throw new RecordingError('the call has no `client`', line);
  const name = nameOf(operation);
  if (name === undefined)
    throw new RecordingError(`the call has no \`op\`, the name of an operation; a call has ${known.join(', ')}`, line);
  const from = timeOf(start, 'start', line);
  const to = end === undefined || end === null ? null : timeOf(end, 'end', line);
  // Without a time, the answer would count as unknown.
  if (to === null && (record.get('result') ?? null) !== null) throw new RecordingError('the call has a `result`, but no `end` time', line);
  const error = record.get('error');
  const isError =
    error instanceof NumberText ? Number(error.text) !== 0 : Boolean(error) && !noError.test(nameOf(error) ?? fullText(error ?? null));
  const hasError = isError && to !== null;
  const isOpen = to === null || (hasError && record.get('result') === undefined);
  const isRead = (key: string): boolean => [...known, 'error'].some((each) => isSameName(key, each));
  const ignored = new Map(record.pairs.map(([key, value]) => [nameOf(key) ?? '', value] as const).filter(([key]) => !isRead(key)));
  const [called, answered] = [moments.add(from), to === null ? null : moments.add(to)];
  return () => {
    const first = moments.rank(called);
    const last = answered === null ? null : moments.rank(answered);
    if (last !== null && last < first) throw new RecordingError(`the call ends at ${to}, before it starts at ${from}`, line);
    return {
      client: client instanceof NumberText ? client.text : (nameOf(client) ?? fullText(client)),
      operation: name,
      given: record.get('args'),
      form: 'json',
      start: first,
      end: isOpen ? null : last,
      hasMixedUnits: Number(from) > 1e9 && Number(to) > 999 * Number(from),
      hasError,
      error,
      ignored,
      outcome: isOpen ? 'open' : 'answered',
      answer: record.get('result'),
      line,
      when: `from ${from} to ${to ?? 'never'}`,
    };
  };
}

function timeOf(datum: Datum | undefined, name: string, line: number): string {
  const text = datum instanceof NumberText ? datum.text : nameOf(datum);
  if (text !== undefined && Timestamps.isTime(text)) return text;
  if (datum === undefined || datum === null) throw new RecordingError(`the call has no \`${name}\` time`, line);
  throw new RecordingError(`\`${name}\` must be a number or a date such as 2026-01-31T12:00:00.5Z, not \`${datumText(datum)}\``, line);
}

/**
 * Many serializers write `"result": null` beside an error, which says nothing about the outcome. However, if the operation can return
 * null, it may be a definite answer such as "not found", which must still be checked.
 */
export function withoutNullPlaceholders(
  calls: readonly RecordedCall[],
  canReturnNull: (call: RecordedCall) => boolean,
): readonly RecordedCall[] {
  return calls.map(
    (call): RecordedCall =>
      call.hasError && call.answer === null && !canReturnNull(call) ? { ...call, outcome: 'open', end: null, answer: undefined } : call,
  );
}

/**
 * Interprets the results of operations that return nothing. `false` means that the call was refused. A result that may describe a
 * failure, such as "timeout", counts as an ignored entry, so that the verdict mentions it.
 */
export function withRefusals(calls: readonly RecordedCall[], returnsNothing: (call: RecordedCall) => boolean): readonly RecordedCall[] {
  return calls.map((call): RecordedCall => {
    const { form, given = null, answer = null, outcome, ignored = [] } = call;
    if (form !== 'json' || outcome !== 'answered' || !returnsNothing(call) || fullText(answer) === fullText(given)) return call;
    if (answer === false) return { ...call, outcome: 'failed' };
    const isSuccess =
      answer === null || answer === true || answer instanceof NumberText || /^(ok|done|success)$/i.test(nameOf(answer) ?? '');
    return isSuccess ? call : { ...call, ignored: new Map([...ignored, ['result', answer]]) };
  });
}

/** Names that suggest a call's outcome, its end or the object that it acts on. */
const significant = /^(ok|succe\w+|fail\w*|status|outcome|key|(end(ed)?|finish(ed)?|stop(ped)?|done|completed?)_?(at|time)?)$/i;

/**
 * How the keys that dsys doesn't read, and the keys that describe a failure, were interpreted. An ignored key is a gap if it looks
 * significant and its value varies, because the history then probably means something else than what was checked.
 */
export function keyStatements(calls: readonly RecordedCall[]): Required<Pick<Judgement, 'assumed' | 'notChecked'>> {
  const about = (isMeant: (call: RecordedCall) => boolean | undefined, feature: string, reading: string): string[] => {
    const lines = calls.filter(isMeant).map(({ line }) => String(line));
    const distinct = [...new Set(lines)];
    const place = `${distinct.length > 1 ? 'lines' : 'line'} ${enumerated(distinct)}`;
    return lines.length > 0 ? [`${counted(lines.length, 'call')} with ${feature} (${place}) ${reading}`] : [];
  };
  const errors = (outcome: RecordedCall['outcome'], reading: string): string[] => {
    const isMeant = (call: RecordedCall): boolean | undefined => call.hasError && call.outcome === outcome;
    return about(isMeant, `an \`error\` such as ${datumText(calls.find(isMeant)?.error ?? null)}`, reading);
  };
  const varies = (key: string): boolean => new Set(calls.map(({ ignored }) => fullText(ignored?.get(key) ?? null))).size > 1;
  const ignored = [...new Set(calls.flatMap((call) => [...(call.ignored?.keys() ?? [])]))].filter((key) => key !== 'result');
  const gaps = ignored.filter((key) => significant.test(key) && varies(key));
  const others = ignored.filter((key) => !gaps.includes(key));
  const keys = (names: readonly string[]): string => `the ${names.length > 1 ? 'keys' : 'key'} ${listed(names, 10)}`;
  return {
    assumed: [
      ...errors('open', 'may or may not have taken effect'),
      ...errors('answered', 'really returned the recorded `result`, where null means "no value"; omit `result` if the outcome is unknown'),
      ...about(({ form, outcome }) => form === 'json' && outcome === 'failed', 'the result false', 'had no effect'),
      ...(others.length > 0 ? [`${keys(others)} can be ignored`] : []),
    ],
    notChecked: [
      ...(calls.length > 0 && calls.every(({ hasError }) => hasError)
        ? ['successful calls, because every call has an `error`; omit `error` if a call succeeded']
        : []),
      ...about(({ ignored: own }) => own?.has('result'), 'an unexpected `result`', 'succeeded; record a failure as `error`').map(
        (text) => `whether ${text}`,
      ),
      ...(gaps.length > 0 ? [`${keys(gaps)}, which may change what the calls mean; dsys reads only ${known.join(', ')} and error`] : []),
    ],
  };
}
