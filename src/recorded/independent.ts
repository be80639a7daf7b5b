import type { SpecificationCode } from '../model/code.ts';
import type { RecordedCall } from './calls.ts';
import { type Datum, fullText, isPair } from './datum.ts';
import { operationOf } from './history.ts';

/**
 * Jepsen tests several objects of one kind side by side, and writes the key of each before every value: `[7 nil]` for a read that takes no
 * argument. Then each key has a history of its own. Null where the recording isn't like that.
 */
export function byKey(calls: readonly RecordedCall[], code: SpecificationCode): ReadonlyMap<string, readonly RecordedCall[]> | null {
  const hasKey = calls.every(({ form, given, answer }) => form === 'jepsen' && isPair(given) && (answer === undefined || isPair(answer)));
  if (!hasKey || !calls.some((call) => operationOf(call, code).fields.length === 0)) return null;
  const found = new Map<string, RecordedCall[]>();
  for (const call of calls) {
    const [key, given] = call.given as Pair;
    const own = { ...call, given, answer: (call.answer as Pair | undefined)?.[1] };
    const name = fullText(key);
    const known = found.get(name);
    if (known) known.push(own);
    else found.set(name, [own]);
  }
  return found;
}

type Pair = readonly [Datum, Datum];
