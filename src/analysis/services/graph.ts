import type { CopyName } from '../../base/copy-names.ts';
import type { ShareRule } from '../../base/exact-weights.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { findReachable } from '../../base/reachable.ts';
import type { Caller, Calls, Pool, Servers } from '../../base/traffic.ts';
import type { Distribution } from '../../theory/probability/delays.ts';
import type { Chance } from '../../theory/probability/uptimes.ts';

/*
 * The input of the service engine: what depends on what, and what can fail. It is plain data, so it can be sent to another thread
 * or to the panel. `serviceGraphOf` in src/analysis/needs builds it from a system.
 */

/** A monotone condition on the nodes and components that are up. */
export type Condition =
  { readonly kind: 'node'; readonly node: number } | { readonly kind: 'component'; readonly component: number } | Threshold;

/** The parts that hold weigh at least `count` together. Without `weights`, each weighs 1. */
export interface Threshold {
  readonly kind: 'atleast';
  readonly count: number;
  readonly of: readonly Condition[];
  readonly weights?: readonly number[];
  /** Set if only one part is active, and a switch takes `after` ns. */
  readonly failover?: { readonly after: number; readonly active: 'first' | 'any' };
  /** Set if the parts are nodes that must serve this many requests per second. */
  readonly rate?: number;
  /** Set if they serve them as the members of this component. */
  readonly deployment?: number;
  /** Set if its only part may be out for this many ns. Only a timeline counts that time; elsewhere it is a plain need. */
  readonly grace?: number;
  /** Set if its parts belong to other lines, and only tell whether those have their usual load. */
  readonly isGuard?: true;
  /** Set if it only keeps a protocol quick enough. With fewer nodes, the checks can't promise progress, but a run may make some. */
  readonly isMargin?: true;
  /** Set if its other nodes must reach these, and needn't reach each other. */
  readonly hubs?: readonly number[];
  /** Set if the need names the function that gave `count`. */
  readonly rule?: 'majority' | 'atleast' | 'all' | ShareRule;
  readonly calls?: Calls;
  readonly pool?: Pool;
}

/** Where something without nodes of its own is. It works while one of these lists has no domain that is down. */
export type Sites = readonly (readonly number[])[];

/** A way to recover a store, which is a deployment, node group or external service. Times are in ns. */
export type Copy = StandbyCopy | Restore;

interface CopyFigures {
  readonly name: string;
  readonly original: number;
  readonly time: number;
  readonly loss: number;
}

export interface StandbyCopy extends CopyFigures {
  readonly kind: 'standby';
  readonly component: number;
}

/** It starts new nodes. A `rebuild` needs no data for that, so it has no place of its own and loses nothing. */
export interface Restore extends CopyFigures {
  readonly kind: 'backup' | 'rebuild';
  readonly sites: Sites;
  /** The zones in which the new nodes can run. */
  readonly targets: Sites;
  /** What it waits for, and the part of that which the new nodes keep needing. */
  readonly needs: readonly Condition[];
  readonly lastingNeeds: readonly Condition[];
}

/**
 * Something that is up or down. A `group` stands for a node group with dependencies or copies: it is up while their needs are met, and its
 * nodes work only then. If its dependencies use `own`, each of its nodes has one, with the name of that node.
 */
export interface Component {
  readonly kind: 'service' | 'external' | 'deployment' | 'group';
  readonly name: string;
  /** Its index in the `services`, `deployments` or `groups` of the system. */
  readonly index: number;
  readonly needs: readonly Condition[];
  readonly prefers: readonly Condition[];
  readonly startsAfter: readonly Condition[];
  /** The needs whose answers it takes on trust. A deployment's own members aren't among them. */
  readonly believes?: readonly Condition[];
  /** What some members of a deployment need while they lead. `needs` doesn't include it. */
  readonly leaders?: readonly { readonly candidates: readonly number[]; readonly needs: readonly Condition[] }[];
  /** The nodes that run a deployment. Empty for other components. */
  readonly members: readonly number[];
  readonly servers?: Servers;
  /** How likely an external service is to be up, or a deployment not to be failing over. Null if that is unknown. */
  readonly chance: Chance | null;
  /** The components among its needs that a deployment `uses`. Its protocol says how their pauses affect it. */
  readonly uses: readonly number[];
  /** For some of `uses`, how long they may be out without stopping it, in ns. */
  readonly tolerates?: Readonly<Record<number, number>>;
  /** Why `needs` may lack a condition of a deployment. */
  readonly unmodelled: Unmodelled | null;
  /** Set for a deployment whose requirements count the outages of these domains, whether or not it has members there. */
  readonly countedDomains?: readonly number[];
  /** Set if domains take it down directly: the place of an external service, its outage, or a `corrupt` fault. */
  readonly sites?: Sites;
  /** The mean length of an outage of an external service, in ns. */
  readonly repair?: number;
  /** How long an external service pauses if it loses one of its sites, in ns. */
  readonly failover?: number;
  /** How long an external service takes to answer, in ns. */
  readonly latency?: Distribution;
}

