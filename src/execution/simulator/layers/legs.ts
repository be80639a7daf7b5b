import { grown } from '../../../base/grown.ts';
import { Category, Cell } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';
import type { Overlay } from './overlay.ts';

/** Follows each message of an `Overlay` from one connection to the next. Routers can be between the ends of a connection. */
export class Legs {
  /** By slot, the far end of the connection that a message is on. */
  private ends: Int32Array<ArrayBuffer> = new Int32Array(1024);

  constructor(private readonly kernel: Kernel) {}

  /** Notes that a new message is at its sender. Returns whether it travels over connections. */
  begin(slot: number, sender: number): boolean {
    if (this.findOverlay(slot) === null) return false;
    this.setEnd(slot, sender);
    return true;
  }

  /** The node that a message has to reach next, or -1 if it is lost. */
  findEnd(slot: number, at: number): number {
    const overlay = this.findOverlay(slot);
    const target = this.kernel.store.cells[(slot << 3) + Cell.target]!;
    if (overlay === null) return target;
    if (this.ends[slot] === at) this.ends[slot] = overlay.findNextPeer(at, target);
    return this.ends[slot]!;
  }

  /** Whether a node passes this message on as a peer, and not as a router. */
  endsAt(slot: number, node: number): boolean {
    return this.findOverlay(slot) !== null && this.ends[slot] === node;
  }

  copy(slot: number, copy: number): void {
    if (this.findOverlay(slot) !== null) this.setEnd(copy, this.ends[slot]!);
  }

  private setEnd(slot: number, node: number): void {
    if (slot >= this.ends.length) this.ends = grown(this.ends, 2 * slot);
    this.ends[slot] = node;
  }

  private findOverlay(slot: number): Overlay | null {
    const head = this.kernel.store.cells[slot << 3]!;
    return ((head >> 4) & 3) === Category.protocol ? this.kernel.hosts[head >> 8]!.overlay : null;
  }
}
