import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Work } from '../../base/work.ts';
import type { Demands } from '../../language/model/demands.ts';
import type { Network } from '../../language/model/system.ts';
import { type Arcs, arcsOf } from './arcs.ts';
import { NodeQueue } from './node-queue.ts';
import { buildRoutingState, type PathFaults } from './paths.ts';
import { listCheapest, RouteTree } from './route-tree.ts';
import { markSpareRelays } from './spare-relays.ts';

export type Rates = Pick<Demands, 'from' | 'to' | 'rate'>;

/** Demands, with the nodes that don't pass them on. */
export interface Flow extends Rates {
  readonly hosts?: Uint8Array | undefined;
}

/** The traffic between working nodes that has no route. */
export interface Unrouted {
  readonly rate: number;
  /** Its largest demand. */
  readonly largest: { readonly from: number; readonly to: number; readonly rate: number } | null;
}

export interface Loads {
  /** Bits per second, by arc. */
  readonly load: Float64Array;
  readonly unrouted: Unrouted;
}

/** The loads while some faults last. Traffic from or to a node that is down disappears. The links must be listed. */
export function measureLoads(network: Network, nodeCount: number, demands: Rates, faults: PathFaults = {}, work?: Work): Loads {
  const down = new Set(faults.down);
  const tree = new RouteTree(markSpareRelays(buildRoutingState(network, nodeCount, { ...faults, down })), work);
  const spreader = new Spreader(tree.state.arcs, work);
  const load = new Float64Array(tree.state.cost.length);
  let unrouted: Unrouted = { rate: 0, largest: null };
  // A direct link that is preferred needs no search.
  const relayed = demands.rate.map((rate, at) => {
    if (down.has(demands.from[at]!) || down.has(demands.to[at]!)) return 0;
    if (network.isMultipath) return rate;
    const direct = listCheapest(tree.state, demands.from[at]!, demands.to[at]!);
    for (const arc of direct) load[arc]! += rate / direct.length;
    return direct.length > 0 ? 0 : rate;
  });
  for (const { target, rates, senders } of groupByTarget({ ...demands, rate: relayed }, nodeCount)) {
    spreader.spread({ tree: tree.growTo(target), rates }, senders, 1, load);
    for (const from of senders.filter((node) => tree.distance[node] === Infinity)) {
      const rate = rates[from]!;
      const largest = rate > (unrouted.largest?.rate ?? 0) ? { from, to: target, rate } : unrouted.largest;
      unrouted = { rate: unrouted.rate + rate, largest };
    }
  }
  return { load, unrouted };
}

/** What all nodes send to one target. */
interface Sink {
  readonly tree: RouteTree;
  /** By sender. */
  readonly rates: Float64Array;
}

/** The work for each node of a tree that is kept, which limits the memory. */
const stepsToKeep = 40;

/** What is left of a load after all its parts are subtracted is below this share. */
const residue = 1e-11;

/** The loads under faults that come and go. A fault moves only the traffic of the senders whose routes it touches. */
export class LinkLoads {
  readonly arcs: Arcs;
  /** Bits per second, by arc. Each fault gets a new array. */
  load: Float64Array;
  /** By node: its own part of what leaves it. */
  private sent: Float64Array;
  /** Whether a fault has taken the route between two working nodes that have traffic. */
  hasLostRoute = false;
  private readonly cost: Float64Array;
  private readonly isDown: Uint8Array;
  private readonly isListed: Uint8Array;
  private readonly sinks: (Sink & { readonly senders: readonly number[] })[] = [];
  /** For each flow, the rates by target and sender. */
  private readonly matrices: Map<number, Float64Array>[] = [];
  private readonly spreader: Spreader;

