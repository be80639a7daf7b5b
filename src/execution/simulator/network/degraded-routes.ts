/*
 * What the routes of a run deliver while they take links or relays that delay or lose everything. Routes avoid neither, so the shape
 * of the network doesn't show it. Each target takes one pass over its route tree. Times are in ns.
 */

import { traceRoute } from '../../../analysis/rules/slow-route.ts';
import { once } from '../../../base/once.ts';
import { Work } from '../../../base/work.ts';
import type { Fact, Whereabouts } from '../../../findings/explanation/explanation.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import type { System } from '../../../language/model/system.ts';
import { arcsOf, listMesh } from '../../../theory/paths/arcs.ts';
import { groupByTarget, type Rates, type Unrouted } from '../../../theory/paths/link-loads.ts';
import { buildRoutingState, type PathFaults, Paths } from '../../../theory/paths/paths.ts';
import { listCheapest, RouteTree } from '../../../theory/paths/route-tree.ts';
import { covers, type LinkRule } from '../faults/link-faults.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import type { RouteFaults } from './route-state.ts';

/** The faults of one moment that routes don't avoid. */
export interface Degradation {
  /** The nodes that are no survivors. */
  readonly failed: ReadonlySet<number>;
  /** The faults as the routers know them. */
  readonly known: RouteFaults;
  readonly omitting: ReadonlySet<number>;
  /** The factor of each slow node. */
  readonly slowness: ReadonlyMap<number, number>;
  readonly rules: readonly LinkRule[];
}

/** As in the checks, these nodes are no survivors, and no detour may count on them. */
export const faulty: number = Flag.down | Flag.byzantine | Flag.omitsSend | Flag.omitsReceive;

/** Null if there is none. Throws OutOfWork for a large full mesh with cuts. */
export function findDegradation(kernel: Kernel): Degradation | null {
  const { system, status, links, routes, network } = kernel;
  const listFlagged = (flag: number): number[] => [...system.nodes.keys()].filter((node) => status.has(node, flag));
  const omitting = new Set(links.complete ? [] : listFlagged(Flag.omitsSend | Flag.omitsReceive));
  const slowness = new Map(listFlagged(Flag.slow).map((node) => [node, status.slowness[node]!]));
  const rules = network.linkFaults.listDelaying();
  if (omitting.size + slowness.size + rules.length === 0 && !routes.isRerouting) return null;
  const down = listFlagged(faulty);
  const known = links.complete ? { down, cut: listCutsInMesh(kernel), unnoticed: new Set<number>() } : routes.listFaults();
  return { failed: new Set(down), known, omitting, slowness, rules };
}

/** As in the checks, the figures of a full mesh count on detours around its cuts. */
function listCutsInMesh({ system: { network, nodes }, cut }: Kernel): Set<number> {
  if (!cut.active) return new Set();
  const { from, to } = arcsOf(listMesh(network, nodes.length, new Work()), nodes.length);
  return new Set([...from.keys()].filter((arc) => cut.separates(from[arc]!, to[arc]!, 0)));
}

/** Whether it can make a route lose or hold messages, rather than only slow them down. */
export function canBreakRoutes({ known, omitting, rules }: Degradation): boolean {
  return omitting.size + known.unnoticed.size > 0 || rules.some(({ kind }) => kind === 'hold');
}

const stepsPerHop = 10;

/** The methods and the constructor throw OutOfWork. */
export class DegradedRoutes {
  private readonly faults: PathFaults;
  private readonly tree: RouteTree;
  private readonly paths: () => Paths;
  /** By arc; NaN until a route takes it. */
  private readonly times: Float64Array;

  /** @param met gets the faults of links that a route meets. */
  constructor(
    private readonly system: System,
    private readonly degradation: Degradation,
    private readonly met: Set<PlainAction>,
    private readonly work: Work,
  ) {
    const { network, nodes } = system;
    const { down, cut } = degradation.known;
    this.faults = { down, isCut: (arc) => cut.has(arc) };
    const listed = listMesh(network, nodes.length, work);
    this.tree = new RouteTree(buildRoutingState(listed, nodes.length, this.faults), work);
    this.paths = once(() => new Paths(listed, nodes.length, this.faults, work));
    this.times = new Float64Array(this.tree.state.cost.length).fill(Number.NaN);
  }

  /** The mean latency of each sender's slowest working route. It is infinite if the route that its messages take is dead. */
  measureTimesTo(target: number, senders: readonly number[]): number[] {
    const timeFrom = this.fold(target, Infinity, (arc, rest) => this.timeOf(arc) + rest, takeSlowestWorking);
    const lossFrom = this.foldLosses(target);
    const mayLoseSome = canBreakRoutes(this.degradation) && (this.tree.state.isMultipath || this.system.network.copy !== undefined);
    return senders.map((from) => {
      const time = timeFrom(from);
      return mayLoseSome && time < Infinity && lossFrom(from) > 0 && !this.delivers(from, target) ? Infinity : time;
    });
  }

