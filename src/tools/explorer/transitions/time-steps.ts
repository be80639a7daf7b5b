/*
 * The passing of time in an exploration with a `duration`. Time is discrete, and steps take none of it. Timers and delivery deadlines are
 * urgent: time can't pass a timer that is due or a message that can't be later. A paused node is exempt. When it resumes, its overdue
 * timers fire first, and then the messages that waited for it arrive.
 */
import type { Clock } from '../environment/clock.ts';
import type { FaultTransition, NetworkFaults } from '../environment/network-faults.ts';
import { pausesAndSkews, slowDeadline } from './late-messages.ts';
import type { StateBuilder } from './state-builder.ts';
import type { TransitionSystem } from './transition-system.ts';

/** Why a node can't receive messages or calls now. */
enum Blocked {
  no,
  overdueTimers,
  paused,
}

export class TimeSteps {
  /** By node index, for the current state. */
  private readonly blocked: Uint8Array;
  private readonly hasPauses: boolean;

  constructor(
    private readonly model: TransitionSystem,
    private readonly state: StateBuilder,
  ) {
    this.blocked = new Uint8Array(model.layout.nodeCount);
    this.hasPauses = (model.networkFaults?.pauses ?? 0) > 0;
  }

  /** Computes which nodes are blocked in the current state. */
  findBlocked(networkFaults: NetworkFaults): void {
    if (!this.hasPauses) return;
    const { now, faultState } = this.state;
    const { nodes } = this.model.cache;
    for (let nodeIndex = 0; nodeIndex < nodes.length; nodeIndex++) {
      if (networkFaults.isPaused(faultState, nodes[nodeIndex] as number)) this.blocked[nodeIndex] = Blocked.paused;
      else this.blocked[nodeIndex] = this.nextTimerOf(nodeIndex) < now ? Blocked.overdueTimers : Blocked.no;
    }
  }

  isBlocked(nodeIndex: number): boolean {
    return this.blocked[nodeIndex] !== Blocked.no;
  }

  isPaused(nodeIndex: number): boolean {
    return this.blocked[nodeIndex] === Blocked.paused;
  }

  /** Whether a message is still on its link, or must follow one that was already waiting at the paused node when this one was sent. */
  mustWait(message: number): boolean {
    if (this.model.cache.messages.earliest[message] !== 0) return true;
    if (!this.hasPauses || !this.state.isOverdue(message)) return false;
    const { cache, layout } = this.model;
    const { current, length } = this.state;
    for (let i = layout.head; i < length; i++) {
      const other = current[i] as number;
      if (!cache.messages.mayBeLost[other] && this.precedes(other, message)) return true;
    }
    return false;
  }

  /** Whether a message had reached the common receiver before the other one was sent. */
  private precedes(message: number, other: number): boolean {
    const { receiver, latest, sentAt } = this.model.cache.messages;
    return receiver[message] === receiver[other] && (latest[message] as number) < (sentAt[other] as number);
  }

  /**
   * Removes waiting messages that can no longer arrive: all of those at a node that has `crashed` (a node index, or -1), and those that
   * precede the `delivered` message (-1 for none), which must have been lost. Returns the new length.
   */
  withoutExpired(crashed: number, delivered: number, length: number): number {
    const { state } = this;
    if (!this.hasPauses || (crashed < 0 && (delivered < 0 || !state.isOverdue(delivered)))) return length;
    const { cache, layout } = this.model;
    let end = layout.head;
    for (let i = end; i < length; i++) {
      const message = state.next[i] as number;
      const isLost =
        cache.messages.receiver[message] === crashed ? state.isOverdue(message) : delivered >= 0 && this.precedes(message, delivered);
      if (!isLost) state.next[end++] = message;
    }
    return end;
  }

  /**
   * The pauses that can begin or end now. A pause has no effect until its node has something to do, so it begins only at such a moment
   * and ends only once something is overdue. If a property counts from the last fault, an earlier pause matters too, and with
   * liveness any pause does, because it restarts the deadlines.
   */
  pauseTransitions(networkFaults: NetworkFaults): readonly FaultTransition[] {
    const { cache, clock, faults, obligations, properties } = this.model;
    const { current, faultState, now } = this.state;
    const transitions: FaultTransition[] = [];
    if (clock === null) return transitions;
    for (let nodeIndex = 0; nodeIndex < cache.nodes.length; nodeIndex++) {
      if (!cache.nodeStates.isUp(current[nodeIndex] as number)) continue;
      const node = cache.nodes[nodeIndex] as number;
      const deadline = this.nextDeadlineOf(nodeIndex, cache.messages.latest);
      // If the budgets don't let its sender be slow, a message must arrive on time.
      const soonest = faults.limitsSlowNodes ? this.nextDeadlineOf(nodeIndex, cache.messages.onTime) : deadline;
      if (this.isPaused(nodeIndex)) {
        if (soonest < now || obligations)
          transitions.push({ event: { kind: 'wake', node }, next: networkFaults.resumed(faultState, node) });
      } else if (deadline >= now && (soonest <= now || properties.countsFromFaults || obligations)) {
        const pauses = networkFaults.pauseTransitions(faultState, node, now, clock.end);
        transitions.push(...pauses.filter(({ next }) => allowsClocks(this.model, current, next)));
      }
    }
    return transitions;
  }

  /** Calls `jump` for each outcome in which the clock of a node jumps now. */
  forEachClockJump(jump: (outcome: number, nodeIndex: number) => void): void {
    const { model } = this;
    const { cache, layout } = model;
    const { current, faultState, moment } = this.state;
    const states = current.subarray(0, layout.nodeCount);
    for (const [nodeIndex, before] of states.entries()) {
      for (const outcome of cache.clockJumps(before, moment)) {
        if (allowsClocks(model, states.with(nodeIndex, cache.outcomes.nextOf(outcome)), faultState)) jump(outcome, nodeIndex);
      }
    }
  }

