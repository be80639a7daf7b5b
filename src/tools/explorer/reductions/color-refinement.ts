/*
 * Canonicalizes states under a symmetry group that is too large to enumerate, by color refinement and individualization (McKay and Piperno,
 * Practical Graph Isomorphism II, 2014), without backtracking. Each node gets a hash of the node states and messages that mention it, and
 * the nodes are sorted by their hashes.
 *
 * The result is always a permutation of the state, so soundness doesn't depend on the hashes. A collision, or a very regular structure that
 * refinement can't resolve, only leaves an orbit with several representatives.
 */
import { mixed, type Orbits } from './orbits.ts';
import type { Blocks, Canonicalizer, Permutation } from './permutations.ts';

export class ColorRefinement implements Canonicalizer {
  /** The nodes of all blocks. */
  private readonly nodes: readonly number[];
  /** By node index. */
  private readonly hashes: Int32Array;
  private readonly nextHashes: Int32Array;
  private readonly sorted: Int32Array;
  /** By node index, the swap with the previous node of its block. */
  private readonly swapWithPrevious: Permutation[] = [];
  /** `Orbits.mentionsOf` for the parts of the current state. */
  private items: Int32Array[] = [];
  /** The swaps that the last call of `canonicalize` applied, in order. */
  private applied: Permutation[] = [];

  constructor(
    private readonly nodeCount: number,
    private readonly blocks: Blocks,
    swaps: readonly Permutation[],
    private readonly stateOrbits: Orbits,
    private readonly messageOrbits: Orbits,
  ) {
    this.nodes = blocks.flat();
    this.hashes = new Int32Array(nodeCount);
    this.nextHashes = new Int32Array(nodeCount);
    this.sorted = new Int32Array(this.nodes.length);
    for (const swap of swaps) this.swapWithPrevious[swap.swap?.[1] as number] = swap;
  }

  canonicalize(vector: Int32Array, length: number, head: number): void {
    const { hashes, nodeCount } = this;
    this.items = [];
    for (let i = 0; i < nodeCount; i++) this.items.push(this.stateOrbits.mentionsOf(vector[i] as number));
    for (let i = head; i < length; i++) this.items.push(this.messageOrbits.mentionsOf(vector[i] as number));
    this.hashNodes();
    this.applied = [];
    // An insertion sort, because its exchanges are the swaps whose images are memoized.
    for (const block of this.blocks) {
      for (let i = 1; i < block.length; i++) {
        for (let at = i; at > 0 && (hashes[block[at - 1] as number] as number) > (hashes[block[at] as number] as number); at--) {
          exchange(hashes, block[at - 1] as number, block[at] as number);
          exchange(vector, block[at - 1] as number, block[at] as number);
          this.applied.push(this.swapWithPrevious[block[at] as number] as Permutation);
        }
      }
    }
    for (const swap of this.applied) {
      for (let i = 0; i < nodeCount; i++) vector[i] = swap.state(vector[i] as number);
      for (let i = head; i < length; i++) vector[i] = swap.message(vector[i] as number);
    }
    vector.subarray(head, length).sort();
  }

  imageOf(message: number): number {
    let image = message;
    for (const swap of this.applied) image = swap.message(image);
    return image;
  }

  /** Refines the hashes until they are stable, singles out one of the nodes that are still tied, and repeats that until none are. */
  private hashNodes(): void {
    const { hashes, nodes, sorted } = this;
    for (const [at, block] of this.blocks.entries()) for (const node of block) hashes[node] = at;
    // The limit on rounds matters only if hashes collide.
    for (let round = 0, before = 0; round < 3 * nodes.length; round++) {
      this.refine();
      for (let i = 0; i < nodes.length; i++) sorted[i] = hashes[nodes[i] as number] as number;
      sorted.sort();
      let classes = 1;
      let tied = 0;
      for (let i = 1; i < nodes.length; i++) {
        if (sorted[i] === sorted[i - 1]) tied = sorted[i] as number;
        else classes += 1;
      }
      if (classes === nodes.length) return;
      if (classes <= before) {
        hashes[nodes.find((node) => hashes[node] === tied) as number] = mixed(tied + 1);
        classes += 1;
      }
      before = classes;
    }
  }

  /** Each node's hash takes in the items that mention it, together with the hashes of all nodes that those items mention. */
  private refine(): void {
    const { hashes, nextHashes } = this;
    nextHashes.set(hashes);
    for (const pairs of this.items) {
      let sum = 0;
      for (let i = 0; i < pairs.length; i += 2) sum = (sum + mixed((hashes[pairs[i] as number] as number) ^ (pairs[i + 1] as number))) | 0;
      for (let i = 0; i < pairs.length; i += 2) {
        const node = pairs[i] as number;
        nextHashes[node] = (nextHashes[node] as number) + mixed((sum + (pairs[i + 1] as number)) | 0);
      }
    }
    hashes.set(nextHashes);
  }
}

function exchange(values: Int32Array, a: number, b: number): void {
  const first = values[a] as number;
  values[a] = values[b] as number;
  values[b] = first;
}
