/*
 * Most fields of the collections first change when a map has grown large, by which time V8 has optimized the protocol for constant
 * fields, and must do so again (see `base/field-layout.ts`). So one sample of each collection goes through all of its forms first.
 */
import { IntMap } from './int-map.ts';
import { renewNumberings } from './numbered-table.ts';
import { keyedMap } from './sequences.ts';
import { ascending, type Primitive } from './sets.ts';

/** Enough to be numbered. */
const sampleSize = 130;

export function settleLayouts(): void {
  renewNumberings(sampleSize);
  const integers = new IntMap();
  const records = keyedMap([], { compare: (a, b) => ascending(a as Primitive, b as Primitive), key: String });
  for (let at = 0; at < sampleSize; at++) {
    const value = at % 2 === 0 ? at : records;
    integers.put(at * 2 ** 40, value);
    records.put(`${at}`, at, value);
    if (at > 2) continue;
    for (const map of [integers, records]) map.keys();
  }
  integers.delete(0);
  records.delete('0');
  for (const map of [integers, records]) map.keys();
  renewNumberings(0);
}
