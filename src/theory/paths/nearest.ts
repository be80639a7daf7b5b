import { WeakMemo } from '../../base/memo.ts';
import { mean } from '../../language/model/distributions.ts';
import type { Network, System } from '../../language/model/system.ts';
import type { WorkloadCall } from '../../language/model/workload.ts';
import { Paths } from './paths.ts';

const knownPaths = new WeakMemo<Network, Paths>();

type Call = Pick<WorkloadCall, 'targets' | 'isNearest'>;

/** The nodes that one client sends the first attempt of a call to. */
export function listTargets(system: System, call: Call, client: number): readonly number[] {
  return call.isNearest && call.targets.includes(client) ? [client] : (listTiers(system, call, client)[0] ?? []);
}

/** The targets of successive attempts, after which they start again. Each retry of a `nearest` call goes to the next larger distance. */
function listTiers({ network, nodes }: System, { targets, isNearest }: Call, client: number): (readonly number[])[] {
  if (!isNearest) return [targets];
  const paths = knownPaths.get(network, () => new Paths(network, nodes.length));
  const measure = (target: number): number => {
    if (target === client) return -1;
    return paths.findRoute(client, target)?.reduce((sum, { linkClass }) => sum + mean(network.classes[linkClass]!.latency), 0) ?? Infinity;
  };
  const tiers = [...Map.groupBy(targets, measure)].sort(([a], [b]) => a - b);
  return tiers.flatMap(([delay, tier], at) => (delay < Infinity || at === 0 ? [tier] : []));
}

/** Like `listTiers`, but it spares a call without retries the routes to all other targets. */
export function listAttempts(system: System, call: Call & Pick<WorkloadCall, 'retries'>, client: number): (readonly number[])[] {
  return call.retries === 0 ? [listTargets(system, call, client)] : listTiers(system, call, client);
}

/** The nodes that get a client's calls while only some are up: those of its first attempt that reaches any. */
export function listReachedTargets(
  system: System,
  call: Call & Pick<WorkloadCall, 'retries'>,
  client: number,
  up: readonly number[],
): number[] {
  const isUp = (node: number): boolean => up.includes(node);
  const first = listTargets(system, call, client).filter(isUp);
  if (first.length > 0) return first;
  const attempts = listAttempts(system, call, client).slice(0, call.retries + 1);
  return attempts.find((tier) => tier.some(isUp))?.filter(isUp) ?? [];
}
