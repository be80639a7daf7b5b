import type { Work } from '../../base/work.ts';
import { roundDelay } from '../../language/model/expand/derived-timing.ts';
import { boundRouteDelays, type RouteDelays } from '../../theory/delays/route-delays.ts';
import type { Facts } from './facts.ts';

/**
 * Bounds on a derived Δ under this fault model alone, whereas that of the deployment covers all models. Null if Δ is written, or if
 * all nodes are linked directly. A partition can be on any of the members, so it has the bounds of its deployment.
 * @param work for a second look.
 */
export function findRouteDelays(facts: Facts, work?: Work): RouteDelays | null {
  const { system, deployment, model } = facts;
  if (!system.timing.isDerived || system.network.complete) return null;
  const { members } = (deployment.sharding && system.deployments[deployment.index]) || deployment;
  const { low, high } = boundRouteDelays({ topology: facts.carried, model, members }, work);
  return { low: roundDelay(low), high: roundDelay(high) };
}
