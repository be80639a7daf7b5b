// The pool of workers that a run fills, and what it does at some time.

import { findFact } from '../../../../findings/explanation/explanation.ts';
import type { PoolCaller, PoolNeed, WorkerPool } from '../../../../output/editor-api/scene.ts';
import type { Footage, Rank } from '../figure/footage.ts';

export interface Pool extends WorkerPool {
  readonly total: number;
  /** By bin: the workers that are taken, and those of them that wait for the slow need. */
  readonly taken: readonly number[];
  readonly stuck: readonly number[];
  /** The need for which most workers wait while all are taken. */
  readonly slow: string | undefined;
  /** Those of all callers together, the most awaited first. */
  readonly needs: readonly PoolNeed[];
}

/** From this share of its workers on, a pool is full. */
export const fullShare = 0.98;

export function rankWorkers(film: Footage): Rank {
  const pool = findPool(film);
  if (!pool) return null;
  return pool.slow !== undefined && isBlamed(film, pool) ? 'leads' : 'follows';
}

/** The one that the words blame, or that gets full, or that did before the last edit. */
export function findPool(film: Footage): Pool | undefined {
  const pools = film.run.scene.pools?.map(sumPool) ?? [];
  const before = film.previous && findPool(film.previous)?.name;
  const isTelling = ({ name, taken, total }: Pool): boolean => name === before || Math.max(...taken) >= fullShare * total;
  return pools.find((pool) => isBlamed(film, pool)) ?? pools.find(isTelling);
}

function isBlamed({ account, topology }: Footage, { nodes }: Pool): boolean {
  const blamed = findFact(account.explanation?.facts ?? [], 'held-workers')?.nodes ?? [];
  return nodes.some((node) => blamed.includes(topology.nodes[node]?.name ?? ''));
}

function sumPool(pool: WorkerPool): Pool {
  const taken = addSeries(pool.callers.flatMap(({ held }) => held));
  const most = Math.max(...taken);
  const sumPeak = (series: readonly number[]): number => sum(series.filter((_, bin) => (taken[bin] as number) >= fullShare * most));
  const byName = Map.groupBy(
    pool.callers.flatMap((caller) => caller.needs),
    ({ name }) => name,
  );
  const needs = Array.from(byName.values(), mergeNeeds).sort((a, b) => sumPeak(b.open) - sumPeak(a.open));
  const slow = needs.find(({ open }) => 2 * sumPeak(open) > sumPeak(taken));
  const callers = pool.callers.toSorted((a, b) => sumPeak(addSeries(b.held)) - sumPeak(addSeries(a.held)));
  return { ...pool, callers, needs, taken, total: pool.workers * pool.nodes.length, slow: slow?.name, stuck: slow?.open ?? [] };
}

/** The times are those of the caller that waits most. */
function mergeNeeds(same: readonly PoolNeed[]): PoolNeed {
  const main = same.reduce((most, need) => (sum(need.open) > sum(most.open) ? need : most));
  return { ...main, open: addSeries(same.map(({ open }) => open)) };
}

export function findSlowNeed({ slow }: Pool, { needs }: PoolCaller): PoolNeed | undefined {
  return needs.find(({ name }) => name === slow);
}

/** How long the latest calls take, in ns. */
export function findTime({ times }: PoolNeed, bin: number): number | null {
  return times.findLast((time, at) => at <= bin && time !== null) ?? null;
}

/** For each caller and node, whole workers. They add up to the rounded sum of each node, and what is rounded away carries on to the next. */
export function countHeld({ callers, nodes }: Pool, bin: number): number[][] {
  const shares = callers.map(({ held }) => ({ held, owed: 0, whole: nodes.map(() => 0) }));
  for (const at of nodes.keys()) {
    for (const share of shares) share.owed += share.held[at]?.[bin] ?? 0;
    for (let left = Math.round(sum(shares.map(({ held }) => held[at]?.[bin] ?? 0))); left > 0; left--) {
      const next = shares.reduce((most, share) => (share.owed > most.owed ? share : most));
      next.owed--;
      next.whole[at]!++;
    }
  }
  return shares.map(({ whole }) => whole);
}

function addSeries(all: readonly (readonly number[])[]): number[] {
  return all[0]?.map((_, bin) => sum(all.map((series) => series[bin] as number))) ?? [];
}

export function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