  /** Traffic from or to a node that is no survivor disappears. */
  measureLostTraffic(demands: Rates, isUp: (node: number) => boolean): Unrouted {
    let lost: Unrouted = { rate: 0, largest: null };
    for (const { target, rates, senders } of groupByTarget(demands, this.tree.distance.length)) {
      const lossFrom = this.foldLosses(target);
      for (const from of isUp(target) ? senders.filter(isUp) : []) {
        const rate = rates[from]! * lossFrom(from);
        lost = { rate: lost.rate + rate, largest: rate > (lost.largest?.rate ?? 0) ? { from, to: target, rate } : lost.largest };
      }
    }
    return lost;
  }

  /** For a picture. Undefined in a full mesh. */
  listLinks(from: number, to: number): Whereabouts['links'] {
    return traceRoute(this.system, [from, to], this.faults);
  }

  /** The first dead link between two nodes. Empty if they have no route at all. */
  explainLoss(from: number, to: number): Fact[] {
    const { system, degradation } = this;
    const { arcs } = this.tree.state;
    const lossFrom = this.foldLosses(to);
    const findLossy = (node: number): number | undefined =>
      this.listNextArcs(node, to).find((arc) => this.timeOf(arc) === Infinity || lossFrom(arcs.to[arc]!) > 0);
    let arc = findLossy(from);
    while (arc !== undefined && this.timeOf(arc) < Infinity) arc = findLossy(arcs.to[arc]!);
    if (arc === undefined) return [];
    const nameOf = (node: number): string => system.nodes[node]!.name;
    const ends: [string, string] = [nameOf(arcs.from[arc]!), nameOf(arcs.to[arc]!)];
    const lasting = degradation.omitting.has(arcs.to[arc]!) ? 'omission' : 'hold';
    const cause = degradation.known.unnoticed.has(arc) ? { reroute: system.network.classes[arcs.linkClass[arc]!]!.reroute! } : lasting;
    return [{ kind: 'dead-route', from: nameOf(from), to: nameOf(to), ends, cause, links: [ends] }];
  }

  /** The share of a sender's equal routes that are dead. */
  private foldLosses(target: number): (from: number) => number {
    return this.fold(target, 1, (arc, rest) => (this.timeOf(arc) === Infinity ? 1 : rest), takeMean);
  }

  /** A message takes only one of its equal routes. */
  private delivers(from: number, to: number): boolean {
    const route = this.paths().findRoute(from, to) ?? [];
    this.work.spend(stepsPerHop * route.length);
    return route.every(({ arc }) => this.timeOf(arc) < Infinity);
  }

  /**
   * Computes a value for a sender from those of its next hops, and visits each node once.
   * @param unrouted the value without a route. That of the target is 0.
   */
  private fold(
    target: number,
    unrouted: number,
    extend: (arc: number, rest: number) => number,
    combine: (values: readonly number[]) => number,
  ): (from: number) => number {
    const { to, nodeCount } = this.tree.state.arcs;
    const values = new Float64Array(nodeCount).fill(Number.NaN);
    const isOpen = (node: number): boolean => Number.isNaN(values[node]);
    values[target] = 0;
    return (from) => {
      for (const open = [from]; open.length > 0;) {
        const node = open.pop()!;
        if (!isOpen(node)) continue;
        const next = this.listNextArcs(node, target);
        const waiting = next.map((arc) => to[arc]!).filter(isOpen);
        this.work.spend(stepsPerHop + next.length);
        if (waiting.length > 0) open.push(node, ...waiting);
        else values[node] = next.length === 0 ? unrouted : combine(next.map((arc) => extend(arc, values[to[arc]!]!)));
      }
      return values[from]!;
    };
  }

  /** A direct link that is preferred needs no search. */
  private listNextArcs(node: number, target: number): number[] {
    const { tree } = this;
    const direct = tree.state.isMultipath ? [] : listCheapest(tree.state, node, target);
    if (direct.length > 0) return direct;
    return (tree.target === target ? tree : tree.growTo(target)).listNextArcs(node);
  }

  private timeOf(arc: number): number {
    if (Number.isNaN(this.times[arc])) this.times[arc] = this.measureArc(arc);
    return this.times[arc]!;
  }

  private measureArc(arc: number): number {
    const { known, omitting, slowness, rules } = this.degradation;
    const { arcs } = this.tree.state;
    const { from, to, latency } = arcs;
    const own = rules.filter((rule) => covers(rule, from[arc]!, to[arc]!, arcs.copyOf(arc)));
    for (const { action } of own) if (action) this.met.add(action);
    if (known.unnoticed.has(arc) || omitting.has(to[arc]!) || own.some(({ kind }) => kind === 'hold')) return Infinity;
    const factor = own.reduce((all, { kind, amount }) => (kind === 'slow' ? all * amount : all), slowness.get(from[arc]!) ?? 1);
    return own.reduce((sum, { kind, amount }) => (kind === 'delay' ? sum + amount : sum), Math.round(latency[arc]! * factor));
  }
}

function takeSlowestWorking(times: readonly number[]): number {
  const working = times.filter(Number.isFinite);
  return working.length === 0 ? Infinity : Math.max(...working);
}

function takeMean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
