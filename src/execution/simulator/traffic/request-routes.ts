import { listLatencies } from '../../../analysis/needs/traffic-graph.ts';
import type { Trip } from '../../../analysis/services/graph.ts';
import type { Station } from '../../../analysis/services/traffic/hops.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { once } from '../../../base/once.ts';
import { Random } from '../../../base/random.ts';
import { type Hop, Paths } from '../../../theory/paths/paths.ts';
import type { Kernel } from '../kernel.ts';
import { RouteState } from '../network/route-state.ts';
import type { Situation } from '../services/situations.ts';
import type { LostMessage } from './lost-messages.ts';

/** The routes that the requests of a run take over listed links. */
export class RequestRoutes {
  private readonly states = new Map<number, RouteState>();
  private readonly narrowed = new WeakMemo<RouteState, WeakMemo<Station, Map<number, Station>>>();
  private readonly random: Random;
  private current = 0;

  constructor(
    private readonly kernel: Kernel,
    private readonly situations: readonly Situation[],
  ) {
    this.random = new Random(kernel.seed, 'request losses');
  }

  /** False for a client that is nowhere, and for a node that has been rebuilt elsewhere. */
  covers(from: number, to: number): boolean {
    return Math.min(from, to) >= 0 && Math.max(from, to) < this.kernel.system.nodes.length;
  }

  connects(from: number, to: number, time: number): boolean {
    return !this.covers(from, to) || this.stateAt(time).deliversSome(from, to);
  }

  /** The nodes of a station among which a caller chooses. Unless keys tie it to one, it leaves out those to which it has no route. */
  narrow(station: Station, caller: number, time: number): Station {
    const { pool, nodes, places, behind } = station;
    if (nodes.length < 2 || pool.routing !== 'any') return station;
    const state = this.stateAt(time);
    const byStation = this.narrowed.get(state, () => new WeakMemo<Station, Map<number, Station>>());
    return getOrInsert(
      byStation.get(station, () => new Map()),
      caller,
      () => {
        const hasRoute = (place: number): boolean => state.paths.reaches(caller, place) && state.paths.reaches(place, caller);
        const isKept = places.map((place) => !this.covers(caller, place) || hasRoute(place));
        if (!isKept.includes(true) || !isKept.includes(false)) return station;
        const keep = <Item>(items: readonly Item[]): Item[] => items.filter((_, at) => isKept[at]);
        return { ...station, nodes: keep(nodes), places: keep(places), behind: keep(behind) };
      },
    );
  }

  /**
   * The route of a message that is sent at this time. Each call takes any of the equal routes.
   * @param call the route of the call that it answers. It goes back over the same links if they are among its own equal ones.
   */
  send(from: number, to: number, time: number, call: readonly Hop[]): Hop[] | LostMessage {
    const state = this.stateAt(time);
    const route = state.paths.findRoute(from, to, (equal) => this.chooseArc(equal, call));
    if (!route) return { kind: 'unrouted', from, to };
    const { omissions, unnoticed } = this.situations[this.current]!.routeFaults!;
    for (const hop of route) {
      if (unnoticed.has(hop.arc)) return { kind: 'reroute', from, to, hop };
      if (state.overflows(hop.arc, this.random)) return { kind: 'loss', from, to, hop, share: 1 - 1 / state.measureUtilization(hop.arc) };
      if (hop.to !== to && omissions.has(hop.to) && this.random.chance(omissions.get(hop.to)!)) return { kind: 'omission', from, to, hop };
    }
    for (let at = 1; at < route.length; at++) this.kernel.routes.noteRelay(route[at]!.from);
    return route;
  }

  /** Whether a message had no working route, although it has one without faults. */
  isBrokenByFaults({ kind, from, to }: LostMessage): boolean {
    return kind !== 'loss' && kind !== 'hold' && this.covers(from, to) && this.usual().reaches(from, to);
  }

  private readonly usual = once((): Paths => new Paths(this.kernel.system.network, this.kernel.system.nodes.length));

  listLatencies(route: readonly Hop[]): Trip {
    return listLatencies(this.kernel.system.network, route);
  }

  private chooseArc(equal: readonly number[], call: readonly Hop[]): number {
    const { arcs } = this.kernel.links;
    const leadsBack = (arc: number): boolean =>
      call.some((hop) => hop.to === arcs.from[arc] && hop.from === arcs.to[arc] && arcs.copyOf(hop.arc) === arcs.copyOf(arc));
    return equal.find(leadsBack) ?? equal[this.random.nextInt(equal.length)]!;
  }

  /** Requests overlap, so times come only roughly in order. */
  private stateAt(time: number): RouteState {
    const { situations, kernel } = this;
    while ((situations[this.current + 1]?.time ?? Number.NaN) <= time) this.current++;
    while (this.current > 0 && situations[this.current]!.time > time) this.current--;
    const { routeFaults } = situations[this.current]!;
    return getOrInsert(this.states, this.current, () => new RouteState(kernel.system, kernel.system.network, routeFaults!));
  }
}
