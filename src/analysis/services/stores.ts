import { countAtLeast, type ShareRule, scaleWeights, weighShare } from '../../base/exact-weights.ts';
import { WeakMemo } from '../../base/memo.ts';
import {
  allConditions,
  type Condition,
  type Copy,
  componentAt,
  componentsIn,
  leaderNeedsOf,
  type Restore,
  rewritten,
  type ServiceGraph,
  type StandbyCopy,
  type Threshold,
  withConditions,
} from './graph.ts';
import { always, atLeastUp, never } from './what-if-map.ts';

/* Which needs a standby or a backup can meet in place of its original. */

/** One way to replace a store for all of its users: promote the `standbys` in turn, starting from the `host` or from a restore of it. */
export interface Route {
  readonly host: number;
  readonly restore: Restore | null;
  readonly standbys: readonly StandbyCopy[];
  /** How long it takes, and the writes that it loses, in ns. */
  readonly time: number;
  readonly loss: number;
}

interface StoreIndex {
  readonly copies: ReadonlyMap<number, readonly Copy[]>;
  readonly originals: ReadonlyMap<number, number>;
  readonly nodes: ReadonlyMap<number, readonly number[]>;
}

const indices = new WeakMemo<ServiceGraph, StoreIndex>();

function indexOf(graph: ServiceGraph): StoreIndex {
  return indices.get(graph, ({ copies = [], nodes }) => ({
    copies: Map.groupBy(copies, ({ original }) => original),
    originals: new Map(copies.flatMap((copy) => (copy.kind === 'standby' ? [[copy.component, copy.original]] : []))),
    nodes: Map.groupBy(nodes.keys(), (node) => nodes[node]?.component ?? -1),
  }));
}

/** The component whose data a condition is about, or -1. */
export function storeOf(graph: ServiceGraph, condition: Condition): number {
  if (condition.kind === 'component') return componentAt(graph, condition.component).kind === 'service' ? -1 : condition.component;
  if (condition.kind === 'node') return graph.nodes[condition.node]?.component ?? -1;
  if (condition.grace !== undefined || condition.count === 0) return -1;
  if (movesWithDeployment(graph, condition)) return condition.deployment;
  const [first = -1, ...others] = condition.of.map((part) => (part.kind === 'node' ? storeOf(graph, part) : -1));
  return others.every((store) => store === first) ? first : -1;
}

/** The load on the members of a deployment follows that deployment to its copies, whatever becomes of their node groups. */
function movesWithDeployment(graph: ServiceGraph, need: Threshold): need is Threshold & { readonly deployment: number } {
  const { deployment } = need;
  return deployment !== undefined && (copiesOf(graph, deployment).length > 0 || primaryOf(graph, deployment) !== deployment);
}

/** The stores that serve the rate of a need. */
export function storesServing(graph: ServiceGraph, need: Threshold): number[] {
  return movesWithDeployment(graph, need) ? [need.deployment] : componentsIn(graph, [need]);
}

/** The nodes that serve the calls to a store. Of a deployment, those are the members that say what they can serve, if any do. */
export function servingNodesOf(graph: ServiceGraph, store: number): readonly number[] {
  const { kind, members, servers } = componentAt(graph, store);
  if (kind === 'group') return nodesOfGroup(graph, store);
  const nodes = servers?.nodes ?? members;
  const sized = nodes.filter((node) => graph.nodes[node]?.capacity !== undefined);
  return sized.length > 0 ? sized : nodes;
}

/** The largest parts of these conditions that are each about one store. */
export function storeNeeds(graph: ServiceGraph, conditions: readonly Condition[], seen: Set<Condition> = new Set()): Condition[] {
  return conditions.flatMap((condition) => {
    if (seen.has(condition)) return [];
    seen.add(condition);
    if (storeOf(graph, condition) >= 0) return condition;
    if (condition.kind !== 'atleast' || condition.count === 0) return [];
    // One copy must not stand in for several votes of a quorum.
    const isVote = condition.rate !== undefined || (condition.count > 1 && condition.count !== condition.of.length);
    return storeNeeds(
      graph,
      condition.of.filter(({ kind }) => !isVote || kind !== 'node'),
      seen,
    );
  });
}

export function copiesOf(graph: ServiceGraph, store: number): readonly Copy[] {
  return (graph.copies && indexOf(graph).copies.get(store)) ?? [];
}

/** Empty unless the component is a node group. */
export function nodesOfGroup(graph: ServiceGraph, group: number): readonly number[] {
  return indexOf(graph).nodes.get(group) ?? [];
}

export function standbysOf(graph: ServiceGraph, store: number): number[] {
  return copiesOf(graph, store).flatMap((copy) => (copy.kind === 'standby' ? copy.component : []));
}

/** The store at the start of a chain of standbys. */
export function primaryOf(graph: ServiceGraph, store: number): number {
  const original = graph.copies && indexOf(graph).originals.get(store);
  return original === undefined ? store : primaryOf(graph, original);
}

