import type { Span } from '../../../base/source.ts';
import { type CallHandle, type Host, type Instance, type Payload, type Program, RuntimeFailure } from '../../../compiler/program.ts';
import { FIRST_NODE_CALL } from '../../../compiler/runtime/values.ts';
import type { Links } from '../../../execution/simulator/network/links.ts';
import { localTime, trueTime } from '../../../execution/simulator/node-status.ts';
import { almostOne } from '../../../execution/simulator/random/decided-draws.ts';
import type { Distribution } from '../../../language/model/values.ts';
import type { Clock } from '../environment/clock.ts';
import { type NodeClock, trueClock } from '../environment/node-clocks.ts';
import type { Choices } from './choices.ts';
import { HonestHost } from './honest-host.ts';
import { emptyLocalQueue, type LocalDispatcher, type LocalQueue } from './local-queue.ts';

/** A failed `assert`, a run-time error, or a handler that exceeded its limit of steps. */
export interface StepFailure {
  readonly kind: 'assert' | 'error' | 'limit';
  readonly message: string;
  readonly span: Span;
  readonly deployment: number;
  /** The next `assert` that failed in the same step. */
  readonly next?: StepFailure;
}

/** All failures of one step, in order. */
export function failuresIn(first: StepFailure | null | undefined): readonly StepFailure[] {
  return first ? [first, ...failuresIn(first.next)] : [];
}

/** Equal for failures of the same code in the same deployment. */
export function failureKey({ kind, deployment, span }: StepFailure): string {
  return `${kind} ${deployment} ${span.uri} ${span.start}`;
}

function withFailure(first: StepFailure | null | undefined, last: StepFailure): StepFailure {
  if (!first) return last;
  return failureKey(first) === failureKey(last) ? first : { ...first, next: withFailure(first.next, last) };
}

/** Converts an error that a handler threw. Anything other than a `RuntimeFailure` is rethrown. */
export function failureOf(failure: unknown, deployment: number): StepFailure {
  if (!(failure instanceof RuntimeFailure)) throw failure;
  return { kind: failure.kind, message: failure.message, span: failure.span, deployment };
}

/** The effects of one step, besides the changes to its node's variables. */
export class StepEffects {
  /** The ids of the messages that were sent. */
  sent: number[] = [];
  /** The armed timers, ascending. Each is encoded as `due * timerCount + timer`, where `due` is in ns, or 0 without a clock. */
  timers: number[] = [];
  /** The timers that the step set, even if they were already armed. */
  started: number[] = [];
  answers: { readonly call: CallHandle; readonly value: unknown }[] = [];
  failure: StepFailure | null = null;
  /** The number of messages and answers that have left the node. */
  sends = 0;
  syncs = 0;
  /** For a crash in the middle of the step: the number of sends and syncs that happen before it. */
  crashPoint = Number.POSITIVE_INFINITY;
  /** Whether the last of the step's sends and syncs was a `sync`. */
  endsAtSync = false;
  /** Whether the handler reached a `sync` after the point of the crash. */
  missesSync = false;
  /** The nodes that `refusing` reports. */
  crashed: readonly number[] = [];
  /** The acting node if it follows an adversary; otherwise -1. */
  byzantineNode = -1;
  localQueue: LocalQueue = emptyLocalQueue;
  nodeClock: NodeClock = trueClock;

  /** `timerCount` is the number of timers in all deployments. */
  constructor(private readonly timerCount: number) {}

  begin(timers: readonly number[], localQueue: LocalQueue): void {
    this.localQueue = localQueue;
    this.sent = [];
    this.timers = [...timers];
    this.started = [];
    this.answers = [];
    this.failure = null;
    this.sends = 0;
    this.syncs = 0;
    this.missesSync = false;
  }

  /** Whether the step has reached the point of the crash. */
  get isCut(): boolean {
    return this.sends + this.syncs >= this.crashPoint;
  }

  /** Counts a send, and returns whether it happens before the crash. */
  trySend(): boolean {
    if (this.isCut) return false;
    this.sends += 1;
    this.endsAtSync = false;
    return true;
  }

  setTimer(timer: number, due: number): void {
    this.cancelTimer(timer);
    this.started.push(timer);
    this.timers.push(due * this.timerCount + timer);
    this.timers.sort((a, b) => a - b);
  }

  cancelTimer(timer: number): void {
    const at = this.timers.findIndex((set) => set % this.timerCount === timer);
    if (at >= 0) this.timers.splice(at, 1);
  }
}

/** See `MessageTable.intern`. */
export type InternMessage = (deployment: number, from: number, to: number, message: number, payload: Payload) => number;

/**
 * The `Host` that handlers call while the explorer runs them. It records their effects, and takes random choices from `Choices`. A random
 * real number is one of the two ends of its range, because `unsupported.ts` accepts only those that are compared with something.
 */
export class StepHost extends HonestHost implements Host {
  fuel = 0;

  constructor(
    private readonly program: Program,
    members: readonly number[],
    private readonly links: Links,
    private readonly effects: StepEffects,
    private readonly choices: Choices,
    /** The index of this deployment's first timer among all timers. */
    private readonly firstTimer: number,
    private readonly internMessage: InternMessage,
    private readonly clock: Clock | null,
    private readonly dispatcher: LocalDispatcher,
    /** The instances of a node, by deployment. */
    private readonly running: (node: number) => readonly (Instance | undefined)[],
  ) {
    super(members);
  }

