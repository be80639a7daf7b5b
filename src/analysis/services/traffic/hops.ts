import { getOrInsert } from '../../../base/get-or-insert.ts';
import { type CallLimits, hottestShare, type Pool } from '../../../base/traffic.ts';
import type { ServiceTime } from '../../../theory/probability/queueing.ts';
import type { Detours } from '../graph.ts';
import { activeParts, type Component, type Condition, componentAt, type ServiceGraph, type Threshold } from '../graph.ts';
import { servingNodesOf, storeOf } from '../stores.ts';
import type { Scope } from '../timeline/scope.ts';
import type { State, View } from '../timeline/state.ts';
import { isLayered, isPool, type PoolCondition, type Rates, ratesOf, reachesCycle } from './pools.ts';

/* Where requests go at one moment of a timeline. The checks compute figures from it, and runs send real requests along it. */

export type Hop =
  | Station
  | { readonly kind: 'external'; readonly component: number; readonly slowdown: number }
  /** The hops of a service, in their order. All of its callers share the list. */
  | { readonly kind: 'service'; readonly component: number; readonly hops: readonly Hop[] }
  | CallHop;

export interface CallHop {
  readonly kind: 'calls';
  readonly times: number;
  readonly cache: Cache | null;
  readonly hops: readonly Hop[];
  readonly limits?: CallLimits | undefined;
  /** The share of calls that the limit on their concurrency rejects. */
  readonly rejected?: number | undefined;
  /** Set if the request goes on after a failure. */
  readonly isOptional?: true;
  /** Set on a preferred item if links are listed. The request goes on without it if faults have broken the route. */
  readonly isPreferred?: true;
  /** Set if this need is out, so that calls get no answer unless it refuses them. */
  readonly outage?: { readonly need: Condition; readonly refuses: boolean };
}

export const emptyCall: CallHop = { kind: 'calls', times: 1, cache: null, hops: [] };

export interface Cache {
  readonly station: Station;
  readonly hits: number;
  /** The nodes that work and hold their keys. */
  readonly warm: readonly number[];
  /** Set if a worker waits for each miss however long it takes, so that the cache always refills. */
  readonly isAwaited?: true;
}

/** The working nodes of a pool, or those that have replaced them. */
export interface Station extends Rates {
  readonly kind: 'station';
  readonly pool: Pool;
  readonly nodes: readonly number[];
  /** Where each of them is, as an index into `Traffic.kinds`. */
  readonly places: readonly number[];
  /** For each of them, the calls that it makes for its dependencies. */
  readonly behind: readonly (readonly Hop[])[];
  /** Set if the store has been replaced: the nodes of its standby, or `new` for restored ones. */
  readonly replacement?: readonly number[] | 'new';
  /** Set on a promoted standby: its own nodes, and those of the stores that it stands in for. */
  readonly mergedNodes?: readonly number[];
  /** Set if the nodes run it. */
  readonly deployment?: number;
  /** Set if its rates include an estimate of retries. */
  readonly hasRetries?: true;
  /** For each node, if any is slow. */
  readonly slowdowns?: readonly number[];
  /** Set if faults have changed the routes. */
  readonly detours?: Detours;
  /** For each node, if its capacity doesn't say what a request costs it. */
  readonly loads?: readonly NodeLoad[];
}

/** Some workers, and the time for which a request takes one. `cost` is the utilization that one request per second adds. */
export interface Servicing extends ServiceTime {
  readonly workers: number;
  readonly cost: number;
}

export interface NodeLoad {
  /** For the node's own work. */
  readonly cores: Servicing;
  /** For that and its waits, and for the same without the calls that have a limit and the workers that those can take. */
  readonly held?: Servicing;
  readonly unlimited?: Servicing;
  /** Whether its workers make no calls. */
  readonly isLeaf?: boolean;
  /** The call for which its workers wait longest, if they are too few. */
  readonly awaited?: Hop | undefined;
  /** The shortest timeout of the needs that lead to it. */
  readonly timeout: number;
  /** By what factor its figures can be wrong. */
  readonly error: number;
}

