import { grown } from '../../../base/grown.ts';
import type { FaultEvent } from '../environment/network-faults.ts';
import type { Draws } from './choices.ts';
import type { StepFailure } from './host.ts';
import type { LocalStep } from './local-queue.ts';

export interface CallAnswer {
  /** An index into the exploration's calls. */
  readonly call: number;
  readonly value: unknown;
}

interface Outcome {
  /** The node's next state. */
  readonly next: number;
  readonly emitted: Int32Array;
  /** The representatives of the emitted messages, sorted. */
  readonly sent: Int32Array;
  readonly answers: readonly CallAnswer[];
  readonly failure: StepFailure | null;
  /** The number of messages to other nodes and answers to clients, including messages that have no handler. */
  readonly sends: number;
  readonly syncs?: number;
}

/** The fields that every transition reads. They are stored next to each other, so that they share a cache line. */
enum Field {
  next,
  alternative,
  /** The offset of the outcome's messages in `allSent`. */
  sent,
  /** Four times the number of messages, plus the `Flag`s. */
  flags,
  count,
}
enum Flag {
  answers = 1,
  failure = 2,
}

const noAnswers: readonly CallAnswer[] = [];

/**
 * The results of the steps that were run, in columns indexed by outcome id. A step with random choices has several outcomes, which form
 * a linked list. Id 0 ends the list.
 */
export class OutcomeTable {
  count = 1;
  /** The messages that each outcome adds to a state, which are representatives (`MessageTable.representativeOf`) and sorted. */
  allSent = new Int32Array(1 << 10);
  /** The messages in the order in which they were sent. */
  readonly emitted: Int32Array[] = [new Int32Array(0)];
  readonly answers: (readonly CallAnswer[])[] = [noAnswers];
  readonly failures: (StepFailure | null)[] = [null];
  readonly draws: (Draws | null)[] = [null];
  readonly action: number[] = [-1];
  readonly moment: number[] = [0];
  readonly sends: number[] = [0];
  readonly syncs: number[] = [0];
  /** For outcomes in which the node crashes before the step ends: its `NodeStatus` afterwards. */
  readonly midStepCrashes = new Map<number, number>();
  /** The outcomes in which that crash follows a `sync` rather than a send. */
  readonly endsAtSync = new Set<number>();
  /** The outcomes of a node's first step. */
  readonly initialSteps = new Set<number>();
  /** The value of `refusing` during the step, unless it was empty. */
  readonly refusing = new Map<number, readonly number[]>();
  /** With `StepCache.tracksRestarts`: the timers that a step set, except for the one that fired. */
  readonly restarts = new Map<number, readonly number[]>();
  readonly localSteps = new Map<number, LocalStep>();
  /** For outcomes that stand for a fault event instead of a node's step. */
  readonly faultEvents = new Map<number, FaultEvent>();
  private fields = new Int32Array(1 << 10);
  private sentEnd = 0;

  nextOf(outcome: number): number {
    return this.fields[Field.count * outcome + Field.next] as number;
  }
  /** The next outcome of the same step, or 0. */
  alternativeOf(outcome: number): number {
    return this.fields[Field.count * outcome + Field.alternative] as number;
  }
  setAlternative(outcome: number, alternative: number): void {
    this.fields[Field.count * outcome + Field.alternative] = alternative;
  }
  /** The offset of an outcome's messages in `allSent`. */
  sentFrom(outcome: number): number {
    return this.fields[Field.count * outcome + Field.sent] as number;
  }
  sentCount(outcome: number): number {
    return (this.fields[Field.count * outcome + Field.flags] as number) >>> 2;
  }
  isAnswering(outcome: number): boolean {
    return ((this.fields[Field.count * outcome + Field.flags] as number) & Flag.answers) !== 0;
  }
  isFailing(outcome: number): boolean {
    return ((this.fields[Field.count * outcome + Field.flags] as number) & Flag.failure) !== 0;
  }
  /** Whether the step neither fails nor answers a call. */
  isSilent(outcome: number): boolean {
    return ((this.fields[Field.count * outcome + Field.flags] as number) & (Flag.answers | Flag.failure)) === 0;
  }
  /** Whether the run ends here. It continues after a failed `assert`, but not after an error. */
  isFatal(outcome: number): boolean {
    return (this.failures[outcome]?.kind ?? 'assert') !== 'assert';
  }
  sentOf(outcome: number): Int32Array {
    const from = this.sentFrom(outcome);
    return this.allSent.subarray(from, from + this.sentCount(outcome));
  }

  /** Whether every outcome of a step leaves the node in `state` and has no other effect. */
  areNoOps(first: number, state: number): boolean {
    for (let outcome = first; outcome !== 0; outcome = this.alternativeOf(outcome)) {
      if (this.nextOf(outcome) !== state || this.fields[Field.count * outcome + Field.flags] !== 0) return false;
    }
    return true;
  }

  add({ next, emitted, sent, answers, failure, sends, syncs = 0 }: Outcome, draws: Draws | null, action: number, moment: number): number {
    const outcome = this.count++;
    const at = Field.count * outcome;
    if (at + Field.count > this.fields.length) this.fields = grown(this.fields, 2 * this.fields.length);
    if (this.sentEnd + emitted.length > this.allSent.length) this.allSent = grown(this.allSent, 2 * (this.sentEnd + emitted.length));
    const flags = (answers.length > 0 ? Flag.answers : 0) + (failure ? Flag.failure : 0);
    this.fields.set([next, 0, this.sentEnd, 4 * emitted.length + flags], at);
    this.allSent.set(sent, this.sentEnd);
    this.sentEnd += emitted.length;
    this.emitted.push(emitted);
    this.answers.push(answers.length > 0 ? answers : noAnswers);
    this.failures.push(failure);
    this.draws.push(draws);
    this.action.push(action);
    this.moment.push(moment);
    this.sends.push(sends);
    this.syncs.push(syncs);
    return outcome;
  }

  /** A copy of a delivery's outcome, for a trace in which an equivalent message arrives. */
  withAction(outcome: number, action: number): number {
    const effects = {
      next: this.nextOf(outcome),
      emitted: this.emitted[outcome] as Int32Array,
      sent: this.sentOf(outcome),
      answers: this.answers[outcome] as readonly CallAnswer[],
      failure: this.failures[outcome] ?? null,
      sends: this.sends[outcome] as number,
      syncs: this.syncs[outcome] as number,
    };
    const copy = this.add(effects, this.draws[outcome] ?? null, action, this.moment[outcome] as number);
    const status = this.midStepCrashes.get(outcome);
    if (status !== undefined) this.midStepCrashes.set(copy, status);
    if (this.endsAtSync.has(outcome)) this.endsAtSync.add(copy);
    return copy;
  }
}
