import { getOrInsert } from '../../../base/get-or-insert.ts';
import { isCarrier, listNetworks } from '../../../execution/simulator/network/relays.ts';
import { messageNetworkOf } from '../../../language/model/network/carriers.ts';
import type { Deployment, Network, System } from '../../../language/model/system.ts';
import { type Hop, Paths } from '../../../theory/paths/paths.ts';

/** How a message can get from one node to another in the runs of an exploration. */
export interface Way {
  readonly from: number;
  readonly to: number;
  readonly network: Network;
  /** The simulator's route without faults; null if there is none. */
  readonly route: readonly Hop[] | null;
  /** The class of the link that it takes whichever nodes fail; -1 if there is no such link. */
  readonly directClass: number;
  /** All nodes that may forward it. If faults can change the route, that is any carrier with two neighbors. */
  readonly relays: readonly number[];
  /** Whether hosts stop it, at least while its sender is honest. */
  readonly isBlocked: boolean;
}

export class Ways {
  /** By deployment + 1, sender and receiver. */
  private readonly known: Way[][][];
  private readonly paths = new Map<Network, Map<string, Paths>>();

  constructor(
    private readonly system: System,
    /** Whether a fault can take a node out of the routes. */
    private readonly mayFail: (node: number) => boolean,
    private readonly mayBeByzantine: (node: number) => boolean,
  ) {
    this.known = listNetworks(system).map(() => system.nodes.map(() => []));
  }

  /** @param deployment -1 for calls and answers. */
  find(from: number, to: number, deployment: number = -1): Way {
    const known = this.known[deployment + 1]![from]!;
    known[to] ??= this.choose(from, to, this.system.deployments[deployment]);
    return known[to];
  }

  survives({ network, from, to }: Way, down: readonly number[]): boolean {
    return this.pathsOn(network, down).reaches(from, to);
  }

  /** An adversary can use routers although its protocol doesn't. */
  private choose(from: number, to: number, deployment: Deployment | undefined): Way {
    const { system } = this;
    const own = this.describe(from, to, deployment ? messageNetworkOf(system, deployment) : system.network);
    return own.isBlocked && this.mayBeByzantine(from) ? { ...this.describe(from, to, system.network), isBlocked: true } : own;
  }

  private describe(from: number, to: number, network: Network): Way {
    const { nodes } = this.system;
    const paths = this.pathsOn(network, []);
    const route = paths.findRoute(from, to);
    const way: Way = { from, to, network, route, directClass: -1, relays: [], isBlocked: route === null && network.hosts !== undefined };
    if (!route?.[0]) return way;
    const arcs = network.complete ? [] : paths.listDecidingArcs(from, to);
    const deciding = arcs.map((arc) => paths.arcs.to[arc]!).filter((node) => node !== to);
    if (deciding.length === 0) return { ...way, directClass: route[0].linkClass };
    if (!deciding.some(this.mayFail)) return { ...way, relays: route.slice(1).map((hop) => hop.from) };
    return { ...way, relays: [...nodes.keys()].filter((node) => node !== from && node !== to && isCarrier(network, nodes.length, node)) };
  }

  private pathsOn(network: Network, down: readonly number[]): Paths {
    const known = getOrInsert(this.paths, network, () => new Map<string, Paths>());
    return getOrInsert(known, `${down}`, () => new Paths(network, this.system.nodes.length, { down }));
  }
}
