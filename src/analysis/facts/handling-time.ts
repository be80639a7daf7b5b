import type { System } from '../../language/model/system.ts';
import { meanWait } from '../../theory/probability/queueing.ts';
import type { NodeLoad, SystemLoad } from './load.ts';
import { serviceTimes } from './service-times.ts';

/** The longest mean time that a message spends at one of these nodes, in its queue and in service, in ns. */
export function handlingTime(system: System, nodes: readonly number[], load: SystemLoad | null): number {
  const times = serviceTimes(system);
  if (load !== null) for (const each of load.nodes) times[each.node] = (times[each.node] as number) + randomWait(each, load);
  return nodes.reduce((most, node) => Math.max(most, times[node] ?? 0), 0);
}

/**
 * The mean time in ns that messages wait at a node because calls arrive at random (M/G/1). Closed loops and evenly spaced
 * calls are left out, since they needn't queue at all. It is 0 if the node is overloaded, or if its share is unknown.
 */
export function randomWait({ service, shares, open, isBalanced, isRated }: NodeLoad, { calls }: SystemLoad): number {
  if (open >= 1 || isBalanced || isRated) return 0;
  const busy = calls.reduce((sum, { call }, i) => sum + (call.rate !== null && call.arrival === 'poisson' ? (shares[i] as number) : 0), 0);
  const wait = meanWait((busy * 1e9) / service.mean, service);
  return Number.isFinite(wait) ? wait : 0;
}
