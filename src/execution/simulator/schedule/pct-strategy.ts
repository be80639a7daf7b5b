import { double } from '../../../base/field-layout.ts';
import { grown } from '../../../base/grown.ts';
import type { Random } from '../../../base/random.ts';
import { SlotHeap } from './slot-heap.ts';
import { drawPoint, type Strategy } from './strategy.ts';

/**
 * Probabilistic concurrency testing (Burckhardt, Kothari, Musuvathi & Nagarakatte, ASPLOS 2010), applied to messages
 * (PCTCP: Ozkan, Majumdar, Niksic, Befrouei & Weissenbacher, OOPSLA 2018). Causally related messages form chains: the
 * first message that a handler sends continues the chain of the message that it handles, and each further message
 * starts a new chain. Every chain, and the clock, has a random priority, and the highest runs first. At d - 1 random
 * change points, the running chain gets the lowest priority.
 *
 * A bug of depth d is found with probability at least 1 / (c (14 n)^(d-1)) in a run with n steps and c chains, as long
 * as neither Δ nor a timer forces an order. If n were known in advance, the bound would be 1 / (c n^(d-1)); see
 * `drawPoint`.
 */
export class PctStrategy implements Strategy {
  readonly jitters = true;
  readonly readsMessages = false;
  /** Keyed by negated priority, so that the highest priority comes first. */
  private readonly heap = new SlotHeap();
  private priorities = new Float64Array(1024);
  /** The priority that the running handler's first message inherits, or 0 once it has been used. */
  private inherited: number = double;
  private clockPriority: number;
  /** The steps of the remaining change points, with the next one last. */
  private readonly points: number[];
  private step = 0;
  /** Each change point assigns a priority below all earlier ones. */
  private lowest: number = double;

  /** `depth` d, 1 or more. */
  constructor(
    private readonly random: Random,
    depth: number,
  ) {
    this.inherited = 0;
    this.lowest = 1;
    this.clockPriority = this.fresh();
    this.points = Array.from({ length: depth - 1 }, () => drawPoint(random)).sort((a, b) => b - a);
  }

  get size(): number {
    return this.heap.size;
  }

  sent(slot: number): void {
    if (slot >= this.priorities.length) this.priorities = grown(this.priorities, Math.max(slot + 1, 2 * this.priorities.length));
    this.priorities[slot] = this.inherited === 0 ? this.fresh() : this.inherited;
    this.inherited = 0;
  }

  enable(slot: number): void {
    this.heap.add(slot, -(this.priorities[slot] as number));
  }

  pick(clock: boolean): number {
    this.step += 1;
    while (this.points.length > 0 && (this.points[this.points.length - 1] as number) <= this.step) {
      this.points.pop();
      this.lower(this.highest(clock));
    }
    return this.highest(clock);
  }

  delivered(slot: number): void {
    this.heap.remove(slot);
    this.inherited = this.priorities[slot] as number;
  }

  ticked(): void {
    this.inherited = 0;
  }

  private highest(clock: boolean): number {
    return clock && this.clockPriority > -this.heap.firstKey ? -1 : this.heap.first;
  }

  private lower(slot: number): void {
    this.lowest /= 2;
    if (slot < 0) {
      this.clockPriority = this.lowest;
      return;
    }
    this.priorities[slot] = this.lowest;
    this.heap.remove(slot);
    this.heap.add(slot, -this.lowest);
  }

  /** A random priority above all lowered ones. */
  private fresh(): number {
    return 1 + this.random.nextFloat();
  }
}