/** The rule of a need, applied afresh to another store. Without a need, any one node will do. */
export function needOn(graph: ServiceGraph, store: number, need?: Condition): Condition {
  const nodes = servingNodesOf(graph, store);
  const capacity = nodes.reduce((least, node) => Math.min(least, graph.nodes[node]?.capacity ?? Infinity), Infinity);
  const rate = need?.kind === 'atleast' ? need.rate : undefined;
  if (rate !== undefined && nodes.length > 0)
    return capacity === Infinity ? never : { ...(atLeastUp(Math.ceil(rate / capacity), nodes) as Threshold), rate };
  if (componentAt(graph, store).kind !== 'group') return { kind: 'component', component: store };
  if (need?.kind !== 'atleast') return atLeastUp(1, nodes);
  return typeof need.rule === 'object' ? requireShare(need.rule, nodes) : atLeastUp(countAmong(graph, need, nodes.length), nodes);
}

function requireShare({ share, weights }: ShareRule, nodes: readonly number[]): Condition {
  const scaled = weights && scaleWeights(nodes.map((node) => weights[node] ?? 1));
  if (!scaled) return atLeastUp(weights ? nodes.length : countAtLeast(share, nodes.length), nodes);
  return { ...(atLeastUp(Math.max(1, weighShare(share, scaled.weights)), nodes) as Threshold), weights: scaled.weights };
}

/** How many of `size` nodes a need asks for. */
function countAmong(graph: ServiceGraph, need: Threshold, size: number): number {
  const { count, of, rule, weights } = need;
  if (rule === 'all') return size;
  if (rule === 'majority') return Math.floor(size / 2) + 1;
  if (rule === 'atleast' || (count === 1 && !weights)) return count;
  const total = weights?.reduce((sum, weight) => sum + weight, 0) ?? of.length;
  const isFixedPart = count === total && of.length < nodesOfGroup(graph, storeOf(graph, need)).length;
  return isFixedPart ? Math.min(of.length, size) : Math.ceil((size * count) / total);
}

/** The routes of a store, those that lose the least first. */
export function routesOf(graph: ServiceGraph, store: number): Route[] {
  const routes = copiesOf(graph, store).flatMap((copy): Route[] => {
    const { time, loss } = copy;
    if (copy.kind !== 'standby') return [{ host: store, restore: copy, standbys: [], time, loss }];
    const direct: Route = { host: copy.component, restore: null, standbys: [], time: 0, loss: 0 };
    return [direct, ...routesOf(graph, copy.component)].map((route) => ({
      ...route,
      standbys: [...route.standbys, copy],
      time: route.time + time,
      loss: route.loss + loss,
    }));
  });
  return routes.sort((a, b) => a.loss - b.loss);
}

/** The copies of a route, in the order of their use. */
export function copiesAlong({ restore, standbys }: Route): Copy[] {
  return restore ? [restore, ...standbys] : [...standbys];
}

/** Everything that a component or its leader needs, that it prefers or starts after, and that its restores need. */
export function linesOf(graph: ServiceGraph, component: number): Condition[] {
  const own = componentAt(graph, component);
  const ofRestores = copiesOf(graph, component).flatMap((copy) => (copy.kind === 'standby' ? [] : copy.needs));
  return [...own.needs, ...leaderNeedsOf(own), ...own.prefers, ...own.startsAfter, ...ofRestores];
}

const targets = new WeakMemo<ServiceGraph, readonly (readonly number[])[]>();

/**
 * These components and all that they rely on in any way, including standbys.
 * @param followsUses whether to include the deployments that only a protocol `uses`.
 */
export function reliedOnBy(graph: ServiceGraph, roots: readonly number[], followsUses: boolean = true): Set<number> {
  const direct = targets.get(graph, () =>
    graph.components.map((_, component) => [...componentsIn(graph, linesOf(graph, component)), ...standbysOf(graph, component)]),
  );
  const found = new Set(roots);
  for (const each of found)
    for (const next of direct[each] ?? []) if (followsUses || !componentAt(graph, each).uses.includes(next)) found.add(next);
  return found;
}

/** As `reliedOnBy`, but without what they only prefer. */
export function findIndispensable(graph: ServiceGraph, roots: readonly number[]): Set<number> {
  return reliedOnBy(withoutPreferences(withoutGuards(graph)), roots);
}

function withoutPreferences(graph: ServiceGraph): ServiceGraph {
  if (graph.components.every(({ prefers }) => prefers.length === 0)) return graph;
  return { ...graph, components: graph.components.map((each) => ({ ...each, prefers: [] })) };
}

const unguarded = new WeakMemo<ServiceGraph, ServiceGraph>();

/** The graph without the conditions that only tell how much load other lines cause. */
export function withoutGuards(graph: ServiceGraph): ServiceGraph {
  return unguarded.get(graph, () => {
    const hasGuards = graph.components.some((_, at) => allConditions(linesOf(graph, at)).some((need) => 'isGuard' in need));
    if (!hasGuards) return graph;
    const dropGuard = (need: Condition): Condition | undefined => ('isGuard' in need ? always : undefined);
    const components = graph.components.map((each) => ({ ...each, prefers: each.prefers.map((need) => rewritten(need, dropGuard)) }));
    return withConditions({ ...graph, components }, dropGuard);
  });
}
