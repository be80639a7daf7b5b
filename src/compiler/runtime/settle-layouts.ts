/*
 * Most fields of the collections first change when a map has grown large, by which time V8 has optimized the protocol for constant
 * fields, and must do so again (see `base/field-layout.ts`). So samples of each collection go through all of their forms first.
 */
import { IntMap } from './int-map.ts';
import { Journal } from './journal.ts';
import { List, Sharing } from './list.ts';
import { NodeSet } from './node-set.ts';
import { renewNumberings } from './numbered-table.ts';
import { keyedMap, plainMap } from './sequences.ts';
import { ascending, keyedSet, type Ordering, type Primitive, plainSet } from './sets.ts';

/** Enough to be numbered. */
const sampleSize = 130;
/** V8 only learns from a function that has run a few times. */
const rounds = 12;

const ordering: Ordering = { compare: (a, b) => ascending(a as Primitive, b as Primitive), key: String };

/** V8 forgets a layout with its last object. */
const samples: object[] = [];

export function settleLayouts(): void {
  if (samples.length > 0) return;
  renewNumberings(sampleSize);
  samples.push(...exerciseKeyed(sampleSize), ...exerciseOthers());
  for (let round = 0; round < rounds; round++) samples.push(...exerciseKeyed(3));
  renewNumberings(0);
}

function exerciseKeyed(size: number): object[] {
  const integers = new IntMap();
  const [records, texts] = [keyedMap([], ordering), plainMap([])];
  const [recordSet, textSet] = [keyedSet([], ordering), plainSet([])];
  const all = [integers, records, texts, recordSet, textSet];
  for (let at = 0; at < size; at++) {
    const [text, value] = [`${at}`, at % 2 === 0 ? at : records];
    integers.put(at * 2 ** 40, value);
    records.put(text, text, value);
    texts.put(text, value);
    for (const set of [recordSet, textSet]) set.add(text);
    if (at < 3) for (const each of all) each.peek();
  }
  for (const each of all) each.journal = new Journal();
  integers.delete(0);
  for (const each of [records, texts, recordSet, textSet]) each.delete('0');
  for (const map of [integers, records, texts]) map.keys();
  for (const each of all) each.shared = Sharing.shared;
  return all;
}

function exerciseOthers(): object[] {
  const [list, nodes] = [new List([]), NodeSet.of([0])];
  nodes.add(2 ** 20);
  for (const each of [list, nodes]) each.shared = Sharing.shared;
  return [list, nodes];
}
