/*
 * Symmetry reduction: stores one representative of all states that differ by a permutation of interchangeable nodes (Ip and Dill, Better
 * Verification Through Symmetry, 1996).
 *
 * Unlike in TLC or Murphi, the user declares no symmetry, and none is proved from the code. Instead, each cached step is run again with two
 * nodes swapped, and must have the swapped outcomes. There are few distinct steps, so this is cheap. A step that fails the test refutes the
 * swap, and the search starts again without it. Properties need not be symmetric, because they are checked on the whole orbit.
 */
import { grown } from '../../base/grown.ts';
import type { Program } from '../../compiler/program.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { failureKey, failuresIn } from '../nodes/host.ts';
import type { CachedStep, StepCache } from '../nodes/step-cache.ts';
import type { Violation } from '../properties/properties.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';

/** The size of the symmetry group is limited to that of six interchangeable nodes. */
const maxPermutations = 720;

/** Two node indexes that are swapped. */
export type Transposition = readonly [number, number];

export class Symmetry {
  refutedSwap: Transposition | null = null;
  /** The memoized results of `checkOrbit`, by view. */
  private readonly results: (readonly Violation[])[] = [];
  /** The symmetry group. The identity comes first. */
  private readonly permutations: readonly Permutation[];
  private readonly orbits: number[] = [];
  private readonly order: Int32Array;
  private readonly sortings = new Map<number, readonly Permutation[]>();
  private best = new Int32Array(256);
  private candidate = new Int32Array(256);
  private checked = 0;
  /** The permutation that the last call of `canonicalize` applied. */
  private chosen: Permutation;

  private constructor(
    private readonly model: TransitionSystem,
    /** The sets of interchangeable nodes, as ascending node indexes. */
    readonly blocks: readonly (readonly number[])[],
  ) {
    this.permutations = permutationsOf(model.cache, blocks);
    this.chosen = this.permutations[0] as Permutation;
    this.order = new Int32Array(model.cache.nodes.length);
  }

  /** Finds the nodes that are interchangeable in all cached steps, without using a `refuted` swap. Null if there are none. */
  static find(model: TransitionSystem, refuted: readonly Transposition[]): Symmetry | null {
    const { cache } = model;
    // Local queues are not renamed. And which messages leave before a crash in the middle of a step depends on the order of the nodes.
    if (cache.runner.dispatcher.isUsed || model.midStepStatuses.length > 0) return null;
    // Neither are the signatures that Byzantine nodes have seen.
    if (model.layout.signatures >= 0) return null;
    const blocks: number[][] = [];
    let left = maxPermutations;
    for (let nodeIndex = 0; nodeIndex < cache.nodes.length; nodeIndex++) {
      const block = blocks.find((each) => {
        const swap: Transposition = [each.at(-1) as number, nodeIndex];
        if (left < each.length + 1 || refuted.some(([a, b]) => a === swap[0] && b === swap[1])) return false;
        return isStaticallySymmetric(model, swap) && new Symmetry(model, [swap]).isSound();
      });
      if (block) {
        block.push(nodeIndex);
        left = Math.floor(left / block.length);
      } else blocks.push([nodeIndex]);
    }
    const found = blocks.filter(({ length }) => length > 1);
    return found.length === 0 ? null : new Symmetry(model, found);
  }

  /** Whether each permutation maps forged messages to forged messages. */
  private get preservesByzantineMessages(): boolean {
    const { cache, byzantineMessages } = this.model;
    if (!byzantineMessages) return true;
    const nodeCount = cache.nodes.map((_, nodeIndex) => nodeIndex);
    return this.permutations.every((permutation) =>
      nodeCount.every((from) =>
        nodeCount.every((to) => {
          const images = byzantineMessages.between(permutation.to[from] as number, permutation.to[to] as number);
          return byzantineMessages.between(from, to).every((message) => images.includes(permutation.message(message)));
        }),
      ),
    );
  }

  /** Whether the symmetry holds for the steps that are cached now. If not, the steps that the test added are removed again. */
  private isSound(): boolean {
    if (!this.preservesByzantineMessages) return false;
    const { entries } = this.model.cache;
    const count = entries.length;
    while (this.checked < count && this.refutedSwap === null) this.check(entries[this.checked++] as CachedStep);
    if (this.refutedSwap) this.model.cache.truncate(count);
    return this.refutedSwap === null;
  }

  /** Gives up a swap without knowing which one is wrong. */
  refute(): void {
    this.refutedSwap ??= this.permutations.find(({ swap }) => swap !== null)?.swap ?? null;
  }

