import { Memo } from '../base/memo.ts';
import { fingerprintOf } from '../language/model/fingerprint.ts';

/** `Memo` limits the total length of its keys, and this is the length of a fingerprint. */
const keyLength = 25;

interface Entry<Code, Result> {
  readonly code: Code;
  readonly options: string;
  readonly result: Result;
}

/**
 * Keeps the latest result of checking each system or protocol, and reuses it while the code is equal, spans included.
 *
 * Nothing has to be relocated. If an edit only moved a declaration, the spans of the cached code and of its findings have moved
 * with it (see base/source.ts), so the cached code still equals the new code. An edit inside the declaration makes them differ.
 */
export class FindingCache<Code extends { readonly uri: string; readonly name: string }, Result> {
  /** One slot for each file and name. */
  private slots: Memo<{ latest?: Entry<Code, Result> }>;

  constructor(maxEntries: number) {
    this.slots = new Memo(maxEntries * keyLength);
  }

  /** Empties the cache, and sets its size. */
  resize(maxEntries: number): void {
    this.slots = new Memo(maxEntries * keyLength);
  }

  /** @param options everything besides the code that the result depends on. */
  get(code: Code, options: string, compute: () => Result): Result {
    const slot = this.slots.get(fingerprintOf([code.uri, code.name]), () => ({}));
    if (slot.latest?.options !== options || !isEqual(slot.latest.code, code)) slot.latest = { code, options, result: compute() };
    return slot.latest.result;
  }
}

/** Deep equality of plain data. It is fast for code, because unchanged protocols are the same objects. */
function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const entries = Object.entries(a);
  return entries.length === Object.keys(b).length && entries.every(([key, value]) => key in b && isEqual(value, Reflect.get(b, key)));
}
