/* What failed calls do to `latency` and `downtime`, for operations and services alike. Times are in ns. */

import { groupBy } from '../../../base/group-by.ts';
import { formatCount } from '../../../base/units.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import { type CallRecord, type RowFilter, sumEnded } from '../clients/call-record.ts';
import { type CallOutage, findWarmTime, isDuring, listCallerOutages, listSilences } from '../clients/caller-outages.ts';
import type { Kernel } from '../kernel.ts';
import { faultPeriods } from '../summary/fault-periods.ts';
import type { Period } from '../summary/summary.ts';
import { type Estimate, unfinishedOutage } from './metrics.ts';
import { findCalculatedGoal, findPayment } from './payment.ts';
import { createSparing } from './spared-callers.ts';
import { statistic } from './statistic.ts';

/** The calls of one operation or service in a finished run. */
export interface ServedCalls {
  readonly kernel: Kernel;
  readonly applied: readonly FaultAction[];
  readonly record: CallRecord;
  /** The outages that `downtime` sees apart from the record. */
  readonly listOtherOutages?: () => readonly Period[];
  /** The calls that count. By default, all do. */
  readonly isJudged?: RowFilter;
}

/** A failed call is infinitely late, unless another line pays for it. An open one can only raise the figure, by its wait so far. */
export function measureLatency(calls: ServedCalls, metric: Metric & { readonly statistic: Statistic }): Estimate {
  const { record, kernel } = calls;
  const payment = findPayment(kernel, metric);
  const isMeasured: RowFilter = (row) => record.isMeasured(row) && (calls.isJudged?.(row) ?? true);
  const isGood: RowFilter = (row) => isMeasured(row) && record.isGood(row);
  const { good, open, ...failures } = record.count(isMeasured);
  if (payment === 'all' || open + failures.refused + failures.unanswered === 0)
    return { value: takeStatistic(record, metric.statistic, isGood), doubt: null };
  const warm = findWarmTime(record, findFirstFault(calls));
  const outages = payment === 'outages' ? listPaidOutages(calls, warm) : [];
  const isExcused: RowFilter = (row) => record.startOf(row) < warm || outages.some((outage) => isDuring(record, row, outage));
  const isJudged: RowFilter = (row) => isMeasured(row) && (record.isGood(row) || !isExcused(row));
  const counts = record.count(isJudged);
  const failed = sumEnded(counts) - good;
  const value = takeWorst(record, metric.statistic, isJudged);
  const cause = `(${formatCount(failed)} of ${formatCount(sumEnded(counts))} calls ${failed === 1 ? 'fails' : 'fail'})`;
  return { value, doubt: null, ...(failed > 0 && { cause }) };
}

function takeWorst(record: CallRecord, kind: Statistic, filter: RowFilter): number | null {
  const hasEnded: RowFilter = (row) => filter(row) && record.outcomeOf(row) !== 'open';
  if (kind === 'mean' && takeStatistic(record, 'p99', hasEnded) === Infinity) return Infinity;
  // A single failure would make any mean infinite.
  const counts: RowFilter = (row) => kind !== 'mean' || !record.isFailed(row);
  const ofEnded = takeStatistic(record, kind, (row) => hasEnded(row) && counts(row));
  return ofEnded === null ? null : Math.max(ofEnded, takeStatistic(record, kind, (row) => filter(row) && counts(row)) ?? 0);
}

function takeStatistic(record: CallRecord, kind: Statistic, filter: RowFilter): number | null {
  const waitOf = (row: number): number => (record.isFailed(row) ? Infinity : record.endOf(row) - record.startOf(row));
  const { latencies, weights } = record.sortLatencies(filter, waitOf);
  return statistic(latencies, kind, weights);
}

/** Each start or end of a fault allows one outage, and the longest come first. So `downtime` can't pay for a steady share of failures. */
export function listPaidOutages(
  { kernel, applied, record, listOtherOutages }: ServedCalls,
  warm: number,
): (Period & Partial<CallOutage>)[] {
  const periods = faultPeriods(kernel.system, applied, kernel.end);
  const moments = new Set(periods.flatMap(({ from, to }) => (to < kernel.end ? [from, to] : [from])));
  const takeLongest = <Item>(outages: readonly Item[]): Item[] => outages.slice(0, Math.max(1, moments.size));
  const ofCallers = groupBy(
    listCallerOutages(record, (row) => record.startOf(row) < warm),
    ({ source }) => source,
  );
  return [
    ...takeLongest(listSilences(record).filter(({ to }) => to > warm)),
    ...takeLongest(listOtherOutages?.() ?? []),
    ...[...ofCallers.values()].flatMap(takeLongest),
  ];
}

/** The longest outage of one caller. An `expect` line leaves that to `success` or `throughput`, if the scenario has one. */
function findCallerOutage(calls: ServedCalls, metric: Metric): CallOutage | undefined {
  const { record, kernel } = calls;
  const isCalculated = findCalculatedGoal(kernel.scenario, metric) !== undefined;
  if (!isCalculated && findPayment(kernel, metric) === 'all') return undefined;
  const since = Math.max(findWarmTime(record, findFirstFault(calls)), kernel.scenario.warm_up ?? 0);
  const isSpared = isCalculated ? createSparing(calls.kernel, calls.applied, record) : () => false;
  return listCallerOutages(record, (row) => record.startOf(row) < since || isSpared(row))[0];
}

/** `downtime` is the longer of the outage of all callers and that of one. */
export function addCallerOutage(calls: ServedCalls, metric: Metric, ofAll: Estimate): Estimate {
  const outage = findCallerOutage(calls, metric);
  if (!outage || ofAll.value === null || outage.to - outage.from <= ofAll.value) return ofAll;
  const { from, to, isUnfinished, source } = outage;
  const caller = calls.kernel.system.nodes[source?.caller ?? -1]?.name;
  return {
    value: to - from,
    doubt: isUnfinished ? unfinishedOutage : ofAll.doubt,
    isUnfinished: isUnfinished || ofAll.isUnfinished === true,
    outage: { from, to, isUnfinished, facts: [], ...(caller && { caller }) },
    ...(caller && { cause: `for ${caller}` }),
    ...(ofAll.outages && { outages: [{ from, to }, ...ofAll.outages] }),
  };
}

export function findFirstFault({ applied }: ServedCalls): number {
  return applied[0]?.at ?? Infinity;
}
