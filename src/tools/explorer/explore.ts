/*
 * The entry point of the explorer, an explicit-state model checker. `explore` builds the transition system of an exploration, searches it,
 * and collects the result. README.md in this folder has a map of the parts.
 */

import { counted } from '../../base/units.ts';
import type { Program } from '../../compiler/program.ts';
import { type OpenItem, openItem } from '../../findings/gap-names.ts';
import type { Exploration } from '../../language/model/exploration.ts';
import type { ExplorationRules } from '../../language/model/exploration-rules.ts';
import type { System } from '../../language/model/system.ts';
import type { WorkerCoordinator } from '../../pipeline/workers/exploration/worker-group.ts';
import { type AbstractLimits, AbstractSearch } from './abstraction/abstract-search.ts';
import { obstacleToAbstraction } from './abstraction/unsupported.ts';
import { CannotExplore } from './environment/cannot-explore.ts';
import type { Clock } from './environment/clock.ts';
import type { ExploredCall } from './environment/explored-calls.ts';
import { hunt } from './hunt/hunt.ts';
import { type MiddleResult, type Prefix, searchFromMiddle, searchFromStart, statesOf } from './hunt/middle.ts';
import { pathOfScenario } from './hunt/scripted-start.ts';
import type { StepCache } from './nodes/step-cache.ts';
import { constraintsText } from './properties/constraints.ts';
import { Properties, type Property } from './properties/properties.ts';
import type { CheckpointStore } from './search/checkpoint.ts';
import { gapsOf } from './search/gaps.ts';
import { defaultUnreducedStates, followUpStates } from './search/refinement.ts';
import { setUp } from './search/setup.ts';
import { maxListBytes } from './states/packed-list.ts';
import type { TransitionSystem } from './transitions/transition-system.ts';

export interface ExplorationResult extends MiddleResult {
  /** The seed if this was a hunt, which proves nothing. */
  readonly huntSeed: number | null;
  /** Names the state at the end of `prefix`, as in "the end of `Halfway`". */
  readonly startText: string | null;
  readonly properties: readonly Property[];
  /** By property, the reason why it could not be decided. It is undefined if the property has a counterexample. */
  readonly undecided: readonly (string | undefined)[];
  /** The number of handler runs. All other steps came from the cache. */
  readonly handlerRuns: number;
  /** The numbers of distinct node states and of distinct messages. */
  readonly nodeStates: number;
  readonly messages: number;
  /** The bounds on a single run. */
  readonly limits: {
    readonly crashes: number;
    /** Null if every timer that is due fires. */
    readonly timeouts: number | null;
    readonly duplicates: number;
    /** The number of Byzantine nodes. */
    readonly byzantine: number;
    /** The number of nodes that omit messages. This and the next two counts are 0 if states don't need to record the fault. */
    readonly omitting: number;
    readonly partitions: number;
    readonly outages: number;
    readonly pauses: number;
    /** The number of nodes that can be slow at the same time. */
    readonly slow: number;
    /** In ns. */
    readonly longestPause: number;
  };
  /** Whether the budgets leave a choice of which nodes are slow, and of which nodes omit messages. */
  readonly limitsSlowNodes: boolean;
  readonly choosesOmitting: boolean;
  /** Whether Byzantine nodes could send messages that were not tried. */
  readonly hasUntriedMessages: boolean;
  /** Describes those messages, for `ExplorationReport.notChecked`. */
  readonly untriedMessages: readonly OpenItem[];
  /** Describes the allowed runs that the search left out, for `ExplorationReport.notChecked`. Any gap rules out a proof. */
  readonly gaps: readonly OpenItem[];
  /** For each `eventually` and each unreached `reachable` whose condition ended in a run-time error: the first such error. */
  readonly conditionErrors: ReadonlyMap<string, string>;
  readonly rules: ExplorationRules | undefined;
  /** The names of the constraints that cut off a run. */
  readonly cutBy: readonly string[];
  /** The liveness properties that were waiting for a deadline after the `duration` when some run ended. */
  readonly lateDeadlines: ReadonlySet<number>;
  /** The `leads_to` properties whose left side held in some state. */
  readonly triggered: ReadonlySet<number>;
  readonly calls: readonly ExploredCall[];
  readonly cache: StepCache;
  readonly clock: Clock | null;
  /** Whether the exploration could use the abstraction, but doesn't. */
  readonly mayAbstract: boolean;
  /** Set if the abstraction gave the proof. Its steps include those of every real run, whereas `cache` has those of some real runs. */
  readonly abstractCache?: StepCache;
  /** Says why the abstraction gave no proof. */
  readonly abstractionFailure?: string;
}

