import type { StepCache } from '../nodes/step-cache.ts';
import { type Blocks, type Canonicalizer, Permutation } from './permutations.ts';

/** Canonicalizes states under a small symmetry group, by trying its permutations. The result is exact: each orbit has one representative. */
export class EnumeratedGroup implements Canonicalizer {
  /** The identity comes first. */
  private readonly permutations: readonly Permutation[];
  private readonly orbits: number[] = [];
  private readonly order: Int32Array;
  private readonly sortings = new Map<number, readonly Permutation[]>();
  private best = new Int32Array(256);
  private candidate = new Int32Array(256);
  /** The permutation that the last call of `canonicalize` applied. */
  private chosen: Permutation;

  constructor(
    cache: StepCache,
    private readonly blocks: Blocks,
    swaps: readonly Permutation[],
  ) {
    this.permutations = permutationsOf(cache, swaps);
    this.chosen = this.permutations[0] as Permutation;
    this.order = new Int32Array(cache.nodes.length);
  }

  /** The orbit of a state, including the state itself. Only the node states are permuted. */
  *images(vector: ArrayLike<number>): Generator<ArrayLike<number>> {
    const { candidate, permutations } = this;
    for (const permutation of permutations) {
      for (let nodeIndex = 0; nodeIndex < this.order.length; nodeIndex++)
        candidate[permutation.to[nodeIndex] as number] = permutation.state(vector[nodeIndex] as number);
      yield candidate;
    }
  }

  /** Replaces a state by the representative of its orbit: the least image among the permutations that sort the nodes by `orbitOf`. */
  canonicalize(vector: Int32Array, length: number, head: number): void {
    const nodeCount = this.order.length;
    const sorting = this.sortingOf(vector);
    this.chosen = sorting[0] as Permutation;
    if (sorting.length === 1 && this.chosen === this.permutations[0]) return;
    if (this.best.length < length) {
      this.best = new Int32Array(2 * length);
      this.candidate = new Int32Array(2 * length);
    }
    let found = false;
    for (const permutation of sorting) {
      const { best, candidate } = this;
      const { to } = permutation;
      for (let nodeIndex = 0; nodeIndex < nodeCount; nodeIndex++)
        candidate[to[nodeIndex] as number] = permutation.state(vector[nodeIndex] as number);
      let comparison = found ? compare(candidate, best, 0, nodeCount) : -1;
      if (comparison > 0) continue;
      for (let i = head; i < length; i++) {
        const message = permutation.message(vector[i] as number);
        let at = i;
        for (; at > head && (candidate[at - 1] as number) > message; at--) candidate[at] = candidate[at - 1] as number;
        candidate[at] = message;
      }
      if (comparison === 0) comparison = compare(candidate, best, head, length);
      if (comparison >= 0) continue;
      this.best = candidate;
      this.candidate = best;
      this.chosen = permutation;
      found = true;
    }
    const { best } = this;
    for (let nodeIndex = 0; nodeIndex < nodeCount; nodeIndex++) vector[nodeIndex] = best[nodeIndex] as number;
    for (let i = head; i < length; i++) vector[i] = best[i] as number;
  }

  imageOf(message: number): number {
    return this.chosen.message(message);
  }

  /**
   * The permutations that sort the nodes of a state. They depend only on each node's rank within its block, so they are memoized by rank.
   */
  private sortingOf(vector: Int32Array): readonly Permutation[] {
    const { order, sortings } = this;
    for (let nodeIndex = 0; nodeIndex < order.length; nodeIndex++) order[nodeIndex] = this.orbitOf(vector[nodeIndex] as number);
    let ranks = 0;
    for (const block of this.blocks) {
      for (const nodeIndex of block) {
        ranks *= block.length;
        for (const other of block) ranks += ((order[other] as number) - (order[nodeIndex] as number)) >>> 31;
      }
    }
    let sorting = sortings.get(ranks);
    if (!sorting) {
      sorting = this.permutations.filter(this.isOrdered, this);
      sortings.set(ranks, sorting);
    }
    return sorting;
  }

  /** Whether a permutation sorts the nodes of each block by the orbits of their states. */
  private isOrdered({ from }: Permutation): boolean {
    const { order } = this;
    for (const block of this.blocks) {
      for (let i = 1; i < block.length; i++) {
        if ((order[from[block[i - 1] as number] as number] as number) > (order[from[block[i] as number] as number] as number)) return false;
      }
    }
    return true;
  }

  /** An id that is shared by all node states that differ only by a permutation. */
  private orbitOf(state: number): number {
    const known = this.orbits[state];
    if (known !== undefined) return known;
    const images = this.permutations.map((permutation) => permutation.state(state));
    const least = Math.min(...images);
    for (const image of images) this.orbits[image] = least;
    return least;
  }
}

/** Generates all permutations from the swaps. */
function permutationsOf(cache: StepCache, swaps: readonly Permutation[]): readonly Permutation[] {
  const identity = cache.nodes.map((_, nodeIndex) => nodeIndex);
  const all = [new Permutation(cache, identity, null, null), ...swaps];
  const known = new Set(all.map(({ to }) => to.join()));
  for (const permutation of all) {
    for (const swap of swaps) {
      const to = permutation.to.map((nodeIndex) => swap.to[nodeIndex] as number);
      if (known.has(to.join())) continue;
      known.add(to.join());
      all.push(new Permutation(cache, to, null, [permutation, swap]));
    }
  }
  return all;
}

function compare(a: Int32Array, b: Int32Array, from: number, to: number): number {
  for (let i = from; i < to; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}
