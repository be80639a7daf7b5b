import type { Span } from '../../../base/source.ts';
import type { ValueTree } from '../../../base/value-tree.ts';
import type { CallHandle, Payload, Program } from '../../../compiler/program.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { Refusal } from '../clients/refusal.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { Category } from '../events/event-store.ts';
import { isForeign } from '../foreign-program.ts';
import type { Kernel } from '../kernel.ts';
import type { SimulatorLimits } from '../limits.ts';
import type { FailedCalls, RequestTables } from './annex.ts';
import { CodeRecorder } from './code-recorder.ts';
import { HashRecorder } from './hash-recorder.ts';
import { ShownRecorder } from './shown-recorder.ts';
import { type StateObserver, StateRecorder } from './state-recorder.ts';
import { EventKind, type EventKindValue, type Trace, type TraceSink } from './trace.ts';
import { TraceBuilder } from './trace-builder.ts';
import { ValueRecorder } from './value-recorder.ts';
import { VoteRecorder } from './vote-recorder.ts';

/** Records the trace of a run, with the names that the specification uses. A run has a recorder only if a trace was requested. */
export class Recorder {
  private readonly builder: TraceBuilder;
  private readonly names: readonly ProgramNames[];
  /** Null for a trace in parts, which nobody plays. */
  private readonly shown: ShownRecorder | null;
  private readonly values: ValueRecorder | null;
  private code: CodeRecorder | null = null;
  private votes: VoteRecorder | null = null;
  private hashes: HashRecorder | null = null;
  /** A broadcast's payload is one object: its text is made once. */
  private lastPayload: unknown = null;
  private lastDetail = -1;
  /** The names of the messages that programs have sent, by their numbers. */
  private readonly types = new Map<number, number>();

  constructor(
    private readonly kernel: Kernel,
    programs: readonly Program[],
    limits: SimulatorLimits,
    sink: TraceSink | null = null,
  ) {
    this.shown = sink ? null : new ShownRecorder(kernel);
    this.values = limits.keepsValues ? new ValueRecorder(kernel, programs.length > 1) : null;
    this.builder = new TraceBuilder(kernel.system, limits, sink && ((part) => this.handOut(part, sink)), kernel, this.values);
    this.names = programs.map((program, at) => new ProgramNames(program, this.builder, kernel.system.deployments[at] as Deployment));
  }

  /** The trace as it stands. */
  finish(requests?: RequestTables): Trace {
    const shown = this.shown?.finish();
    const played = shown && { shown, disputed: this.hashes?.finish(shown), votes: this.votes?.finish(), failures: this.listFailures() };
    return this.builder.finish({ ...played, ...requests, code: this.code?.finish() });
  }

  /** Index of the last row, -1 before the first. */
  get lastRow(): number {
    return this.builder.length - 1;
  }

  sent(category: number, deployment: number, from: number, to: number, index: number, number: number, payload: unknown): void {
    if (payload !== this.lastPayload) this.writeMessage(category, deployment, index, payload);
    const { program } = this.of(deployment);
    if (category === Category.protocol && isForeign(program))
      this.types.set(number, this.builder.nameOf(program.typeOf(payload as Payload)));
    this.builder.add(EventKind.send, from, to, this.messageName(category, deployment, index, number), number, this.lastDetail);
  }

  /** The sends of a message to all other members, numbered from `firstNumber` on. */
  sentToAll({ index: deployment, members }: Deployment, from: number, index: number, firstNumber: number, payload: Payload): void {
    if (payload !== this.lastPayload) this.writeMessage(Category.protocol, deployment, index, payload);
    const name = this.messageName(Category.protocol, deployment, index, firstNumber);
    if (this.builder.addBroadcast(deployment, from, members.length - 1, name, firstNumber, this.lastDetail)) return;
    let number = firstNumber;
    for (const to of members) if (to !== from) this.sent(Category.protocol, deployment, from, to, index, number++ | 0, payload);
  }

  delivered(category: number, deployment: number, from: number, to: number, index: number, number: number): void {
    if (this.builder.addDelivery(number)) return;
    this.builder.add(EventKind.deliver, to, from, this.messageName(category, deployment, index, number), number, -1);
  }

  lost(category: number, deployment: number, from: number, to: number, index: number, number: number): void {
    this.builder.add(EventKind.lose, to, from, this.messageName(category, deployment, index, number), number, -1);
  }

  duplicated(category: number, deployment: number, from: number, to: number, index: number, number: number): void {
    this.builder.add(EventKind.duplicate, from, to, this.messageName(category, deployment, index, number), number, -1);
  }

  /** Records that a relayed message is on the link from `from` to `to` between two times. */
  hopped(number: number, from: number, to: number, start: number, end: number): void {
    if (!this.builder.truncated) this.builder.annex.addHop(number, from, to, start, end);
  }

