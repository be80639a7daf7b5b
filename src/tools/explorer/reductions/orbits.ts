import { type StepCache, StepCacheFull } from '../nodes/step-cache.ts';
import type { Blocks, Permutation } from './permutations.ts';

/** Spreads the bits of an integer. Sums of its results serve as hashes of multisets. */
export function mixed(value: number): number {
  const half = Math.imul(value ^ (value >>> 16), 0x21f0aaad);
  const whole = Math.imul(half ^ (half >>> 15), 0x735a2d97);
  return whole ^ (whole >>> 15);
}

/**
 * The orbits of the node states, or of the messages, under a symmetry group. They are found from the swaps that generate the group, so the
 * cost depends on the size of an orbit and not on the size of the group. Below, an item is a node state or a message.
 */
export class Orbits {
  private readonly least: number[] = [];
  private readonly mentions: Int32Array[] = [];

  constructor(
    private readonly cache: StepCache,
    private readonly blocks: Blocks,
    private readonly swaps: readonly Permutation[],
    private readonly kind: 'state' | 'message',
  ) {}

  /** The least id in an item's orbit. */
  leastOf(item: number): number {
    if (this.least[item] === undefined) this.addOrbit(item);
    return this.least[item] as number;
  }

  /**
   * The nodes that an item singles out, such as its owner, its sender or the members of a set, as a flat list of pairs of a node index and
   * a color. The color stands for the node's part in the item, and stays the same if both are permuted together.
   */
  mentionsOf(item: number): Int32Array {
    if (this.mentions[item] === undefined) this.addOrbit(item);
    return this.mentions[item] as Int32Array;
  }

  private addOrbit(item: number): void {
    const { blocks, cache, kind, swaps } = this;
    const colors = new Map([[item, new Int32Array(cache.nodes.length)]]);
    let least = item;
    for (const member of colors.keys()) {
      if (cache.size > cache.maxSize) throw new StepCacheFull();
      least = Math.min(least, member);
      for (const swap of swaps) {
        const image = swap[kind](member);
        if (image >= 0 && !colors.has(image)) colors.set(image, new Int32Array(cache.nodes.length));
      }
    }
    // The colors depend only on the least member, so all workers agree on them, whichever member each of them met first.
    const seed = mixed(2 * least + (kind === 'state' ? 1 : 2));
    const first = colors.get(least) as Int32Array;
    for (const node of blocks.flat()) if (first[node] === 0) this.paint(colors, least, node, mixed(seed + node) | 1);
    const backgrounds = blocks.map((block) => mostCommon(block.map((node) => first[node] as number)));
    for (const [member, row] of colors) {
      const pairs: number[] = [];
      for (const [at, block] of blocks.entries()) {
        for (const node of block) if (row[node] !== backgrounds[at]) pairs.push(node, row[node] as number);
      }
      this.least[member] = least;
      this.mentions[member] = Int32Array.from(pairs);
    }
  }

  /** Gives a color to the orbit of the pair of an item and a node. */
  private paint(colors: ReadonlyMap<number, Int32Array>, item: number, node: number, color: number): void {
    (colors.get(item) as Int32Array)[node] = color;
    const pending = [item, node];
    while (pending.length > 0) {
      const from = pending.pop() as number;
      const member = pending.pop() as number;
      for (const swap of this.swaps) {
        const image = swap[this.kind](member);
        const to = swap.to[from] as number;
        const row = colors.get(image);
        if (row?.[to] !== 0) continue;
        row[to] = color;
        pending.push(image, to);
      }
    }
  }
}

function mostCommon(values: readonly number[]): number {
  const countOf = (value: number): number => values.filter((other) => other === value).length;
  return values.reduce((best, value) => (countOf(value) > countOf(best) ? value : best));
}