  /** Checks the new steps of the cache, including the permuted steps that the check itself adds. */
  validate(): void {
    const { entries } = this.model.cache;
    while (this.checked < entries.length && this.refutedSwap === null) this.check(entries[this.checked++] as CachedStep);
  }

  /** The violations of any state in the orbit of a representative. */
  checkOrbit(vector: Int32Array, due: number): readonly Violation[] {
    const { cache, properties } = this.model;
    const view = properties.viewOf(cache, vector, due);
    const known = this.results[view];
    if (known) return known;
    const violations: Violation[] = [];
    for (const image of this.images(vector)) {
      for (const each of properties.checkNodes(cache, image, due)) {
        if (!violations.some(({ property }) => property === each.property)) violations.push(each);
      }
    }
    this.results[view] = violations;
    return violations;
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

  /** The image of a message in the state that was canonicalized last. */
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

  private check({ state, action, first }: CachedStep): void {
    const { cache } = this.model;
    for (const permutation of this.permutations) {
      const { swap } = permutation;
      if (!swap || this.refutedSwap) continue;
      const message = action < cache.actions.firstMessage ? 0 : permutation.message(action - cache.actions.firstMessage);
      const imageAction = action < cache.actions.firstMessage ? action : cache.actions.firstMessage + message;
      const wanted = this.outcomesOf(first, permutation);
      const found = message < 0 ? null : this.outcomesOfStep(permutation.state(state), imageAction);
      if (!found || found.size !== wanted.size || ![...wanted].every((each) => found.has(each))) this.refutedSwap = swap;
    }
  }

  private outcomesOfStep(state: number, imageAction: number): ReadonlySet<string> | null {
    try {
      return this.outcomesOf(this.model.cache.step(state, imageAction, 0), null);
    } catch (failure) {
      if (failure instanceof CannotExplore) return null;
      throw failure;
    }
  }

  /** The outcomes of a step as comparable texts, after an optional permutation. */
  private outcomesOf(first: number, permutation: Permutation | null): ReadonlySet<string> {
    const { cache } = this.model;
    const outcomes = new Set<string>();
    for (let outcome = first; outcome !== 0; outcome = cache.outcomes.alternativeOf(outcome)) {
      const next = cache.outcomes.nextOf(outcome);
      const sent = cache.outcomes.sentOf(outcome);
      const failure = cache.outcomes.failures[outcome];
      const answers = (cache.outcomes.answers[outcome] ?? []).map(
        ({ call, value }) => `${call}${this.model.properties.checksHistory ? this.answerText(call, value) : ''}`,
      );
      const renamed = permutation ? sent.map((message) => permutation.message(message)).sort() : sent;
      const after = permutation ? permutation.state(next) : next;
      const failed = failuresIn(failure).map(failureKey).join();
      // The run ends with an error, so the state after it doesn't matter.
      outcomes.add(failure && failure.kind !== 'assert' ? failed : `${failed} ${after}|${renamed}|${answers}`);
    }
    return outcomes;
  }

  private answerText(call: number, value: unknown): string {
    const handle = this.model.cache.calls[call];
    const program = this.model.cache.programs[handle?.deployment ?? 0] as Program;
    const operation = program.operations[handle?.operation ?? 0];
    return operation ? program.canonical(value, operation.result) : '';
  }
}

/** A permutation of the nodes, with the memoized images of node states and messages. */
class Permutation {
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

/** Generates all permutations within the blocks from the swaps of adjacent nodes. */
function permutationsOf(cache: StepCache, blocks: readonly (readonly number[])[]): readonly Permutation[] {
  const identity = cache.nodes.map((_, nodeIndex) => nodeIndex);
  const swaps = blocks.flatMap((block) =>
    block.slice(1).map((b, i) => {
      const a = block[i] as number;
      return new Permutation(cache, identity.with(a, b).with(b, a), [a, b], null);
    }),
  );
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

/** Whether two nodes have the same deployments, roles, faults, links and calls. Their handlers are compared by running them. */
function isStaticallySymmetric({ cache, faults, callTargets }: TransitionSystem, [a, b]: Transposition): boolean {
  const first = cache.nodes[a] as number;
  const second = cache.nodes[b] as number;
  const inBoth = (nodes: readonly number[]): boolean => nodes.includes(first) === nodes.includes(second);
  return (
    cache.system.deployments.every(({ members, roles }) => inBoth(members) && roles.every(({ nodes }) => inBoth(nodes))) &&
    callTargets.every((nodeCount) => nodeCount.includes(a) === nodeCount.includes(b)) &&
    faults.areSymmetric(first, second)
  );
}

function compare(a: Int32Array, b: Int32Array, from: number, to: number): number {
  for (let i = from; i < to; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}
