import type { Work } from '../../base/work.ts';
import type { Arcs } from './arcs.ts';
import { NodeQueue } from './node-queue.ts';

/** What routes can use. */
export interface RoutingState {
  readonly arcs: Arcs;
  /** By arc; Infinity while it is cut. */
  readonly cost: Float64Array;
  /** Not 0 for the nodes that pass nothing on, because they are hosts or have failed. Routes can still begin and end there. */
  readonly blocked: Uint8Array;
  /** See `Network.isMultipath`. */
  readonly isMultipath: boolean;
  /** Set if every arc costs 1, and it doesn't matter which of the cheapest paths is taken. */
  readonly countsHops?: boolean;
  /** Not 0 for the relays that searches pass by. Only for a state that never changes. */
  readonly spare?: Uint8Array;
}

/** The cheapest of the working arcs between two nodes. */
export function listCheapest({ arcs, cost }: RoutingState, from: number, to: number): number[] {
  const working = arcs.listBetween(from, to).filter((arc) => cost[arc] !== Infinity);
  return working.length < 2 ? working : working.filter((arc) => cost[arc] === cost[working[0]!]);
}

/** The routes of all nodes to one target (Dijkstra 1959). After a failure, only the paths that it broke are searched again. */
export class RouteTree {
  target = -1;
  /** The lowest total cost; Infinity without a route. */
  readonly distance: Float64Array;
  /** The first arc of a cheapest path, the lowest of several; -1 if there is none. */
  readonly firstArc: Int32Array;
  private readonly waiting = new NodeQueue();
  /** NaN until measured. */
  private latencies: Float64Array | null = null;
  private readonly measured: number[] = [];

  constructor(
    readonly state: RoutingState,
    private readonly work?: Work,
  ) {
    this.distance = new Float64Array(state.arcs.nodeCount);
    this.firstArc = new Int32Array(state.arcs.nodeCount);
  }

  /** @param radius beyond this cost, the distances may be too high. */
  growTo(target: number, radius: number = Infinity): this {
    this.work?.spend(this.state.countsHops ? this.distance.length + this.state.cost.length : this.distance.length >> 3);
    this.target = target;
    this.forgetLatencies();
    this.firstArc.fill(-1);
    this.distance.fill(Infinity);
    this.distance[target] = 0;
    if (this.state.countsHops) this.growByHops();
    else this.settle([target], radius);
    return this;
  }

  /** The arcs over which a node divides what it sends to the target. Empty at the target, and without a route. */
  listNextArcs(node: number): number[] {
    const next: number[] = [];
    this.writeNextArcs(node, next);
    return next;
  }

  /** The same for hot loops: it overwrites the start of `next`, and returns their number. */
  writeNextArcs(node: number, next: number[]): number {
    const { state, distance } = this;
    const { starts, to } = state.arcs;
    let count = 0;
    if (this.firstArc[node]! < 0) return count;
    if (!state.isMultipath) {
      const direct = listCheapest(state, node, this.target);
      for (const arc of direct.length > 0 ? direct : listCheapest(state, node, to[this.firstArc[node]!]!)) next[count++] = arc;
      return count;
    }
    const own = distance[node]!;
    for (let arc = starts[node]!, end = starts[node + 1]!; arc < end; arc++) {
      if (own === distance[to[arc]!]! + state.cost[arc]! && this.accepts(to[arc]!)) next[count++] = arc;
    }
    return count;
  }

  /** Whether the route or the distance of an arc's sender may depend on it. */
  reliesOn(arc: number): boolean {
    const { state, distance } = this;
    const sender = state.arcs.from[arc]!;
    const receiver = state.arcs.to[arc]!;
    const total = distance[receiver]! + state.cost[arc]!;
    if (total === Infinity) return false;
    return total === distance[sender] ? this.accepts(receiver) : !state.isMultipath && receiver === this.target;
  }

