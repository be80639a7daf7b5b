import type { CallHandle, Host, Payload } from '../../../compiler/program.ts';
import { maxHandlerSteps } from '../../../compiler/program.ts';
import type { Links } from '../../../execution/simulator/network/links.ts';
import { almostOne } from '../../../execution/simulator/random/decided-draws.ts';
import { indexBelow, timeBetween } from '../../../language/model/random/sampler.ts';
import type { Choices } from '../../explorer/nodes/choices.ts';
import { HonestHost } from '../../explorer/nodes/honest-host.ts';
import type { LogLine } from './log.ts';

export interface SentMessage {
  readonly to: number;
  readonly message: number;
  readonly payload: Payload;
}

/** The effects of crashes that a replay considers. A log doesn't record them, so every possibility is tried. */
export interface CrashEffects {
  /** The members that can be in `refusing`. */
  readonly refusing: readonly number[];
  /** Whether a crash can lose the writes since the last `sync`. */
  readonly losesUnsynced: boolean;
}

/** A real system runs for longer than a simulation, so its collections can be larger and its handlers take more steps. */
const maxReplaySteps = 10 * maxHandlerSteps;

/** Every subset of the members that can refuse is tried, in each step that reads `refusing`. */
const maxRefusing = 8;

/**
 * The host of a log replay. It records what a handler does, so that this can be compared with the log. The links are the simulator's own;
 * time, random numbers and crashes come from the log. `test/tools/recorded/simulated-logs.test.ts` compares it with the simulator.
 */
export class LogHost extends HonestHost implements Host {
  fuel = 0;
  sent: SentMessage[] = [];
  replies: { readonly call: CallHandle; readonly value: unknown }[] = [];
  readonly timers = new Set<number>();
  /** Asserts that failed. */
  failed: string[] = [];
  /** Why the step can't be replayed; null if the log says enough. */
  missing: string | null = null;
  /** The `sync` statements of this step that the process didn't live to execute. */
  missedSyncs = 0;
  /** Whether any step so far has read `refusing`. */
  hasReadRefusing = false;
  private line: LogLine | null = null;
  private drawn = 0;
  private crashesNext = false;
  private refusingNow: readonly number[] | null = null;

  constructor(
    members: readonly number[],
    private readonly links: Links,
    private readonly choices: Choices,
    private readonly crashes: CrashEffects,
    /**
     * How the protocol uses random reals. `delays`: only for timer delays, which a replay ignores. `compared`: also in
     * comparisons, for which trying both extremes is enough. `more`: in other ways, so they must be logged.
     */
    private readonly reals: 'delays' | 'compared' | 'more',
  ) {
    super(members);
  }

  /**
   * @param line null for a step that is missing from the log.
   * @param crashesNext whether the node may crash before its next step, and so perhaps in the middle of this one.
   */
  begin(timers: Iterable<number>, line: LogLine | null, crashesNext: boolean): void {
    this.fuel = maxReplaySteps;
    this.sent = [];
    this.replies = [];
    this.failed = [];
    this.missing = null;
    this.missedSyncs = 0;
    this.timers.clear();
    for (const timer of timers) this.timers.add(timer);
    this.line = line;
    this.drawn = 0;
    this.crashesNext = crashesNext;
    this.refusingNow = null;
  }

  /** Chooses whether a crash loses unsynced writes. */
  losesUnsynced(): boolean {
    return this.crashes.losesUnsynced && this.choices.pick(2) === 1;
  }

  send(_node: number, target: number, message: number, payload: Payload): void {
    if (this.missedSyncs === 0) this.sent.push({ to: target, message, payload });
  }
  setTimer(_node: number, timer: number): void {
    this.timers.add(timer);
  }
  cancelTimer(_node: number, timer: number): void {
    this.timers.delete(timer);
  }
  replyCall(_node: number, call: CallHandle, value: unknown): void {
    if (this.missedSyncs === 0) this.replies.push({ call, value });
  }
  override canSync(): boolean {
    if (this.missedSyncs > 0 || (this.crashesNext && this.losesUnsynced())) this.missedSyncs += 1;
    return this.missedSyncs === 0;
  }
  get hasClock(): boolean {
    return (this.line?.now ?? this.line?.monotonic ?? null) !== null;
  }
  now(_node: number, monotonic = false): number {
    const time = (monotonic ? this.line?.monotonic : null) ?? this.line?.now ?? null;
    if (time === null) this.missing = 'the handler uses a clock; log it as `now`';
    return time ?? 0;
  }
  private nextDraw(max: number): number | undefined {
    const given = this.line?.random?.[this.drawn++];
    if (given !== undefined && given > max)
      this.missing = `\`random\` has ${given}; log a uniform draw as its position in the range, from 0 to 1`;
    return given;
  }
  random(): number {
    return this.real(1);
  }
  private real(max: number): number {
    const given = this.nextDraw(this.reals === 'delays' ? Infinity : max);
    if (given !== undefined) return given;
    if (this.reals === 'more') this.missing = 'the handler uses a random number; log it as `random`';
    return this.reals === 'compared' && this.choices.pick(2) === 1 ? almostOne : 0;
  }
  length(_node: number, min: number, max: number): number {
    return timeBetween(min, max, this.random());
  }
  pick(_node: number, count: number, weights?: readonly number[]): number {
    const given = this.nextDraw(1);
    if (given !== undefined) return indexBelow(count, given, weights);
    return count > 1 ? this.choices.pick(count) : 0;
  }
  /** For a distribution, the log has the drawn value itself. */
  draw(): number {
    return this.real(Infinity);
  }
  assertionFailed(_node: number, text: string): void {
    this.failed.push(text);
  }
  neighbors(node: number): readonly number[] {
    return this.links.neighbors(node);
  }
  refusing(node: number): readonly number[] {
    this.hasReadRefusing = true;
    const others = this.crashes.refusing.filter((member) => member !== node);
    if (others.length > maxRefusing) this.missing = `the handler reads \`refusing\`, and more than ${maxRefusing} members can be down`;
    else this.refusingNow ??= others.filter(() => this.choices.pick(2) === 1);
    return this.refusingNow ?? [];
  }
}
