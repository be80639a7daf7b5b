import type { Payload, Program } from '../../../compiler/program.ts';
import type { System } from '../../../language/model/system.ts';
import type { AllowedFaults } from '../environment/allowed-faults.ts';
import type { Clock } from '../environment/clock.ts';
import { type DeliveryDeadlines, deliveryDeadlines } from '../environment/delivery-times.ts';
import { MinimumLatencies } from '../environment/minimum-latencies.ts';
import { signaturesIn } from '../environment/signatures.ts';
import type { Way } from '../environment/ways.ts';
import type { Interner } from '../states/interner.ts';

/** The delivery conditions that distinguish messages with the same content. */
interface Delivery {
  readonly mayBeLost: boolean;
  /** Its sender crashed. If the message is lost, so is everything that the sender put on the same channel between it and the crash. */
  readonly isCut: boolean;
  /** It was sent at the current moment. */
  readonly isFresh: boolean;
  /** The time in ns before which it can't arrive. It is 0 once that time has come. */
  readonly earliest: number;
  /** A duplicate is not duplicated again. */
  readonly isDuplicate: boolean;
  /** The number of messages ahead of it on its FIFO channel. */
  readonly position: number;
}

interface Envelope {
  readonly receiver: number;
  readonly sender: number;
  readonly kind: number;
  readonly deployment: number;
  readonly payload: Payload;
  readonly sentAt: number;
  readonly onTime: number;
  readonly latest: number;
  readonly channel: number;
  readonly content: number | undefined;
}

/** The parts of a kind of message that nothing reads. `fields` is indexed like the declaration. */
export interface UnreadParts {
  readonly sender: boolean;
  readonly fields: readonly boolean[];
}

const noMessages = new Int32Array(0);

/** Interns messages, together with the guarantees that their links and the fault model give them. Each array is indexed by message id. */
export class MessageTable {
  /** The receiver is a node index, and the sender is a node of the system. */
  readonly receiver: number[] = [];
  readonly sender: number[] = [];
  readonly deploymentOf: number[] = [];
  readonly kind: number[] = [];
  readonly payload: Payload[] = [];
  /** In ns. A message that is sent before GST counts as sent at GST. */
  readonly sentAt: number[] = [];
  /** The delivery deadline in ns if no node is slow, and the deadline in any case. */
  readonly onTime: number[] = [];
  readonly latest: number[] = [];
  /** The FIFO link that carries the message, or -1 if its link can reorder. */
  readonly channel: number[] = [];
  readonly position: number[] = [];
  readonly mayBeLost: boolean[] = [];
  readonly isCut: boolean[] = [];
  readonly isFresh: boolean[] = [];
  readonly earliest: number[] = [];
  readonly deadlinesOf: DeliveryDeadlines;
  readonly minimumLatencies: MinimumLatencies | null;
  /** True during a trial delivery that may never happen in a run. The messages that it sends are not interned. */
  isProbing = false;

  private readonly isDuplicate: boolean[] = [];
  private readonly contents: number[] = [];
  private readonly ids = new Map<string, number>();
  private readonly variantIds = new Map<string, number>();
  /** The memoized results of `duplicateOf`, `losable`, `cutOff` and `aged` (-1 until first used), and of `atPosition`. */
  private readonly duplicates: number[] = [];
  private readonly losables: number[] = [];
  private readonly cutOffs: number[] = [];
  private readonly ageds: number[] = [];
  private readonly positioned: number[][] = [];
  /** By deployment and kind; see `mergeUnread`. */
  private unread: readonly (readonly (UnreadParts | null)[])[] = [];
  private readonly representatives: number[] = [];
  private readonly representativeIds = new Map<string, number>();

  constructor(
    private readonly system: System,
    private readonly programs: readonly Program[],
    private readonly nodes: readonly number[],
    private readonly interner: Interner,
    private readonly clock: Clock | null,
    private readonly faults: AllowedFaults,
  ) {
    this.deadlinesOf = deliveryDeadlines(clock, faults);
    this.minimumLatencies = MinimumLatencies.of(system, clock, faults);
  }

  get count(): number {
    return this.receiver.length;
  }

  /** The receiver as a node of the system. */
  receiverNode(message: number): number {
    return this.nodes[this.receiver[message] as number] as number;
  }

  /** The value of `channel` if the link is FIFO. The sender is a node of the system, and the receiver is a node index. */
  channelBetween(sender: number, receiver: number): number {
    return sender * this.nodes.length + receiver;
  }

  programOf(message: number): Program {
    return this.programs[this.deploymentOf[message] as number] as Program;
  }

  typeOf(message: number): Program['messages'][number] {
    return this.programOf(message).messages[this.kind[message] as number] as Program['messages'][number];
  }

  valuesOf(message: number): readonly unknown[] {
    return this.programOf(message).fieldsOf(this.kind[message] as number, this.payload[message] as Payload);
  }

