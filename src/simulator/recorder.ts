import type { CallHandle, Glimpse, Instance, Payload, Program } from '../compiler/program.ts';
import { Category } from './event-store.ts';
import type { Kernel } from './kernel.ts';
import type { SimulatorLimits } from './limits.ts';
import { Refusal } from './refusal.ts';
import { EventKind, type EventKindValue, type Trace, type TraceSink } from './trace.ts';
import { TraceBuilder } from './trace-builder.ts';

/** Writes a run's trace: what the kernel and the hosts do, in the language's own words. Exists only when asked for. */
export class Recorder {
  private readonly builder: TraceBuilder;
  private readonly names: readonly ProgramNames[];
  /** A broadcast's payload is one object: its text is made once. */
  private lastPayload: unknown = null;
  private lastDetail = -1;

  constructor(kernel: Kernel, programs: readonly Program[], limits: SimulatorLimits, sink: TraceSink | null = null) {
    this.builder = new TraceBuilder(kernel.system, limits, sink && ((part) => this.handOut(part, sink)), kernel);
    this.names = programs.map((program) => new ProgramNames(program, this.builder, kernel.system.nodes.length));
  }

  /** The trace as it stands. */
  finish(): Trace {
    return this.builder.finish();
  }

  /** Index of the last row, -1 before the first. */
  get lastRow(): number {
    return this.builder.length - 1;
  }

  sent(category: number, deployment: number, from: number, to: number, index: number, number: number, payload: unknown): void {
    if (payload !== this.lastPayload) this.writeMessage(category, deployment, index, payload);
    this.builder.add(EventKind.send, from, to, this.messageName(category, deployment, index), number, this.lastDetail);
  }

  delivered(category: number, deployment: number, from: number, to: number, index: number, number: number): void {
    this.builder.add(EventKind.deliver, to, from, this.messageName(category, deployment, index), number, -1);
  }

  lost(category: number, deployment: number, from: number, to: number, index: number, number: number): void {
    this.builder.add(EventKind.lose, to, from, this.messageName(category, deployment, index), number, -1);
  }

  duplicated(category: number, deployment: number, from: number, to: number, index: number, number: number): void {
    this.builder.add(EventKind.duplicate, from, to, this.messageName(category, deployment, index), number, -1);
  }

  timeout(deployment: number, node: number, timer: number): void {
    this.builder.add(EventKind.timeout, node, -1, this.of(deployment).timers[timer] ?? -1, -1, -1);
  }

  emitted(deployment: number, node: number, event: number, payload: Payload): void {
    const { program, events } = this.of(deployment);
    program.writeFields('event', event, payload, this.builder.texts.begin());
    this.builder.add(EventKind.emit, node, -1, events[event] ?? -1, -1, this.builder.detail());
  }

  /** A call (`call` or `nodeCall`) that `peer` is asked. */
  called(kind: EventKindValue, deployment: number, call: CallHandle, peer: number): void {
    const { program, operations } = this.of(deployment);
    program.writeFields('operation', call.operation, call.fields, this.builder.texts.begin());
    this.builder.add(kind, call.client, peer, operations[call.operation] ?? -1, call.id, this.builder.detail());
  }

  /** An answer of `peer` to a call (`reply` or `nodeAnswer`). */
  answered(kind: EventKindValue, deployment: number, call: CallHandle, peer: number, value: unknown): void {
    const { program, operations } = this.of(deployment);
    program.writeAnswer(call.operation, value, this.builder.texts.begin());
    this.builder.add(kind, call.client, peer, operations[call.operation] ?? -1, call.id, this.builder.detail());
  }

  /** `refused`: no attempt has met a node that runs. */
  gaveUp(deployment: number, call: CallHandle, refused: boolean): void {
    const name = this.of(deployment).operations[call.operation] ?? -1;
    this.builder.texts.begin().text(refused ? 'refused' : '');
    this.builder.add(EventKind.giveUp, call.client, -1, name, call.id, this.builder.detail());
  }

  /** A step that another protocol on the node has caused: an event of it, or its call. */
  local(deployment: number, node: number, kind: 'event' | 'call', index: number, link: number): void {
    const names = this.of(deployment);
    const name = kind === 'event' ? names.localTriggers[index] : names.operations[index];
    this.builder.add(EventKind.local, node, -1, name ?? -1, link, -1);
  }

  /** Anything about nodes or the whole system that has a name and a text at most. */
  note(kind: EventKindValue, node: number, name: string, text = '', link = -1): void {
    const nameIndex = name === '' ? -1 : this.builder.nameOf(name);
    this.builder.texts.begin().text(text);
    this.builder.add(kind, node, -1, nameIndex, link, this.builder.detail());
  }

  /**
   * Adds a row for each variable of the node that reads otherwise than before. Values are written out only as far as the
   * trace keeps them, and only where something in that part has changed: a long log after each append would cost the square of
   * its length.
   */
  stateChanged(deployment: number, node: number, instance: Instance, dirty: number): void {
    if (this.builder.full) return;
    const names = this.of(deployment);
    const shownBefore = names.shownOf(node);
    const { length } = shownBefore;
    // Bit 31 stands for the 32nd variable and all after it.
    for (let rest = dirty; rest !== 0; rest &= rest - 1) {
      const first = 31 - Math.clz32(rest & -rest);
      const last = first === 31 ? length : Math.min(first + 1, length);
      for (let variable = first; variable < last; variable += 1) {
        const shown = shownBefore[variable] as Shown;
        const value = instance.read(variable);
        const differs = typeof value === 'number' ? this.showNumber(shown, value) : this.show(shown, value);
        if (differs) this.builder.add(EventKind.state, node, -1, shown.variable.name, -1, shown.detail);
      }
    }
  }

