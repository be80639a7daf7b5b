/*
 * Checks `eventually` and `leads_to` in an exploration with a `duration`. A missed `within` is a finite run, so it needs no cycles: an
 * obligation is violated if nothing has to happen until after its deadline. One without a deadline in the run is violated only if nothing
 * ever has to happen again. If it is merely open when the run ends, that decides nothing.
 */
import { formatDuration } from '../../../base/units.ts';
import type { Clock } from '../environment/clock.ts';
import type { Obligations } from '../properties/obligations.ts';
import { slowDeadline } from '../transitions/late-messages.ts';
import { timeIn } from '../transitions/time-steps.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';
import { isCutOff } from './liveness-check.ts';

/** It has the methods of `LivenessCheck`, which it replaces. */
export class DeadlineCheck {
  /** The properties without a `within` that are open at the end of some run. */
  private readonly unfinished = new Set<number>();

  constructor(
    private readonly model: TransitionSystem,
    private readonly obligations: Obligations,
    private readonly clock: Clock,
    private readonly report: (state: number, property: number, detail: string) => void,
  ) {}

  checkQuiescence(state: number, vector: Int32Array, length: number): void {
    const { clock, obligations } = this;
    const { callTargets, constraints, histories, layout, properties } = this.model;
    const open = obligations.of(vector[layout.obligations] as number);
    if (open.length === 0) return;
    const idleUntil = this.idleUntil(vector, length);
    const isLast = Math.min(idleUntil, clock.nextStep(timeIn(this.model, vector))) > clock.end;
    const isSettled = this.areFaultsOver(vector);
    const mayStop =
      idleUntil === Number.POSITIVE_INFINITY &&
      callTargets.every((_, call) => histories.isOver(vector[layout.history] as number, call)) &&
      !this.hasLateMessage(vector, length);
    for (const { property, text, deadline } of open) {
      if (isSettled && deadline !== null && deadline < idleUntil) {
        this.report(state, property, `it misses its deadline at ${formatDuration(deadline)}${text ? `; ${text}` : ''}`);
      } else if (isSettled && mayStop) this.report(state, property, text);
      else if (constraints?.cutOff(vector.subarray(0, length))) properties.undecided[property] ??= isCutOff;
      else if (isLast) (deadline === null ? this.unfinished : obligations.withLateDeadline).add(property);
    }
  }

  /** Once all states are checked, marks the properties that the runs were too short to decide. */
  checkCycles(): boolean {
    const { clock, obligations } = this;
    const { all, undecided } = this.model.properties;
    const end = formatDuration(clock.end);
    for (const [property, { kind }] of all.entries()) {
      if (kind !== 'eventually' && kind !== 'leads_to') continue;
      if (clock.gst > clock.latest)
        undecided[property] ??= `it applies only after GST (${formatDuration(clock.gst)}), and no run lasts that long`;
      else if (this.unfinished.has(property)) {
        undecided[property] ??=
          `some runs are still waiting for it when they end at ${end}; give it a \`within\`, or raise the \`duration\``;
      } else if (obligations.withLateDeadline.has(property) && !obligations.withDeadline.has(property)) {
        undecided[property] ??= `some runs end at ${end} before its deadline; raise the \`duration\``;
      }
    }
    return true;
  }

  /** The time in ns until which no node has to take a step. It is -1 if one is in the middle of something. */
  private idleUntil(vector: Int32Array, length: number): number {
    const { cache, layout, networkFaults } = this.model;
    const { actions, nodeStates } = cache;
    if (nodeStates.busyIn(vector) >= 0) return -1;
    const isPaused = (nodeIndex: number): boolean =>
      networkFaults?.isPaused(vector[layout.faultState] as number, cache.nodes[nodeIndex] as number) === true;
    let until = Number.POSITIVE_INFINITY;
    for (const [nodeIndex, nodeState] of vector.subarray(0, layout.nodeCount).entries()) {
      if (isPaused(nodeIndex)) continue;
      if (nodeStates.isDelayed(nodeState)) return -1;
      for (const timer of nodeStates.timers[nodeState] ?? []) until = Math.min(until, actions.dueOf(timer));
    }
    for (const message of vector.subarray(layout.head, length)) {
      if (this.mustArrive(vector, message) && !isPaused(cache.messages.receiver[message] as number)) {
        until = Math.min(until, cache.messages.latest[message] as number);
      }
    }
    return Math.min(until, Math.max(timeIn(this.model, vector), slowDeadline(this.model, vector.subarray(0, length), until)));
  }

  /** Whether a message without a deadline must still arrive. */
  private hasLateMessage(vector: Int32Array, length: number): boolean {
    return vector.subarray(this.model.layout.head, length).some((message) => this.mustArrive(vector, message));
  }

  private mustArrive(vector: Int32Array, message: number): boolean {
    const { messages, nodeStates } = this.model.cache;
    return !messages.mayBeLost[message] && nodeStates.isUp(vector[messages.receiver[message] as number] as number);
  }

  /** Whether no fault is active that must end. Its end would restart all deadlines, and erase a missed one as it does in a simulation. */
  private areFaultsOver(vector: Int32Array): boolean {
    const { cache, faults, layout, networkFaults } = this.model;
    const faultState = vector[layout.faultState] as number;
    if (networkFaults && (!networkFaults.mayPersist(faultState) || cache.nodes.some((node) => networkFaults.isPaused(faultState, node))))
      return false;
    return !faults.hasDowntime || faults.mayStayDown(cache.nodeStates.crashStatusesIn(vector));
  }
}