  /** The mean latency of a node's slowest route in ns; Infinity if it has none. */
  summarizeLatencies(source: number): number {
    if (this.distance[source] === Infinity) return Infinity;
    this.latencies ??= new Float64Array(this.distance.length).fill(Number.NaN);
    const { latencies } = this;
    const { to, latency } = this.state.arcs;
    for (const open = [source]; open.length > 0;) {
      const node = open.pop()!;
      if (latencies[node]! >= 0) continue;
      const next = this.listNextArcs(node);
      this.work?.spend(4 + next.length);
      latencies[node] = next.reduce((most, arc) => Math.max(most, latency[arc]! + latencies[to[arc]!]!), 0);
      if (Number.isNaN(latencies[node])) open.push(node, ...next.map((arc) => to[arc]!));
      else this.measured.push(node);
    }
    return latencies[source]!;
  }

  /** Reroutes after the state has blocked these nodes, or cut arcs that leave them. Returns a function that undoes this. */
  reroute(nodes: readonly number[]): () => void {
    const { distance, firstArc } = this;
    const { from, starts, entering, enteringStarts } = this.state.arcs;
    const isBroken = (node: number): boolean => this.state.blocked[node] !== 0 || this.state.cost[firstArc[node]!] === Infinity;
    const behind = nodes.filter((node) => firstArc[node]! >= 0 && isBroken(node));
    for (const node of behind) {
      for (let at = enteringStarts[node]!; at < enteringStarts[node + 1]!; at++) {
        if (firstArc[from[entering[at]!]!] === entering[at]) behind.push(from[entering[at]!]!);
      }
    }
    const distances = behind.map((node) => distance[node]!);
    const firstArcs = behind.map((node) => firstArc[node]!);
    for (const node of behind) {
      distance[node] = Infinity;
      firstArc[node] = -1;
    }
    for (const node of behind) {
      this.work?.spend(starts[node + 1]! - starts[node]!);
      for (let arc = starts[node]!; arc < starts[node + 1]!; arc++) if (this.accepts(this.state.arcs.to[arc]!)) this.relax(arc);
    }
    this.settle(behind);
    this.forgetLatencies();
    return () => {
      this.forgetLatencies();
      behind.forEach((node, at) => {
        distance[node] = distances[at]!;
        firstArc[node] = firstArcs[at]!;
      });
    };
  }

  private forgetLatencies(): void {
    for (const node of this.measured) this.latencies![node] = Number.NaN;
    this.measured.length = 0;
  }

  private accepts(node: number): boolean {
    return node === this.target || this.state.blocked[node] === 0;
  }

  private growByHops(): void {
    const { distance, firstArc } = this;
    const { cost, blocked } = this.state;
    const { from, entering, enteringStarts } = this.state.arcs;
    const queue = [this.target];
    for (const node of queue) {
      for (let at = enteringStarts[node]!; at < enteringStarts[node + 1]!; at++) {
        const arc = entering[at]!;
        const sender = from[arc]!;
        if (distance[sender] !== Infinity || cost[arc] === Infinity) continue;
        distance[sender] = distance[node]! + 1;
        firstArc[sender] = arc;
        if (!blocked[sender]) queue.push(sender);
      }
    }
  }

  /** True if the arc makes the path of its sender cheaper. */
  private relax(arc: number): boolean {
    const { distance, firstArc, state } = this;
    const sender = state.arcs.from[arc]!;
    const total = distance[state.arcs.to[arc]!]! + state.cost[arc]!;
    if (total === distance[sender] && !state.countsHops && arc < firstArc[sender]!) firstArc[sender] = arc;
    if (total >= distance[sender]!) return false;
    distance[sender] = total;
    firstArc[sender] = arc;
    return true;
  }

  private settle(starts: readonly number[], radius: number = Infinity): void {
    const { distance, waiting } = this;
    const { from, entering, enteringStarts } = this.state.arcs;
    for (const node of starts) if (distance[node] !== Infinity) waiting.push(distance[node]!, node);
    while (waiting.size > 0) {
      const node = waiting.pop();
      if (waiting.key > Math.min(radius, distance[node]!) || !this.accepts(node)) continue;
      if (this.state.spare?.[node] && node !== this.target) continue;
      this.work?.spend(8 + enteringStarts[node + 1]! - enteringStarts[node]!);
      for (let at = enteringStarts[node]!; at < enteringStarts[node + 1]!; at++) {
        const arc = entering[at]!;
        if (this.relax(arc)) waiting.push(distance[from[arc]!]!, from[arc]!);
      }
    }
  }
}
