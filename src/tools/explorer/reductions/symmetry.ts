/*
 * Symmetry reduction: stores one representative of all states that differ by a permutation of interchangeable nodes (Ip and Dill, Better
 * Verification Through Symmetry, 1996).
 *
 * Unlike in TLC or Murphi, the user declares no symmetry, and none is proved from the code. Instead, each cached step is run again with two
 * nodes swapped, and must have the swapped outcomes. There are few distinct steps, so this is cheap. A step that fails the test refutes the
 * swap, and the search starts again without it. Properties need not be symmetric, because they are checked on the whole orbit.
 */
import type { Program } from '../../../compiler/program.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { failureKey, failuresIn } from '../nodes/host.ts';
import type { CachedStep } from '../nodes/step-cache.ts';
import type { Violation } from '../properties/properties.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';
import { ColorRefinement } from './color-refinement.ts';
import { EnumeratedGroup } from './enumerated-group.ts';
import { Orbits } from './orbits.ts';
import { type Blocks, type Permutation, swapsOf, type Transposition } from './permutations.ts';
import { arePropertiesSymmetric } from './symmetric-properties.ts';

const factorial = (count: number): number => (count <= 1 ? 1 : count * factorial(count - 1));

/** A group of up to this many permutations is enumerated. */
export const maxEnumeratedPermutations = factorial(6);
/** The limit on the group if the properties may tell nodes apart, because they are then evaluated on whole orbits. */
const maxCheckedPermutations = factorial(8);
/** Each cached step is checked once for each node, so there is a limit even if the properties are symmetric. */
const maxPermutations = factorial(32);

export class Symmetry {
  refutedSwap: Transposition | null = null;
  readonly stateOrbits: Orbits;
  readonly messageOrbits: Orbits;
  /** The memoized results of `checkOrbit`, by view. */
  private readonly results: (readonly Violation[])[] = [];
  private readonly swaps: readonly Permutation[];
  private readonly canonicalizer: EnumeratedGroup | ColorRefinement;
  private checked = 0;

  private constructor(
    private readonly model: TransitionSystem,
    readonly blocks: Blocks,
    /** Whether the properties are known to have the same value on all states of an orbit. */
    private readonly hasSymmetricProperties = false,
  ) {
    const { cache } = model;
    this.swaps = swapsOf(cache, blocks);
    this.stateOrbits = new Orbits(cache, blocks, this.swaps, 'state');
    this.messageOrbits = new Orbits(cache, blocks, this.swaps, 'message');
    this.canonicalizer =
      blocks.reduce((size, { length }) => size * factorial(length), 1) <= maxEnumeratedPermutations
        ? new EnumeratedGroup(cache, blocks, this.swaps)
        : new ColorRefinement(cache.nodes.length, blocks, this.swaps, this.stateOrbits, this.messageOrbits);
  }

  /** Finds the nodes that are interchangeable in all cached steps, without using a `refuted` swap. Null if there are none. */
  static find(model: TransitionSystem, refuted: readonly Transposition[], limit: number = maxPermutations): Symmetry | null {
    const { cache } = model;
    // Local queues are not renamed. And which messages leave before a crash in the middle of a step depends on the order of the nodes.
    if (cache.runner.dispatcher.isUsed || model.midStepStatuses.length > 0) return null;
    // Neither are the signatures that Byzantine nodes have seen.
    if (model.layout.signatures >= 0) return null;
    const hasSymmetricProperties = arePropertiesSymmetric(cache.system, model.properties.all);
    const maxSize = Math.min(limit, hasSymmetricProperties ? maxPermutations : maxCheckedPermutations);
    const blocks: number[][] = [];
    let size = 1;
    for (let nodeIndex = 0; nodeIndex < cache.nodes.length; nodeIndex++) {
      const block = blocks.find((each) => {
        const swap: Transposition = [each.at(-1) as number, nodeIndex];
        if (size * (each.length + 1) > maxSize || refuted.some(([a, b]) => a === swap[0] && b === swap[1])) return false;
        return isStaticallySymmetric(model, swap) && new Symmetry(model, [swap]).isSound();
      });
      if (block) size *= block.push(nodeIndex);
      else blocks.push([nodeIndex]);
    }
    const found = blocks.filter(({ length }) => length > 1);
    return found.length === 0 ? null : new Symmetry(model, found, hasSymmetricProperties);
  }

  /** Whether each permutation maps forged messages to forged messages. */
  private get preservesByzantineMessages(): boolean {
    const { cache, byzantineMessages } = this.model;
    if (!byzantineMessages) return true;
    const nodeCount = cache.nodes.map((_, nodeIndex) => nodeIndex);
    return this.swaps.every((permutation) =>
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
    this.refutedSwap ??= this.swaps[0]?.swap ?? null;
  }

  /** Checks the new steps of the cache, including the permuted steps that the check itself adds. */
  validate(): void {
    const { entries } = this.model.cache;
    while (this.checked < entries.length && this.refutedSwap === null) this.check(entries[this.checked++] as CachedStep);
  }

  /** The violations of any state in the orbit of a representative. */
  checkOrbit(vector: Int32Array, due: number): readonly Violation[] {
    const { cache, properties } = this.model;
    if (this.hasSymmetricProperties && this.canonicalizer instanceof ColorRefinement) return properties.checkNodes(cache, vector, due);
    const known = this.results[properties.viewOf(cache, vector, due)];
    if (known) return known;
    const violations: Violation[] = [];
    for (const image of this.images(vector)) {
      this.results[properties.viewOf(cache, image, due)] = violations;
      for (const each of properties.checkNodes(cache, image, due)) {
        if (!violations.some(({ property }) => property === each.property)) violations.push(each);
      }
    }
    return violations;
  }

  /** The node states of an orbit, beginning with the state itself. For a large group, there is only one image for each view. */
  *images(vector: ArrayLike<number>): Generator<ArrayLike<number>> {
    if (this.canonicalizer instanceof EnumeratedGroup) return yield* this.canonicalizer.images(vector);
    const { cache, properties } = this.model;
    const images = new Map([[properties.viewOf(cache, vector, 0), vector]]);
    for (const image of images.values()) {
      yield image;
      for (const swap of this.swaps) {
        const swapped = swap.from.map((nodeIndex) => swap.state(image[nodeIndex] as number));
        const view = properties.viewOf(cache, swapped, 0);
        if (!images.has(view)) images.set(view, swapped);
      }
    }
  }

  /** Replaces a state by the representative of its orbit. */
  canonicalize(vector: Int32Array, length: number, head: number): void {
    this.canonicalizer.canonicalize(vector, length, head);
  }

  /** The image of a message in the state that was canonicalized last. */
  imageOf(message: number): number {
    return this.canonicalizer.imageOf(message);
  }

  private check({ state, action, first }: CachedStep): void {
    const { cache } = this.model;
    for (const permutation of this.swaps) {
      if (this.refutedSwap) return;
      const message = action < cache.actions.firstMessage ? 0 : permutation.message(action - cache.actions.firstMessage);
      const imageAction = action < cache.actions.firstMessage ? action : cache.actions.firstMessage + message;
      const wanted = this.outcomesOf(first, permutation);
      const found = message < 0 ? null : this.outcomesOfStep(permutation.state(state), imageAction);
      if (!found || found.size !== wanted.size || ![...wanted].every((each) => found.has(each))) this.refutedSwap = permutation.swap;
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
