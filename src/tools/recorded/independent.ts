import { type RecordedCall, RecordingError } from './calls.ts';
import { type Datum, fullText, isPair, nameOf } from './datum.ts';

/**
 * Splits a Jepsen test with independent keys into one history per key. Such a test pairs every value with its key, as
 * in `[7 nil]` for a read that takes no argument. `showsKey` recognizes a call whose pair can't be its own argument.
 * Returns null for other recordings.
 */
export function byKey(
  calls: readonly RecordedCall[],
  showsKey: (call: RecordedCall) => boolean,
): ReadonlyMap<string, readonly RecordedCall[]> | null {
  const hasKey = calls.every(
    ({ form, given, outcome, answer }) =>
      form === 'jepsen' && isPair(given) && (outcome !== 'answered' || answer === undefined || isPair(answer)),
  );
  if (!hasKey || !calls.some(showsKey)) return null;
  const found = new Map<string, RecordedCall[]>();
  for (const call of calls) {
    const [key, given] = call.given as Pair;
    const own = { ...call, given, answer: isPair(call.answer) ? call.answer[1] : undefined };
    const name = fullText(key);
    const known = found.get(name);
    if (known) known.push(own);
    else found.set(name, [own]);
  }
  return found;
}

/** Splits a JSON history by the `key` entries of its calls. Returns null if there are none. */
export function byKeyEntry(calls: readonly RecordedCall[]): ReadonlyMap<string, readonly RecordedCall[]> | null {
  const keyOf = ({ ignored }: RecordedCall): Datum => ignored?.get('key') ?? null;
  if (calls.every((call) => keyOf(call) === null)) return null;
  const keyless = calls.find((call) => keyOf(call) === null);
  if (keyless) throw new RecordingError('the call has no `key`, although other calls have one', keyless.line);
  const withoutKey = (call: RecordedCall): RecordedCall => ({
    ...call,
    ignored: new Map([...(call.ignored ?? [])].filter(([name]) => name !== 'key')),
  });
  // Clients in different languages may write the same key as 1 and as "1".
  const parts = Map.groupBy(calls, (call) => nameOf(keyOf(call)) ?? fullText(keyOf(call)));
  return new Map([...parts].map(([key, part]) => [key, part.map(withoutKey)]));
}

type Pair = readonly [Datum, Datum];