export function holdsWorkers(graph: ServiceGraph, hop: Hop): boolean {
  return hop.kind === 'station' && hop.nodes.some((node) => graph.nodes[node]?.heldWorkers);
}

const none: readonly Hop[] = [];

/** Overloaded nodes still get requests, so a need only fails here if something else is missing. */
export class Hops {
  private readonly graph: ServiceGraph;
  private readonly stuck = new Map<number, readonly Hop[] | null>();
  private readonly known = new Map<number, readonly Hop[] | null>();

  /**
   * @param cold the nodes whose caches are empty.
   * @param congested the view by which switches choose, if one has left a congested part.
   */
  constructor(
    private readonly state: State,
    private readonly view: View,
    private readonly cold: Pick<ReadonlySet<number>, 'has'>,
    private readonly congested: View = view,
  ) {
    this.graph = state.scope.graph;
  }

  /** Null if requests can't get through. A request goes around a cycle once, from where it enters. */
  of(component: number): readonly Hop[] | null {
    const { state, view, cold, known } = this;
    const entersCycle = known.size > 0 && componentAt(this.graph, component).kind === 'service' && reachesCycle(this.graph, component);
    return (entersCycle ? new Hops(state, view, cold, this.congested) : this).from(component);
  }

  /** Where requests go although a need is out. Null if they don't even reach the first. */
  listStuck(component: number): readonly Hop[] | null {
    const hops = isLayered(this.graph) || this.state.incident.slowness ? this.attempt(component) : null;
    const [first] = hops ?? [];
    return first?.kind === 'calls' && first.outage ? null : hops;
  }

  private attempt(component: number): readonly Hop[] | null {
    return getOrInsert(this.stuck, component, () => {
      // A cycle leads back here.
      this.stuck.set(component, null);
      const { kind, needs } = componentAt(this.graph, component);
      return kind === 'service' && this.all(needs) === null ? needs.flatMap((need) => this.await(need)) : null;
    });
  }

  /** The hops of a need, whether or not it answers. */
  private await(need: Condition): readonly Hop[] {
    const hops = this.along(need);
    if (hops) return hops;
    if (need.kind === 'atleast' && need.calls)
      return [{ ...emptyCall, times: need.calls.times, limits: need.calls.limits, hops: this.await(need.of[0] as Condition) }];
    const inside = need.kind === 'component' && this.attempt(need.component);
    if (inside) return [{ kind: 'service', component: need.component, hops: inside }];
    const { graph, state } = this;
    const isRefusing = (node: number): boolean => graph.nodes[node]?.refuses === true && state.incident.nodes.has(node);
    return [{ ...emptyCall, outage: { need, refuses: isPool(need) && need.pool.nodes.every(isRefusing) } }];
  }

  /** Requests skip a preferred item that is out, unless a worker or a limit says that they wait for it. */
  private callInTurn({ needs, prefers }: Component): readonly Hop[] | null {
    const { graph, view } = this;
    const needed = this.all(needs);
    if (needed === null) return null;
    const mark = graph.traffic?.hasRoutes && ({ isPreferred: true } as const);
    if (!isLayered(graph)) return prefers.length === 0 ? needed : this.addPreferred(needed, prefers.filter(view.holds), mark);
    const holder = needed.findIndex((hop) => holdsWorkers(graph, hop));
    const called = prefers.filter((need) => holder >= 0 || view.holds(need) || (need.kind === 'atleast' && need.calls?.limits));
    const awaitMisses = (hop: Hop, at: number): Hop =>
      holder >= 0 && at > holder && hop.kind === 'calls' && hop.cache && !hop.limits?.timeout
        ? { ...hop, cache: { ...hop.cache, isAwaited: true } }
        : hop;
    return [
      ...needed.map(awaitMisses),
      ...called.map((need): Hop => ({ ...emptyCall, hops: this.await(need), isOptional: true, ...mark })),
    ];
  }

  private addPreferred(needed: readonly Hop[], items: readonly Condition[], mark?: Pick<CallHop, 'isPreferred'>): readonly Hop[] | null {
    const parts = items.map((item) => this.along(item));
    if (!parts.every((hops) => hops !== null)) return null;
    return [...needed, ...parts.flatMap((hops): readonly Hop[] => (mark ? [{ ...emptyCall, hops, ...mark }] : hops))];
  }

