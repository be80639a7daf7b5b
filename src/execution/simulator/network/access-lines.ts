import { grown } from '../../../base/grown.ts';
import { isChosen } from '../../../language/model/builtins/schedules.ts';
import { accessOf, slowStartRounds } from '../../../language/model/network/access.ts';
import { Cell, EventCode } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import { PairTable } from './links.ts';

/** The figures of a message on a link, in ns. */
enum Figure {
  /** When its last byte leaves the sender, or -1 if the sender has crashed before. */
  sentAt = 0,
  /** How long before its last byte the first one arrives. */
  lead = 1,
  /** How long it occupies the receiver's downlink, or -1 once it has queued for it. */
  receiving = 2,
  count = 3,
}

/** The figures of a node's uplink, which are adjacent because a large network rarely has them in the processor's cache. */
enum Line {
  upPerByte = 0,
  upFreeAt = 1,
  /** When its latest message starts to leave. */
  startsAt = 2,
  uploaded = 3,
  /** The share of the measured time for which its uplink is busy. */
  used = 4,
  count = 5,
}

/**
 * The uplinks and downlinks of the nodes, and the windows of slow start. A message occupies the sender's uplink. After the
 * latency, its first byte queues for the receiver's downlink. It arrives when both have finished. Times are in ns.
 */
export class AccessLines {
  /** By node and `Line`. */
  private readonly lines: Float64Array;
  /** By node. They are apart from `lines`, because each message reads them for another node. */
  private readonly downPerByte: Float64Array;
  private readonly downFreeAt: Float64Array;
  private readonly sentBytes: PairTable;
  /** A search decides arrivals by itself. */
  private readonly isTimed: boolean;
  /** By slot and `Figure`. */
  private figures: Float64Array<ArrayBuffer> = new Float64Array(128 * Figure.count);

  constructor(private readonly kernel: Kernel) {
    const { system, scenario } = kernel;
    const { uplink, downlink } = accessOf(system);
    this.lines = new Float64Array(uplink.length * Line.count);
    for (let node = 0; node < uplink.length; node += 1) this.lines[node * Line.count + Line.upPerByte] = 8e9 / (uplink[node] as number);
    this.downPerByte = Float64Array.from(downlink, (bandwidth) => 8e9 / bandwidth);
    this.downFreeAt = new Float64Array(downlink.length);
    this.sentBytes = new PairTable(system.network.classes.some(({ slowStart }) => slowStart) ? uplink.length : 0);
    this.isTimed = !isChosen(scenario.schedule);
  }

  /** Queues a message for the node's uplink, which it occupies even if it is lost later. */
  upload(node: number, bytes: number): void {
    const { lines } = this;
    const at = node * Line.count;
    const start = Math.max(this.kernel.now, lines[at + Line.upFreeAt] as number);
    lines[at + Line.startsAt] = start;
    lines[at + Line.upFreeAt] = start + Math.floor(bytes * (lines[at + Line.upPerByte] as number) + 0.5);
    (lines[at + Line.uploaded] as number) += bytes;
    (lines[at + Line.used] as number) += this.kernel.measureShare(start, lines[at + Line.upFreeAt] as number);
  }

  /** The share of the measured time for which the node's uplink is busy. Null if it is unlimited. */
  measureUse(node: number): number | null {
    const at = node * Line.count;
    return this.lines[at + Line.upPerByte] === 0 ? null : (this.lines[at + Line.used] as number);
  }

  /** The bytes that the node has sent to others. */
  uploadOf(node: number): number {
    return this.lines[node * Line.count + Line.uploaded] as number;
  }

  /** How long those have occupied its uplink. */
  uploadTimeOf(node: number): number {
    return this.uploadOf(node) * (this.lines[node * Line.count + Line.upPerByte] as number);
  }

  /** When the first byte of the node's latest message leaves. */
  startOf(node: number): number {
    return this.lines[node * Line.count + Line.startsAt] as number;
  }

  /** When its last byte leaves. */
  endOf(node: number): number {
    return this.lines[node * Line.count + Line.upFreeAt] as number;
  }

  /** The round trips that a message waits for on a link with `slow_start`. */
  takeRounds(from: number, to: number, bytes: number): number {
    const earlier = this.sentBytes.get(from, to);
    this.sentBytes.set(from, to, earlier + bytes);
    return slowStartRounds(bytes, earlier);
  }

  /** Lets the latest message of `from` pass the downlink of `to`, which its first byte reaches `lead` before its last. */
  track(slot: number, from: number, to: number, bytes: number, lead: number): void {
    const { store, status } = this.kernel;
    const perByte = this.downPerByte[to] as number;
    if (!this.isTimed || (perByte === 0 && this.lines[from * Line.count + Line.upPerByte] === 0)) return;
    const at = slot * Figure.count;
    if (at >= this.figures.length) this.figures = grown(this.figures, 2 * at);
    // A crash after a number of messages lets those out.
    this.figures[at + Figure.sentAt] = status.has(from, Flag.dying) ? 0 : this.endOf(from);
    this.figures[at + Figure.lead] = perByte === 0 ? 0 : lead;
    this.figures[at + Figure.receiving] = Math.floor(bytes * perByte + 0.5);
    (store.cells[slot << 3] as number) |= EventCode.download;
  }

  /** When the next event of a message is due, if its last byte reaches the receiver at `time`. */
  firstByteOf(slot: number, time: number): number {
    const { store, now } = this.kernel;
    if (((store.cells[slot << 3] as number) & EventCode.download) === 0) return time;
    const at = slot * Figure.count + Figure.lead;
    const lead = Math.min(this.figures[at] as number, time - now);
    this.figures[at] = lead;
    return time - lead;
  }

  /** Queues a message whose first byte has arrived for the downlink. */
  download(slot: number): void {
    const { kernel, figures } = this;
    const { store, now, network } = kernel;
    const at = slot * Figure.count;
    const cell = slot << 3;
    const sentAt = figures[at + Figure.sentAt] as number;
    if (sentAt < 0) {
      network.drop(slot);
      return;
    }
    const node = store.cells[cell + Cell.node] as number;
    const receiving = figures[at + Figure.receiving] as number;
    const received = receiving < 0 ? now : Math.max(now, this.downFreeAt[node] as number) + receiving;
    if (receiving >= 0) this.downFreeAt[node] = received;
    const arrival = Math.max(received, now + (figures[at + Figure.lead] as number));
    kernel.hops?.heldByLine(slot, arrival - now - (figures[at + Figure.lead] as number));
    figures[at + Figure.lead] = 0;
    figures[at + Figure.receiving] = -1;
    // If the sender can still crash before it is done, the message comes back here when it is complete.
    if (sentAt <= now) (store.cells[cell] as number) &= ~EventCode.download;
    if (arrival > now) store.cells[cell + Cell.depth] = 0;
    if (arrival > kernel.end) store.release(slot);
    else store.queue.push(slot, arrival);
  }

  /** Loses the messages that a node which goes down hasn't finished sending. */
  dropUnsent(node: number): void {
    const { figures } = this;
    const { store, now } = this.kernel;
    if (this.endOf(node) <= now) return;
    (this.lines[node * Line.count + Line.used] as number) -= this.kernel.measureShare(now, this.endOf(node));
    this.lines[node * Line.count + Line.upFreeAt] = now;
    for (let slot = 0, at = Figure.sentAt; at < figures.length; slot += 1, at += Figure.count) {
      if ((figures[at] as number) > now && store.cells[(slot << 3) + Cell.hop] === node) figures[at] = -1;
    }
  }
}