  /** The first message with the same sender, receiver and payload. Both cause the same steps, so the cache knows only this one. */
  contentOf(message: number): number {
    return this.contents[message] as number;
  }

  /** The message that stands for this one in states: the first that differs from it only in unread parts. */
  representativeOf(message: number): number {
    return this.representatives[message] as number;
  }

  /** From now on, messages that differ only in these parts share a representative. Returns whether some known messages already do. */
  mergeUnread(unread: readonly (readonly (UnreadParts | null)[])[]): boolean {
    this.unread = unread;
    for (let message = 0; message < this.count; message++) this.representatives[message] = this.findRepresentative(message);
    return this.representatives.some((representative, message) => representative !== message);
  }

  private findRepresentative(message: number): number {
    const deployment = this.deploymentOf[message] as number;
    const unread = this.unread[deployment]?.[this.kind[message] as number];
    // On a FIFO link, the sender determines the order.
    if (!unread || this.channel[message] !== -1 || this.contentOf(message) !== message) return message;
    const from = this.sender[message] as number;
    const to = this.receiverNode(message);
    const values = this.valuesOf(message);
    const read = this.typeOf(message).fields.map(({ type }, at) =>
      unread.fields[at] ? '' : this.programOf(message).canonical(values[at], type),
    );
    const origin = unread.sender ? `${this.mayBeLost[message]} ${this.faults.mayDuplicate(this.wayOf(message))}` : from;
    const key = `${deployment} ${origin} ${to} ${this.kind[message]};${read.join(';')}`;
    if (!this.representativeIds.has(key)) this.representativeIds.set(key, message);
    return this.representativeIds.get(key) as number;
  }

  wayOf(message: number): Way {
    return this.faults.ways.find(this.sender[message] as number, this.receiverNode(message), this.deploymentOf[message]);
  }

  /** In ns. */
  minimumLatencyOf(message: number): number {
    return this.minimumLatencies?.along(this.wayOf(message)) ?? 0;
  }

  /** Whether a Byzantine node can use a message that the protocol ignores, because it has a signature or an adversary handles it. */
  private helpsAdversary(program: Program, kind: number, payload: Payload): boolean {
    const { name, fields } = program.messages[kind] as Program['messages'][number];
    const values = program.fieldsOf(kind, payload);
    return (
      fields.some(({ type }, at) => signaturesIn(this.system, program, values[at], type).length > 0) ||
      this.system.adversaries.some(
        ({ protocol, handlers }) =>
          protocol === program.protocol && handlers.some(({ trigger }) => trigger.kind === 'message' && trigger.message === name),
      )
    );
  }

  /** The id of a message that is sent now, or -1 if it can't arrive or nothing reacts to it. */
  intern(deployment: number, from: number, to: number, kind: number, payload: Payload): number {
    const { clock, faults, nodes } = this;
    const program = this.programs[deployment] as Program;
    const { handled, fields } = program.messages[kind] as Program['messages'][number];
    if (!handled && !(faults.mayBeByzantine([to]) && this.helpsAdversary(program, kind, payload))) return -1;
    if (!this.system.deployments[deployment]?.members.includes(to)) return -1;
    const way = faults.ways.find(from, to, deployment);
    if (way.route === null) return -1;
    if (this.isProbing) return 0;
    const values = program.fieldsOf(kind, payload);
    const sentAt = clock?.now ?? 0;
    const { onTime, latest } = this.deadlinesOf(way, sentAt);
    const first = this.minimumLatencies?.earliest(way, sentAt, onTime) ?? 0;
    const earliest = first > sentAt ? first : 0;
    let key = `${deployment} ${from} ${to} ${kind}`;
    for (let i = 0; i < values.length; i++) key += `;${program.canonical(values[i], (fields[i] as (typeof fields)[number]).type)}`;
    const content = this.ids.get(key);
    if (content !== undefined && this.latest[content] === latest && this.onTime[content] === onTime && this.earliest[content] === earliest)
      return content;
    const timedKey = `${latest} ${onTime} ${earliest} ${key}`;
    const known = this.ids.get(timedKey);
    if (known !== undefined) return known;
    const receiver = nodes.indexOf(to);
    const channel = faults.isFifo(way) ? this.channelBetween(from, receiver) : -1;
    const id = this.add(
      { receiver, sender: from, kind, deployment, payload, latest, onTime, sentAt: Math.max(sentAt, clock?.gst ?? 0), channel, content },
      { mayBeLost: faults.mayBeLost(way), isCut: false, isFresh: clock !== null, earliest, isDuplicate: false, position: 0 },
    );
    this.ids.set(content === undefined ? key : timedKey, id);
    return id;
  }

  /** The image of a message under a permutation of the nodes, or -1 if that can't be sent. It is used only without a clock. */
  renamed(message: number, names: readonly number[]): number {
    const program = this.programOf(message);
    const kind = this.kind[message] as number;
    const { fields } = this.typeOf(message);
    const values = this.valuesOf(message).map((value, at) => program.renamed(value, (fields[at] as (typeof fields)[number]).type, names));
    const from = names[this.sender[message] as number] as number;
    const image = this.intern(
      program.deployment,
      from,
      names[this.receiverNode(message)] as number,
      kind,
      program.makeMessage(kind, values),
    );
    return image < 0 ? image : this.variant(this.representativeOf(image), this.deliveryOf(message));
  }