export interface ExploreOptions {
  /** Polled with the number of states that have been visited. */
  readonly shouldStop?: (states: number) => boolean;
  /** It can lower the exploration's own limit, but not raise it. */
  readonly maxStates?: number | undefined;
  /** The memory limit for the state set. */
  readonly maxBytes?: number;
  /** A search that exceeds this many states starts again with reductions. */
  readonly maxUnreducedStates?: number;
  /** Provides more workers once the search has `minParallelStates` states. */
  readonly coordinator?: WorkerCoordinator | null;
  readonly minParallelStates?: number;
  /** Saves the search, so that it can resume after an interruption. */
  readonly checkpoints?: CheckpointStore | null;
  /** Chooses the first steps of all runs, in place of the exploration's `from`. */
  readonly prefixIn?: ((model: TransitionSystem) => Prefix) | undefined;
}

const defaultBytes = 2_000_000_000;
/** The limit on the step cache follows the limit on states, within these bounds. */
const maxCacheLimit = 1_000_000;
const minCacheLimit = 50_000;
/** The exact search that comes before an abstract one may visit this multiple of `maxUnreducedStates`. */
const exactStatesFactor = 5;

/**
 * Tries every run of an exploration that has no `unsupportedFeatures`. With a clock, time cannot pass a timer that is due, so a run that
 * has used up `timeouts` ends before its `duration`. Such a search finds bugs quickly but proves nothing, so a search without the limit
 * follows.
 */
export function explore(
  system: System,
  programs: readonly Program[],
  exploration: Exploration,
  options: ExploreOptions = {},
): ExplorationResult {
  if (exploration.abstraction && !exploration.hunt && !options.prefixIn) return exploreAbstractly(system, programs, exploration, options);
  const first = exploreCoarseThenFine(system, programs, exploration, options);
  const unlimited = withAllTimeouts(exploration);
  if (unlimited === exploration || first.ending !== 'all') return first;
  const whole = exploreCoarseThenFine(system, programs, unlimited, followUpOf(first, options));
  if (isBetter(whole, first) || whole.ending === 'stopped') return preferring(whole, first);
  const limited = preferring(first, whole);
  const reason = 'some runs use up `timeouts` and end before the `duration`; remove `timeouts` to explore them';
  const undecided = limited.properties.map((_, at) => (limited.found.some(({ property }) => property === at) ? undefined : reason));
  if (undecided.includes(reason)) return { ...limited, undecided };
  return { ...limited, gaps: [...limited.gaps, openItem('exhausted-timeouts', [], reason)] };
}

/** The same exploration without a limit on timeouts, if it has a clock. */
export function withAllTimeouts(exploration: Exploration): Exploration {
  return exploration.duration === null || exploration.timeouts === null ? exploration : { ...exploration, timeouts: null };
}

/** A search that follows another one runs in one worker, and may take only a multiple of its states. */
function followUpOf({ states }: ExplorationResult, options: ExploreOptions): ExploreOptions {
  const maxStates = Math.min(options.maxStates ?? Number.POSITIVE_INFINITY, followUpStates(states));
  return { ...options, maxStates, coordinator: null, checkpoints: null };
}

/** The result that is reported, with the states of the discarded one among its `otherStates`. */
function preferring(kept: ExplorationResult, discarded: ExplorationResult): ExplorationResult {
  return { ...kept, otherStates: (kept.otherStates ?? 0) + statesOf(discarded) };
}

function isBetter(second: ExplorationResult, first: ExplorationResult): boolean {
  return second.ending === 'all' || second.ending === 'settled' || second.found.length > first.found.length;
}

/**
 * With a clock, the first search uses coarse time steps, which reveal most bugs quickly. If nothing breaks, a search with finer steps
 * follows, in which messages can also arrive between their sending and their deadline. The finer steps include the coarse ones, so no
 * counterexample is lost. The second result is discarded if it needs too many states.
 */
function exploreCoarseThenFine(
  system: System,
  programs: readonly Program[],
  exploration: Exploration,
  options: ExploreOptions,
): ExplorationResult {
  const first = exploreInSteps(system, programs, exploration, null, options);
  const step = exploration.step === null && first.ending === 'all' ? (first.clock?.finerStep ?? null) : null;
  if (step === null) return first;
  const second = exploreInSteps(system, programs, exploration, step, followUpOf(first, options));
  return isBetter(second, first) ? preferring(second, first) : preferring(first, second);
}

