// Remembers what the members hash, to pair the decisions of a fork with their hashes.

import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { ValueTree } from '../../../base/value-tree.ts';
import type { DisputedValue, ShownTable } from './annex.ts';

const maxHashes = 5_000;
const maxDisputed = 30;

export class HashRecorder {
  private readonly contents = new Map<number, () => ValueTree>();

  /** The value must never change, because it is only read after a fork. */
  add(hash: number, read: () => ValueTree): void {
    if (this.contents.size < maxHashes && !this.contents.has(hash)) this.contents.set(hash, read);
  }

  finish(table: ShownTable): DisputedValue[] {
    const disputed = listDisputed(table).slice(0, maxDisputed);
    const pairs = disputed.length > 0 ? Array.from(this.contents, ([hash, read]) => ({ hash: `${hash}`, content: read() })) : [];
    const known = new Map(pairs.flatMap((pair) => [pair.hash, pair.content].map((key) => [JSON.stringify(key), pair] as const)));
    return disputed.flatMap((value) => {
      const pair = known.get(JSON.stringify(table.values[value]));
      return pair ? { value, ...pair } : [];
    });
  }
}

/** The values of the positions that have several. */
function listDisputed({ lines, line, index, value }: ShownTable): number[] {
  const byPosition = new Map<string, Set<number>>();
  for (const [row, decision] of value.entries()) {
    if (decision < 0 || lines[line[row] as number]?.kind !== 'decided') continue;
    getOrInsert(byPosition, `${line[row]} ${index[row]}`, () => new Set<number>()).add(decision);
  }
  return [...byPosition.values()].flatMap((values) => (values.size > 1 ? [...values] : []));
}
