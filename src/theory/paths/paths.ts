import { once } from '../../base/once.ts';
import type { Work } from '../../base/work.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import type { Network } from '../../language/model/system.ts';
import { type Arcs, arcsOf, listMeanLatencies } from './arcs.ts';
import { listCheapest, RouteTree, type RoutingState } from './route-tree.ts';
import { markSpareRelays } from './spare-relays.ts';

/** What routes avoid. */
export interface PathFaults {
  readonly down?: Iterable<number>;
  readonly cut?: readonly LinkId[];
  /** For faults of one direction. It is asked once for each arc. */
  readonly isCut?: (arc: number) => boolean;
}

export interface Hop {
  readonly from: number;
  readonly to: number;
  readonly linkClass: number;
  /** -1 in a complete network. */
  readonly arc: number;
}

export function buildRoutingState(network: Network, nodeCount: number, { down = [], cut = [], isCut }: PathFaults = {}): RoutingState {
  const arcs = arcsOf(network, nodeCount);
  const blocked = network.hosts?.slice() ?? new Uint8Array(nodeCount);
  for (const node of down) blocked[node] = 1;
  const cost = isCut ? arcs.cost.map((usual, arc) => (isCut(arc) ? Infinity : usual)) : arcs.cost.slice();
  for (const link of cut) for (const arc of arcs.listDirections(link)) cost[arc] = Infinity;
  return { arcs, cost, blocked, isMultipath: network.isMultipath ?? false };
}

/**
 * Which path a message takes while some faults last. Only the nodes that aren't `hosts` of the network pass it on. In a complete
 * network, it takes the direct link whatever the faults.
 */
export class Paths {
  readonly arcs: Arcs;
  private readonly state: RoutingState;
  private readonly trees: (RouteTree | undefined)[] = [];
  private readonly prepareSearches = once(() => markSpareRelays(this.state));

  /** @param work pays for the searches, which then throw OutOfWork. */
  constructor(
    readonly network: Network,
    nodeCount: number,
    faults: PathFaults = {},
    private readonly work?: Work,
  ) {
    this.state = buildRoutingState(network, nodeCount, faults);
    this.arcs = this.state.arcs;
  }

  /** The links must be listed, as for the next two methods. */
  treeTo(target: number): RouteTree {
    this.trees[target] ??= new RouteTree(this.prepareSearches(), this.work).growTo(target);
    return this.trees[target];
  }

  /** The arcs over which `at` divides its traffic for `to` evenly. Empty without a route. */
  listNextArcs(at: number, to: number): number[] {
    const direct = this.state.isMultipath ? [] : listCheapest(this.state, at, to);
    return direct.length > 0 ? direct : this.treeTo(to).listNextArcs(at);
  }

  /** The arc on which a message from `from` to `to` leaves `at`, or -1. */
  findNextArc(at: number, from: number, to: number): number {
    if (!this.hasEqualRoutes) {
      const direct = this.arcs.find(at, to);
      return direct >= 0 && this.state.cost[direct] !== Infinity ? direct : this.treeTo(to).firstArc[at]!;
    }
    const next = this.listNextArcs(at, to);
    return next.length === 0 ? -1 : next[mix(mix(mix(from + 1) + to) + at) % next.length]!;
  }

  /** Whether a node can have several arcs for one target. */
  get hasEqualRoutes(): boolean {
    return this.state.isMultipath || this.network.copy !== undefined;
  }

  /**
   * The hops of a message; null if it has no route.
   * @param choose picks one of several equal arcs, in place of the hash.
   */
  findRoute(from: number, to: number, choose?: (arcs: readonly number[]) => number): Hop[] | null {
    const { arcs } = this;
    if (this.network.complete && from !== to) return [{ from, to, linkClass: arcs.classOf(from, to), arc: -1 }];
    const hops: Hop[] = [];
    for (let at = from; at !== to;) {
      const equal = choose && this.hasEqualRoutes ? this.listNextArcs(at, to) : [];
      const arc = choose && equal.length > 1 ? choose(equal) : this.findNextArc(at, from, to);
      if (arc < 0) return null;
      hops.push({ from: at, to: arcs.to[arc]!, linkClass: arcs.linkClass[arc]!, arc });
      at = arcs.to[arc]!;
    }
    return hops;
  }

  /**
   * Computes a value over all equal routes, from the target back to the sender. Null if there is no route. The links must be listed.
   * @param combine gets each arc that leaves a node, with the value of its far end.
   */
  foldRoutes<Value>(from: number, to: number, atTarget: Value, combine: (next: readonly (readonly [Hop, Value])[]) => Value): Value | null {
    const { arcs } = this;
    const values = new Map([[to, atTarget]]);
    for (const open = [from]; open.length > 0;) {
      const at = open.pop()!;
      if (values.has(at)) continue;
      const next = this.listNextArcs(at, to).map((arc): Hop => ({ from: at, to: arcs.to[arc]!, linkClass: arcs.linkClass[arc]!, arc }));
      if (next.length === 0) return null;
      const waiting = next.filter((hop) => !values.has(hop.to));
      if (waiting.length > 0) open.push(at, ...waiting.map((hop) => hop.to));
      else values.set(at, combine(next.map((hop) => [hop, values.get(hop.to) as Value])));
    }
    return values.get(from) as Value;
  }

  /** The arcs whose failure, or that of their far end, can change the route of a message. The links must be listed. */
  listDecidingArcs(from: number, to: number): number[] {
    const first = this.listNextArcs(from, to);
    if (first.every((arc) => this.arcs.to[arc] === to)) return first;
    const tree = this.treeTo(to);
    const deciding: number[] = [];
    const nodes = new Set([from]);
    for (const node of nodes) {
      for (const arc of node === to ? [] : [tree.firstArc[node]!, ...tree.listNextArcs(node)]) {
        deciding.push(arc);
        nodes.add(this.arcs.to[arc]!);
      }
    }
    return deciding;
  }

  reaches(from: number, to: number): boolean {
    return from === to || this.network.complete || this.findNextArc(from, from, to) >= 0;
  }

  /** The mean latency of the slowest of the equal routes in ns; Infinity if there is none. */
  summarizeLatencies(from: number, to: number): number {
    if (from === to) return 0;
    return this.network.complete ? listMeanLatencies(this.network)[this.arcs.classOf(from, to)]! : this.treeTo(to).summarizeLatencies(from);
  }
}

/** A fixed hash. Digests of runs depend on it. */
function mix(number: number): number {
  const half = Math.imul(number ^ (number >>> 16), 0x85ebca6b);
  const whole = Math.imul(half ^ (half >>> 13), 0xc2b2ae35);
  return (whole ^ (whole >>> 16)) >>> 0;
}
