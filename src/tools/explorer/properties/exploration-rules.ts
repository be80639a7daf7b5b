import type { Program } from '../../../compiler/program.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import {
  type ExplorationRules,
  type FairnessLevel,
  fairnessOf,
  type InFlightType,
  inFlightName,
  readsSenders,
} from '../../../language/model/exploration-rules.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { PairInterner } from '../states/pair-interner.ts';

enum Flag {
  instant = 1,
  observed = 2,
  strong = 4,
}

interface ObservedMessage {
  /** The element of `in_flight(…)`, and the list that it belongs to. */
  readonly value: unknown;
  readonly program: Program;
  readonly record: InFlightType['record'] | undefined;
  readonly sortKey: string;
}

/** What the `instant` and `fairness` lines and the `in_flight(…)` of an exploration mean for each message. */
export class MessageRules {
  readonly hasInstant: boolean;
  readonly readsMessages: boolean;
  /** Whether the order of steps at different nodes can matter. Reductions that reorder steps or rename nodes must then be off. */
  readonly restrictsOrder: boolean;
  private readonly flags: number[] = [];
  private readonly observed: ObservedMessage[] = [];

  constructor(
    readonly written: ExplorationRules,
    private readonly expectations: Exploration['expectations'],
    private readonly cache: StepCache,
    /** The slot of the first message in a state vector. */
    private readonly head: number,
  ) {
    this.hasInstant = written.instant.length > 0;
    this.readsMessages = written.inFlight.length > 0;
    this.restrictsOrder = this.hasInstant || this.readsMessages || written.constraints.length > 0;
  }

  /** Whether a message must stay in the state even if its receiver ignores it. */
  isTracked(message: number): boolean {
    return this.flagsOf(message) !== 0;
  }

  /** Whether a condition reads the message with `in_flight`. */
  isObserved(message: number): boolean {
    return (this.flagsOf(message) & Flag.observed) !== 0;
  }

  readsSendersOf(type: InFlightType): boolean {
    const reached = this.expectations.flatMap(({ expect }) => (expect.kind === 'reachable' ? [expect] : []));
    return [...this.written.constraints, ...this.written.invariants, ...reached].some(({ condition }) => readsSenders(condition, type));
  }

  isInstant(message: number): boolean {
    return (this.flagsOf(message) & Flag.instant) !== 0;
  }

  fairnessOf(message: number): FairnessLevel {
    return fairnessOf(this.written, this.cache.messages.typeOf(message).name);
  }

  /** Whether a message must arrive or be lost before any other step. An instant message still waits for its FIFO channel and for a start. */
  isDue(vector: ArrayLike<number>, message: number): boolean {
    const { messages, nodeStates } = this.cache;
    return (
      this.isInstant(message) &&
      messages.position[message] === 0 &&
      !nodeStates.isDelayed(vector[messages.receiver[message] as number] as number)
    );
  }

  /** The number of messages that are due. A state with any is in the middle of a step, so no property applies to it. */
  dueIn(vector: ArrayLike<number>, length: number): number {
    let count = 0;
    if (this.hasInstant) for (let slot = this.head; slot < length; slot++) if (this.isDue(vector, vector[slot] as number)) count++;
    return count;
  }

  /** Extends an id from `views` by the messages that conditions read. */
  extendView(views: PairInterner, view: number, vector: ArrayLike<number>): number {
    let key = view;
    for (let slot = this.head; slot < vector.length; slot++) {
      const message = vector[slot] as number;
      if (this.isObserved(message)) key = views.intern(key, message);
    }
    return key;
  }

  /** Sets `in_flight(…)` in the compiled conditions. The lists are sorted, so that their order doesn't depend on the ids of messages. */
  load(vector: ArrayLike<number>): void {
    for (const program of this.cache.programs) {
      for (const { record } of this.written.inFlight) {
        const inFlight: ObservedMessage[] = [];
        for (let slot = this.head; slot < vector.length; slot++) {
          const message = vector[slot] as number;
          const each = this.isObserved(message) ? this.describe(message) : null;
          if (each?.program === program && each.record === record) inFlight.push(each);
        }
        program.setInFlight?.(
          record.name,
          sorted(inFlight).map(({ value }) => value),
        );
      }
    }
  }

  private describe(message: number): ObservedMessage {
    const known = this.observed[message];
    if (known) return known;
    const { messages } = this.cache;
    const program = messages.programOf(message);
    const name = inFlightName(program.protocol, messages.typeOf(message).name);
    const record = this.written.inFlight.find((each) => each.record.name === name)?.record;
    const [kind, from] = [messages.kind[message] as number, messages.sender[message] as number];
    const value = program.makeInFlight?.(kind, from, messages.receiverNode(message), messages.payload[message] as object);
    this.observed[message] = { value, program, record, sortKey: program.canonical(value, { kind: 'Record', name }) };
    return this.observed[message];
  }

  private flagsOf(message: number): number {
    const { cache, flags, written } = this;
    while (flags.length <= message) {
      const { name } = cache.messages.typeOf(flags.length);
      const { protocol } = cache.messages.programOf(flags.length);
      flags.push(
        (written.instant.some((each) => each.name === name) ? Flag.instant : 0) |
          (written.inFlight.some((each) => each.message === name && each.protocol === protocol) ? Flag.observed : 0) |
          (fairnessOf(written, name) === 'strong' ? Flag.strong : 0),
      );
    }
    return flags[message] as number;
  }
}

/** Most lists are so short that an insertion sort is several times faster than `sort`. */
function sorted(list: ObservedMessage[]): readonly ObservedMessage[] {
  if (list.length > 16) return list.sort((a, b) => (a.sortKey < b.sortKey ? -1 : 1));
  for (let i = 1; i < list.length; i++) {
    const each = list[i] as ObservedMessage;
    let at = i;
    for (; at > 0 && each !== list[at - 1] && each.sortKey < (list[at - 1] as ObservedMessage).sortKey; at--)
      list[at] = list[at - 1] as ObservedMessage;
    list[at] = each;
  }
  return list;
}