/** No requirement says which members must be up, or a requirement or a quorum can't be written as a condition. */
export type Unmodelled = { readonly kind: 'silent' } | { readonly kind: 'requirement' | 'quorum'; readonly reason: string };

/** How often something is down, and for how long at a time. Null where the system doesn't say. */
export interface Reliability {
  readonly chance: Chance | null;
  /** The mean time to repair, in ns. */
  readonly repair: number | null;
}

export interface GraphNode extends Reliability {
  readonly name: string;
  /** The name of its node group. */
  readonly group: string;
  /** In requests per second. */
  readonly capacity?: number;
  /** In a graph with traffic: the time of one request in ns, and how many it serves at a time. */
  readonly cpu?: Distribution;
  readonly workers?: number;
  /** How many requests it holds at a time, with those that wait for later needs. */
  readonly heldWorkers?: number;
  /** The longest wait before it rejects a request, in ns. */
  readonly queue?: number;
  readonly refuses?: true;
  /** Set if it fails only through its dependencies. */
  readonly isVirtual?: true;
  /** The component with the dependencies of its group, or -1. */
  readonly component: number;
}

/** Nodes that fail together. Domains can overlap in any way, and fail independently of each other. */
export interface FailureDomain extends Reliability {
  /** The word for it in a sentence, such as `zone`. */
  readonly kind: string;
  /** The zone around a nested zone. */
  readonly parent?: number;
  /** Set if it stands for a fault of the store with this name. */
  readonly fault?: { readonly kind: 'outage' | 'corruption'; readonly name: string };
  readonly name: string;
  readonly nodes: readonly number[];
}

export interface ServiceGraph {
  /** The services come first, with the indices that they have in the system. The deployments follow in their order. */
  readonly components: readonly Component[];
  /** With the indices that they have in the system. */
  readonly nodes: readonly GraphNode[];
  /** The zones come first, with the indices that they have in the system. */
  readonly domains: readonly FailureDomain[];
  readonly copies?: readonly Copy[];
  /** What the weights of nodes stand for. */
  readonly weightName?: string;
  /** The copies of parts, by which lists of names are folded. */
  readonly partCopies?: readonly CopyName[];
  /** Set if workloads send requests along the needs, or a service has a goal for its load. */
  readonly traffic?: Traffic;
}

export interface Source extends Caller {
  /** Its callee. */
  readonly component: number;
}

export interface Traffic {
  readonly sources: readonly Source[];
  /** The nodes of all caches. */
  readonly caches: readonly number[];
  /** For each node, a number that it shares with the nodes that have the same links. If a rebuild moves any, all follow again as rebuilt. */
  readonly kinds: readonly number[];
  /** Without faults. */
  readonly links: Trips;
  /** Set if links are listed, so that a call may have no route. */
  readonly hasRoutes?: true;
  /** Set on a unit or slice of a graph that `isLayered`, so that its load is computed in the same way. */
  readonly isWholeLayered?: true;
}

/** The declared latencies of the links on a route. Null if there is no route. */
export type Trip = readonly Distribution[] | null;

/** By two of `Traffic.kinds`. */
export type Trips = readonly (readonly Trip[])[];

/** The routes that faults have changed. */
export interface Detours {
  /** As in `Traffic`, but a node that has lost a link is alone in its kind. */
  readonly kinds: readonly number[];
  /** By two of these kinds. The other pairs keep their usual trips. */
  readonly trips: ReadonlyMap<number, ReadonlyMap<number, Trip>>;
}

