import { limitsBandwidth } from '../../language/model/network/access.ts';
import type { System } from '../../language/model/system.ts';
import { sumTraffic } from '../../theory/paths/gauges.ts';
import { nodesKnownTo } from './cost/known-nodes.ts';
import { nearsCeiling, type SystemLoad } from './load.ts';
import type { LimitLoad } from './node-load.ts';

/**
 * A cheap test of whether an outage could saturate a node or link, assuming that it only redistributes work. It can't
 * if every node could do all the work of the deployments that use it, and the slowest link could carry all traffic.
 */
export function mayOverload(system: System, warm: SystemLoad): boolean {
  const load = warm.cold();
  if (maySaturate(load) || mayFillDetour(system, load) || nearsCeiling(system) || load.unknown.length > 0) return true;
  const { calls, nodes } = load;
  // A `queue` rejects calls well below saturation.
  if (nodes.some(({ node, rate }) => rate > 0 && system.groups[system.nodes[node]!.group]!.attributes.queue)) return true;
  const known = system.deployments.map((deployment) => nodesKnownTo(system, deployment));
  const limits = nodes.flatMap(({ node, limits: own }) => own.map((each) => ({ ...each, node })));
  return [...Map.groupBy(limits, ({ limit }) => limit.kind)].some(([kind, alike]) => {
    const total = (shareOf: (each: LimitLoad) => number): number =>
      alike.reduce((sum, each) => sum + (shareOf(each) * 1e9) / each.service.mean, 0);
    const others = total(({ background, uncounted }) => background + uncounted);
    const rates = calls.map(({ rate }, i) => (kind === 'capacity' ? rate : total(({ shares }) => shares[i] as number)));
    return !alike.every(({ node, service }) => {
      const reaching = rates.filter((_, i) => known[calls[i]?.call.deployment ?? -1]?.has(node) !== false);
      return reaching.reduce((sum, rate) => sum + rate, others) * service.mean < 1e9;
    });
  });
}

function maySaturate(load: SystemLoad): boolean {
  const lines = load.lines();
  const narrowest = lines.reduce((least, { bandwidth }) => Math.min(least, bandwidth), Number.POSITIVE_INFINITY);
  return lines.reduce((sum, line) => sum + line.utilisation * line.bandwidth, 0) >= narrowest;
}

/** Whether the slowest link is too slow for all traffic together. */
export function mayFillDetour(system: System, load: SystemLoad): boolean {
  if (system.network.complete || !limitsBandwidth(system)) return false;
  const total = sumTraffic(load.sent());
  return load.sent().capacity.some((bandwidth) => total >= bandwidth);
}
