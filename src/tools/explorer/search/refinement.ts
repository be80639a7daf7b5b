/*
 * Runs the breadth-first search in passes, until one of them ends without refuting a reduction.
 *
 * Symmetry, dead messages and persistent sets are not proved from the code. They are inferred from the steps in the cache, and checked
 * against every new step. If a step contradicts them, the search starts again with the larger cache, much as counterexample-guided
 * abstraction refinement would. The last pass has checked its reductions against every step that it reached, so it rests on no assumption.
 */

import { DeadMessages } from '../reductions/dead-messages.ts';
import type { Transposition } from '../reductions/permutations.ts';
import { PersistentSets } from '../reductions/persistent-sets.ts';
import { Reductions } from '../reductions/reductions.ts';
import { maxEnumeratedPermutations, Symmetry } from '../reductions/symmetry.ts';
import { unreadDataOf, withRealMessages } from '../reductions/unread-data.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';
import { BreadthFirstSearch, type SearchEnding, type SearchLimits } from './bfs.ts';
import type { Counterexample } from './violations.ts';

/** The result of a pass. It holds no states, because the next pass needs their memory. */
export interface SearchResult {
  readonly ending: SearchEnding;
  readonly found: readonly Counterexample[];
  /** Whether no counterexample is shorter than those that were found. */
  readonly isShortest: boolean;
  readonly states: number;
  /** The states of other searches that led to this result, such as earlier passes. */
  readonly otherStates?: number;
  readonly transitions: number;
  /** All runs of up to this many steps were tried. */
  readonly depth: number;
  /** The largest number of messages that were in flight at once. */
  readonly maxInFlight: number;
}

/** The first pass uses no speculative reduction and stops at this many states. It fills the step cache, and most searches end in it. */
export const defaultUnreducedStates = 10_000;
/** `maxStatesAfterRefutation` for the first reduced pass. It doubles with each pass. */
const firstStatesAfterRefutation = 10_000;
/** All passes together may visit this multiple of the exploration's limit on states. */
const maxTotalFactor = 3;

/** Persistent sets are used if they postpone steps in this share of the states of a short trial. */
const trial = { states: 2_000, minShare: 1 / 4 };
/** The search with persistent sets leaves the rest of the step cache to the search that may follow it. */
const persistentCacheShare = 1 / 4;

/** The limit on states for a second, more thorough search, given the states of the first one. */
export function followUpStates(states: number): number {
  return 100_000 + 10 * states;
}

type Limits = Omit<SearchLimits, 'maxStatesAfterRefutation'> & { readonly maxUnreducedStates: number };

export function searchWithReductions(model: TransitionSystem, limits: Limits): SearchResult {
  const passes = new Passes(model, limits);
  const result = passes.search();
  return { ...result, otherStates: passes.visited - result.states };
}

class Passes {
  /** The states of all passes so far. */
  visited = 0;
  private readonly keepsFirstReductions: boolean;

  constructor(
    private readonly model: TransitionSystem,
    private readonly limits: Limits,
  ) {
    this.keepsFirstReductions = limits.checkpoints?.keepsFirstReductions === true;
  }

  search(): SearchResult {
    const { limits, model } = this;
    const { cache } = model;
    // With a clock, even an ignored message keeps time from passing. With `refusing`, a crash can make it matter later.
    const mayReduce = model.clock === null && !cache.readsRefusing && limits.maxStates > limits.maxUnreducedStates;
    if (!mayReduce) return this.runPass(new Reductions(model), {});
    const first = this.runUnreduced();
    if (first.ending !== 'states') return first;
    if (this.keepsFirstReductions) return this.refine(first, false, {});
    const unread = unreadDataOf(model);
    const result = this.reduce(unread && cache.mergeUnread(unread) ? this.runUnreduced() : first);
    return unread ? { ...result, found: result.found.map((each) => ({ ...each, path: withRealMessages(cache, each.path) })) } : result;
  }

