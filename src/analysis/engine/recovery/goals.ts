import { isLoss, type OutcomeName } from '../../../findings/outcomes.ts';
import type { RecoveryGoal } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import { acceptanceOf } from '../../rules/accept.ts';
import { componentAt, type ServiceGraph } from '../../services/graph.ts';
import { copiesOf } from '../../services/stores.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import type { LostData } from '../assessment.ts';
import type { Loss } from './losses.ts';

/* What `rto` and `rpo` allow, and how downtimes and losses are ordered. */

/** How long something is down, in ns, and whether automatic failovers aren't enough for it. */
export interface Downtime {
  readonly time: number;
  readonly stops: boolean;
}

export type Limits = Pick<RecoveryGoal, 'rto' | 'rpo'>;

export function missesTime({ time, stops }: Downtime, { rto }: Limits): boolean {
  return rto === null ? stops : time > rto;
}

/** A protocol that loses its latest writes may stay within an `rpo`, which is then a gap. */
export function missesData({ amount }: Loss, { rpo }: Limits): boolean {
  return typeof amount === 'number' ? amount > (rpo ?? 0) : !rpo || amount.outcomes.includes('data_loss');
}

/** Whether a loss misses a goal, and no line accepts it. */
export function exceeds(loss: LostData, goal: Limits): boolean {
  return !loss.isAccepted && missesData(loss, goal);
}

/** An `rpo` is about the stores that have copies, so an `accept` line only waives it for the others. Losing everything is `data_loss`. */
export function isLossAccepted(system: System, graph: ServiceGraph, { store, amount }: Loss, rpo: number | null, model: string): boolean {
  const accepts = (outcomes: readonly OutcomeName[]): boolean =>
    acceptanceOf(system.acceptances ?? [], componentAt(graph, store).name, outcomes, [model]).isAccepted;
  if (typeof amount !== 'number') return accepts(amount.outcomes.filter(isLoss));
  if (rpo !== null && copiesOf(graph, store).length > 0) return false;
  return accepts(['data_loss']) || (amount < Infinity && accepts(['lost_writes']));
}

/** An unknown amount ranks between all that are known and everything. */
export function sizeOfLoss({ amount }: Loss): number {
  return typeof amount === 'number' ? amount : openEnded;
}

export function rankOfLoss(loss: LostData | undefined): number[] {
  return loss === undefined ? [0, 0] : [Number(!loss.isAccepted), sizeOfLoss(loss)];
}

export function worstLossesFirst(losses: readonly LostData[]): LostData[] {
  return losses.toSorted((a, b) => compareRanks(rankOfLoss(b), rankOfLoss(a)));
}

/** Compares lists of numbers like words. */
export function compareRanks(first: readonly number[], second: readonly number[]): number {
  const at = first.findIndex((rank, index) => rank !== second[index]);
  return at < 0 ? 0 : Math.sign((first[at] as number) - (second[at] as number));
}

/** The first item with the highest rank. */
export function highest<Item>(items: readonly Item[], rankOf: (item: Item) => readonly number[]): Item | undefined {
  let best: { readonly item: Item; readonly rank: readonly number[] } | undefined;
  for (const item of items) {
    const rank = rankOf(item);
    if (best === undefined || compareRanks(rank, best.rank) > 0) best = { item, rank };
  }
  return best?.item;
}
