import { WeakMemo } from '../../base/memo.ts';
import { type Pool, pinParts } from '../../base/traffic.ts';
import { capacityOfNode } from './capacity.ts';
import { allNeeds } from './service.ts';
import type { System } from './system.ts';

const knownPools = new WeakMemo<System, readonly Pool[]>();

export function listPools(system: System): readonly Pool[] {
  return knownPools.get(system, ({ services, dependencies }) => {
    const lines = [...services.flatMap(({ needs, prefers }) => [...needs, ...prefers]), ...dependencies.flatMap(({ needs }) => needs)];
    return allNeeds(lines).flatMap((need) => (need.kind === 'atleast' && need.pool) || []);
  });
}

/** Requests per second. */
export interface ServiceRate {
  /** With warm caches and the first alternatives, on average over the working nodes. */
  readonly usual: number;
  /** After any fallback, and if the node is the leader or has the hottest key. */
  readonly most: number;
}

/** What the services ask of a working node. A stated rate is left out, because it may describe the calls of operations. */
export function findServiceRate(system: System, node: number, isUp: (node: number) => boolean): ServiceRate {
  const pools = listPools(system).filter(({ nodes }) => nodes.includes(node));
  const stated = pools.reduce((sum, { rate = 0 }) => sum + rate, 0);
  const rates = pools.flatMap((pool): ServiceRate | [] => {
    if (pool.rate !== undefined && pool.shared.least <= stated) return [];
    const working = pool.nodes.filter(isUp);
    const share = capacityOfNode(system, node) / working.reduce((sum, each) => sum + capacityOfNode(system, each), 0) || 0;
    const shared = share * Math.max(0, pool.shared.least - stated);
    const pinned = pinParts(pool, working.length);
    const extra = [...pool.shared.extra.map((rate) => share * rate), ...pinned.extra].reduce((sum, rate) => sum + rate, 0);
    return { usual: pool.isFallback ? 0 : shared + pinned.least / working.length, most: shared + pinned.least + extra };
  });
  if (rates.length === 0) return { usual: 0, most: 0 };
  // Each pool has the loads of all that overlap it, in full.
  return { usual: Math.min(...rates.map(({ usual }) => usual)), most: Math.max(...rates.map(({ most }) => most)) };
}