  override emit(node: number, event: number, payload: Payload): void {
    if (!this.dispatcher.isUsed) return;
    this.effects.localQueue = this.dispatcher.emitted(this.effects.localQueue, node, this.program.deployment, event, payload);
  }
  used(node: number, use: number): Instance {
    return this.running(node)[this.dispatcher.usedBy(node, this.program.deployment, use)] as Instance;
  }
  callUsed(node: number, use: number, operation: number, fields: Payload, _target: number, span: Span): CallHandle {
    const { effects, dispatcher } = this;
    effects.localQueue = dispatcher.called(effects.localQueue, node, this.program.deployment, use, operation, fields, span);
    return (effects.localQueue.calls.at(-1) as LocalQueue['calls'][number]).handle;
  }

  send(node: number, target: number, message: number, payload: Payload): void {
    // A message to the node itself is no crash point, but it must not reveal the writes that a crash after a `sync` has lost.
    if (node === target ? this.effects.isCut && this.effects.endsAtSync : !this.effects.trySend()) return;
    const id = this.internMessage(this.program.deployment, node, target, message, payload);
    if (id >= 0) this.effects.sent.push(id);
  }
  setTimer(_node: number, timer: number, delay: number): void {
    const due = this.clock === null ? 0 : this.dueAfter(this.clock.now, Math.max(0, Math.floor(delay + 0.5)));
    // A timer that is due after the end of the run never fires.
    if (this.clock === null || due <= this.clock.end) this.effects.setTimer(this.firstTimer + timer, due);
    else if (this.clock.keepsLateTimers) this.effects.setTimer(this.firstTimer + timer, this.clock.end + 1);
    else this.effects.cancelTimer(this.firstTimer + timer);
  }
  /** The true time at which `length` ns have passed on the node's clock. */
  private dueAfter(now: number, length: number): number {
    const rate = 1 + this.effects.nodeClock.drift;
    return rate === 1 ? now + length : Math.max(now, trueTime(rate, 0, localTime(rate, 0, now) + length));
  }
  cancelTimer(_node: number, timer: number): void {
    this.effects.cancelTimer(this.firstTimer + timer);
  }
  replyCall(_node: number, call: CallHandle, value: unknown): void {
    if (call.id >= FIRST_NODE_CALL) this.effects.localQueue = this.dispatcher.answered(this.effects.localQueue, call, value);
    else if (this.effects.trySend()) this.effects.answers.push({ call, value });
  }
  override canSync(): boolean {
    const { effects } = this;
    effects.missesSync = effects.isCut;
    if (effects.missesSync) return false;
    effects.syncs += 1;
    effects.endsAtSync = true;
    return true;
  }
  get hasClock(): boolean {
    return this.clock !== null;
  }
  now(_node: number, monotonic = false): number {
    if (this.clock === null) throw new Error('an exploration without a duration has no clock');
    const { drift, offset } = this.effects.nodeClock;
    return localTime(1 + drift, 0, this.clock.now) + (monotonic ? 0 : offset);
  }
  random(): number {
    return this.choices.pick(2) === 0 ? 0 : almostOne;
  }
  pick(_node: number, timerCount: number): number {
    return timerCount > 1 ? this.choices.pick(timerCount) : 0;
  }
  /** A scenario can script the two ends. */
  length(_node: number, min: number, max: number): number {
    return this.timeBetween(min, max, 2);
  }
  /** A scenario can't script it, and fires the timer instead. */
  draw(_node: number, distribution: Distribution): number {
    if (distribution.kind === 'constant') return distribution.value;
    if (distribution.kind === 'uniform') return this.timeBetween(distribution.min, distribution.max, 1);
    // Without a clock, this can only be a timer's delay, which is ignored.
    if (this.clock !== null) this.choices.unsupported = `a timer's delay has an unbounded distribution (${distribution.kind})`;
    return 0;
  }
  private timeBetween(min: number, max: number, scripted: number): number {
    if (this.clock === null) return this.choices.pick(2, scripted) === 0 ? min : max;
    const { step } = this.clock;
    return Math.min(max, min + this.choices.pick(Math.ceil((max - min) / step) + 1, scripted) * step);
  }
  assertionFailed(_node: number, message: string, span: Span): void {
    // As in a simulation, the asserts of a Byzantine node do not count.
    if (this.effects.byzantineNode >= 0) return;
    this.effects.failure = withFailure(this.effects.failure, { kind: 'assert', message, span, deployment: this.program.deployment });
  }
  /** `unsupported.ts` lets an adversary read this only if there is a single Byzantine node. */
  override byzantineNodes(): readonly number[] {
    return this.members.filter((node) => node === this.effects.byzantineNode);
  }
  override instanceOf(node: number): Instance | undefined {
    return node === this.effects.byzantineNode ? this.running(node)[this.program.deployment] : undefined;
  }
  neighbors(node: number): readonly number[] {
    return this.links.neighbors(node);
  }
  refusing(): readonly number[] {
    return this.members.filter((node) => this.effects.crashed.includes(node));
  }
}