  /** Records that a message has arrived, but must wait. */
  queued(number: number, node: number): void {
    if (!this.builder.truncated) this.builder.annex.addWait(number, node, this.kernel.now);
  }

  /** Records the sides of a partition, before its row. */
  noteSides(id: number, sides: readonly (readonly number[])[]): void {
    if (!this.builder.truncated) this.builder.annex.addSides(id, sides);
  }

  /** Records the links or nodes that a fault affects, before its row. */
  noteTargets(id: number, action: PlainAction): void {
    if (!this.builder.truncated) this.builder.annex.addTargets(id, action);
  }

  /** Records that a statement or function runs. */
  reached(span: Span): void {
    this.code ??= new CodeRecorder();
    if (!this.builder.truncated) this.code.add(this.lastRow, span);
  }

  counted(node: number, voters: number): void {
    this.votes ??= new VoteRecorder(this.kernel);
    this.votes.add(node, voters);
  }

  hashed(hash: number, read: () => ValueTree): void {
    this.hashes ??= new HashRecorder();
    this.hashes.add(hash, read);
  }

  timeout(deployment: number, node: number, timer: number): void {
    this.builder.add(EventKind.timeout, node, -1, this.of(deployment).timers[timer] ?? -1, -1, -1);
  }

  emitted(deployment: number, node: number, event: number, payload: Payload): void {
    const { program, events } = this.of(deployment);
    program.writeFields('event', event, payload, this.builder.texts.begin());
    this.builder.add(EventKind.emit, node, -1, events[event] ?? -1, -1, this.builder.detail());
    this.shown?.emitted(this.kernel.hosts[deployment] as DeploymentHost, node, event, payload);
  }

  /** Records a call (`call` or `nodeCall`) to `peer`. */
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

  /** `refused` means that every attempt was refused by a crashed node. */
  gaveUp(deployment: number, call: CallHandle, refused: boolean): void {
    const name = this.of(deployment).operations[call.operation] ?? -1;
    this.builder.texts.begin().text(refused ? 'refused' : '');
    this.builder.add(EventKind.giveUp, call.client, -1, name, call.id, this.builder.detail());
  }

  /** Records a local step: an event or a call from another protocol on the same node. */
  local(deployment: number, node: number, kind: 'event' | 'call', index: number, link: number): void {
    const names = this.of(deployment);
    const name = kind === 'event' ? names.localTriggers[index] : names.operations[index];
    this.builder.add(EventKind.local, node, -1, name ?? -1, link, -1);
  }

  /** Records any other event of a node or of the whole system, with an optional name and text. */
  note(kind: EventKindValue, node: number, name: string, text = '', link = -1): void {
    const nameIndex = name === '' ? -1 : this.builder.nameOf(name);
    this.builder.texts.begin().text(text);
    this.builder.add(kind, node, -1, nameIndex, link, this.builder.detail());
  }

  stateObserver(deployment: number): StateObserver {
    const { state } = this.of(deployment);
    const { shown, values, kernel } = this;
    if (shown === null && values === null) return state;
    return {
      changed(node, instance, dirty) {
        state.changed(node, instance, dirty);
        const host = kernel.hosts[deployment] as DeploymentHost;
        shown?.changed(host, node, dirty);
        values?.changed(host, node, instance, dirty);
      },
    };
  }

  private listFailures(): FailedCalls[] {
    const failed = this.kernel.calls?.records.filter(({ state }) => state === 'given up') ?? [];
    return failed.map(({ client, target, invokedAt, gaveUpAt, count }) => ({ client, target, from: invokedAt, to: gaveUpAt, count }));
  }

  /** Passes a part to the sink. Text ids are only valid within one part, so the cached ones are discarded. */
  private handOut(part: Trace, sink: TraceSink): void {
    for (const { state } of this.names) state.forgetDetails(part.details);
    this.lastPayload = null;
    sink(part);
  }

  private of(deployment: number): ProgramNames {
    return this.names[deployment] as ProgramNames;
  }

  private messageName(category: number, deployment: number, index: number, number: number): number {
    const type = this.types.size === 0 ? undefined : this.types.get(number);
    if (type !== undefined) return type;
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

/** The ids of a program's names in the trace. */
class ProgramNames {
  readonly messages: readonly number[];
  readonly operations: readonly number[];
  readonly events: readonly number[];
  readonly timers: readonly number[];
  readonly state: StateRecorder;
  readonly localTriggers: readonly number[];

  constructor(
    readonly program: Program,
    builder: TraceBuilder,
    { members }: Deployment,
  ) {
    const numbers = (items: readonly { readonly name: string }[]): readonly number[] => items.map((item) => builder.nameOf(item.name));
    this.messages = numbers(program.messages);
    this.operations = numbers(program.operations);
    this.events = numbers(program.events);
    this.timers = program.timers.map((timer) => builder.nameOf(timer));
    this.state = new StateRecorder(program, builder, members);
    this.localTriggers = numbers(program.localTriggers);
  }
}
