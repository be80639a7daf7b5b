import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { type Load, type Pool, pinParts } from '../../../base/traffic.ts';
import { type Condition, componentAt, componentsIn, type ServiceGraph, type Threshold } from '../graph.ts';
import { findUsers } from '../reach.ts';

export type PoolCondition = Threshold & { readonly pool: Pool };

export function isPool(condition: Condition): condition is PoolCondition {
  return condition.kind === 'atleast' && condition.pool !== undefined;
}

/** What the nodes of a pool get per second: together, and the busiest on top of its share. */
export interface Rates {
  readonly shared: number;
  readonly pinned: number;
}

/** @param working how many of its nodes lead parts. */
export function ratesOf(
  { pool, of: [, , table] }: PoolCondition,
  holds: (relief: Condition) => boolean,
  working: number = pool.nodes.length,
): Rates {
  const lacking = table?.kind === 'atleast' ? table.of.map((relief) => !holds(relief)) : [];
  const rateOf = ({ least, extra }: Load): number => extra.reduce((sum, each, at) => (lacking[at] ? sum + each : sum), least);
  return { shared: rateOf(pool.shared), pinned: rateOf(pinParts(pool, working)) };
}

/** The single nodes and components whose loss sends more calls to a pool, and how many. Undefined if anything else does. */
export function findShift({ pool, of: [, , table] }: PoolCondition, holds: (relief: Condition) => boolean): Shift | undefined {
  const reliefs = table?.kind === 'atleast' ? table.of : [];
  const lost = pool.shared.extra.flatMap((rate, at) =>
    rate > 0 && reliefs[at] && !holds(reliefs[at]) ? { rate, relief: reliefs[at] } : [],
  );
  if (lost.length === 0 || lost.some(({ relief }) => relief.kind === 'atleast')) return undefined;
  return { lost: lost.map(({ relief }) => relief), rate: lost.reduce((sum, { rate }) => sum + rate, 0) };
}

export interface Shift {
  readonly lost: readonly Condition[];
  readonly rate: number;
}

/** Of the busiest of these working nodes. It is 0 if they have no capacities. */
export function utilizationOf(graph: ServiceGraph, nodes: readonly number[], { shared, pinned }: Rates): number {
  let [total, smallest] = [0, Infinity];
  for (const node of nodes) {
    const capacity = graph.nodes[node]?.capacity ?? Infinity;
    total += capacity;
    smallest = Math.min(smallest, capacity);
  }
  return nodes.length === 0 ? 0 : shared / total + pinned / smallest;
}

/** The conditions of these lines without those that only tell what load other lines cause. */
function ownConditions(lines: readonly Condition[], found: Condition[] = []): Condition[] {
  for (const line of lines) {
    if (line.kind === 'atleast' && line.isGuard) continue;
    found.push(line);
    if (line.kind === 'atleast') ownConditions(line.pool ? line.of.slice(0, 1) : line.of, found);
  }
  return found;
}

interface PoolIndex {
  /** For each component, the pools and the components that its own lines name. */
  readonly pools: readonly (readonly PoolCondition[])[];
  readonly callees: readonly (readonly number[])[];
  /** The components whose requests can reach a pool, and one whose load is in doubt. */
  readonly users: ReadonlySet<number>;
  readonly doubting: ReadonlySet<number>;
  readonly behind: Map<number, readonly PoolCondition[]>;
}

const indices = new WeakMemo<ServiceGraph, PoolIndex>();

function indexPools(graph: ServiceGraph): PoolIndex {
  return indices.get(graph, () => {
    const conditions = graph.components.map(({ needs, prefers }) => ownConditions([...needs, ...prefers]));
    const pools = conditions.map((own) => own.filter(isPool));
    const leaves = conditions.map((own) => own.filter(({ kind }) => kind !== 'atleast'));
    const callees = leaves.map((own) => componentsIn(graph, own));
    const hasLimits = conditions.map((own) => own.some((need) => need.kind === 'atleast' && need.calls?.limits));
    const users = findUsers(callees, (component) => pools[component]?.length !== 0 || hasLimits[component] === true);
    const doubting = findUsers(callees, (component) => pools[component]?.some(({ pool }) => pool.doubt) === true);
    return { pools, callees, users, doubting, behind: new Map() };
  });
}

/** The pools that the lines of a component name. */
export function listOwnPools(graph: ServiceGraph, component: number): readonly PoolCondition[] {
  return indexPools(graph).pools[component] ?? [];
}

export function reachesPool(graph: ServiceGraph, component: number): boolean {
  return indexPools(graph).users.has(component);
}