  private from(component: number): readonly Hop[] | null {
    const known = this.known.get(component);
    if (known !== undefined) return known;
    const { view } = this;
    const own = componentAt(this.graph, component);
    const isUp = view.isUp(component);
    // A cycle leads back here, and makes no further calls.
    this.known.set(component, isUp ? none : null);
    // An overloaded need lets requests through, but not to a deployment that a run has found silent.
    const isSilent = this.state.observed?.silent.has(component) === true;
    const hops = isSilent || (!isUp && own.needs.every(view.holds)) ? null : this.callInTurn(own);
    this.known.set(component, hops ?? (isUp ? none : null));
    return this.from(component);
  }

  private all(conditions: readonly Condition[]): Hop[] | null {
    const parts = conditions.map((condition) => this.along(condition));
    return parts.includes(null) ? null : none.concat(...(parts as Hop[][]));
  }

  along(condition: Condition): readonly Hop[] | null {
    const { state, view } = this;
    if (state.moved.has(state.scope.storeOfNeed.get(condition) ?? -1)) return view.holds(condition) ? this.external(condition) : null;
    if (condition.kind === 'node') return this.isWorking(condition.node) ? none : null;
    if (condition.kind === 'component') {
      const { component } = condition;
      const hops = this.from(component);
      if (hops === null) return null;
      return componentAt(this.graph, component).kind === 'service' ? [{ kind: 'service', component, hops }] : this.external(condition);
    }
    if (condition.isGuard) return none;
    if (isPool(condition)) return this.along(condition.of[0] as Condition) && [this.stationOf(condition)];
    if (condition.calls) return this.calls(condition);
    const hops = condition.failover ? this.active(condition) : this.firstWorking(condition);
    return hops ?? (condition.grace !== undefined && !state.expiredGraces.has(condition) ? none : null);
  }

  private external(condition: Condition): readonly Hop[] {
    if (condition.kind !== 'component' || componentAt(this.graph, condition.component).kind !== 'external') return none;
    const component = this.state.moved.get(condition.component)?.host ?? condition.component;
    return [{ kind: 'external', component, slowdown: this.state.findSlowdown(componentAt(this.graph, component).name) }];
  }

  private calls({ calls, of: [callee, front] }: Threshold): readonly Hop[] | null {
    const { times = 1, hits = null, limits } = calls ?? {};
    const hops = this.along(callee as Condition);
    if (hops === null || times === 0) return hops && none;
    const cache = front && isPool(front) ? this.findCache(front, hits ?? 0) : null;
    return [{ kind: 'calls', times, cache, hops, limits }];
  }

  private findCache(need: PoolCondition, hits: number): Cache {
    const station = this.stationOf(need);
    if (!need.pool.isReplicated) return { station, hits, warm: station.nodes.filter((node) => !this.cold.has(node)) };
    const [deployment] = (need.of[0] as Threshold).of as [Condition];
    if (!this.congested.holds(deployment)) return { station: { ...station, nodes: [], places: [], behind: [] }, hits, warm: [] };
    return { station, hits, warm: this.relieves(deployment) ? need.pool.nodes : [] };
  }

  /** Nothing gets through while a switch is in progress. */
  private active(among: Threshold): readonly Hop[] | null {
    const { view, state } = this;
    const choices = [activeParts(among), state.active.get(among) ?? []];
    if (!activeParts(among).every(this.congested.holds)) choices.reverse();
    const [current] = choices.filter((parts) => parts.length > 0 && parts.every(view.holds));
    if (current) return this.all(current);
    return among.of.some(view.holds) ? null : this.firstWorking(among);
  }