/**
 * An abstract search can rule out a violation, but it can't show a run. So a short exact search comes first, and a full one follows if the
 * abstraction suspects a violation for which there is no run yet.
 */
function exploreAbstractly(
  system: System,
  programs: readonly Program[],
  exploration: Exploration,
  options: ExploreOptions,
): ExplorationResult {
  const model = setUp(system, programs, exploration);
  const obstacle = obstacleToAbstraction(model, exploration);
  if (obstacle) throw new CannotExplore(`\`abstraction\` can't be combined with ${obstacle}. Remove one of them.`);
  // As in a hunt, the other workers wait here until it is over.
  options.coordinator?.begin(false);
  const limits = limitsOf(exploration, options);
  const exactUpTo = (most: number): ExplorationResult =>
    exploreInSteps(system, programs, exploration, null, {
      ...options,
      maxStates: Math.min(most, limits.maxStates),
      coordinator: null,
      checkpoints: null,
    });
  const isOpen = ({ ending }: ExplorationResult): boolean => ending === 'states' || ending === 'memory';
  const short = exactUpTo(exactStatesFactor * (options.maxUnreducedStates ?? defaultUnreducedStates));
  if (!isOpen(short)) return short;
  // Only the exact search checks the nodes' starts, and it has checked them all once it has taken a step.
  if (short.transitions === 0) return preferring(exactUpTo(limits.maxStates), short);

  const { ending, suspected, states, transitions } = new AbstractSearch(model, limits).run();
  const unconfirmedBy = ({ found }: ExplorationResult): readonly number[] =>
    suspected.filter((suspect) => !found.some(({ property }) => property === suspect));
  const isDone = ending === 'stopped' || (ending === 'all' && unconfirmedBy(short).length === 0);
  const exact = isDone ? short : preferring(exactUpTo(limits.maxStates), short);
  if (ending !== 'all' || !isOpen(exact)) {
    const suspect = exact.properties[suspected.find((at) => !exact.properties[at]?.shouldBreak) ?? -1];
    const abstractionFailure =
      ending === 'settled'
        ? `the abstraction couldn't rule out that ${suspect ? `\`${suspect.text}\` breaks` : 'a handler fails'}, which may be a deep bug or a false alarm`
        : `the abstraction didn't finish either: it reached its ${ending === 'states' ? '`states`' : 'memory'} limit after ${counted(states, 'state')}`;
    const otherStates = (exact.otherStates ?? 0) + states;
    return { ...exact, ending: ending === 'stopped' ? ending : exact.ending, otherStates, abstractionFailure };
  }
  const undecided = exact.properties.map((_, at) => (suspected.includes(at) ? undefined : model.properties.undecided[at]));
  for (const at of unconfirmedBy(exact)) undecided[at] = 'the exact search reached its limit before it found such a run; try `--hunt`';
  return {
    ...exact,
    ending,
    states,
    transitions,
    otherStates: statesOf(exact),
    undecided,
    cutBy: model.constraints?.cutting ?? [],
    gaps: gapsOf(system, exploration, model),
    abstractCache: model.cache,
  };
}

function limitsOf(exploration: Exploration, options: ExploreOptions): AbstractLimits {
  const maxStates = Math.min(exploration.states, options.maxStates ?? Number.POSITIVE_INFINITY);
  return {
    maxStates,
    maxCacheSize: Math.min(maxCacheLimit, Math.max(minCacheLimit, maxStates)),
    maxBytes: Math.min(options.maxBytes ?? defaultBytes, maxListBytes),
    shouldStop: options.shouldStop ?? (() => false),
  };
}

