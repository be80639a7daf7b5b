import type { Work } from '../../base/work.ts';
import type { Graph } from './graph.ts';

/** A breadth-first search from one node over live routers, which goes only as far as the questions need. Throws OutOfWork. */
export class ReachTree {
  /** For the start and each router that was found, its place in `queue`. */
  private readonly places: Map<number, number>;
  private readonly queue: number[];
  /** The place of the node before each. */
  private readonly parents: number[] = [0];
  private head = 0;

  constructor(
    private readonly graph: Graph,
    private readonly live: Uint8Array,
    start: number,
    private readonly direction: 'out' | 'in',
    private readonly work: Work,
  ) {
    this.queue = [start];
    this.places = new Map([[start, 0]]);
  }

  /** The nodes between the start and a live node, from the far end. Null if there is no route. */
  findRelays(to: number): number[] | null {
    const neighbors = this.graph[this.direction === 'out' ? 'in' : 'out'][to]!;
    let last = Infinity;
    do {
      this.work.spend(neighbors.length);
      for (const node of neighbors) last = Math.min(last, this.places.get(node) ?? Infinity);
    } while (last === Infinity && this.grow());
    if (last === Infinity) return null;
    const relays: number[] = [];
    for (let at = last; at > 0; at = this.parents[at]!) relays.push(this.queue[at]!);
    return relays;
  }

  /** Adds the routers that are one hop further. False if there are none. */
  private grow(): boolean {
    const { queue, places, graph, live } = this;
    const end = queue.length;
    for (; this.head < end; this.head++) {
      const others = graph[this.direction][queue[this.head]!]!;
      this.work.spend(2 * others.length);
      for (const other of others) {
        if (!live[other] || graph.hosts?.[other] || places.has(other)) continue;
        places.set(other, queue.length);
        queue.push(other);
        this.parents.push(this.head);
      }
    }
    return queue.length > end;
  }
}
