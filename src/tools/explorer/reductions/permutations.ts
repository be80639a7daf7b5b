import { grown } from '../../../base/grown.ts';
import type { StepCache } from '../nodes/step-cache.ts';

/** Two node indexes that are swapped. */
export type Transposition = readonly [number, number];

/** The sets of interchangeable nodes, as ascending node indexes. */
export type Blocks = readonly (readonly number[])[];

/** Chooses the representative of an orbit. */
export interface Canonicalizer {
  /** Permutes the nodes of a state in place. The messages start at slot `head`. */
  canonicalize(vector: Int32Array, length: number, head: number): void;
  /** The image of a message in the state that was canonicalized last. */
  imageOf(message: number): number;
}

/** A permutation of the nodes, with the memoized images of node states and messages. */
export class Permutation {
  /** The inverse of `to`, which maps each node index to its image. */
  readonly from: readonly number[];
  private readonly names: readonly number[];
  private states = new Int32Array(1 << 8).fill(-2);
  private messages = new Int32Array(1 << 8).fill(-2);

  constructor(
    private readonly cache: StepCache,
    readonly to: readonly number[],
    /** Set if this is a generator of the group, which swaps two adjacent nodes of a block. */
    readonly swap: Transposition | null,
    /** Otherwise, the two permutations that it is composed of, in the order in which they apply. */
    private readonly parts: readonly [Permutation, Permutation] | null,
  ) {
    this.from = to.map((_, nodeIndex) => to.indexOf(nodeIndex));
    this.names = cache.system.nodes.map((_, node) => {
      const nodeIndex = cache.nodes.indexOf(node);
      return nodeIndex < 0 ? node : (cache.nodes[to[nodeIndex] as number] as number);
    });
  }

  state(state: number): number {
    if (state >= this.states.length) this.states = grown(this.states, 2 * (state + 1), -2);
    const known = this.states[state] as number;
    if (known !== -2) return known;
    const { parts } = this;
    const image = parts
      ? parts[1].state(parts[0].state(state))
      : this.isIdentity
        ? state
        : this.cache.nodeStates.renamed(state, this.names);
    if (state >= this.states.length) this.states = grown(this.states, 2 * (state + 1), -2);
    this.states[state] = image;
    return image;
  }

  /** Returns -1 if the image can't be sent. */
  message(message: number): number {
    if (message < 0) return -1;
    if (message >= this.messages.length) this.messages = grown(this.messages, 2 * (message + 1), -2);
    const known = this.messages[message] as number;
    if (known !== -2) return known;
    const { parts } = this;
    const image = parts
      ? parts[1].message(parts[0].message(message))
      : this.isIdentity
        ? message
        : this.cache.messages.renamed(message, this.names);
    this.messages[message] = image;
    return image;
  }

  private get isIdentity(): boolean {
    return this.swap === null;
  }
}

/** The swaps of adjacent nodes in each block, which generate the symmetry group. */
export function swapsOf(cache: StepCache, blocks: Blocks): readonly Permutation[] {
  const identity = cache.nodes.map((_, nodeIndex) => nodeIndex);
  return blocks.flatMap((block) =>
    block.slice(1).map((b, i) => {
      const a = block[i] as number;
      return new Permutation(cache, identity.with(a, b).with(b, a), [a, b], null);
    }),
  );
}
