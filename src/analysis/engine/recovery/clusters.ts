import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { type Condition, componentAt, componentsIn, hasGrace, mayDeadlock, type ServiceGraph } from '../../services/graph.ts';
import { findUsers } from '../../services/reach.ts';
import { linesOf, primaryOf, reliedOnBy, standbysOf, storeNeeds, storeOf, withoutGuards } from '../../services/stores.ts';
import { type GraphIndex, graphIndexOf, listDomains, type Scope, scopeOf } from '../../services/timeline/scope.ts';
import { reachesPool } from '../../services/traffic/pools.ts';
import { joinParts } from './join-parts.ts';

/*
 * Divides the needs of all services into clusters that recover independently. If all outages begin with the disaster, a service is
 * down for as long as its slowest need. Each cluster can then be searched alone, and independent stores cost linear time.
 */

export interface Cluster {
  readonly scope: Scope;
  /** The services that rely on it, each with the parts that it needs. Some only prefer it, and need none. */
  readonly users: ReadonlyMap<number, readonly Condition[]>;
  /** The zones and domains whose outage can reach it. */
  readonly zones: readonly number[];
  /** Whether the best route of one store can depend on that of another, or differ between its users. */
  readonly isEntangled: boolean;
}

/** What a service needs, and what it only prefers. */
interface Parts {
  readonly needed: readonly Condition[];
  readonly preferred: readonly Condition[];
}

export class Clusters {
  private readonly index: GraphIndex;
  private readonly parts = new Map<number, Parts>();
  private readonly wholes = new Map<number, Condition>();
  private readonly data = new Map<number, ReadonlySet<number>>();
  private readonly services: readonly number[];

  /**
   * @param keepsWhole whether to leave each service in one piece, or which, because their needs must meet on one side of a split.
   * @param deployments each counts as a further service with that one need.
   */
  constructor(
    readonly graph: ServiceGraph,
    private readonly keepsWhole: boolean | ReadonlySet<number>,
    deployments: readonly number[] = [],
  ) {
    this.index = graphIndexOf(graph);
    this.services = [...[...graph.components.keys()].filter((component) => this.isService(component)), ...deployments];
  }

  of(service: number): readonly Cluster[] {
    return this.byService().get(service) ?? [];
  }

  /** The stores whose data counts for a service, and the standbys that it reads. A used deployment holds none of the service's data. */
  dataOf(service: number): ReadonlySet<number> {
    return getOrInsert(this.data, service, () => {
      const graph = withoutGuards(this.graph);
      const reached = [...reliedOnBy(graph, [service], false)];
      const stores = reached.filter((component) => !this.isService(component));
      const named = graph.copies
        ? componentsIn(
            graph,
            reached.flatMap((component) => linesOf(graph, component)),
          )
        : [];
      return new Set([...stores.map((store) => primaryOf(graph, store)), ...named.filter((each) => primaryOf(graph, each) !== each)]);
    });
  }

  /** Whether an outage of a component can begin after the disaster has: when a grace ends, a store moves, a failover can't end, or requests pile up. */
  canFailLate(component: number): boolean {
    return this.late().has(component);
  }

  /** One scope for a service and all of its clusters. */
  scopeOf(service: number): Scope {
    return scopeOf(
      this.graph,
      this.of(service).flatMap(({ scope }) => scope.watched),
      [service],
      this.index,
    );
  }

  private isService(component: number): boolean {
    return componentAt(this.graph, component).kind === 'service';
  }