  /** The links must be listed. After OutOfWork, the object can't be used any more. */
  constructor(
    network: Network,
    nodeCount: number,
    flows: readonly Flow[],
    private readonly work?: Work,
  ) {
    this.arcs = arcsOf(network, nodeCount);
    const state = buildRoutingState(network, nodeCount);
    this.cost = state.cost;
    this.load = new Float64Array(state.cost.length);
    this.sent = new Float64Array(nodeCount);
    this.isDown = new Uint8Array(nodeCount);
    this.isListed = new Uint8Array(nodeCount);
    this.spreader = new Spreader(this.arcs, work);
    for (const flow of flows) {
      const own = { ...state, blocked: flow.hosts ?? new Uint8Array(nodeCount) };
      const matrix = new Map<number, Float64Array>();
      this.matrices.push(matrix);
      for (const { target, rates, senders } of groupByTarget(flow, nodeCount)) {
        work?.spend(stepsToKeep * nodeCount);
        const sink = { tree: new RouteTree(own, work).growTo(target), rates, senders };
        this.sinks.push(sink);
        matrix.set(target, rates);
        this.spreader.spread(sink, senders, 1, this.load, this.sent);
      }
    }
  }

  /** Fails more nodes and arcs. Returns a function that undoes this, after any later faults have been undone. */
  fail(nodes: readonly number[], arcs: readonly number[]): () => void {
    const { cost, isDown, spreader, load: before, sent, hasLostRoute } = this;
    const down = nodes.filter((node) => !isDown[node]);
    const cut = [...arcs, ...down.flatMap((node) => listLeaving(this.arcs, node))].filter((arc) => cost[arc] !== Infinity);
    const tails = [...new Set(cut.map((arc) => this.arcs.from[arc]!))];
    const sinks = this.sinks.filter(({ tree }) => !isDown[tree.target]);
    this.work?.spend(before.length + sinks.length * (4 + cut.length));
    const load = before.slice();
    this.sent = sent.slice();
    for (const node of down) isDown[node] = 1;
    const moved = sinks.map(({ tree, senders }) => (isDown[tree.target] ? senders : this.listUpstream(tree, cut)));
    for (let at = 0; at < sinks.length; at++) spreader.spread(sinks[at]!, moved[at]!, -1, load, this.sent);
    for (let arc = 0; arc < load.length; arc++) if (load[arc]! < residue * before[arc]!) load[arc] = 0;
    for (const arc of cut) cost[arc] = Infinity;
    const undos: (() => void)[] = [];
    sinks.forEach((sink, at) => {
      if (moved[at]!.length === 0 || isDown[sink.tree.target]) return;
      undos.push(sink.tree.reroute(tails));
      spreader.spread(sink, moved[at]!, 1, load, this.sent);
      this.hasLostRoute ||= moved[at]!.some((node) => sink.tree.firstArc[node]! < 0 && sink.rates[node]! > 0 && !isDown[node]);
    });
    this.load = load;
    return () => {
      for (const undo of undos) undo();
      for (const arc of cut) cost[arc] = this.arcs.cost[arc]!;
      for (const node of down) isDown[node] = 0;
      this.load = before;
      this.sent = sent;
      this.hasLostRoute = hasLostRoute;
    };
  }

  /** What a node passes on for others. */
  measureTransit(node: number): number {
    const { starts } = this.arcs;
    let leaving = 0;
    for (let arc = starts[node]!; arc < starts[node + 1]!; arc++) leaving += this.load[arc]!;
    const transit = leaving - this.sent[node]!;
    return leaving > 0 && transit > residue * leaving ? transit : 0;
  }

  /** Whether every route is a cheapest path, and stays one after any faults. A preference for direct links can prevent that. */
  takesCheapestPaths(): boolean {
    const { from, cost, entering, enteringStarts } = this.arcs;
    return this.sinks.every(({ tree: { state, target, distance } }) => {
      const direct = entering.subarray(enteringStarts[target], enteringStarts[target + 1]);
      return state.isMultipath || direct.every((arc) => cost[arc] === distance[from[arc]!]);
    });
  }