  /** Overloaded parts are the last resort. */
  private firstWorking({ count, of, weights }: Threshold): readonly Hop[] | null {
    const hops: Hop[] = [];
    const isSecond = (at: number): number => Number(!this.view.holds(of[at] as Condition));
    const hasChoice = count < of.length && !of.every(this.view.holds);
    const order = hasChoice ? [...of.keys()].sort((a, b) => isSecond(a) - isSecond(b)) : of.keys();
    let missing = count;
    for (const at of order) {
      const part = missing > 0 ? this.along(of[at] as Condition) : null;
      if (part === null) continue;
      hops.push(...part);
      missing -= weights?.[at] ?? 1;
    }
    return missing > 0 ? null : hops;
  }

  private isWorking(node: number): boolean {
    const { state } = this;
    return !state.stoppedNodes.has(node) && state.isReachable(node) && this.behind(node) !== null;
  }

  private behind(node: number): readonly Hop[] | null {
    const group = this.graph.nodes[node]?.component ?? -1;
    return group < 0 ? none : this.from(group);
  }

  private stationOf(need: PoolCondition): Station {
    const { graph, state } = this;
    const [written] = need.of;
    const store = storeOf(graph, written as Condition);
    const route = state.moved.get(store);
    const host = route?.host ?? store;
    const pool = host === store ? need.pool : repartition(need.pool, componentAt(graph, host).servers?.parts);
    const all = host === store ? pool.nodes : servingNodesOf(graph, host);
    const working = route?.restore ? all : all.filter((node) => this.isWorking(node));
    const isSlow = state.incident.slowness && !route?.restore && working.some((node) => state.findSlowdown(node) > 1);
    // The slowest node may be the one that leads, or that has the hottest key.
    const nodes = isSlow ? working.toSorted((a, b) => state.findSlowdown(b) - state.findSlowdown(a)) : working;
    const hasNewPlace = route?.restore?.kind === 'rebuild' && (graph.traffic?.kinds.length ?? 0) > graph.nodes.length;
    const isDeployment = written?.kind === 'component';
    const own = (isDeployment && this.from(host)) || none;
    const behind = nodes.map((node) => this.behind(node) ?? none);
    const { shared, pinned } = ratesOf({ ...need, pool }, this.relieves, nodes.length);
    const ofOthers = (loads: Scope['loads']): number =>
      state.addedLoadOn(host, loads) + (host === store ? 0 : (loads.get(host) ?? 0) - (loads.get(store) ?? 0));
    const resharded = pool.keys && host !== store ? hottestShare(pool.keys, all.length) / hottestShare(pool.keys, pool.nodes.length) : 1;
    const { detours } = state;
    const hosted = [...state.moved].flatMap(([each, moved]) => (moved.host === host && each !== host ? each : []));
    return {
      kind: 'station',
      pool,
      nodes,
      places: hasNewPlace ? nodes.map((node) => graph.nodes.length + node) : nodes,
      shared: shared + ofOthers(state.scope.loads),
      pinned: pinned * resharded + ofOthers(state.scope.pinnedLoads),
      behind: own.length === 0 ? behind : behind.map((hops) => (hops.length === 0 ? own : [...hops, ...own])),
      ...(isSlow && { slowdowns: nodes.map((node) => state.findSlowdown(node)) }),
      ...(hosted.length > 0 && { mergedNodes: [host, ...hosted].flatMap((each) => servingNodesOf(graph, each)) }),
      ...(detours && { detours }),
      ...(isDeployment && { deployment: host }),
      ...(route && { replacement: route.restore ? 'new' : all }),
    };
  }

  /** Outside the guards of alternatives, the nodes and deployments of a relief are caches. */
  private readonly relieves = (relief: Condition): boolean => {
    if (relief.kind === 'node') return this.view.isNodeUp(relief.node) && !this.cold.has(relief.node);
    if (relief.kind === 'component' && servingNodesOf(this.graph, relief.component).every((node) => this.cold.has(node))) return false;
    return relief.kind === 'atleast' && !relief.isGuard ? relief.of.some(this.relieves) : this.congested.holds(relief);
  };
}

/** A standby has its own number of parts. */
function repartition(pool: Pool, parts: number | null | undefined): Pool {
  return pool.parts && parts ? { ...pool, parts, parted: pool.parted?.map((load) => ({ ...load, parts })) } : pool;
}
