import type { System } from '../../../language/model/system.ts';
import type { SimulatorLimits } from '../limits.ts';
import type { TraceAnnex } from './annex.ts';
import { AnnexBuilder } from './annex-builder.ts';
import { LazyTrace } from './lazy-trace.ts';
import { Bits, Entry } from './packed-trace.ts';
import { EventKind, type EventKindValue, type Trace, type TraceSink } from './trace.ts';
import { TraceTexts } from './trace-texts.ts';
import type { ValueRecorder } from './value-recorder.ts';

/** Rows of a part that is handed to a sink. */
const partRows = 16_384;
/** The words in the first block. Each further block is twice as large, up to a limit. */
const firstWords = 2_048;
const maxBlockWords = 262_144;
/** No entry starts in this many words at the end of a block, which is enough for any two entries with their times. */
const spareWords = 16;

/** The tables that only the last part has. */
type FinalTables = Omit<TraceAnnex, 'faults' | 'hops' | 'waits' | 'values'>;

/** The time of a run, ns. */
interface Clock {
  readonly now: number;
}

/** Collects the entries of a `PackedTrace`. Beyond its limit it only notes that the trace is truncated. With a sink there is no limit. */
export class TraceBuilder {
  /** The number of rows. With a sink, only the current part counts. */
  length = 0;
  /** The texts of the details. With a sink, only those of the current part. */
  texts = new TraceTexts();
  annex = new AnnexBuilder();
  /** Whether a row was left out. */
  truncated = false;
  private readonly maxLength: number;

  /** Entries go here, from `filled` on. */
  private words = new Int32Array(firstWords);
  private filled = 0;
  /** While `filled` is below it, the block has room for an entry, and the trace for more than one row. */
  private stop = 0;
  /** The blocks before `words`. */
  private blocks: Int32Array<ArrayBuffer>[] = [];
  /** The time of the last entry in ns. It is NaN for a fractional time, from which no exact offset can be encoded. */
  private time = 0;
  private moments: number[] = [];
  /** The id of the last message that was sent, and the number of messages sent in the current part. */
  private lastMessage = -1;
  private messages = 0;
  private readonly subjects: number[] = [];
  private subjectBits = 0;
  /** Text ids below this fit into one word together with a subject. */
  private detailsFitting = 0;
  private readonly names: string[] = [];
  private readonly nameNumbers = new Map<string, number>();

  constructor(
    private readonly system: System,
    private readonly limits: SimulatorLimits,
    private readonly sink: TraceSink | null,
    private readonly clock: Clock,
    private readonly values: ValueRecorder | null = null,
  ) {
    this.maxLength = sink ? partRows : limits.traceEvents;
  }

  /** Whether further rows would be left out. */
  private get full(): boolean {
    return this.length >= this.maxLength;
  }

  /** Interns the name of a message, timer, event, operation, variable or fault. */
  nameOf(text: string): number {
    let number = this.nameNumbers.get(text);
    if (number === undefined) {
      number = this.names.push(text) - 1;
      this.nameNumbers.set(text, number);
    }
    return number;
  }

  /**
   * Assigns subject ids for `addState` to these variables on each node from `start` up to `end`, and returns the first
   * id. It must be called before any row is added.
   */
  newSubjects(names: readonly number[], start: number, end: number): number {
    const first = this.subjects.length;
    for (let node = start; node < end; node += 1) for (const name of names) this.subjects.push(node, name);
    this.subjectBits = 32 - Math.clz32(this.subjects.length / 2);
    this.detailsFitting = (Bits.maxRest + 1) >> this.subjectBits;
    return first / 2;
  }

  /** Interns the text that was just written to `texts`. Returns -1 for an empty text, and beyond the limit on text. */
  detail(): number {
    return this.full || this.texts.size > this.limits.traceText ? -1 : this.texts.take();
  }

  /** Adds a row at the current time. Sends must be added in the order of their message ids, without gaps. */
  add(kind: EventKindValue, node: number, peer: number, name: number, link: number, detail: number): void {
    if (this.full) {
      this.truncated = true;
      return;
    }
    this.write(Entry.row | (kind << Bits.restShift) | (name << Bits.nameShift), node, peer, link, detail);
    this.length += 1;
    if (kind === EventKind.send) this.countSends(link, 1);
    if (this.filled >= this.stop) this.makeRoom();
  }