  /** The time in ns by which a node must take a step, given the deadline of each message. */
  private nextDeadlineOf(nodeIndex: number, deadlines: readonly number[]): number {
    const { cache, layout } = this.model;
    const { current, length } = this.state;
    let first = cache.nodeStates.isUnstarted[current[nodeIndex] as number] ? 0 : this.nextTimerOf(nodeIndex);
    for (let i = layout.head; i < length; i++) {
      const message = current[i] as number;
      if (cache.messages.receiver[message] === nodeIndex) first = Math.min(first, deadlines[message] as number);
    }
    return first;
  }

  private nextTimerOf(nodeIndex: number): number {
    const { actions, nodeStates } = this.model.cache;
    // Timers are sorted by the time at which they are due.
    const first = (nodeStates.timers[this.state.current[nodeIndex] as number] as readonly number[])[0];
    return first === undefined ? Number.POSITIVE_INFINITY : actions.dueOf(first);
  }

  /** When the next timer of a node that isn't paused is due, in ns. */
  private nextTimer(): number {
    let next = Number.POSITIVE_INFINITY;
    for (let nodeIndex = 0; nodeIndex < this.blocked.length; nodeIndex++) {
      if (!this.isPaused(nodeIndex)) next = Math.min(next, this.nextTimerOf(nodeIndex));
    }
    return next;
  }

  /** Whether some step must happen at this very moment. Messages that were sent at this moment arrive after it. */
  hasUrgentStep(): boolean {
    const { state } = this;
    if (this.nextTimer() <= state.now) return true;
    if (!this.hasPauses) return false;
    const { cache, layout, networkFaults } = this.model;
    if (networkFaults?.mustResume(state.faultState, state.now)) return true;
    const { receiver, mayBeLost } = cache.messages;
    return state.current
      .subarray(layout.head, state.length)
      .some((message) => !this.isPaused(receiver[message] as number) && state.isOverdue(message) && !mayBeLost[message]);
  }

  /**
   * Builds the state at the next moment: the next step of the clock, or an earlier timer or deadline. Messages that miss their deadline
   * are lost. Returns the length of the state, or -1 if time can't pass.
   */
  advance(clock: Clock): number {
    const { state } = this;
    const { current, next, length, now } = state;
    const { cache, layout, networkFaults, obligations } = this.model;
    const { messages, nodeStates } = cache;
    const { head } = layout;
    const faultEnd = networkFaults?.nextDeadline(state.faultState) ?? Number.POSITIVE_INFINITY;
    if (faultEnd <= now) return -1;
    let time = Math.min(clock.nextStep(now), clock.nextStopFor(this.nextTimer(), now), faultEnd);
    // The end of a pause is as urgent as a timer.
    if (networkFaults?.mustResume(state.faultState, faultEnd)) time = Math.min(time, clock.nextStopFor(faultEnd, now));
    // Liveness counts from GST.
    if (obligations && now < clock.gst) time = Math.min(time, clock.gst);
    let end = head;
    for (let i = head; i < length; i++) {
      const message = current[i] as number;
      const latest = messages.latest[message] as number;
      const receiver = messages.receiver[message] as number;
      if (!this.isPaused(receiver)) {
        if (latest <= now) {
          if (nodeStates.isUp(current[receiver] as number) && !messages.mayBeLost[message]) {
            time = now;
            break;
          }
          continue;
        }
        const onTime = messages.onTime[message] as number;
        time = Math.min(time, onTime > now ? onTime : latest);
      }
      time = Math.min(time, messages.earliest[message] || time);
      next[end++] = message;
    }
    // Ids are assigned in order of first use, so messages are aged even if time turns out not to pass.
    for (let i = head; i < end; i++) next[i] = messages.aged(next[i] as number, time);
    if (time <= now || time > clock.end) return -1;
    if (this.model.faults.limitsSlowNodes && slowDeadline(this.model, current.subarray(0, length), now) <= now) return -1;
    next.subarray(head, end).sort();
    for (let i = 0; i < head; i++) next[i] = current[i] as number;
    next[layout.moment] = clock.momentOf(time);
    if (obligations && now < clock.gst) next[layout.obligations] = obligations.after(obligations.initialAt(time), next, time);
    return state.hasChannels ? state.compactChannels(-1, end) : end;
  }
}

/**
 * Whether the wrong clocks among these node states fit into the `timing` budgets, together with the pauses of a fault state (-1 for
 * none). During the startup, `states` has only the first nodes.
 */
export function allowsClocks(model: TransitionSystem, states: ArrayLike<number>, faultState: number): boolean {
  return !model.clock?.nodeClocks?.mayJump || model.faults.allowsTiming(pausesAndSkews(model, states, faultState));
}

/** The time of a state in ns, or 0 without a clock. */
export function timeIn({ clock, layout }: TransitionSystem, vector: Int32Array): number {
  return clock?.timeOf(vector[layout.moment] as number) ?? 0;
}

/** How many of the `always … after` properties must hold in a state. A fault that must end at this moment counts as the last fault. */
export function dueIn({ clock, layout, networkFaults, properties }: TransitionSystem, vector: Int32Array): number {
  if (!clock) return 0;
  const moment = vector[layout.moment] as number;
  const faultEnd = networkFaults?.nextDeadline(vector[layout.faultState] as number) ?? Number.POSITIVE_INFINITY;
  return properties.dueAt(clock, moment, faultEnd <= clock.timeOf(moment) ? moment : (vector[layout.lastFault] as number));
}
