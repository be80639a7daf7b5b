/*
 * Looks for violations that lie too deep for a breadth-first search. A hunt keeps an archive of runs that reached something new, and
 * goes on from them again and again, either with a random run or with a small exhaustive search. It proves nothing.
 */
import { Random } from '../../../base/random.ts';
import { StepCacheFull } from '../nodes/step-cache.ts';
import { BreadthFirstSearch, type SearchEnding, type SearchLimits } from '../search/bfs.ts';
import type { SearchResult } from '../search/refinement.ts';
import type { Counterexample } from '../search/violations.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';
import { Abstractions, mix } from './abstractions.ts';
import { Archive } from './archive.ts';
import { Priorities } from './priorities.ts';
import { labelsOf, type Run, Runs, type RunViolation } from './runs.ts';
import { shortened } from './shorten.ts';

type HuntLimits = Omit<SearchLimits, 'maxStatesAfterRefutation'>;

/** A hunt begins with a breadth-first search of this many states. It checks the startups, and finds shallow bugs with shortest runs. */
export const openingStates = 1_000;
const maxInitialStates = 2_000;
/** The share of random runs that begin in an initial state, and their limit on steps. The others continue an entry of the archive. */
const freshShare = 0.05;
const maxFreshSteps = 300;
const maxContinuedSteps = 40;
/** The share of picks that get an exhaustive search instead of a random run, and its number of states. */
const searchShare = 0.03;
const searchStates = 100;

export function hunt(model: TransitionSystem, reads: readonly number[], seed: number, limits: HuntLimits): SearchResult {
  return new Hunt(model, reads, new Random(seed, 'hunt'), limits).run();
}

class Hunt {
  private readonly runs: Runs;
  private readonly abstractions: Abstractions;
  private readonly archive: Archive;
  private readonly priorities: Priorities;
  private readonly found: Counterexample[] = [];
  private readonly seen = new Set<number | string>();
  private states = 0;
  private depth = 0;
  private maxInFlight = 0;

  constructor(
    private readonly model: TransitionSystem,
    reads: readonly number[],
    private readonly random: Random,
    private readonly limits: HuntLimits,
  ) {
    this.runs = new Runs(model);
    this.abstractions = new Abstractions(model, reads);
    this.archive = new Archive(random, (abstraction) => this.abstractions.grades[abstraction] ?? 'exact');
    this.priorities = new Priorities(model, random);
  }

  run(): SearchResult {
    const { model, limits, found } = this;
    const maxStates = Math.min(openingStates, limits.maxStates);
    const opening = new BreadthFirstSearch(model, {
      ...limits,
      maxStates,
      maxStatesAfterRefutation: 0,
      coordinator: null,
      checkpoints: null,
    });
    const isSmall = opening.run() === 'all';
    found.push(...opening.violations.found);
    for (const { property } of found) this.seen.add(property);
    this.states = opening.states;
    this.depth = opening.frontier.depth;
    let ending: SearchEnding = 'memory';
    model.cache.maxSize = limits.maxCacheSize;
    try {
      ending = isSmall && !this.isSettled ? 'states' : this.search();
    } catch (error) {
      if (!(error instanceof StepCacheFull)) throw error;
    } finally {
      model.cache.maxSize = Number.POSITIVE_INFINITY;
    }
    if (ending === 'states' || ending === 'memory') this.runs.markUndecided();
    const { states, depth, maxInFlight } = this;
    return {
      ending,
      found,
      isShortest: false,
      states,
      transitions: opening.successors.transitions + this.runs.transitions,
      depth,
      maxInFlight,
    };
  }

  private get isSettled(): boolean {
    const { found, limits, model } = this;
    const { properties } = model;
    return properties.isBrokenBy(found) || properties.areAllWitnessedBy(found) || found.some(({ property }) => property === limits.goal);
  }

