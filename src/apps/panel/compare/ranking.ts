// Which protocol is the best of those that survive a failure.

import { type CellStatus, cellStatuses } from '../../../analysis/views/overview/system-overview.ts';
import type { ComparedFailure, ComparedProtocol, ComparisonView } from '../../../output/editor-api/comparison-view.ts';

export interface Ranked extends ComparedProtocol {
  /** Its place in the `run` line. */
  readonly index: number;
  /** What the chosen failure does to it. */
  readonly status: CellStatus;
  /** Higher is better. */
  readonly score: number;
}

export interface Ranking {
  /** The best first. */
  readonly all: readonly Ranked[];
  readonly survivors: readonly Ranked[];
  /** The survivors that pass the scenario. */
  readonly passing: readonly Ranked[];
  /** Those of them with the best figure. */
  readonly winners: readonly Ranked[];
  /** Whether another could be better, for all that was checked. */
  readonly isOpen: boolean;
}

export function survives({ status }: { readonly status: CellStatus }): boolean {
  return status === 'fine' || status === 'degraded' || status === 'pauses';
}

export function rank({ protocols, measure }: ComparisonView, failure: ComparedFailure | undefined): Ranking {
  const sign = measure !== 'load' && measure?.best === 'lowest' ? -1 : 1;
  const scored = protocols.map((each, index): Ranked => {
    const score = each.figure ? sign * each.figure.value : -Number.MAX_VALUE;
    return { ...each, index, status: failure?.cells[index]?.status ?? 'fine', score };
  });
  const findTier = (each: Ranked): number => (survives(each) ? 0 : 2) + (each.result === 'holds' ? 0 : 1);
  const all = scored.sort((a, b) => findTier(a) - findTier(b) || b.score - a.score);
  const survivors = all.filter(survives);
  const passing = survivors.filter(({ result }) => result === 'holds');
  const winners = passing.filter(({ figure, score }) => score === passing[0]!.score || figure?.text === passing[0]!.figure?.text);
  const rivals = all.filter((each) => each !== winners[0] && each.result !== 'breaks' && (survives(each) || each.status === 'not-checked'));
  const best = winners[0]?.score ?? -Infinity;
  const isOpen = rivals.some(({ result, figure, score }) => result === 'not-checked' || figure?.isLeast || score > best);
  return { all, survivors, passing, winners, isOpen };
}

/** Those that help to choose come first, because a narrow panel shows only a few. */
export function sortFailures({ failures }: ComparisonView): ComparedFailure[] {
  const weigh = (failure: ComparedFailure): number => {
    const worst = Math.max(...failure.cells.map(({ status }) => cellStatuses.indexOf(status)));
    return worst + (isDecisive(failure) ? cellStatuses.length : 0);
  };
  return failures.toSorted((a, b) => weigh(b) - weigh(a));
}

/** Whether a fault model allows it, and only some protocols survive it. */
export function isDecisive({ isDeclared, cells }: ComparedFailure): boolean {
  return isDeclared && cells.some(survives) && !cells.every(survives);
}