export function findTrip({ traffic }: ServiceGraph, from: number, to: number, detours?: Detours): Trip {
  if (!traffic?.kinds.length || from < 0 || to < 0 || (from === to && traffic.hasRoutes)) return [];
  const trip =
    detours?.trips.get(detours.kinds[from]!)?.get(detours.kinds[to]!) ??
    traffic.links[traffic.kinds[from] ?? -1]?.[traffic.kinds[to] ?? -1];
  return trip === undefined ? [] : trip;
}

/** What is down at one time, by index into the lists of the graph. */
export interface Failures {
  readonly nodes?: readonly number[];
  readonly domains?: readonly number[];
  /** Components that are down whatever their needs, such as external services. */
  readonly components?: readonly number[];
}

/** The nodes and components that these conditions name directly. */
export function leavesOf(conditions: readonly Condition[]): { nodes: number[]; components: number[] } {
  const [nodes, components] = [new Set<number>(), new Set<number>()];
  const visit = (condition: Condition): void => {
    if (condition.kind === 'node') nodes.add(condition.node);
    else if (condition.kind === 'component') components.add(condition.component);
    else condition.of.forEach(visit);
  };
  conditions.forEach(visit);
  return { nodes: [...nodes], components: [...components] };
}

/** The components on which these conditions depend directly, or through the group of a node. */
export function componentsIn(graph: ServiceGraph, conditions: readonly Condition[]): number[] {
  const found = new Set<number>();
  const groups: number[] = [];
  const visit = (condition: Condition): void => {
    if (condition.kind === 'component') found.add(condition.component);
    else if (condition.kind === 'atleast') condition.of.forEach(visit);
    else {
      const group = graph.nodes[condition.node]?.component ?? -1;
      if (group >= 0) groups.push(group);
    }
  };
  conditions.forEach(visit);
  for (const group of groups) found.add(group);
  return [...found];
}

const directNeeds = new WeakMemo<ServiceGraph, readonly (readonly number[])[]>();

/** For each component, the components that it needs directly. */
export function directNeedsOf(graph: ServiceGraph): readonly (readonly number[])[] {
  return directNeeds.get(graph, () => graph.components.map(({ needs }) => componentsIn(graph, needs)));
}

/**
 * A component and everything that it needs to stay up, directly or not, the nearest first.
 * @param followsUses whether to include the deployments that it needs only because another deployment `uses` them.
 */
export function neededBy(graph: ServiceGraph, component: number, followsUses = true): number[] {
  const direct = directNeedsOf(graph);
  const found = new Set([component]);
  for (const each of found) {
    for (const next of direct[each] ?? []) if (followsUses || !componentAt(graph, each).uses.includes(next)) found.add(next);
  }
  return [...found];
}

const neededDeployments = new WeakMemo<ServiceGraph, Map<number, readonly number[]> | null>();

/** The deployments among `neededBy`. */
export function deploymentsNeededBy(graph: ServiceGraph, component: number): readonly number[] {
  const known = neededDeployments.get(graph, () => (graph.components.some(({ kind }) => kind === 'deployment') ? new Map() : null));
  if (known === null) return [];
  return getOrInsert(known, component, () => neededBy(graph, component).filter((each) => componentAt(graph, each).kind === 'deployment'));
}

/** Whether a need of a deployment stands for one of the components that it `uses`, alone or with a quorum that can replace it. */
export function isUseOf(uses: readonly number[], need: Condition): boolean {
  if (need.kind !== 'atleast') return need.kind === 'component' && uses.includes(need.component);
  const [first, second] = need.of;
  return need.count === 1 && first?.kind === 'component' && second?.kind !== 'component' && uses.includes(first.component);
}

export function componentAt(graph: ServiceGraph, component: number): Component {
  return graph.components[component] as Component;
}

export function isMet(condition: Condition, isNodeUp: (node: number) => boolean, isUp: (component: number) => boolean): boolean {
  if (condition.kind === 'node') return isNodeUp(condition.node);
  if (condition.kind === 'component') return isUp(condition.component);
  let missing = condition.count;
  for (let at = 0; at < condition.of.length && missing > 0; at++) {
    if (isMet(condition.of[at] as Condition, isNodeUp, isUp)) missing -= condition.weights?.[at] ?? 1;
  }
  return missing <= 0;
}

