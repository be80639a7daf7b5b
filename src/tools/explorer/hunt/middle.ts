/*
 * Searches that start in the middle of a run. The first steps come from a scenario, from the panel, or from the search for the previous
 * waypoint. They are replayed and checked, and the states at their end replace the initial states.
 */
import { uniqueBy } from '../../../base/unique-by.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { failureKey, failuresIn } from '../nodes/host.ts';
import type { SearchLimits } from '../search/bfs.ts';
import { type SearchResult, searchWithReductions } from '../search/refinement.ts';
import type { Counterexample } from '../search/violations.ts';
import { timeIn } from '../transitions/time-steps.ts';
import { isPlain, type TransitionSystem } from '../transitions/transition-system.ts';
import { type Run, Runs, violationOf } from './runs.ts';

/** The beginning of a run, from the startup on. `time` is when it ends, in ns. */
export type Prefix = Pick<Counterexample, 'path' | 'time'>;

export interface MiddleResult extends SearchResult {
  /** The steps with which all runs of the last search begin. Null if it started at the beginning. */
  readonly prefix: Prefix | null;
  /** The number of waypoints that these steps pass. */
  readonly reached: number;
}

type Search = (model: TransitionSystem, part: Pick<SearchLimits, 'earlier' | 'goal'>) => SearchResult;

/** Searches from the end of `first` to each waypoint in turn, and then from the last one on. Waypoints are indexes of properties. */
export function searchFromMiddle(
  model: TransitionSystem,
  first: Prefix | null,
  waypoints: readonly number[],
  search: Search,
): MiddleResult {
  let prefix = first;
  let earlier: readonly Counterexample[] = [];
  let states = 0;
  let otherStates = 0;
  let transitions = 0;
  for (let reached = 0; ; reached++) {
    const goal = waypoints[reached];
    // A waypoint counts only after those before it.
    const without = (found: readonly Counterexample[], from: number): readonly Counterexample[] =>
      found.filter(({ property }) => waypoints.indexOf(property) < from);
    const start = prefix && replayed(model, prefix);
    earlier = uniqueBy([...earlier, ...without(start?.found ?? [], 0)], ({ property, failure }) =>
      failure ? failureKey(failure) : property,
    );
    const from = start || goal !== undefined ? { ...model, start: { path: prefix?.path ?? [], vectors: start?.vectors ?? null } } : model;
    const result = search(from, { earlier, goal });
    states += result.states;
    otherStates += result.otherStates ?? 0;
    transitions += result.transitions;
    earlier = without(result.found, reached + 1);
    const next = earlier.find(({ property }) => property === goal);
    if (!next || model.properties.isBrokenBy(earlier)) {
      const isShortest = result.isShortest && prefix === null;
      return { ...result, found: earlier, isShortest, states, otherStates, transitions, prefix, reached };
    }
    prefix = next;
  }
}

/** The limit on states for the search without the messages that were in flight at the start. */
const maxStatesWithoutBacklog = 500_000;

/**
 * An exhaustive search from `model.start`. A prefix usually leaves many messages in flight that it means to lose, and each one multiplies
 * the state space. So a large search first tries the runs in which they never arrive. Those are real runs, but only some of them, so
 * the full search follows unless they settle the verdict.
 */
export function searchFromStart(model: TransitionSystem, limits: Parameters<typeof searchWithReductions>[1]): SearchResult {
  const { layout, rules, start } = model;
  const vectors = start?.vectors ?? [];
  // Without these conditions, a message that never arrives can't be left out of a state, because something waits for it or reads it.
  const mayOmit = isPlain(model) && !rules?.hasInstant && !rules?.readsMessages;
  const hasBacklog = vectors.some(({ length }) => length > layout.head);
  if (!start || !mayOmit || !hasBacklog || limits.maxStates <= limits.maxUnreducedStates) return searchWithReductions(model, limits);
  const upTo = (most: number): typeof limits => ({ ...limits, maxStates: Math.min(most, limits.maxStates) });
  const after = (first: SearchResult, second: SearchResult): SearchResult => ({
    ...second,
    otherStates: statesOf(first) + (second.otherStates ?? 0),
  });
  const small = searchWithReductions(model, upTo(limits.maxUnreducedStates));
  if (small.ending !== 'states') return small;
  const emptied = { ...model, start: { ...start, vectors: vectors.map((vector) => vector.slice(0, layout.head)) } };
  const partial = after(small, searchWithReductions(emptied, { ...upTo(maxStatesWithoutBacklog), earlier: small.found }));
  if (partial.ending === 'settled' || partial.ending === 'stopped') return { ...partial, depth: small.depth };
  return after(partial, searchWithReductions(model, { ...limits, earlier: partial.found }));
}

/** The states of all searches that led to a result. */
export const statesOf = ({ states, otherStates = 0 }: SearchResult): number => states + otherStates;

/** The states after a prefix, and its violations. A step doesn't record everything, such as which copy of a message arrives. */
function replayed(
  model: TransitionSystem,
  { path, time }: Prefix,
): { readonly vectors: readonly Int32Array[]; readonly found: readonly Counterexample[] } {
  const { cache, layout, networkFaults, properties } = model;
  const runs = new Runs(model);
  const startup = path.slice(0, layout.nodeCount + (networkFaults?.initialEvents.length ? 1 : 0)).map(({ outcome }) => outcome);
  const found: Counterexample[] = [];
  // Invariants must hold from the first node's start on.
  for (let count = 1; count < layout.nodeCount; count++) {
    const last = startup[count - 1] as number;
    if (cache.nodeStates.isUnstarted[cache.outcomes.nextOf(last)]) continue;
    const states = cache.nodes.map((_, at) => (at < count ? cache.outcomes.nextOf(startup[at] as number) : cache.nodeStates.initial(at)));
    for (const violation of properties.checkStartup(cache, states, cache.nodeOf(last)))
      found.push({ ...violation, failure: null, path: path.slice(0, count), time: 0 });
  }
  for (const [at, outcome] of startup.entries()) {
    for (const failure of failuresIn(cache.outcomes.failures[outcome]))
      found.push({ ...violationOf(properties.expecting(failure), failure), path: path.slice(0, at + 1), time: 0 });
  }
  const checked = (reached: readonly Run[]): readonly Run[] => {
    if (reached.length === 0) throw new CannotExplore("the steps to its start can't be repeated");
    for (const run of reached) for (const violation of runs.violationsOf(run)) found.push(runs.counterexampleOf(run, violation));
    return uniqueBy(reached, ({ vector }) => vector.join());
  };
  let current = checked(runs.afterStartup(startup));
  const after = (wanted: number): readonly Run[] => current.flatMap((run) => runs.successorsOf(run, (label) => label === wanted));
  for (const { outcome, leavesCopy } of path.slice(startup.length)) {
    const label = 2 * outcome + Number(leavesCopy);
    while (after(label).length === 0) current = checked(after(0));
    current = checked(after(label));
  }
  while (timeIn(model, (current[0] as Run).vector) < time) current = checked(after(0));
  return { vectors: current.filter((run) => !runs.hasEnded(run)).map(({ vector }) => vector), found };
}
