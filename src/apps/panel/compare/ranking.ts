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
  /** Those of them that fail clearly more calls than another. Their figures leave out these calls, so they can't win. */
  readonly lossy: readonly Ranked[];
  /** The others with the best figure. */
  readonly winners: readonly Ranked[];
  /** Whether another could be better, for all that was checked. */
  readonly isOpen: boolean;
}

/** The difference between two shares of failed calls that decides before any figure. */
const decisiveShare: number = 0.05;

export function survives({ status }: { readonly status: CellStatus }): boolean {
  return status === 'fine' || status === 'degraded' || status === 'pauses';
}

export function rank({ protocols, measure }: ComparisonView, failure: ComparedFailure | undefined): Ranking {
  const sign = measure !== 'load' && measure?.best === 'lowest' ? -1 : 1;
  const scored = protocols.map((each, index): Ranked => {
    const score = each.figure ? sign * each.figure.value : -Number.MAX_VALUE;
    return { ...each, index, status: failure?.cells[index]?.status ?? 'fine', score };
  });
  const passes = (each: Ranked): boolean => survives(each) && each.result === 'holds';
  const least = Math.min(...scored.filter(passes).map(({ failedShare }) => failedShare));
  const isLossy = ({ failedShare }: Ranked): boolean => failedShare - least >= decisiveShare - 1e-9;
  const findTier = (each: Ranked): number => (survives(each) ? 0 : 3) + (each.result === 'holds' ? Number(isLossy(each)) : 2);
  const all = scored.sort((a, b) => findTier(a) - findTier(b) || b.score - a.score);
  const survivors = all.filter(survives);
  const passing = all.filter(passes);
  const serving = all.filter((each) => !isLossy(each));
  const winners = serving
    .filter(passes)
    .filter(({ figure, score }) => score === passing[0]!.score || figure?.text === passing[0]!.figure?.text);
  const rivals = serving.filter(
    (each) => each !== winners[0] && each.result !== 'breaks' && (survives(each) || each.status === 'not-checked'),
  );
  const best = winners[0]?.score ?? -Infinity;
  const isOpen = rivals.some(({ result, figure, score }) => result === 'not-checked' || figure?.isLeast || score > best);
  return { all, survivors, passing, lossy: passing.filter(isLossy), winners, isOpen };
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
