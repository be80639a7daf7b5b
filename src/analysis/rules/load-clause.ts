import { OutOfWork, orOutOfWork } from '../../base/work.ts';
import { isRandom } from '../../language/model/budget.ts';
import type { Damage } from '../../theory/graphs/faults/fallible-graph.ts';
import { noDamage } from '../../theory/paths/failures.ts';
import { roundShare } from '../../theory/paths/gauges.ts';
import type { LostRoute } from '../../theory/paths/lost-routes.ts';
import type { Facts } from '../facts/facts.ts';
import type { BusyLine, BusyLines } from '../facts/link-utilization.ts';
import { findBusyLines, loadDoubtTexts, loadEffort, requireBandwidths } from '../facts/link-utilization.ts';
import { searchLostRoute } from '../facts/load-searches.ts';
import { findLossDoubt } from '../facts/network-figures.ts';

export interface LoadLimit {
  readonly limit: number;
  /** Set for `<`. */
  readonly isStrict: boolean;
}

/** The answer to `link_utilization <= LIMIT`. Its own damage is that of the miss, or else of the busiest line. */
export interface LoadVerdict extends Damage, LoadLimit, Pick<BusyLines, 'doubt'> {
  /** Null if no line carries anything, or if the search has only shown that none exceeds the limit. */
  readonly busiest: BusyLine | null;
  readonly isOver: boolean;
  readonly lost: LostRoute | null;
}

export function exceedsLimit({ limit, isStrict }: LoadLimit, utilization: number): boolean {
  return isStrict ? roundShare(utilization) >= limit : roundShare(utilization) > limit;
}

/** Every utilization that misses the limit is above this. */
export function findFloor({ limit }: LoadLimit): number {
  return Math.max(0, limit * (1 - 1e-7));
}

/** Throws OutOfWork unless it finds a miss or rules one out. */
export function judgeLoad(facts: Facts, goal: LoadLimit): LoadVerdict {
  const { system, model, deployment } = facts;
  const isMissed = ({ lines }: BusyLines): boolean => lines.some(({ utilization }) => exceedsLimit(goal, utilization));
  const exact = findBusyLines(facts, { count: 1, floor: 0 });
  const found = exact.doubt === 'work' && !isMissed(exact) ? findBusyLines(facts, { count: 1, floor: findFloor(goal) }) : exact;
  const route = deployment.goal?.nodesText ? null : orOutOfWork(() => searchLostRoute(system, model, facts.work(loadEffort)));
  const lost = route instanceof OutOfWork ? null : route;
  const [busiest = null] = found.lines;
  const isOver = isMissed(found);
  const { faults, cut } = (isOver ? busiest : (lost ?? busiest)) ?? noDamage;
  const verdict: LoadVerdict = { ...goal, faults, cut, busiest, isOver, lost, doubt: found.doubt };
  if (isOver || lost) return confirmMiss(facts, goal) ?? verdict;
  if (found.doubt) throw new OutOfWork(loadDoubtTexts[found.doubt]);
  if (route instanceof OutOfWork) throw route;
  if (model?.budgets.some(({ kind }) => kind === 'partition')) throw new OutOfWork(loadDoubtTexts.partition);
  requireBandwidths(facts);
  const loss = findLossDoubt(facts);
  if (loss) throw new OutOfWork(loss);
  return verdict;
}

/** A miss that takes random faults may be rare enough, so it has to happen without them. Null if there are none. */
function confirmMiss(facts: Facts, goal: LoadLimit): LoadVerdict | null {
  const { model } = facts;
  if (!model || ![...model.budgets, ...(model.cuts ?? [])].some(isRandom)) return null;
  const budgets = model.budgets.filter((budget) => !isRandom(budget));
  const certain = judgeLoad(facts.under({ ...model, budgets, cuts: model.cuts?.filter((cut) => !isRandom(cut)) ?? [] }), goal);
  if (certain.isOver || certain.lost) return certain;
  throw new OutOfWork(loadDoubtTexts.random);
}
