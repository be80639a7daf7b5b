/*
 * Translates a counterexample into a scenario, so that the user can repeat it in the simulator and keep it as a regression test. Each step
 * becomes a timed action, such as `deliver`, `fire` or `crash`. The translation isn't always exact, so `replay.ts` tries several styles and
 * simulates each one.
 */
import type { Program } from '../../../compiler/program.ts';
import { givenArguments } from '../../../execution/simulator/clients/call-log.ts';
import { namesArrivals } from '../../../execution/simulator/network/scripted-order.ts';
import { type GivenAction, withDefaultArguments } from '../../../language/model/builtins/fault-actions.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { FaultAction, Scenario, ScenarioCall } from '../../../language/model/scenario.ts';
import type { Loss } from '../../../language/model/system.ts';
import type { ExploredCall } from '../environment/explored-calls.ts';
import { driftOf, type NodeClock } from '../environment/node-clocks.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { ExplorationResult } from '../explore.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Counterexample } from '../search/violations.ts';
import type { ByzantineNode } from './adversary-text.ts';

/** The parts of a result that are needed to write a scenario. */
type TraceContext = Pick<ExplorationResult, 'cache' | 'calls' | 'clock' | 'properties'>;

/** The time between two steps in ns, if the exploration has no clock. */
const pace = 1_000_000;
/** The timeout in ns of a client that must retry before the next step. */
const retryWait = pace / 4;