  /** `show` for numbers. Nodes count alike: most have been written for another one. */
  private showNumber(shown: Shown, value: number): boolean {
    const before = shown.detail;
    const known = before < 0 ? -1 : shown.variable.numbers.detailOf(value);
    if (known < 0) {
      const differs = this.show(shown, value);
      if (differs) shown.variable.numbers.remember(value, shown.detail);
      return differs;
    }
    shown.value = value;
    shown.detail = known;
    return known !== before;
  }

  /** Brings what is shown of a variable up to date; whether it reads otherwise than before. */
  private show(shown: Shown, value: unknown): boolean {
    if (readsAsBefore(shown, value)) return false;
    const { program, index } = shown.variable;
    shown.value = value;
    program.glimpse(index, value, this.builder.texts.begin(), shown);
    return !this.showsAsBefore(shown);
  }

  /** Whether the text at hand is what the trace has last shown; remembers it. */
  private showsAsBefore(shown: Shown): boolean {
    const { builder } = this;
    const detail = builder.detail();
    if (detail >= 0 && shown.detail >= 0) {
      if (detail === shown.detail) return true;
      shown.detail = detail;
      return false;
    }
    const before = shown.detail >= 0 ? builder.texts.textOf(shown.detail) : shown.text;
    const text = detail >= 0 ? builder.texts.textOf(detail) : builder.texts.read();
    shown.detail = detail;
    shown.text = detail >= 0 ? '' : text;
    return text === before;
  }

  /** The texts' numbers end with the part. */
  private handOut(part: Trace, sink: TraceSink): void {
    for (const names of this.names) {
      names.forgetNumbers();
      for (const each of names.allShown()) {
        if (each.detail < 0) continue;
        each.text = part.details[each.detail] as string;
        each.detail = -1;
      }
    }
    this.lastPayload = null;
    sink(part);
  }

  private of(deployment: number): ProgramNames {
    return this.names[deployment] as ProgramNames;
  }

  private messageName(category: number, deployment: number, index: number): number {
    const names = this.of(deployment);
    return (category === Category.protocol ? names.messages : names.operations)[index] ?? -1;
  }

  private writeMessage(category: number, deployment: number, index: number, payload: unknown): void {
    const { program } = this.of(deployment);
    const out = this.builder.texts.begin();
    if (category === Category.protocol) program.writeFields('message', index, payload as Payload, out);
    else if (category === Category.request) program.writeFields('operation', index, (payload as CallHandle).fields, out);
    else if (payload instanceof Refusal) out.text('refused');
    else program.writeAnswer(index, (payload as { readonly value: unknown }).value, out);
    this.lastPayload = payload;
    this.lastDetail = this.builder.detail();
  }
}

/** A state variable, on all nodes. */
interface Variable {
  readonly program: Program;
  readonly index: number;
  /** The number of its name in the trace. */
  readonly name: number;
  readonly numbers: WrittenNumbers;
}

/** What a trace last showed of a variable. */
interface Shown extends Glimpse {
  readonly variable: Variable;
  value: unknown;
  /** The text's number in the part at hand, or -1 and the text itself. */
  detail: number;
  text: string;
}

function readsAsBefore(shown: Shown, value: unknown): boolean {
  // Collections change in place: of them only the parts tell.
  if (typeof value !== 'object' || value === null) return shown.value === value;
  return typeof shown.value === 'object' && shown.value !== null && shown.variable.program.readsAs(shown.variable.index, value, shown);
}

/** Numbers of a program's names in the trace. */
class ProgramNames {
  readonly messages: readonly number[];
  readonly operations: readonly number[];
  readonly events: readonly number[];
  readonly timers: readonly number[];
  private readonly variables: readonly Variable[];
  readonly localTriggers: readonly number[];
  /** By node: what its variables read like when they last changed. */
  private readonly shown: (Shown[] | undefined)[];

  constructor(
    readonly program: Program,
    builder: TraceBuilder,
    nodes: number,
  ) {
    const numbers = (items: readonly { readonly name: string }[]): readonly number[] => items.map((item) => builder.nameOf(item.name));
    this.messages = numbers(program.messages);
    this.operations = numbers(program.operations);
    this.events = numbers(program.events);
    this.timers = program.timers.map((timer) => builder.nameOf(timer));
    this.variables = numbers(program.state).map((name, index) => ({ program, index, name, numbers: new WrittenNumbers() }));
    this.localTriggers = numbers(program.localTriggers);
    this.shown = new Array<Shown[] | undefined>(nodes).fill(undefined);
  }

  shownOf(node: number): Shown[] {
    return this.shown[node] ?? this.beginToShow(node);
  }

  private beginToShow(node: number): Shown[] {
    const shown = this.variables.map((variable) => ({ variable, value: undefined, parts: [], whole: true, detail: -1, text: '' }));
    this.shown[node] = shown;
    return shown;
  }

  forgetNumbers(): void {
    for (const { numbers } of this.variables) numbers.forget();
  }

  allShown(): readonly Shown[] {
    return this.shown.flatMap((shown) => shown ?? []);
  }
}

/** Numbers that a variable was lately, and the details that tell them. */
class WrittenNumbers {
  private readonly values = new Float64Array(256).fill(Number.NaN);
  private readonly details = new Int32Array(256);

  /** -1 where it isn't known. */
  detailOf(value: number): number {
    const place = value & 255;
    return this.values[place] === value ? (this.details[place] as number) : -1;
  }

  forget(): void {
    this.values.fill(Number.NaN);
  }

  remember(value: number, detail: number): void {
    const place = value & 255;
    this.values[place] = value;
    this.details[place] = detail;
  }
}