  /**
   * Persistent sets give up the order of breadth-first search: a short run may be found late, and with needless steps. So a search with them
   * only counts if it reaches a verdict, and a violation is looked for again without them.
   */
  private reduce(unreduced: SearchResult): SearchResult {
    const { limits, model } = this;
    if (unreduced.ending !== 'states') return unreduced;
    const known = model.cache.entries.length;
    const maxCacheSize = limits.maxCacheSize * persistentCacheShare;
    const reordered = this.havePersistentSetsEffect() ? this.refine(unreduced, true, { maxCacheSize }) : null;
    if (reordered && reordered.ending !== 'states' && reordered.ending !== 'memory' && !model.properties.isBrokenBy(reordered.found)) {
      const found = reordered.found.map((each) => unreduced.found.find(({ property }) => property === each.property) ?? each);
      return { ...reordered, found, isShortest: found.length === unreduced.found.length };
    }
    // The steps of much longer runs would only slow down the check of symmetry.
    model.cache.truncate(known);
    if (!reordered || !model.properties.isBrokenBy(reordered.found)) return this.refine(unreduced, false, {});
    const shortest = this.refine(unreduced, false, { maxStates: Math.min(limits.maxStates, followUpStates(reordered.states)) });
    return model.properties.isBrokenBy(shortest.found) ? shortest : reordered;
  }

  /** Every worker runs this trial by itself, so that all come to the same answer. */
  private havePersistentSetsEffect(): boolean {
    const sets = PersistentSets.of(this.model, null);
    if (!sets) return false;
    this.runPass(new Reductions(this.model, null, null, sets), { maxStates: trial.states, coordinator: null, checkpoints: null });
    // Each refutation adds a pair of nodes that communicate, so this ends.
    return sets.reduced > trial.minShare * sets.expanded && (!sets.isRefuted || this.havePersistentSetsEffect());
  }

  /** Repeats the search until its reductions hold. If none does within the limits, the result is the best of the passes. */
  private refine(unreduced: SearchResult, usesPersistentSets: boolean, limits: Partial<SearchLimits>): SearchResult {
    const { model } = this;
    const { cache } = model;
    const deadMessages = new DeadMessages(cache);
    const refutedSwaps: Transposition[] = [];
    const maxPermutations = this.keepsFirstReductions ? maxEnumeratedPermutations : undefined;
    const maxVisited = this.visited - unreduced.states + maxTotalFactor * (limits.maxStates ?? this.limits.maxStates);
    let best = unreduced;
    let symmetry: Symmetry | null = null;
    for (let pass = 0; this.visited < maxVisited; pass++) {
      // Obligations name particular nodes, so liveness rules out symmetry reduction. So does a start in the middle of a run.
      if ((pass === 0 || symmetry?.refutedSwap) && !model.obligations && !model.start && !model.rules?.restrictsOrder)
        symmetry = Symmetry.find(model, refutedSwaps, maxPermutations);
      deadMessages.begin();
      const reductions = new Reductions(model, symmetry, deadMessages, usesPersistentSets ? PersistentSets.of(model, symmetry) : null);
      const searched = this.runPass(reductions, { ...limits, maxStatesAfterRefutation: firstStatesAfterRefutation * 2 ** pass });
      const result = usesPersistentSets ? { ...searched, isShortest: false, depth: unreduced.depth } : searched;
      if (!reductions.isRefuted) return result.ending === 'all' ? { ...result, depth: searched.depth } : result;
      const isAborted = result.ending === 'stopped' || result.ending === 'memory';
      // A pass that wrongly left out steps still found only real runs. A pass with a false symmetry may not have.
      const isBetter = result.found.length > best.found.length || result.depth > best.depth;
      if (!symmetry?.refutedSwap && (isBetter || isAborted)) best = { ...result, ending: isAborted ? result.ending : 'states' };
      if (isAborted) return best;
      if (!symmetry?.refutedSwap && reductions.persistentSets?.isRefuted && !this.havePersistentSetsEffect()) return best;
      if (!symmetry?.refutedSwap) continue;
      // The cache now has steps of permuted states that may be unreachable, so it is filled again.
      refutedSwaps.push(symmetry.refutedSwap);
      cache.truncate(0);
      deadMessages.reset();
      this.runUnreduced();
    }
    return best;
  }

  private runUnreduced(): SearchResult {
    return this.runPass(new Reductions(this.model), { maxStates: this.limits.maxUnreducedStates });
  }

  private runPass(reductions: Reductions, own: Partial<SearchLimits>): SearchResult {
    const shouldStop = (states: number): boolean => this.limits.shouldStop(this.visited + states);
    const limits = { ...this.limits, maxStatesAfterRefutation: Number.POSITIVE_INFINITY, ...own, shouldStop };
    const search = new BreadthFirstSearch(this.model, limits, reductions);
    const ending = search.run();
    const { states, maxInFlight, frontier, soundDepth, successors, violations } = search;
    const isShortest = !reductions.isRefuted;
    const depth = isShortest ? frontier.depth : soundDepth;
    this.visited += states;
    return { ending, found: violations.found, isShortest, states, transitions: successors.transitions, depth, maxInFlight };
  }
}
