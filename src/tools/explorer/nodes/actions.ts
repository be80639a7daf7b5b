import type { Program } from '../../../compiler/program.ts';

interface TimerOwner {
  readonly deployment: number;
  readonly timer: number;
}

/**
 * Numbers everything that can happen to a node, so that an action can index the step cache. In ascending order, the actions are: the
 * timeouts, the crashes, the fields below, the clients' calls, and the deliveries of messages.
 */
export class Actions {
  /** `crash + status` is a crash that leaves the node in that `NodeStatus`. All lower actions are timeouts. */
  readonly crash: number;
  readonly recover: number;
  /** The node is paused before it starts. The outcomes of fault events, which belong to no node, also have this action. */
  readonly pause: number;
  /** A protocol handles the next entry of the node's `LocalQueue`. */
  readonly local: number;
  readonly start: number;
  /** The node is Byzantine from the start. With `byzantine + 1 + i`, the system's adversary `i` takes it over, at any point of a run. */
  readonly byzantine: number;
  readonly firstCall: number;
  /** `firstMessage + id` delivers a message. */
  readonly firstMessage: number;
  private readonly timers: readonly TimerOwner[];

  constructor(programs: readonly Program[], adversaries: number, calls: number) {
    this.timers = programs.flatMap(({ timers, deployment }) => timers.map((_, timer) => ({ deployment, timer })));
    this.crash = this.timers.length;
    this.recover = this.crash + 4;
    this.pause = this.recover + 1;
    this.local = this.pause + 1;
    this.start = this.local + 1;
    this.byzantine = this.start + 1;
    this.firstCall = this.byzantine + 1 + adversaries;
    this.firstMessage = this.firstCall + calls;
  }

  isCrash(action: number): boolean {
    return action >= this.crash && action < this.recover;
  }

  timer(action: number): TimerOwner {
    return this.timers[action] as TimerOwner;
  }

  /** The action that fires an armed timer, which is encoded as in `StepEffects.timers`. */
  timeoutOf(armed: number): number {
    return armed % this.crash;
  }

  /** When an armed timer is due, in ns. */
  dueOf(armed: number): number {
    return Math.floor(armed / this.crash);
  }
}