  /** Gives the messages of one step consecutive positions on each FIFO channel. */
  inSendOrder(sent: readonly number[]): Int32Array {
    const { channel } = this;
    if (sent.length === 0) return noMessages;
    return Int32Array.from(sent, (message, at) => {
      if (channel[message] === -1) return message;
      return this.atPosition(message, sent.slice(0, at).filter((other) => channel[other] === channel[message]).length);
    });
  }

  /** The duplicate of a message. A duplicate maps to itself. */
  duplicateOf(message: number): number {
    if ((this.duplicates[message] as number) < 0) this.duplicates[message] = this.variant(message, { isDuplicate: true });
    return this.duplicates[message] as number;
  }

  /** Whether the message was sent just now and takes some time, however little, so that timers that are due now fire first. */
  isUnderway(message: number): boolean {
    return this.isFresh[message] === true && !this.faults.takesNoTime(this.wayOf(message));
  }

  /** The same message after time has passed until `time` (ns). */
  aged(message: number, time: number): number {
    if ((this.earliest[message] as number) > time) return this.isFresh[message] ? this.variant(message, { isFresh: false }) : message;
    if ((this.ageds[message] as number) < 0) this.ageds[message] = this.variant(message, { isFresh: false, earliest: 0 });
    return this.ageds[message] as number;
  }

  /** The same message once it may be lost, because its sender crashed while sending or the network failed. */
  losable(message: number): number {
    if ((this.losables[message] as number) < 0) this.losables[message] = this.variant(message, { mayBeLost: true, isCut: false });
    return this.losables[message] as number;
  }

  /** The same message on a FIFO channel whose sender crashed while sending. */
  cutOff(message: number): number {
    if ((this.cutOffs[message] as number) < 0) this.cutOffs[message] = this.variant(message, { mayBeLost: true, isCut: true });
    return this.cutOffs[message] as number;
  }

  atPosition(message: number, position: number): number {
    if (this.position[message] === position) return message;
    this.positioned[message] ??= [];
    const variants = this.positioned[message] as number[];
    variants[position] ??= this.variant(message, { position });
    return variants[position] as number;
  }

  private deliveryOf(message: number): Delivery {
    return {
      mayBeLost: this.mayBeLost[message] as boolean,
      isCut: this.isCut[message] as boolean,
      isFresh: this.isFresh[message] as boolean,
      earliest: this.earliest[message] as number,
      isDuplicate: this.isDuplicate[message] as boolean,
      position: this.position[message] as number,
    };
  }

  private variant(message: number, change: Partial<Delivery>): number {
    const delivery = { ...this.deliveryOf(message), ...change };
    const envelope = {
      receiver: this.receiver[message] as number,
      sender: this.sender[message] as number,
      kind: this.kind[message] as number,
      deployment: this.deploymentOf[message] as number,
      payload: this.payload[message] as Payload,
      latest: this.latest[message] as number,
      sentAt: this.sentAt[message] as number,
      onTime: this.onTime[message] as number,
      channel: this.channel[message] as number,
      content: this.contentOf(message),
    };
    return this.variantIds.get(keyOf(envelope.content, envelope, delivery)) ?? this.add(envelope, delivery);
  }

  private add(envelope: Envelope, delivery: Delivery): number {
    this.interner.admit();
    const id = this.count;
    this.receiver.push(envelope.receiver);
    this.sender.push(envelope.sender);
    this.deploymentOf.push(envelope.deployment);
    this.kind.push(envelope.kind);
    this.payload.push(envelope.payload);
    this.sentAt.push(envelope.sentAt);
    this.onTime.push(envelope.onTime);
    this.latest.push(envelope.latest);
    this.channel.push(envelope.channel);
    this.contents.push(envelope.content ?? id);
    this.position.push(delivery.position);
    this.mayBeLost.push(delivery.mayBeLost);
    this.isCut.push(delivery.isCut);
    this.isFresh.push(delivery.isFresh);
    this.earliest.push(delivery.earliest);
    this.isDuplicate.push(delivery.isDuplicate);
    for (const memo of [this.duplicates, this.losables, this.cutOffs, this.ageds]) memo.push(-1);
    this.representatives.push(this.findRepresentative(id));
    this.variantIds.set(keyOf(envelope.content ?? id, envelope, delivery), id);
    return id;
  }
}

function keyOf(
  content: number,
  { latest, onTime }: Envelope,
  { mayBeLost, isCut, isFresh, earliest, isDuplicate, position }: Delivery,
): string {
  return `${content} ${latest} ${onTime} ${mayBeLost} ${isCut} ${isFresh} ${earliest} ${isDuplicate} ${position}`;
}