/** The deployments that a component needs and whose leaders have needs of their own. */
export function withLeaderNeeds(graph: ServiceGraph, component: number): Component[] {
  return deploymentsNeededBy(graph, component)
    .map((each) => componentAt(graph, each))
    .filter(({ leaders }) => leaders);
}

export function hasWorkingSite(sites: Sites | undefined, failedDomains: readonly number[]): boolean {
  return sites?.some((site) => !site.some((domain) => failedDomains.includes(domain))) ?? true;
}

/** The conditions themselves and all of their parts. A shared part is listed once. */
export function allConditions(conditions: readonly Condition[]): Condition[] {
  const found = new Set<Condition>();
  const visit = (condition: Condition): void => {
    if (found.has(condition)) return;
    found.add(condition);
    if (condition.kind === 'atleast') condition.of.forEach(visit);
  };
  conditions.forEach(visit);
  return [...found];
}

const switchLists = new WeakMemo<ServiceGraph, readonly Threshold[]>();

/** The `failover(…)` items of all needs. */
export function switchesOf(graph: ServiceGraph): readonly Threshold[] {
  return switchLists.get(graph, () => {
    const found: Threshold[] = [];
    const visit = (condition: Condition): void => {
      if (condition.kind !== 'atleast') return;
      if (condition.failover) found.push(condition);
      condition.of.forEach(visit);
    };
    for (const each of graph.components) [...each.needs, ...leaderNeedsOf(each)].forEach(visit);
    return found;
  });
}

/** The parts of a `failover(…)` that may be active before a fault. */
export function activeParts({ of, failover }: Threshold): readonly Condition[] {
  return failover?.active === 'first' ? of.slice(0, 1) : of;
}

/** Whether the times that needs or external services declare can change how long a component is down. */
export function hasDeclaredFailovers(graph: ServiceGraph): boolean {
  return switchesOf(graph).length > 0 || graph.components.some((each) => each.failover !== undefined || hasGrace(each));
}

export function hasGrace({ kind, needs }: Component): boolean {
  const includesGrace = (need: Condition): boolean => need.kind === 'atleast' && (need.grace !== undefined || need.of.some(includesGrace));
  return kind === 'service' && needs.some(includesGrace);
}

/** What a deployment needs because some of its members may lead. */
export function leaderNeedsOf({ leaders = [] }: Component): Condition[] {
  return leaders.flatMap(({ needs }) => needs);
}

/** A graph in which some conditions of `needs` and `starts_after` lines are replaced. The function returns undefined for the others. */
export function withConditions(graph: ServiceGraph, replace: (condition: Condition) => Condition | undefined): ServiceGraph {
  const rewrite = (condition: Condition): Condition => rewritten(condition, replace);
  return {
    ...graph,
    components: graph.components.map((each) => ({ ...each, needs: each.needs.map(rewrite), startsAfter: each.startsAfter.map(rewrite) })),
  };
}

export function rewritten(condition: Condition, replace: (condition: Condition) => Condition | undefined): Condition {
  return (
    replace(condition) ??
    (condition.kind === 'atleast' ? { ...condition, of: condition.of.map((part) => rewritten(part, replace)) } : condition)
  );
}

/** A component and everything that it needs to stay up or to start, directly or not. */
export function awaitedBy(graph: ServiceGraph, component: number): number[] {
  return followLines(graph, component, ({ needs, startsAfter }) => [...needs, ...startsAfter]);
}

/** A component and everything that these lines of each lead to, the nearest first. */
export function followLines(graph: ServiceGraph, component: number, listLines: (of: Component) => readonly Condition[]): number[] {
  return [...findReachable([component], (each) => componentsIn(graph, listLines(componentAt(graph, each))))];
}

/** Whether a deployment uses one that needs it in turn, so that its failover may never end. */
export function mayDeadlock(graph: ServiceGraph, user: number): boolean {
  return componentAt(graph, user).uses.some((used) => neededBy(graph, used).includes(user));
}