  /** Whether the demands stay the same if two nodes trade places. */
  haveEqualTraffic(a: number, b: number): boolean {
    this.work?.spend(this.sinks.length + this.arcs.nodeCount);
    return this.matrices.every((matrix) => {
      for (const [target, rates] of matrix) if (target !== a && target !== b && rates[a] !== rates[b]) return false;
      const [toA, toB] = [matrix.get(a), matrix.get(b)];
      return toA && toB ? toA[b] === toB[a] && toA.every((rate, node) => node === a || node === b || rate === toB[node]) : toA === toB;
    });
  }

  /** The nodes whose routes rely on some of these arcs. */
  private listUpstream(tree: RouteTree, arcs: readonly number[]): number[] {
    const { isListed } = this;
    const { from, entering, enteringStarts } = this.arcs;
    const nodes: number[] = [];
    const visit = (arc: number): void => {
      if (isListed[from[arc]!] || !tree.reliesOn(arc)) return;
      isListed[from[arc]!] = 1;
      nodes.push(from[arc]!);
    };
    for (const arc of arcs) visit(arc);
    for (const node of nodes) for (let at = enteringStarts[node]!; at < enteringStarts[node + 1]!; at++) visit(entering[at]!);
    for (const node of nodes) isListed[node] = 0;
    return nodes;
  }
}

export function listLeaving({ starts }: Arcs, node: number): number[] {
  return Array.from({ length: starts[node + 1]! - starts[node]! }, (_, at) => starts[node]! + at);
}

export function* groupByTarget(
  { from, to, rate }: Rates,
  nodeCount: number,
): Generator<{ target: number; rates: Float64Array; senders: number[] }> {
  const byTarget = new Map<number, number[]>();
  for (let at = 0; at < to.length; at++) if (rate[at]! > 0) getOrInsert(byTarget, to[at]!, () => []).push(at);
  for (const [target, demands] of byTarget) {
    const rates = new Float64Array(nodeCount);
    const senders: number[] = [];
    for (const at of demands) {
      if (rates[from[at]!] === 0) senders.push(from[at]!);
      rates[from[at]!]! += rate[at]!;
    }
    yield { target, rates, senders };
  }
}

/** Passes traffic along its routes. The farthest node comes first, so each is visited once. */
class Spreader {
  private readonly waiting = new NodeQueue();
  private readonly next: number[] = [];
  private readonly held: Float64Array;

  constructor(
    private readonly arcs: Arcs,
    private readonly work?: Work,
  ) {
    this.held = new Float64Array(arcs.nodeCount);
  }

  /** Adds the traffic of those senders that have a route to `load`, or subtracts it. */
  spread({ tree, rates }: Sink, senders: readonly number[], sign: 1 | -1, load: Float64Array, sent?: Float64Array): void {
    const { waiting, held, next } = this;
    const { starts, to } = this.arcs;
    let steps = senders.length;
    for (let at = 0; at < senders.length; at++) {
      const node = senders[at]!;
      if (rates[node] === 0 || tree.firstArc[node]! < 0) continue;
      this.hand(tree, node, sign * rates[node]!);
      if (sent) sent[node]! += sign * rates[node]!;
    }
    while (waiting.size > 0) {
      const node = waiting.pop();
      const count = tree.writeNextArcs(node, next);
      const share = held[node]! / count;
      held[node] = 0;
      steps += 8 + ((starts[node + 1]! - starts[node]!) >> 1);
      for (let at = 0; at < count; at++) {
        const arc = next[at]!;
        load[arc]! += share;
        this.hand(tree, to[arc]!, share);
      }
    }
    this.work?.spend(steps);
  }

  private hand(tree: RouteTree, node: number, rate: number): void {
    if (tree.firstArc[node]! < 0) return;
    if (this.held[node] === 0) this.waiting.push(-tree.distance[node]!, node);
    this.held[node]! += rate;
  }
}
