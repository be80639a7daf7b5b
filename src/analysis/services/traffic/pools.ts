import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import type { Load, Pool } from '../../../base/traffic.ts';
import { allConditions, type Component, type Condition, componentAt, componentsIn, type ServiceGraph, type Threshold } from '../graph.ts';

export type PoolCondition = Threshold & { readonly pool: Pool };

export function isPool(condition: Condition): condition is PoolCondition {
  return condition.kind === 'atleast' && condition.pool !== undefined;
}

/** What the nodes of a pool get per second: together, and the busiest on top of its share. */
export interface Rates {
  readonly shared: number;
  readonly pinned: number;
}

export function ratesOf({ pool, of: [, , table] }: PoolCondition, holds: (relief: Condition) => boolean): Rates {
  const lacking = table?.kind === 'atleast' ? table.of.map((relief) => !holds(relief)) : [];
  const rateOf = ({ least, extra }: Load): number => extra.reduce((sum, each, at) => (lacking[at] ? sum + each : sum), least);
  return { shared: rateOf(pool.shared), pinned: rateOf(pool.pinned) };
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
function ownConditions(lines: readonly Condition[]): Condition[] {
  return lines.flatMap((line) => {
    if (line.kind !== 'atleast') return [line];
    return line.isGuard ? [] : [line, ...ownConditions(line.pool ? line.of.slice(0, 1) : line.of)];
  });
}

/** The pools and components that the lines of one component name. */
interface Direct {
  readonly pools: readonly PoolCondition[];
  readonly components: readonly number[];
}

const direct = new WeakMemo<Component, Direct>();

function directOf(graph: ServiceGraph, lines: readonly Condition[]): Direct {
  const conditions = ownConditions(lines);
  const leaves = conditions.filter(({ kind }) => kind !== 'atleast');
  return { pools: conditions.filter(isPool), components: componentsIn(graph, leaves) };
}

const known = new WeakMemo<ServiceGraph, Map<number, readonly PoolCondition[]> | null>();

/** The pools that requests to a component can reach. */
export function poolsBehind(graph: ServiceGraph, component: number): readonly PoolCondition[] {
  const linesOf = (each: number): Condition[] => [...componentAt(graph, each).needs, ...componentAt(graph, each).prefers];
  const pools = known.get(graph, () => (graph.components.some((_, at) => allConditions(linesOf(at)).some(isPool)) ? new Map() : null));
  if (pools === null) return [];
  return getOrInsert(pools, component, () => {
    const found: PoolCondition[] = [];
    const reached = new Set([component]);
    for (const each of reached) {
      const own = direct.get(componentAt(graph, each), () => directOf(graph, linesOf(each)));
      found.push(...own.pools);
      for (const next of own.components) reached.add(next);
    }
    return found;
  });
}

/** The pools of the `serving` needs with a rate. */
export function statedPools(graph: ServiceGraph): Pool[] {
  const pools = [...graph.components.keys()].flatMap((component) => poolsBehind(graph, component).map(({ pool }) => pool));
  return [...new Set(pools)].filter(({ rate }) => rate !== undefined);
}
