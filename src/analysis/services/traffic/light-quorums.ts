import type { Pool } from '../../../base/traffic.ts';
import { pinParts } from '../../../base/traffic.ts';
import type { System } from '../../../language/model/system.ts';
import type { ServiceGraph } from '../graph.ts';
import { utilizationOf } from './pools.ts';

/** Below this, a queue is short whatever the arrivals. */
const lightUtilization = 0.25;

/** Whether a quorum stays lightly loaded even if every attempt goes to all its nodes, and they are as slow as they can be. */
export function isLightAnyway(system: System, graph: ServiceGraph, pool: Pool): boolean {
  // The needs of its nodes would get more calls too.
  if (pool.doubt !== 'quorum' || system.dependencies.length > 0) return false;
  const rate = [pool.shared, pinParts(pool, 1)]
    .flatMap(({ least, extra }) => [least, ...extra])
    .reduce((sum, each) => sum + Math.max(0, each), 0);
  const attempts = 1 + Math.max(0, ...(system.traffic ?? []).map(({ retries }) => retries));
  const factors = system.faultModels.flatMap(({ budgets }) => budgets.flatMap((budget) => ('factor' in budget ? budget.factor : [])));
  return utilizationOf(graph, pool.nodes, { shared: 0, pinned: rate * attempts * Math.max(1, ...factors) }) <= lightUtilization;
}