function exploreInSteps(
  system: System,
  programs: readonly Program[],
  exploration: Exploration,
  finerStep: number | null,
  options: ExploreOptions,
): ExplorationResult {
  const model = setUp(system, programs, exploration, finerStep);
  const { cache, calls, clock, faults, properties, timeouts, networkFaults } = model;
  const limits = {
    ...limitsOf(exploration, options),
    maxUnreducedStates: options.maxUnreducedStates ?? defaultUnreducedStates,
    coordinator: options.coordinator ?? null,
    checkpoints: options.checkpoints ?? null,
    ...(options.minParallelStates === undefined ? {} : { minParallelStates: options.minParallelStates }),
  };
  const huntSeed = exploration.hunt ? (exploration.seed ?? 1) : null;
  // A hunt never recruits the other workers, so they wait here until it is over.
  if (exploration.hunt) options.coordinator?.begin(false);
  const { from } = exploration;
  const first = options.prefixIn?.(model) ?? (from && { path: pathOfScenario(model, from), time: 0 });
  const waypoints = properties.all.flatMap(({ kind }, at) => (exploration.waypoints && kind === 'reachable' ? [at] : []));
  const searched = searchFromMiddle(model, first, waypoints, (part, more) =>
    huntSeed === null
      ? searchFromStart(part, { ...limits, ...more })
      : hunt(part, Properties.reads(programs, clock, exploration), huntSeed, { ...limits, ...more }),
  );
  const scripted = from && !options.prefixIn ? `the end of \`${from.name}\`` : 'the chosen state';
  const startText = searched.reached > 0 ? `the state that was found for waypoint ${searched.reached}` : first && scripted;
  const isAnswered = properties.areAllWitnessedBy(searched.found) && searched.ending !== 'stopped';
  const isCutShort = isAnswered && huntSeed === null && searched.ending !== 'all';
  const unreachedErrors = [...properties.initialErrors].flatMap(([at, error]) =>
    error === null || searched.found.some(({ property }) => property === at)
      ? []
      : [[`reachable(${properties.all[at]?.text})`, error] as const],
  );
  const cutBy = model.constraints?.cutting ?? [];
  if (model.constraints?.excludeEverything)
    for (const at of properties.all.keys()) properties.undecided[at] = `every initial state violates ${constraintsText(cutBy, 'or')}`;
  const undecided = [...properties.undecided];
  for (const later of waypoints.slice(searched.reached + 1)) undecided[later] = 'an earlier waypoint was not reached';
  return {
    ...searched,
    rules: exploration.rules,
    cutBy,
    // A shorter run may leave a constraint, and the search doesn't count instant deliveries as steps.
    isShortest: searched.isShortest && cutBy.length === 0 && !model.rules?.hasInstant,
    ending: isAnswered ? 'settled' : searched.ending,
    huntSeed,
    startText,
    gaps: [
      ...(startText ? [openItem('other-starts', [], `runs that don't pass through ${startText}`)] : []),
      ...(huntSeed === null ? [] : [openItem('hunt', [], 'the runs that the hunt did not try')]),
      ...(huntSeed !== null && exploration.liveness && !clock && !isAnswered
        ? [openItem('endless-runs', [], 'runs that loop forever, which a hunt does not look for')]
        : []),
      ...(isCutShort
        ? [
            openItem(
              'later-errors',
              [],
              `handler errors in runs of more than ${counted(searched.depth, 'step')}, because the search ended after it found every expected run`,
            ),
          ]
        : []),
      ...(isAnswered ? [] : gapsOf(system, exploration, model, searched.prefix?.path)),
    ],
    limitsSlowNodes: faults.limitsSlowNodes,
    choosesOmitting: (networkFaults?.initialEvents.length ?? 0) > 1,
    properties: properties.all,
    undecided: undecided.map((reason, at) => (searched.found.some(({ property }) => property === at) ? undefined : reason)),
    handlerRuns: cache.runner.runs,
    nodeStates: cache.nodeStates.count,
    messages: cache.messages.count,
    limits: {
      crashes: faults.crashes,
      timeouts: Number.isFinite(timeouts) ? timeouts : null,
      duplicates: faults.duplicates,
      byzantine: faults.maxByzantine,
      omitting: networkFaults?.omitting ?? 0,
      partitions: networkFaults?.partitions ?? 0,
      outages: networkFaults?.outages ?? 0,
      pauses: networkFaults?.pauses ?? 0,
      slow: clock ? faults.slowNodes : 0,
      longestPause: networkFaults?.longestPause ?? 0,
    },
    hasUntriedMessages: model.byzantineMessages !== null && !model.byzantineMessages.isExhaustive,
    untriedMessages: model.byzantineMessages?.untried ?? [],
    conditionErrors: new Map([...(model.obligations?.errors ?? []), ...unreachedErrors]),
    lateDeadlines: model.obligations?.withLateDeadline ?? new Set(),
    triggered: model.obligations?.triggered ?? new Set(),
    calls,
    cache,
    clock,
    mayAbstract: !exploration.abstraction && obstacleToAbstraction(model, exploration) === undefined,
  };
}
