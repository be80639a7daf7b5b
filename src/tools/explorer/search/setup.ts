import type { Program } from '../../../compiler/program.ts';
import { Links } from '../../../execution/simulator/network/links.ts';
import { specificationsFor } from '../../../execution/simulator/verdicts/specifications.ts';
import { usesSync } from '../../../language/model/disk-writes.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { AllowedFaults } from '../environment/allowed-faults.ts';
import { Clock } from '../environment/clock.ts';
import { type ExploredCall, exploredCalls, passesCalls } from '../environment/explored-calls.ts';
import { budgetsOf, canTrackRefusing, codeOf, membersOf, type NodeCode, readsClock, readsRefusing } from '../environment/explored-code.ts';
import { NetworkFaults } from '../environment/network-faults.ts';
import { NodeStatus } from '../environment/node-status.ts';
import { forgesSignedMessages } from '../environment/signatures.ts';
import { ClientHistories } from '../nodes/client-history.ts';
import { Retries } from '../nodes/retries.ts';
import { StepCache } from '../nodes/step-cache.ts';
import { Constraints } from '../properties/constraints.ts';
import { MessageRules } from '../properties/exploration-rules.ts';
import { Obligations } from '../properties/obligations.ts';
import { Properties } from '../properties/properties.ts';
import { Budgets } from '../states/budgets.ts';
import { Interner } from '../states/interner.ts';
import { StateLayout } from '../states/state-vector.ts';
import { ByzantineMessages } from '../transitions/byzantine-messages.ts';
import { SeenSignatures } from '../transitions/seen-signatures.ts';
import { StartFaults, startEffectsOf } from '../transitions/start-faults.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';
import { BreadthFirstSearch } from './bfs.ts';

/** Builds the transition system of an exploration. With `finerStep`, time also stops at the multiples of that step. */
export function setUp(
  system: System,
  programs: readonly Program[],
  exploration: Exploration,
  finerStep: number | null = null,
): TransitionSystem {
  const interner = new Interner();
  const calls = exploredCalls(system, exploration, programs);
  const code = codeOf(system, exploration);
  const isRead = code.some(readsClock);
  const clock = Clock.of(system, exploration, interner, isRead, finerStep);
  const faults = new AllowedFaults(system, exploration, membersOf(system), new Links(system));
  const handles = calls.map(({ handle }) => handle);
  const cache = new StepCache(
    system,
    programs,
    handles,
    Properties.reads(programs, clock, exploration),
    interner,
    clock,
    faults,
    faults.hasDowntime && canTrackRefusing(system, exploration) && readsRefusing(system, exploration),
  );
  cache.tracksRestarts = exploration.liveness && clock === null;
  const isAny = exploration.adversary === 'any';
  const networkFaults = NetworkFaults.of(system, exploration, faults, cache.nodes, interner);
  const timeouts = exploration.timeouts ?? (clock ? Number.POSITIVE_INFINITY : 0);
  const layout = new StateLayout(cache.nodes.length, {
    clock: clock !== null,
    obligations: exploration.liveness,
    faultState: networkFaults !== null,
    signatures: forgesSignedMessages(system, exploration),
  });
  const rules = exploration.rules ? new MessageRules(exploration.rules, exploration.expectations, cache, layout.head) : null;
  const properties = new Properties(system, exploration, programs, specificationsFor(system, exploration), clock, rules);
  const constraints = exploration.rules?.constraints ?? [];
  const timerBudgets = (exploration.rules?.timeouts ?? []).map(({ name, count }) => ({ count, timers: timersNamed(name, programs) }));
  const model: TransitionSystem = {
    layout,
    rules,
    constraints: rules && constraints.length > 0 ? new Constraints(constraints, cache, properties, rules, interner) : null,
    budgets: new Budgets(timeouts, faults.crashes, faults.duplicates, timerBudgets),
    interner,
    cache,
    faults,
    startFaults: new StartFaults(cache, faults, startEffectsOf(system, exploration)),
    histories: new ClientHistories(
      calls,
      programs,
      properties.checksHistory,
      interner,
      retriesIn(cache, faults, exploration, calls),
      calls.map((call) => answersInOrder(call, programs, faults)),
    ),
    callTargets: calls.map(({ call }) => call.targets.map((node) => cache.nodes.indexOf(node)).filter((nodeIndex) => nodeIndex >= 0)),
    clock,
    networkFaults,
    timeouts,
    byzantineActions: isAny ? [cache.actions.byzantine] : adversaryActionsOf(cache),
    byzantineMessages: null,
    midStepStatuses: midStepStatusesOf(code, cache, faults),
    obligations: exploration.liveness ? new Obligations(cache, properties) : null,
    calls,
    properties,
  };
  return isAny && faults.maxByzantine > 0 ? { ...model, byzantineMessages: byzantineMessagesOf(model, exploration) } : model;
}

