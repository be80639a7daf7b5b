import { foldNodeNames } from '../services/chain-facts.ts';
import type { Condition, ServiceGraph } from '../services/graph.ts';
import { componentAt, neededBy } from '../services/graph.ts';
import type { PoolCondition } from '../services/traffic/pools.ts';
import { isPool } from '../services/traffic/pools.ts';

/** The advice if overloaded nodes are one of several `serving(…)` alternatives. */
export function adviseSharing(graph: ServiceGraph, component: number, overloaded: readonly number[]): string | null {
  const choices = neededBy(graph, component).flatMap((each) => componentAt(graph, each).needs.flatMap(listChoices));
  const pools = choices.find((choice) => choice.some(({ pool }) => pool.nodes.some((node) => overloaded.includes(node))));
  if (pools === undefined) return null;
  const names = new Set(pools.flatMap(({ pool }) => foldNodeNames(graph, pool.nodes)));
  return `With \`or\`, one alternative gets all calls. To share them, write \`serving(${[...names].join(' + ')})\``;
}

/** The sets of pools of which one is enough. */
function listChoices(condition: Condition): PoolCondition[][] {
  if (condition.kind !== 'atleast' || condition.pool) return [];
  const pools = condition.of.flatMap(findPool);
  return condition.count === 1 && !condition.failover && pools.length > 1 ? [pools] : condition.of.flatMap(listChoices);
}

function findPool(condition: Condition): PoolCondition[] {
  if (isPool(condition)) return [condition];
  return condition.kind === 'atleast' && condition.count === 1 ? condition.of.flatMap(findPool) : [];
}
