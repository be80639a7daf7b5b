import { groupBy } from '../base/group-by.ts';
import type { RecordedCall } from './calls.ts';
import { type Datum, fullText, isPair } from './datum.ts';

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

/** Splits a JSON history in which every call has a `key` entry, and the keys differ. Returns null for other recordings. */
export function byKeyEntry(calls: readonly RecordedCall[]): ReadonlyMap<string, readonly RecordedCall[]> | null {
  if (!calls.every(({ ignored }) => ignored?.has('key'))) return null;
  const withoutKey = (call: RecordedCall): RecordedCall => ({
    ...call,
    ignored: new Map([...(call.ignored ?? [])].filter(([name]) => name !== 'key')),
  });
  const parts = [...groupBy(calls, ({ ignored }) => fullText(ignored?.get('key') ?? null))];
  // If no key repeats, the keys are probably request IDs.
  return parts.length > 1 && parts.length < calls.length ? new Map(parts.map(([key, part]) => [key, part.map(withoutKey)])) : null;
}

type Pair = readonly [Datum, Datum];