/** The timeout actions of all timers with this name. */
function timersNamed(name: string, programs: readonly Program[]): readonly number[] {
  return programs.flatMap(({ timers }) => timers).flatMap((timer, action) => (timer === name ? [action] : []));
}

/** Whether only one node can answer a call, over a link that neither reorders nor loses its answers. */
function answersInOrder({ call, handle }: ExploredCall, programs: readonly Program[], faults: AllowedFaults): boolean {
  const [node, ...others] = call.targets;
  if (node === undefined || others.length > 0 || faults.hasDowntime || passesCalls(programs)) return false;
  const way = faults.ways.find(node, handle.client);
  return faults.isFifo(way) && !faults.mayBeLost(way);
}

/** Null unless a client retries and the exploration has a clock. */
function retriesIn(cache: StepCache, faults: AllowedFaults, exploration: Exploration, calls: readonly ExploredCall[]): Retries | null {
  if (cache.clock === null || !calls.some(({ call }) => call.timeout !== null && call.retries > 0)) return null;
  const { groups, nodes } = cache.system;
  const isCut = budgetsOf(cache.system, exploration).some(({ kind }) => kind === 'partition' || kind === 'omission');
  const isLossy = calls.some(({ call, handle }) => call.targets.some((node) => faults.mayBeLost(faults.ways.find(handle.client, node))));
  const refuses = calls.some(({ call }) => call.targets.some((node) => groups[nodes[node]?.group ?? -1]?.attributes.refuses === true));
  return new Retries(cache, faults.ways, calls, faults.hasDowntime || isCut || isLossy, faults.hasDowntime && refuses);
}

/**
 * A crash in the middle of a step is usually equivalent to a crash after it whose last messages never arrive. It differs only if it loses
 * unsynced writes or the entries of the local queue.
 */
function midStepStatusesOf(code: readonly NodeCode[], { runner: { dispatcher } }: StepCache, faults: AllowedFaults): readonly number[] {
  const syncs = code.some(usesSync);
  return [
    ...(dispatcher.isUsed && faults.crashes > 0 ? [NodeStatus.crashed] : []),
    ...((syncs || dispatcher.isUsed) && faults.losesWrites ? [NodeStatus.lostUnsynced] : []),
  ];
}

/** The takeover actions for the written adversaries of the protocols that run. */
function adversaryActionsOf({ system, programs, actions }: StepCache): readonly number[] {
  return system.adversaries.flatMap(({ protocol }, adversary) =>
    programs.some((program) => program.protocol === protocol) ? [actions.byzantine + 1 + adversary] : [],
  );
}

/** The limit on states for the search in `byzantineMessagesOf`. */
const maxSilentStates = 10_000;

/** Searches the model with silent Byzantine nodes, to collect the values from which they can forge messages. */
function byzantineMessagesOf(silent: TransitionSystem, { states }: Exploration): ByzantineMessages {
  const unlimited = Number.POSITIVE_INFINITY;
  const limits = {
    maxStates: Math.min(states, maxSilentStates),
    maxBytes: unlimited,
    maxCacheSize: unlimited,
    maxStatesAfterRefutation: unlimited,
    shouldStop: () => false,
  };
  const search = new BreadthFirstSearch(silent, limits);
  const sampledDepth = search.run() === 'all' ? null : search.frontier.depth;
  const { calls, faults, properties } = silent;
  const judged = calls.filter(({ call }) => properties.checksHistory && call.targets.some((node) => faults.mayBeByzantine([node])));
  return new ByzantineMessages(
    silent.cache,
    judged.map(({ handle }) => handle),
    silent.layout.signatures < 0 ? null : new SeenSignatures(silent.cache, silent.interner),
    sampledDepth,
  );
}
