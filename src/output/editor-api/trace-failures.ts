// Totals the calls that have failed, by where they went.

import { groupBy } from '../../base/group-by.ts';
import type { FailedCalls } from '../../execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';

/** Only calls that have met the same partitions are totalled, under the times of the first. Empty for a run without one. */
export function totalFailures({ annex, kind, time }: Trace): FailedCalls[] {
  if (!annex?.failures || !annex.faults.some((fault) => fault.kind === 'sides')) return [];
  const changes = time.filter((_, row) => kind[row] === EventKind.partition || kind[row] === EventKind.heal);
  const findEpoch = (at: number): number => changes.findLastIndex((change) => change <= at);
  const alike = groupBy(annex.failures, ({ client, target, from, to }) => `${client} ${target} ${findEpoch(from)} ${findEpoch(to)}`);
  return Array.from(alike.values(), (same) => ({ ...(same[0] as FailedCalls), count: same.reduce((sum, { count }) => sum + count, 0) }));
}