  private search(): SearchEnding {
    const { archive, limits, random } = this;
    const initial = this.isSettled ? [] : this.runs.initial(maxInitialStates);
    while (!this.isSettled) {
      if (this.states >= limits.maxStates || initial.length === 0) return 'states';
      if (limits.shouldStop(this.states)) return 'stopped';
      const entry = random.chance(freshShare) ? null : archive.pick();
      if (!entry) this.walk(initial[random.nextInt(initial.length)] as Run, 0, maxFreshSteps);
      else if (random.chance(searchShare)) this.searchAround(entry.run, entry.cost);
      else this.walk(entry.run, entry.cost, 1 + random.nextInt(maxContinuedSteps));
    }
    return 'settled';
  }

  /** A random run. */
  private walk(from: Run, costBefore: number, steps: number): void {
    const { priorities, random } = this;
    let run = from;
    let cost = costBefore;
    let total = 0;
    // Weighted reservoir sampling, so the last successor that this accepts is the chosen one.
    const isChosen = (label: number): boolean => {
      if (priorities.isUseless(label, run.vector)) return false;
      const weight = priorities.weightOf(label);
      total += weight;
      return random.chance(weight / total);
    };
    priorities.begin(from);
    for (let left = steps; left > 0 && this.states < this.limits.maxStates; left--) {
      // With Byzantine nodes, one run can take seconds.
      if (this.limits.shouldStop(this.states)) break;
      total = 0;
      this.states += 1;
      const next = this.runs.successorsOf(run, isChosen).at(-1);
      if (!next?.trail) break;
      cost = this.visit(run, next, cost);
      priorities.follow(next.trail.label);
      run = next;
    }
    this.depth = Math.max(this.depth, labelsOf(run).length);
  }

  /** A small breadth-first search. */
  private searchAround(from: Run, costBefore: number): void {
    const queue = [{ run: from, cost: costBefore }];
    const visited = new Set<number>();
    for (const { run, cost } of queue) {
      const isNew = (label: number, vector: Int32Array, length: number): boolean => {
        if (this.priorities.isUseless(label, run.vector)) return false;
        let hash = 0;
        for (let at = 0; at < length; at++) hash = mix(hash, vector[at] as number);
        return visited.size < visited.add(hash >> 1).size;
      };
      for (const next of this.runs.successorsOf(run, isNew)) {
        if (this.states >= this.limits.maxStates) return;
        this.states += 1;
        queue.push({ run: next, cost: this.visit(run, next, cost) });
      }
      if (queue.length >= searchStates) return;
    }
  }

  /** Checks the last state of a run and offers the run to the archive. Returns its cost. */
  private visit({ vector: before }: Run, run: Run, costBefore: number): number {
    const { abstractions, archive, model, priorities } = this;
    const { cache, layout } = model;
    const { vector } = run;
    const label = run.trail?.label ?? 0;
    const cost = costBefore + Number(priorities.isDisturbance(label));
    this.maxInFlight = Math.max(this.maxInFlight, vector.length - layout.head);
    for (const { key } of this.runs.violationsOf(run)) if (!this.seen.has(key)) this.report(run, key);
    const others = abstractions.grades.length;
    // The slots after the budgets hold the client history, the time, the open obligations and the network faults.
    for (let slot = layout.history; slot < layout.head; slot++) {
      if (vector[slot] !== before[slot]) archive.add(others + slot, mix(0, vector[slot] as number), run, cost);
    }
    const outcome = label >>> 1;
    if (label === 0 || cache.outcomes.faultEvents.has(outcome)) return cost;
    const nodeIndex = cache.nodeStates.nodeIndex[cache.outcomes.nextOf(outcome)] as number;
    const nodeState = before[nodeIndex] as number;
    archive.add(others, mix(abstractions.branchOf(nodeState, outcome), priorities.kindOf(label)), run, cost);
    abstractions.forEachChanged(vector, nodeIndex, nodeState, (abstraction, feature) => archive.add(abstraction, feature, run, cost));
    return cost;
  }

  private report(run: Run, key: number | string): void {
    const { limits, model, runs } = this;
    this.seen.add(key);
    // A full cache must not cost the counterexample.
    model.cache.maxSize = Number.POSITIVE_INFINITY;
    const short = shortened(runs, run, key);
    model.cache.maxSize = limits.maxCacheSize;
    const violation = runs.violationsOf(short).find((each) => each.key === key) as RunViolation;
    this.found.push(runs.counterexampleOf(short, violation));
  }
}