  /** The node groups with a standby whose users may want different things of it. */
  private readonly contested = once((): ReadonlySet<number> => {
    const { graph } = this;
    const lines = graph.copies ? graph.components.flatMap((_, component) => linesOf(graph, component)) : [];
    const families = Map.groupBy(storeNeeds(graph, lines), (need) => primaryOf(graph, storeOf(graph, need)));
    const votes = new Set(
      [...this.index.loads.keys()].flatMap((group) => (group === primaryOf(graph, group) ? [] : primaryOf(graph, group))),
    );
    const differ = (needs: readonly Condition[]): boolean => new Set(needs.map((need) => JSON.stringify(need))).size > 1;
    const hasNodes = (store: number): boolean =>
      [store, ...standbysOf(graph, store)].some((each) => componentAt(graph, each).kind === 'group');
    return new Set([
      ...votes,
      ...[...families].flatMap(([store, needs]) => (standbysOf(graph, store).length > 0 && hasNodes(store) && differ(needs) ? store : [])),
    ]);
  });

  private readonly late = once((): ReadonlySet<number> => {
    const { graph, index } = this;
    const contested = this.contested();
    const isLate = (at: number): boolean =>
      (graph.traffic !== undefined && reachesPool(graph, at)) ||
      hasGrace(componentAt(graph, at)) ||
      contested.has(primaryOf(graph, at)) ||
      mayDeadlock(graph, at);
    return findUsers(index.reliedOn, isLate);
  });

  private readonly cyclic = once((): ReadonlySet<number> => {
    const cycles = [...strongComponents(this.services, (component) => this.index.reliedOn[component] ?? [])];
    return new Set(cycles.filter(({ length }) => length > 1).flat());
  });

  private partsOf(service: number): Parts {
    return getOrInsert(this.parts, service, () => {
      const { needs, prefers, startsAfter } = componentAt(this.graph, service);
      const { keepsWhole } = this;
      const maySplit = typeof keepsWhole === 'boolean' ? keepsWhole : keepsWhole.has(service);
      const staysWhole = maySplit || startsAfter.length > 0 || this.canFailLate(service) || this.cyclic().has(service);
      if (staysWhole || !this.isService(service)) return { needed: [this.wholeOf(service)], preferred: [] };
      const [hard, soft] = [needs.map((line) => this.partsIn(line)), prefers.map((line) => this.partsIn(line))];
      return {
        needed: [...new Set(hard.flatMap(({ needed }) => needed))],
        preferred: [...new Set([...soft.flatMap(({ needed }) => needed), ...[...hard, ...soft].flatMap(({ preferred }) => preferred)])],
      };
    });
  }

  private partsIn(line: Condition): Parts {
    if (line.kind !== 'component') return { needed: [line], preferred: [] };
    return this.isService(line.component) ? this.partsOf(line.component) : { needed: [this.wholeOf(line.component)], preferred: [] };
  }

  /** One condition for all lines that name a component. */
  private wholeOf(component: number): Condition {
    return getOrInsert(this.wholes, component, () => ({ kind: 'component', component }));
  }

  private readonly byService = once((): ReadonlyMap<number, readonly Cluster[]> => {
    const uses = this.services.flatMap((service) => {
      const { needed, preferred } = this.partsOf(service);
      return [
        ...needed.map((part) => ({ service, part, isNeeded: true })),
        ...preferred.map((part) => ({ service, part, isNeeded: false })),
      ];
    });
    const leaderOf = joinParts(this.graph, [...new Set(uses.map(({ part }) => part))]);
    const byService = new Map<number, Cluster[]>();
    for (const own of Map.groupBy(uses, ({ part }) => leaderOf(part)).values()) {
      const users = new Map(
        [...Map.groupBy(own, ({ service }) => service)].map(([service, all]) => [
          service,
          all.flatMap(({ part, isNeeded }) => (isNeeded ? part : [])),
        ]),
      );
      const cluster = this.clusterOf([...new Set(own.map(({ part }) => part))], users);
      for (const service of users.keys()) getOrInsert(byService, service, () => []).push(cluster);
    }
    return byService;
  });

  private clusterOf(parts: readonly Condition[], users: Cluster['users']): Cluster {
    const { graph, index } = this;
    const scope = scopeOf(graph, parts, [], index);
    const zones = listDomains(scope);
    return { scope, users, zones, isEntangled: [...scope.stores.keys()].some((store) => this.contested().has(primaryOf(graph, store))) };
  }
}
