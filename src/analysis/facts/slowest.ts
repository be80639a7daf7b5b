import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { roundTo } from '../../base/units.ts';
import type { Work } from '../../base/work.ts';
import { asCarried } from '../../language/model/network/carriers.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { DelaySum } from '../../theory/probability/delay-sum.ts';
import { type Leg, legParts, pairGroups } from './pairs.ts';

/** The pair of members with the longest one-way or round-trip delay at a quantile. */
export interface Slowest {
  /** ns; Infinity where the two cannot reach each other. */
  readonly time: number;
  /** A bound on the error of `time`, in ns. */
  readonly error: number;
  readonly from: number;
  readonly to: number;
  /** The distribution of the delay, or null if there is no path. */
  readonly delay: DelaySum | null;
}

export type Journey = 'message' | 'round trip';

/** Of all pairs of members the one that is slowest at the quantile `1 - tail`; null for fewer than two members. */
export function slowest(system: System, deployment: Deployment, journey: Journey, tail: number, work: Work): Slowest | null {
  const { members } = deployment;
  return slowestBetween(asCarried(system, deployment), { froms: members, tos: members }, journey, tail, work);
}

export interface Between {
  readonly froms: readonly number[];
  readonly tos: readonly number[];
  /** A cap on each link's latency, in ns. Pass Δ to consider only the executions that the timing model admits. */
  readonly most?: number;
  /** Pairs whose upper bound is below this time (ns) are skipped, which avoids computing most quantiles. */
  readonly beyond?: number;
}

/** Most deployments of a system use the same few kinds of links. */
const journeys = new WeakMemo<System, Map<string, { readonly delay: DelaySum; readonly key: string; readonly bound: number }>>();

/** Of all pairs of a node of `froms` and another of `tos` the slowest one; null where there is no such pair. Throws OutOfWork. */
export function slowestBetween(
  system: System,
  { froms, tos, most, beyond = 0 }: Between,
  journey: Journey,
  tail: number,
  work: Work,
): Slowest | null {
  const candidates: { from: number; to: number; delay: DelaySum; bound: number }[] = [];
  const known = journeys.get(system, () => new Map());
  const seen = new Set<string>();
  // Legs with the same link classes and no service time have equal delays, so few distinct sums need to be built.
  const kinds = new Set<string>();
  const kindOf = (leg: Leg | null): string => `${leg?.classes}/${system.groups[leg?.receiver ?? -1]?.attributes.cpu ? leg?.receiver : ''}`;
  for (const { from, to, there, back } of pairGroups(system, froms, tos, work)) {
    const legs = journey === 'message' ? [there] : [there, back];
    if (legs.includes(null)) return { time: Number.POSITIVE_INFINITY, error: 0, from, to, delay: null };
    const kind = legs.map(kindOf).join();
    if (kinds.has(kind)) continue;
    kinds.add(kind);
    const { delay, key, bound } = getOrInsert(known, `${kind} ${most} ${tail}`, () => {
      const sum = new DelaySum((legs as Leg[]).flatMap((leg) => legParts(system, leg, most)));
      return { delay: sum, key: sum.key, bound: sum.upperBound(tail) };
    });
    if (seen.has(key)) continue;
    seen.add(key);
    work.spend(20);
    candidates.push({ from, to, delay, bound });
  }
  // Sort by upper bound, so that most candidates can be pruned without computing their quantile.
  candidates.sort((a, b) => b.bound - a.bound || a.from - b.from || a.to - b.to);
  let best: Slowest | null = null;
  for (const { from, to, delay, bound } of candidates) {
    if (bound < beyond || (best !== null && bound <= best.time)) break;
    const { value, error } = delay.quantile(tail, work);
    if (best === null || value > best.time) best = { time: value, error, from, to, delay };
  }
  return best;
}

/** 1 - quantile without floating-point noise, such as exactly 0.001 for 99.9%. */
export function tailOf(quantile: number): number {
  return roundTo(1 - quantile, 12);
}
