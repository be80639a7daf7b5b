import type { Random } from '../../../base/random.ts';
import type { Payload } from '../../../compiler/program.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { EventQueue } from '../events/event-queue.ts';
import { Category, EventCode, type EventStore } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';

/** Sharing a broadcast only pays from this number of members. */
const membersMin = 3;
/** The total number of slots for the broadcasts of a run. One late message keeps the slots of its whole broadcast in use. */
const maxSlots = 1 << 21;

/**
 * One message in flight to all other members. It owns one slot per receiver, in member order. The receiver and the
 * message id follow from the slot, so only the arrival time is stored per message. The object is reused after all
 * messages have arrived.
 */
export class Broadcast {
  readonly firstSlot: number;
  sender = 0;
  index = 0;
  payload: Payload | null = null;
  private readonly members: readonly number[];
  /** The sender's index among the members, and the id of the first message. */
  private senderPlace = 0;
  private firstNumber = 0;
  /** The number of messages still in flight. */
  private left = 0;

  /** @param idle the pool to which the broadcast returns when all its messages have arrived. */
  constructor(
    readonly host: DeploymentHost,
    private readonly store: EventStore,
    private readonly idle: Broadcast[],
  ) {
    this.members = host.members;
    this.firstSlot = store.reserve(this, host.members.length - 1);
  }

  begin(sender: number, index: number, payload: Payload, firstNumber: number): void {
    const { members } = this;
    this.sender = sender;
    this.index = index;
    this.payload = payload;
    this.senderPlace = members.indexOf(sender);
    this.firstNumber = firstNumber;
    this.left = members.length - 1;
    this.store.live += this.left;
  }

  receiverOf(slot: number): number {
    const place = slot - this.firstSlot;
    // Skips the sender's own index, without a branch that the processor would mispredict.
    return this.members[place + 1 + ((place - this.senderPlace) >> 31)] as number;
  }

  numberOf(slot: number): number {
    return (this.firstNumber + slot - this.firstSlot) | 0;
  }

  /** Notes that one of the messages is no longer in flight. */
  release(): void {
    this.store.live -= 1;
    this.left -= 1;
    if (this.left === 0) this.end();
  }

  /** Turns one of its messages into an event with cells, which faults and queues can work on. Returns the new slot. */
  separate(slot: number): number {
    const own = this.store.take();
    const head = EventCode.arrive | (Category.protocol << 4) | (this.host.index << 8);
    this.store.write(own, head, this.sender, this.receiverOf(slot), this.index, this.numberOf(slot), this.payload);
    this.release();
    return own;
  }

  private end(): void {
    this.payload = null;
    this.idle.push(this);
  }
}

/** The fast path for broadcasts whose messages need only a latency. The run is the same as if they were sent one by one. */
export class Broadcasts {
  /** The latencies of the current broadcast in ns, in the order of its receivers. */
  private readonly latencies: Float64Array;
  /** By deployment. */
  private readonly idle: readonly Broadcast[][];
  private slots = 0;

  constructor(
    private readonly kernel: Kernel,
    private readonly latencyDraws: Random,
  ) {
    this.latencies = new Float64Array(kernel.system.nodes.length);
    this.idle = kernel.system.deployments.map(() => []);
  }

  /** Sends a message to all other members, with ids from `firstNumber`. Returns false if the fast path doesn't apply. */
  send(host: DeploymentHost, from: number, index: number, payload: Payload, firstNumber: number): boolean {
    const { kernel } = this;
    if (host.members.length < membersMin) return false;
    // At the limit of an instant, a message without latency ends the run before the next is sent.
    if (kernel.store.queue.readsMessages || kernel.isInstantFull) return false;
    const ranges = kernel.links.receiverRangesOf(host.deployment, from);
    if (ranges === null) return false;
    const broadcast = this.take(host);
    if (broadcast === null) return false;
    for (const { latency, start, end } of ranges) latency.drawTimes(this.latencyDraws, this.latencies, start, end);
    if (kernel.recorder !== null) kernel.recorder.sentToAll(host.deployment, from, index, firstNumber, payload);
    broadcast.begin(from, index, payload, firstNumber);
    this.post(broadcast);
    return true;
  }

  private take(host: DeploymentHost): Broadcast | null {
    const idle = this.idle[host.index] as Broadcast[];
    if (idle.length > 0) return idle.pop() as Broadcast;
    if (this.slots >= maxSlots) return null;
    this.slots += host.members.length;
    return new Broadcast(host, this.kernel.store, idle);
  }

  private post(broadcast: Broadcast): void {
    const { network, now, end, store } = this.kernel;
    const { queue } = store;
    const calendar = queue instanceof EventQueue ? queue : null;
    const { latencies } = this;
    const { firstSlot } = broadcast;
    const count = broadcast.host.members.length - 1;
    const longest = Math.min(network.delayBound, end - now);
    for (let place = 0; place < count; place += 1) {
      // Most messages are pushed in bulk. The one at which that stops takes the general path.
      if (calendar !== null) place = calendar.pushMany(firstSlot, latencies, place, count, longest);
      if (place === count) return;
      const latency = latencies[place] as number;
      if (latency > 0 && latency <= longest) queue.pushMessage(firstSlot + place, now + latency);
      else this.postAlone(broadcast, place);
    }
  }

  /** Sends a message that would arrive immediately, later than Δ allows, or after the end of the run. */
  private postAlone(broadcast: Broadcast, place: number): void {
    this.kernel.network.putAfter(broadcast.separate(broadcast.firstSlot + place), this.latencies[place] as number);
  }
}