  /** Adds the sends to the `count` other members of a deployment. Returns false if they must be added one by one. */
  addBroadcast(deployment: number, from: number, count: number, name: number, firstNumber: number, detail: number): boolean {
    if (this.length + count >= this.maxLength) return false;
    this.write(Entry.broadcast | (name << Bits.nameShift), from, deployment, firstNumber, detail);
    this.length += count;
    this.countSends(firstNumber, count);
    this.makeRoom();
    return true;
  }

  /** Adds the delivery of a message in its short form. Returns false if it must be added as an ordinary row. */
  addDelivery(number: number): boolean {
    const age = (this.lastMessage - number) | 0;
    if (this.filled >= this.stop || age >= this.messages || age > Bits.maxAge) return false;
    const { now } = this.clock;
    let later = (now - this.time) & Bits.maxDeliveryGap;
    if (later === now - this.time) this.time = now;
    else {
      this.writeTime();
      later = 0;
    }
    this.words[this.filled++] = Entry.delivery | (later << Bits.restShift) | (age << Bits.ageShift);
    this.length += 1;
    return true;
  }

  /** A change of a variable. */
  addState(subject: number, detail: number): void {
    const { filled } = this;
    if (filled < this.stop && detail < this.detailsFitting && this.time === this.clock.now) {
      this.words[filled] = Entry.state | (((detail << this.subjectBits) | subject) << Bits.restShift);
      this.filled = filled + 1;
      this.length += 1;
    } else this.addStateRow(subject, detail);
  }

  /** Returns the trace. With a sink, the remaining rows go to the sink and the result is empty. */
  finish(tables: FinalTables = {}): Trace {
    if (this.sink === null) return this.asTrace(tables);
    // Even a part without rows is passed on, because it has the nodes and the annex.
    this.handOut(this.sink, tables);
    return this.asTrace();
  }

  private countSends(firstNumber: number, count: number): void {
    this.lastMessage = (firstNumber + count - 1) | 0;
    this.messages += count;
  }

  private addStateRow(subject: number, detail: number): void {
    this.add(EventKind.state, this.subjects[2 * subject] as number, -1, this.subjects[2 * subject + 1] as number, -1, detail);
  }

  /** An entry of five words. */
  private write(first: number, node: number, peer: number, link: number, detail: number): void {
    if (this.time !== this.clock.now) this.writeTime();
    const { words, filled } = this;
    // Without `| 0`, V8 first treats each value as a double.
    words[filled] = first | 0;
    words[filled + 1] = node | 0;
    words[filled + 2] = peer | 0;
    words[filled + 3] = link | 0;
    words[filled + 4] = detail | 0;
    this.filled = filled + 5;
  }

  private writeTime(): void {
    const { now } = this.clock;
    const later = now - this.time;
    if ((later & Bits.maxRest) === later) this.words[this.filled++] = Entry.later | (later << Bits.restShift);
    else {
      this.words[this.filled++] = Entry.moment;
      this.moments.push(now);
    }
    this.time = Number.isInteger(now) ? now : Number.NaN;
  }

  /** Passes a full part to the sink, starts a new block if needed, and recomputes `stop`. */
  private makeRoom(): void {
    if (this.full && this.sink !== null) this.handOut(this.sink);
    if (this.filled >= this.words.length - spareWords) {
      this.blocks.push(this.words.subarray(0, this.filled));
      this.words = new Int32Array(Math.min(2 * this.words.length, maxBlockWords));
      this.filled = 0;
    }
    // Every row takes at least one word, except the rows of a broadcast. That is why `addBroadcast` always calls this
    // method.
    this.stop = Math.min(this.words.length - spareWords, this.filled + this.maxLength - this.length - 1) | 0;
  }

  private handOut(sink: TraceSink, tables: FinalTables = {}): void {
    sink(this.asTrace(tables));
    this.length = 0;
    this.texts = new TraceTexts();
    this.annex = new AnnexBuilder();
    this.filled = 0;
    this.blocks = [];
    this.time = 0;
    this.moments = [];
    this.messages = 0;
  }

  private asTrace(tables: FinalTables = {}): Trace {
    const { system, length, truncated, names, moments, subjects, subjectBits } = this;
    return new LazyTrace({
      nodes: system.nodes.map((node) => node.name),
      zones: system.nodes.map((node) => system.zones[node.zone]?.name ?? ''),
      length,
      truncated,
      names,
      texts: this.texts.packed(),
      annex: { ...this.annex.finish(), values: this.values?.take(), ...tables },
      blocks: [...this.blocks, this.words.slice(0, this.filled)],
      moments,
      subjects,
      subjectBits,
      members: system.deployments.map(({ members }) => members),
    });
  }
}