interface InFlightMessage {
  readonly message: number;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** The choices in writing a run as a scenario. */
export interface ScenarioStyle {
  /**
   * Whether the scenario includes the partitions. In the simulator, a partition loses all messages between its sides, but the run may need
   * some of them. With `members`, clients still reach both sides.
   */
  readonly splits: boolean | 'members';
  /** Whether messages and timers wait for the scenario to name them, even if it names none. */
  readonly waits: boolean;
  /**
   * Why a client retries. With `unheard`, the answer was lost. With `late`, it arrives just after the retry was sent, and the retry is
   * delayed. With null, each attempt is written as a separate call.
   */
  readonly retries: 'unheard' | 'late' | null;
  /** With a clock, a step may be moved by a nanosecond to keep the order. This says whether all later steps move with it. */
  readonly shifts: boolean;
  /** By call, the number of answers that are delayed so that a later one arrives first. */
  readonly overtaken?: readonly number[];
}

/** A scenario that repeats the run step by step, or null if none can. The adversaries of `byzantineNodes` follow those of the system. */
export function scenarioOf(
  exploration: Exploration,
  explored: TraceContext,
  found: Counterexample,
  name: string,
  byzantineNodes: readonly ByzantineNode[] = [],
  { splits, waits, retries, shifts, overtaken = [] }: ScenarioStyle,
): Scenario | null {
  const { cache, calls } = explored;
  const { actions, outcomes } = cache;
  const { nameSpan: span } = exploration;
  const property = explored.properties[found.property];
  const injected: FaultAction[] = [];
  const scenarioCalls: ScenarioCall[] = [];
  const inFlight: InFlightMessage[] = [];
  /** By call, the index of its first attempt in `scenarioCalls`. */
  const attempts = new Map<number, number>();
  let at = 0;
  /** The time of the step in the exploration, and how far the scenario lags behind that time. */
  let now = 0;
  let late = 0;
  const inject = (given: GivenAction | ((at: number) => GivenAction)): void => {
    // At one instant a scenario's actions come before its calls.
    if (scenarioCalls.at(-1)?.at === at) at += 1;
    injected.push({ at, span, action: withDefaultArguments(typeof given === 'function' ? given(at) : given) });
  };
  if (explored.clock?.nodeClocks) for (const given of initialClocks(cache, found.path)) inject(given);
  const deliver = (message: number, again: boolean): boolean => {
    const position = inFlight.findIndex((each) => each.message === cache.messages.contentOf(message));
    if (position < 0) return false;
    const { name: type, from, to } = inFlight[position] as InFlightMessage;
    const nth = inFlight.slice(0, position + 1).filter((each) => each.name === type && each.from === from && each.to === to).length;
    inject({ kind: 'deliver', from: [from], to: [to], message: type, nth, again });
    const [arrived] = inFlight.splice(position, 1);
    if (again) inFlight.push(arrived as InFlightMessage);
    return true;
  };
  const cues = byzantineNodes.flatMap(({ rounds }) => rounds.flatMap(({ cue }) => cue ?? [])).sort((a, b) => a.order - b.order);
  const lateAnswers = [...overtaken];
  /** For each node that is paused before it starts, the index of that pause in `injected`. */
  const delayed = new Map<number, number>();
  const zoneCrashes = new Set<number>();
  const crashed = new Set<number>();
  for (const [step, { outcome, leavesCopy }] of found.path.entries()) {
    for (const { message, time } of cues.filter((cue) => cue.step === step)) {
      if (time === null) continue;
      if (time > now) [at, now] = [time + (shifts ? at - now : 0), time];
      deliver(message, false);
    }
    // The outage already covers this crash.
    if (zoneCrashes.has(step)) continue;
    const action = outcomes.action[outcome] as number;
    const node = cache.nodeOf(outcome);
    const event = outcomes.faultEvents.get(outcome);
    // The simulator handles local events without an action.
    if (action === actions.local) {
      for (const message of outcomes.emitted[outcome] as Int32Array) inFlight.push(describe(explored, message));
      continue;
    }
    const isStart = outcomes.initialSteps.has(outcome);
    if (explored.clock) {
      const time = explored.clock.timeOf(outcomes.moment[outcome] as number);
      if (time > now) late = shifts ? at - now : 0;
      now = time;
      at = Math.max(at, time + late);
    } else if (!isStart) at += pace;
    if (event) {
      const { kind } = event;
      if (kind === 'outage' || kind === 'pause' || kind === 'skew' || kind === 'byzantine') at = Math.max(at, 1);
      if (kind === 'outage') {
        const { nodes, recover } = outageCrashes(cache, found.path, step);
        for (let i = 1; i <= nodes.length; i++) zoneCrashes.add(step + i);
        inject(recover ? { kind: 'crash', nodes } : { kind: 'outage', zone: event.zone });
      } else if (kind === 'pause') {
        const { node: paused, maxDuration } = event;
        const end = resumeTime(explored, found.path.slice(step + 1), paused);
        inject((since) => ({ kind: 'pause', nodes: [paused], for: end === null ? maxDuration : Math.max(1, end - since) }));
      } else if (kind === 'skew') inject({ kind, nodes: [event.node], offset: event.offset });
      else if (kind === 'byzantine') inject({ kind, nodes: [event.node], behavior: { kind: 'built-in', name: 'silent' } });
      else if (splits === 'members' && kind === 'partition') {
        inject({ kind: 'cut', from: event.side, to: cache.nodes.filter((other) => !event.side.includes(other)) });
      } else if (splits && (kind === 'heal' || kind === 'partition')) inject(kind === 'heal' ? { kind } : { kind, sides: [event.side] });
      continue;
    }
    const midStepCrash = midStepCrashIn(cache, found.path, step);
    const drawn = drawnIn(cache, found.path, step);
    // Actions at 0s happen before the nodes start, except for deliveries and timeouts.
    const isArrival = action < actions.crash || action >= actions.firstCall;
    if (at === 0 && !isStart && (!isArrival || midStepCrash || drawn !== null)) at = 1;
    // A run can end before the startup reaches a node that an earlier start has already seen to be down.
    const unmentioned = (outcomes.refusing.get(outcome) ?? []).filter(
      (other) => cache.nodes.indexOf(other) >= found.path.length && !crashed.has(other),
    );
    if (unmentioned.length > 0) inject({ kind: 'crash', nodes: unmentioned });
    for (const other of unmentioned) crashed.add(other);
    // A partition hides these crashes from the node.
    const hidden = [...crashed].filter((other) => other !== node && !outcomes.refusing.get(outcome)?.includes(other));
    if (cache.readsRefusing && hidden.length > 0 && !(isStart && cache.nodeStates.isUnstarted[outcomes.nextOf(outcome)])) {
      // A one-way cut is enough, and it lets through the crashed nodes' messages that are still in flight.
      inject({ kind: 'cut', from: [node], to: hidden, one_way: true, for: 1 });
    }
    if (midStepCrash || actions.isCrash(action)) crashed.add(node);
    else if (action === actions.recover) crashed.delete(node);
    for (const { call } of [...stepsWith(cache, found.path, step)].flatMap((each) => outcomes.answers[each] ?? [])) {
      if (!lateAnswers[call]) continue;
      lateAnswers[call] -= 1;
      const by = found.time + (found.path.length + 1) * pace;
      inject({ kind: 'delay', from: [node], to: [(calls[call] as ExploredCall).handle.client], by, for: 1 });
    }
    if (midStepCrash) inject(midStepCrash);
    if (drawn !== null && !Number.isSafeInteger(drawn)) return null;
    if (drawn !== null) inject({ kind: 'decide', nodes: [node], outcome: drawn });
    if (action < actions.crash) {
      const { deployment, timer } = actions.timer(action);
      inject({ kind: 'fire', nodes: [node], timer: cache.programs[deployment]?.timers[timer] ?? '' });
    } else if (action < actions.recover) {
      const status = action - actions.crash;
      inject({ kind: 'crash', nodes: [node], loses: lossOf(status) });
    } else if (action === actions.recover) inject({ kind: 'recover', nodes: [node] });
    else if (action === actions.pause) {
      delayed.set(node, injected.length);
      inject({ kind: 'pause', nodes: [node], for: found.time + (explored.clock ? found.path.length : found.path.length * pace) });
    } else if (action === actions.start) {
      const pause = delayed.get(node);
      if (pause !== undefined) injected[pause] = { at: 0, span, action: withDefaultArguments({ kind: 'pause', nodes: [node], for: at }) };
      // The pause ends after the other actions of this instant.
      if (pause !== undefined && explored.clock) at += 1;
    } else if (action >= actions.firstMessage) {
      for (const { message, node: to, isReminder } of cues.filter((cue) => cue.step === step && cue.time === null)) {
        if (isReminder) inject({ kind: 'deliver', from: [to], to: [to], message: cache.messages.typeOf(message).name });
        else deliver(message, false);
      }
      // No generated adversary sends this message.
      if (!deliver(action - actions.firstMessage, leavesCopy)) return null;
    } else if (action === actions.byzantine) {
      const byzantineIndex = byzantineNodes.findIndex((each) => each.node === node);
      const adversary = cache.system.adversaries.length + byzantineIndex;
      inject({
        kind: 'byzantine',
        nodes: [node],
        behavior: byzantineIndex < 0 ? { kind: 'built-in', name: 'silent' } : { kind: 'adversary', adversary },
      });
      const forged = byzantineNodes[byzantineIndex]?.rounds.flatMap(({ sends }) => sends) ?? [];
      for (const { message, to } of forged) if (to !== node) inFlight.push(describe(explored, message));
    } else if (action > actions.byzantine && action < actions.firstCall) {
      inject({ kind: 'byzantine', nodes: [node], behavior: { kind: 'adversary', adversary: action - actions.byzantine - 1 } });
    } else if (action >= actions.firstCall) {
      const index = action - actions.firstCall;
      const { call, handle } = calls[index] as ExplorationResult['calls'][number];
      const program = cache.programs[call.deployment] as Program;
      const given = call.retries > 0 ? givenArguments(program, handle, call) : call.arguments;
      const first = retries ? attempts.get(index) : undefined;
      if (first === undefined) {
        attempts.set(index, scenarioCalls.length);
        scenarioCalls.push({
          ...call,
          arguments: given,
          at,
          clients: [handle.client],
          targets: [node],
          inTurn: false,
          timeout: null,
          retries: 0,
        });
      } else {
        const before = scenarioCalls[first] as ScenarioCall;
        const isLate = retries === 'late' && before.retries === 0;
        const next = isLate ? withRetry({ ...before, timeout: retryWait }, before.at, node) : withRetry(before, at, node);
        if (!next) return null;
        const wait = next.timeout as number;
        scenarioCalls[first] = next;
        if (isLate) {
          const again = before.at + wait;
          const slow = (since: number, from: number, to: number, by: number): void => {
            injected.push({ at: since, span, action: withDefaultArguments({ kind: 'delay', from: [from], to: [to], by, for: wait }) });
          };
          slow(before.at, before.targets[0] as number, handle.client, wait + 1);
          slow(again, handle.client, node, at - again);
        } else {
          at = next.at + wait * next.retries;
          // The answer to the previous attempt is lost.
          const unheard = { from: [before.targets.at(-1) as number], to: [handle.client], one_way: true, for: wait };
          injected.push({ at: at - wait, span, action: withDefaultArguments({ kind: 'cut', ...unheard }) });
        }
      }
    }
    for (const message of outcomes.emitted[outcome] as Int32Array) inFlight.push(describe(explored, message));
  }
  return {
    name,
    span,
    nameSpan: span,
    faults: exploration.faults,
    duration: Math.max(at, found.time) + deadlineOf(explored, found) + pace,
    seeds: 1,
    seed: null,
    vary: [],
    workloads: 'none',
    delays: 'drawn',
    // A liveness violation repeats only if no other message can arrive.
    schedule: { kind: isLivenessViolation(explored, found) || (waits && !namesArrivals(injected)) ? 'written' : 'latency' },
    actions: injected,
    calls: scenarioCalls,
    expectations: exploration.expectations.filter((_, at) => at === property?.expectation && !property.isExploredOnly),
  };
}

/** Sets the clocks that the nodes begin with. The simulator would give a node with a `drift` a random rate, so the true rate is set too. */
function initialClocks(cache: StepCache, path: Counterexample['path']): readonly GivenAction[] {
  return path.flatMap(({ outcome }): readonly GivenAction[] => {
    if (!cache.outcomes.initialSteps.has(outcome)) return [];
    const nodes = [cache.nodeOf(outcome)];
    const { drift, offset } = cache.nodeStates.nodeClock[cache.outcomes.nextOf(outcome)] as NodeClock;
    return [
      ...(driftOf(cache.system, cache.nodeOf(outcome)) > 0 ? [{ kind: 'drift', nodes, rate: drift } as const] : []),
      ...(offset === 0 ? [] : [{ kind: 'skew', nodes, offset } as const]),
    ];
  });
}

const lossOf = (status: number): Loss | null =>
  status === NodeStatus.lostDisk ? 'all' : status === NodeStatus.lostUnsynced ? 'unsynced' : null;

/** A step, followed by the local steps that it causes on its node. */
function* stepsWith(cache: StepCache, path: Counterexample['path'], step: number): Generator<number> {
  for (let at = step; at < path.length; at++) {
    const { outcome } = path[at] as Counterexample['path'][number];
    if (at > step && cache.outcomes.action[outcome] !== cache.actions.local) return;
    yield outcome;
  }
}

/** The random choices of a step and its local steps, numbered as `decide` expects. Null if there are none. */
function drawnIn(cache: StepCache, path: Counterexample['path'], step: number): number | null {
  let drawn: number | null = null;
  let ways = 1;
  for (const outcome of stepsWith(cache, path, step)) {
    const draws = cache.outcomes.draws[outcome];
    if (!draws) continue;
    drawn = (drawn ?? 0) + draws.outcome * ways;
    ways *= draws.ways;
  }
  return drawn;
}

/** The crash that interrupts a step or its local steps. Null if there is none. */
function midStepCrashIn(cache: StepCache, path: Counterexample['path'], step: number): GivenAction | null {
  let sends = 0;
  let syncs = 0;
  for (const outcome of stepsWith(cache, path, step)) {
    sends += cache.outcomes.sends[outcome] as number;
    syncs += cache.outcomes.syncs[outcome] as number;
    const status = cache.outcomes.midStepCrashes.get(outcome);
    if (status === undefined) continue;
    const point = cache.outcomes.endsAtSync.has(outcome) ? { after_syncs: syncs } : { after_sends: sends };
    return { kind: 'crash', nodes: [cache.nodeOf(outcome)], loses: lossOf(status), ...point };
  }
  return null;
}

/** Adds an attempt to a call, not before `at`. Attempts are evenly spaced, so this returns null if `at` is too late for the next one. */
function withRetry(call: ScenarioCall, at: number, target: number): ScenarioCall | null {
  const timeout = call.timeout ?? at - call.at;
  const retries = call.retries + 1;
  if (at > call.at + timeout * retries) return null;
  const targets = [...call.targets, target];
  const isSame = targets.every((node) => node === target);
  return { ...call, timeout, retries, targets: isSame ? [target] : targets, inTurn: !isSame };
}

/** The time in ns at which a paused node resumes, or null if it stays paused in this run. */
function resumeTime({ cache, clock }: TraceContext, path: Counterexample['path'], node: number): number | null {
  const wake = path.find(({ outcome }) => {
    const event = cache.outcomes.faultEvents.get(outcome);
    return event?.kind === 'wake' && event.node === node;
  });
  return wake && clock ? clock.timeOf(cache.outcomes.moment[wake.outcome] as number) : null;
}

/** The nodes that crash in an outage, and whether one of them recovers. If so, the scenario must crash them as nodes, not as a zone. */
function outageCrashes(
  cache: StepCache,
  path: Counterexample['path'],
  step: number,
): { readonly nodes: readonly number[]; readonly recover: boolean } {
  const event = cache.outcomes.faultEvents.get((path[step] as Counterexample['path'][number]).outcome);
  const zone = event?.kind === 'outage' ? cache.system.zones[event.zone] : undefined;
  const nodes: number[] = [];
  const isCrash = (action: number): boolean => cache.actions.isCrash(action);
  for (const { outcome } of path.slice(step + 1)) {
    const node = cache.nodeOf(outcome);
    if (!isCrash(cache.outcomes.action[outcome] as number) || !zone?.nodes.includes(node)) break;
    nodes.push(node);
  }
  const recover = path
    .slice(step + 1)
    .some(({ outcome }) => cache.outcomes.action[outcome] === cache.actions.recover && nodes.includes(cache.nodeOf(outcome)));
  return { nodes, recover };
}

/** The `within` of a violated liveness property in ns. The simulator must run that much longer to report the violation. */
function deadlineOf({ cache, properties }: Pick<ExplorationResult, 'cache' | 'properties'>, found: Counterexample): number {
  const violated = properties[found.property];
  const program = cache.programs[violated?.deployment ?? -1];
  if (!violated || !program || !isLivenessViolation({ properties }, found)) return 0;
  const named = [...program.eventualities, ...program.responses].find(({ name }) => name === violated.text);
  return named?.within ?? 0;
}

function isLivenessViolation({ properties }: Pick<ExplorationResult, 'properties'>, { property }: Counterexample): boolean {
  const kind = properties[property]?.kind;
  return kind === 'eventually' || kind === 'leads_to';
}

function describe({ cache }: TraceContext, message: number): InFlightMessage {
  return {
    message: cache.messages.contentOf(message),
    name: cache.messages.typeOf(message).name,
    from: cache.messages.sender[message] as number,
    to: cache.messages.receiverNode(message),
  };
}