const cycleUsers = new WeakMemo<PoolIndex, ReadonlySet<number>>();

/** Whether requests to a component can run into a cycle of `needs` and `prefers` lines. */
export function reachesCycle(graph: ServiceGraph, component: number): boolean {
  const users = cycleUsers.get(indexPools(graph), ({ callees }) => {
    const parts = [...strongComponents(callees.keys(), (each) => callees[each] ?? [])];
    const cyclic = new Set(parts.filter(({ length }) => length > 1).flat());
    return findUsers(callees, (each) => cyclic.has(each));
  });
  return users.has(component);
}

/** The pools that requests to a component can reach. */
export function poolsBehind(graph: ServiceGraph, component: number): readonly PoolCondition[] {
  const index = indexPools(graph);
  return getOrInsert(index.behind, component, () => collectPools(index, component, (next) => index.users.has(next)));
}

/** Those of `poolsBehind` whose load may be higher than it says. */
export function listDoubtedPools(graph: ServiceGraph, component: number): PoolCondition[] {
  const index = indexPools(graph);
  return collectPools(index, component, (next) => index.doubting.has(next)).filter(({ pool }) => pool.doubt);
}

function collectPools({ pools, callees }: PoolIndex, component: number, isFollowed: (component: number) => boolean): PoolCondition[] {
  const found: PoolCondition[] = [];
  const reached = new Set([component]);
  for (const each of reached) {
    found.push(...(pools[each] ?? []));
    for (const next of callees[each] ?? []) if (isFollowed(next)) reached.add(next);
  }
  return found;
}

const stated = new WeakMemo<ServiceGraph, readonly Pool[]>();

/** The pools of the `serving` needs with a rate. */
export function statedPools(graph: ServiceGraph): readonly Pool[] {
  return stated.get(graph, listStatedPools);
}

function listStatedPools(graph: ServiceGraph): Pool[] {
  const index = indexPools(graph);
  const seen = new Set<number>();
  const isNew = (component: number): boolean => seen.size < seen.add(component).size;
  const needs = [...graph.components.keys()].flatMap((component) => collectPools(index, component, isNew));
  return [...new Set(needs.map(({ pool }) => pool))].filter(({ rate }) => rate !== undefined);
}

/** Whether a line relies on nodes with a capacity without calling them, so that only a timeline shows what their overload does to it. */
export function hasBystanders(graph: ServiceGraph): boolean {
  const pools = graph.traffic?.sources.length ? indexPools(graph).pools.flat() : [];
  const loaded = new Set(pools.flatMap(({ pool }) => pool.nodes).filter((node) => graph.nodes[node]?.capacity !== undefined));
  const isExposed = (need: Condition, own: readonly number[]): boolean => {
    if (need.kind === 'node') return loaded.has(need.node) && !own.includes(need.node);
    if (need.kind === 'component') return componentAt(graph, need.component).members.some((node) => loaded.has(node));
    return !need.pool && !need.isGuard && need.of.some((part) => isExposed(part, own));
  };
  return loaded.size > 0 && graph.components.some(({ needs, members }) => needs.some((need) => isExposed(need, members)));
}

const layered = new WeakMemo<ServiceGraph, boolean>();

/** Whether rates and capacities alone don't tell the load, because workers wait, or calls have limits or costs of their own. */
export function isLayered(graph: ServiceGraph): boolean {
  if (!graph.traffic) return false;
  return layered.get(graph, ({ nodes }) => nodes.some(({ heldWorkers }) => heldWorkers) || hasCallLimits(graph));
}

/** Whether it may be layered for another reason than workers. */
export function hasCallLimits({ traffic, nodes, components }: ServiceGraph): boolean {
  if (traffic?.isWholeLayered || nodes.some(({ queue }) => queue)) return true;
  const isSpecial = (need: Condition): boolean =>
    need.kind === 'atleast' && (need.calls?.limits ?? need.pool?.work ?? need.pool?.choices) !== undefined;
  return components.some(({ needs, prefers }) => ownConditions([...needs, ...prefers]).some(isSpecial));
}

/** Above this, queues alone can take a service down. */
export const busyUtilization: number = 0.9;

const roundingError = 1e-9;

/** A stated rate may equal the capacity. */
export function isOverloaded(utilization: number): boolean {
  return utilization > 1 + roundingError;
}

/** Such a queue neither grows nor drains, so it is too long only now and then. */
export function isAtCapacity(utilization: number): boolean {
  return Math.abs(utilization - 1) <= roundingError;
}
