import { getOrInsert } from '../../../base/get-or-insert.ts';
import { messageNetworkOf } from '../../../language/model/network/carriers.ts';
import type { Carriers } from '../../../language/model/network/network.ts';
import type { Network } from '../../../language/model/system.ts';
import type { Paths } from '../../../theory/paths/paths.ts';
import { Category, Cell } from '../events/event-store.ts';
import { faultsChanged } from '../faults/fault-effects.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import type { RouteFaults } from './route-state.ts';
import { RouteState } from './route-state.ts';

/** Keeps the routes of a run in step with its faults. */
export class CurrentRoutes {
  /** The groups that have passed something on, although nothing says that they do. */
  readonly unstatedRelays = new Set<number>();
  /** How often the routes may have changed. */
  changes: number = 0;
  private readonly states = new Map<Network, RouteState>();
  /** For each failed arc with a time to `reroute`, when routes begin to avoid it. */
  private readonly noticedAt = new Map<number, number>();
  /** By deployment + 1. The first are those of the routers. */
  private readonly paths: (Paths | undefined)[] = [];
  /** 1 for the nodes that `noteRelay` is done with. */
  private readonly isNoted: Uint8Array;

  constructor(private readonly kernel: Kernel) {
    this.isNoted = new Uint8Array(kernel.links.complete ? 0 : kernel.links.nodes);
  }

  /** To be called when a node goes down or comes up, or a cut begins or ends. */
  faultsChanged(): void {
    const { kernel, noticedAt } = this;
    const { arcs, rerouting } = kernel.links;
    const times = new Set<number>();
    this.forget();
    for (const arc of rerouting) {
      if (!this.isCut(arc) && !kernel.status.isDown(arcs.to[arc]!)) noticedAt.delete(arc);
      else if (!noticedAt.has(arc)) {
        const time = kernel.now + kernel.system.network.classes[arcs.linkClass[arc]!]!.reroute!;
        noticedAt.set(arc, time);
        times.add(time);
      }
    }
    for (const time of times) kernel.at(time, { run: () => this.notice() });
  }

  /** The arc on which a message leaves `at` for `to`, or -1. Ask only if it has no working link of `Links.directClass`. */
  findNextArc(slot: number, at: number, to: number): number {
    const { cells } = this.kernel.store;
    const cell = slot << 3;
    const sender = cells[cell + Cell.sender]!;
    const deployment = this.findDeployment(cells[cell]!, sender, at);
    const paths = this.paths[deployment + 1] ?? this.buildPaths(deployment);
    const { prefersDirect, rerouting } = this.kernel.links;
    return prefersDirect && rerouting.length === 0 ? paths.treeTo(to).firstArc[at]! : paths.findNextArc(at, sender, to);
  }

  /** @param carriers those of a protocol's message. */
  noteRelay(node: number, carriers?: Carriers): void {
    if (this.isNoted[node] === 1 || carriers?.nodes.includes(node)) return;
    this.isNoted[node] = 1;
    const { nodes, groups } = this.kernel.system;
    const { group } = nodes[node]!;
    if (groups[group]!.attributes.forwards === undefined) this.unstatedRelays.add(group);
  }

  stateOf(network: Network = this.kernel.system.network): RouteState {
    return getOrInsert(this.states, network, () => new RouteState(this.kernel.system, network, this.listFaults()));
  }

  /** Whether some routes still take an arc that has failed. */
  get isRerouting(): boolean {
    return [...this.noticedAt.values()].some((time) => time > this.kernel.now);
  }

  listFaults(): RouteFaults {
    const { kernel } = this;
    const { to } = kernel.links.arcs;
    const unnoticed = new Set([...this.noticedAt].filter(([, time]) => time > kernel.now).map(([arc]) => arc));
    const down = [...kernel.system.nodes.keys()].filter((node) => kernel.status.isDown(node));
    // Some neighbors still send to these nodes, so only the links of the others are avoided.
    const trusted = new Set([...unnoticed].map((arc) => to[arc]!).filter((node) => kernel.status.isDown(node)));
    const cut = new Set<number>();
    if (kernel.cut.active || trusted.size > 0) {
      for (let arc = 0; arc < to.length; arc++) if ((this.isCut(arc) || trusted.has(to[arc]!)) && !unnoticed.has(arc)) cut.add(arc);
    }
    return { down: down.filter((node) => !trusted.has(node)), cut, unnoticed };
  }

  /** The deployment whose carriers pass a message on, or -1 for routers. */
  private findDeployment(head: number, sender: number, at: number): number {
    const { system, status, hosts } = this.kernel;
    if (((head >> 4) & 3) !== Category.protocol) return -1;
    const { overlay } = hosts[head >> 8]!;
    if (overlay !== null) return overlay.lowest.index;
    if (system.deployments[head >> 8]!.carriers?.hasRouters !== false) return head >> 8;
    // A written adversary can use routers although its protocol doesn't.
    return at !== sender || (status.has(sender, Flag.byzantine) && !status.has(sender, Flag.lies)) ? -1 : head >> 8;
  }

  private buildPaths(deployment: number): Paths {
    const { system } = this.kernel;
    const { paths } = this.stateOf(messageNetworkOf(system, system.deployments[deployment] ?? {}));
    this.paths[deployment + 1] = paths;
    return paths;
  }

  private isCut(arc: number): boolean {
    const { arcs } = this.kernel.links;
    return this.kernel.cut.separates(arcs.from[arc]!, arcs.to[arc]!, arcs.copyOf(arc));
  }

  private forget(): void {
    this.changes += 1;
    this.states.clear();
    this.paths.fill(undefined);
  }

  private notice(): void {
    this.forget();
    faultsChanged(this.kernel);
  }
}
