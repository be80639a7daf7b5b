/*
 * In JSON, `"args": {"value": 1}` and `"args": [1]` give the argument 1 by name and by position. They can also be the value itself,
 * because a model has no types. The values that come out of the object tell which is meant.
 */

import { isReadName, type RecordedCall, RecordingError } from '../calls.ts';
import { type Datum, datumText, Entries, fullText, isList, isPair, isSameName } from '../datum.ts';
import type { JepsenModel } from './model.ts';

const keyAdvice: string = 'if the calls act on several objects, put `key` beside `args`';

export interface PlainCalls {
  readonly calls: readonly RecordedCall[];
  readonly assumed: readonly string[];
}

/** Gives each call that stores a value that value as its argument. Throws RecordingError if there are other arguments too. */
export function unwrapArguments(calls: readonly RecordedCall[], { values }: JepsenModel): PlainCalls {
  const wrapped: RecordedCall[] = calls.filter((call) => call.form === 'json' && storesValue(call) && listMembers(call.given) !== null);
  if (values === undefined || wrapped.length === 0) return { calls, assumed: [] };
  const evidence: RecordedCall | undefined = values === 'numbers' ? wrapped[0] : findWrapper(calls, wrapped, values);
  if (!evidence) return { calls, assumed: [] };
  const unwrapped: Map<RecordedCall, RecordedCall> = new Map(wrapped.map((call) => [call, unwrap(call)]));
  const [before, after] = [evidence, unwrap(evidence)].map(({ given = null }) => datumText(given));
  return {
    calls: calls.map((call) => unwrapped.get(call) ?? call),
    assumed: [`\`args\` gives the value by name or position: \`${before}\` means \`${after}\``],
  };
}

/** Throws RecordingError if calls that take no value name different keys in `args`, which a model of one object would confuse. */
export function refuseKeysInArguments(calls: readonly RecordedCall[]): void {
  const findKey = (call: RecordedCall): Datum | undefined =>
    call.form === 'json' && call.given instanceof Entries && !storesValue(call) ? call.given.get('key') : undefined;
  const [first, ...later] = calls.filter((call) => findKey(call) !== undefined);
  const other: RecordedCall | undefined = later.find(
    (call) => fullText(findKey(call) ?? null) !== fullText(findKey(first ?? call) ?? null),
  );
  if (other) throw new RecordingError(`\`${other.operation}\` takes no \`key\` in \`args\`; ${keyAdvice}`, other.line);
}

/** A call of whose arguments only a member has come out. Undefined if any arguments have come out whole. */
function findWrapper(
  calls: readonly RecordedCall[],
  wrapped: readonly RecordedCall[],
  values: 'single' | 'collected',
): RecordedCall | undefined {
  const seen: Set<string> = new Set(calls.flatMap((call) => listSeen(call, values)).map(fullText));
  if (wrapped.some(({ given = null }) => seen.has(fullText(given)))) return undefined;
  const stored: Set<string> = new Set(calls.flatMap(listStored).map(fullText));
  const isOnlySource = (member: Datum): boolean => seen.has(fullText(member)) && !stored.has(fullText(member));
  return wrapped.find(({ given }) => {
    const members: readonly Datum[] = listMembers(given) ?? [];
    // An empty object returns null too, and records often have a field without a value.
    return members.some((member) => isOnlySource(member) && (member !== null || members.length === 1));
  });
}

function unwrap(call: RecordedCall): RecordedCall {
  const { given = null, answer, operation, line } = call;
  const [value, ...others] = listMembers(given) ?? [];
  if (value === undefined || others.length > 0)
    throw new RecordingError(`\`${operation}\` has \`${datumText(given)}\` where the model expects one argument; ${keyAdvice}`, line);
  const isEcho: boolean = answer !== undefined && fullText(answer) === fullText(given);
  return { ...call, given: value, answer: isEcho ? value : answer };
}

function storesValue({ operation }: RecordedCall): boolean {
  return ['write', 'add', 'enqueue'].some((name) => isSameName(operation, name));
}

function listMembers(datum: Datum | undefined): readonly Datum[] | null {
  if (datum instanceof Entries) return datum.pairs.map(([, value]) => value);
  return isList(datum) ? datum : null;
}

/** What a call stores if its arguments are taken literally. */
function listStored(call: RecordedCall): readonly Datum[] {
  const { operation, given = null } = call;
  if (isSameName(operation, 'cas') && isPair(given)) return [given[1]];
  return storesValue(call) ? [given] : [];
}

/** The values that a call has found in the object, or has looked for. */
function listSeen({ operation, given, answer }: RecordedCall, values: 'single' | 'collected'): readonly Datum[] {
  if (isSameName(operation, 'cas') && isPair(given)) return [given[0]];
  if (answer === undefined) return [];
  if (isSameName(operation, 'dequeue')) return [answer];
  if (!isReadName(operation) && !isSameName(operation, 'drain')) return [];
  if (values === 'single') return [answer];
  return isList(answer) ? answer : [];
}
