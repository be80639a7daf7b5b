import { listLatencies } from '../../../analysis/needs/traffic-graph.ts';
import type { Trip } from '../../../analysis/services/graph.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Random } from '../../../base/random.ts';
import type { Kernel } from '../kernel.ts';
import { RouteState } from '../network/route-state.ts';
import type { Situation } from '../services/situations.ts';

/** The routes that the requests of a run take over listed links. */
export class RequestRoutes {
  private readonly states = new Map<number, RouteState>();
  /** The routes that don't avoid silent relays. */
  private readonly unaware = new Map<number, RouteState>();
  private readonly clients: ReadonlySet<number>;
  private readonly random: Random;
  private current = 0;

  constructor(
    private readonly kernel: Kernel,
    private readonly situations: readonly Situation[],
  ) {
    this.random = new Random(kernel.seed, 'request losses');
    this.clients = new Set(kernel.system.traffic?.flatMap(({ clients }) => clients));
  }

  /** False for a client that is nowhere, and for a node that has been rebuilt elsewhere. */
  covers(from: number, to: number): boolean {
    return Math.min(from, to) >= 0 && Math.max(from, to) < this.kernel.system.nodes.length;
  }

  connects(from: number, to: number, time: number): boolean {
    return !this.covers(from, to) || (this.stateAt(time).delivers(from, to) && !this.isDropped(from, to));
  }

  /** The declared latencies on the way of a message that is sent at this time. Null if it is lost. */
  send(from: number, to: number, time: number): Trip {
    const state = this.stateAt(time);
    const route = state.findWorkingRoute(from, to);
    if (!route || this.isDropped(from, to) || route.some(({ arc }) => state.overflows(arc, this.random))) return null;
    for (let at = 1; at < route.length; at++) this.kernel.routes.noteRelay(route[at]!.from);
    return listLatencies(this.kernel.system.network, route);
  }

  /** In the situation of the latest `stateAt`. Between the needs of a service, routes avoid silent relays, as in the checks. */
  private isDropped(from: number, to: number): boolean {
    const { kernel, clients } = this;
    const faults = this.situations[this.current]!.routeFaults!;
    const { silent = [], down } = faults;
    if (silent.length === 0 || !(clients.has(from) || clients.has(to))) return false;
    const unaware = getOrInsert(this.unaware, this.current, () => {
      return new RouteState(kernel.system, kernel.system.network, { ...faults, down: down.filter((node) => !silent.includes(node)) });
    });
    return unaware.paths.findRoute(from, to)?.some((hop) => hop.to !== to && silent.includes(hop.to)) ?? false;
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
