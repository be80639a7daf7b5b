// How many calls and requests were answered over the time of a run. Times are in ns.

import { getOrInsert } from '../../base/get-or-insert.ts';
import type { FaultPeriod, Period, Strip } from '../../execution/simulator/summary/summary.ts';
import { type RequestTable, requestOutcomes } from '../../execution/simulator/trace/annex.ts';

export { addOpenSteps, addSteps, countSteps, type Served, type ServedRow, type Step } from '../../findings/served-rows.ts';
export type { FaultPeriod, Period, Strip };

/** Both divide the run into bins of equal length. */
export type CallCounts = Pick<Strip, 'name' | 'answered' | 'failed'>;

const bins = 120;

/** For each service, in the way that a strip counts calls. */
export function countRequests(table: RequestTable | undefined, duration: number): CallCounts[] {
  if (!table) return [];
  const byService = new Map<string, { name: string; answered: number[]; failed: number[] }>();
  const zeros = (): number[] => new Array<number>(bins).fill(0);
  const bySource = table.sources.map(({ service: name }) =>
    getOrInsert(byService, name, () => ({ name, answered: zeros(), failed: zeros() })),
  );
  const binOf = (time = 0): number => Math.min(bins - 1, Math.floor((time / duration) * bins));
  for (let row = 0; row < table.source.length; row++) {
    const { answered, failed } = bySource[table.source[row] as number]!;
    if (requestOutcomes[table.outcome[row] as number] === 'answered') answered[binOf(table.end[row])]!++;
    else failed[binOf(table.start[row])]!++;
  }
  return [...byService.values()];
}

/** From the first bin with a failed call to the last, or null. */
export function findFailures({ failed }: CallCounts, duration: number): Period | null {
  const timeOf = (bin: number): number => Math.round((bin * duration) / failed.length);
  return failed.some(Boolean) ? { from: timeOf(failed.findIndex(Boolean)), to: timeOf(failed.findLastIndex(Boolean) + 1) } : null;
}

/** The sums of the bins that lie wholly in a period. */
export function sumCalls(all: readonly CallCounts[], { from, to }: Period, duration: number): Record<'answered' | 'failed', number> {
  const within = (counts: readonly number[]): number[] =>
    counts.slice(Math.max(0, Math.ceil(((from - 1) * counts.length) / duration)), Math.floor(((to + 1) * counts.length) / duration));
  const sum = (series: 'answered' | 'failed'): number => all.flatMap((each) => within(each[series])).reduce((a, b) => a + b, 0);
  return { answered: sum('answered'), failed: sum('failed') };
}
