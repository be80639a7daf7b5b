/* A service's goals for latency and `success` in a run. `check` calculates them for the long run, while the service is up. Times are in ns. */

import { maxBriefStop } from '../../../analysis/rules/disruptions.ts';
import { counted, durationLiteral, formatTime } from '../../../base/units.ts';
import type { RequestMetric } from '../../../language/model/metric.ts';
import { type RowFilter, sumEnded } from '../clients/call-record.ts';
import { findWarmTime, isDuring } from '../clients/caller-outages.ts';
import type { Period } from '../summary/summary.ts';
import type { Estimate } from './metrics.ts';
import { judgesSingleCallers, listPayingMetrics, namesDowntime } from './payment.ts';
import { findFirstFault, listPaidOutages, measureLatency, type ServedCalls } from './served.ts';
import { createSparing } from './spared-callers.ts';

/** A run refutes such a goal only with this many calls, which are this many times as bad as it allows. */
const evidence = { calls: 10, factor: 2 };

/** A limit for an outage leaves room for other seeds. */
const outageMargin: number = 1.25;

/** @param findIdleTime when the queues of the service have worked off what they had at some time. */
export function measureLoadGoal(
  calls: ServedCalls,
  metric: RequestMetric,
  limit: number,
  findIdleTime: (time: number) => number,
): Estimate {
  const { record, kernel, applied } = calls;
  const warm = findWarmTime(record, findFirstFault(calls));
  // These goals are about load, so an overload excuses no call, unless another line judges it.
  const isExcused = namesDowntime(kernel, metric) || !calls.isOverloaded?.();
  const outages = (isExcused ? listPaidOutages(calls, warm) : [])
    .map((outage) => ({ ...outage, to: outage.isUnfinished ? Infinity : findIdleTime(outage.to) }))
    // An outage that never ends is left out only if another line judges it.
    .filter(({ to }) => to < Infinity || namesDowntime(kernel, metric));
  const isSpared = createSparing(kernel, applied, record, metric);
  const isCounted: RowFilter = (row) => record.isMeasured(row) && (record.isGood(row) || record.startOf(row) >= warm) && !isSpared(row);
  const leaveOut =
    (periods: readonly Period[]): RowFilter =>
    (row) =>
      isCounted(row) && !periods.some((period) => isDuring(record, row, period));
  const isJudged = leaveOut(outages);
  const found = measureAmong(calls, metric, isJudged);
  if (found.value === null) return { value: null, doubt: 'no call is left to judge' };
  const toHarm = (value: number): number => (metric.kind === 'latency' ? value : 1 - value);
  const [harm, allowed] = [toHarm(found.value), toHarm(limit)];
  // Generated runs limit the outages of each workload to a minute.
  const limitsCallers = listPayingMetrics(kernel, metric).some(({ kind }) => kind === 'downtime');
  const paid = outages.filter(({ source, from, to }) =>
    source ? judgesSingleCallers(kernel, metric) : namesDowntime(kernel, metric) || (limitsCallers && to - from <= maxBriefStop),
  );
  if (harm <= allowed && paid.length < outages.length) {
    const withOutages = measureAmong(calls, metric, leaveOut(paid)).value;
    const unpaid: Period[] = outages.filter((outage) => !paid.includes(outage));
    if (withOutages !== null && toHarm(withOutages) > allowed)
      return { value: null, doubt: phraseUnjudged(metric, unpaid, kernel.end), hidesOutage: true };
  }
  const isLate: RowFilter = (row) => metric.kind === 'latency' && record.endOf(row) - record.startOf(row) > evidence.factor * limit;
  const witnesses = sumEnded(record.count((row) => isJudged(row) && (record.isFailed(row) || isLate(row))));
  const mayBeChance = harm > allowed && (harm <= evidence.factor * allowed || witnesses < evidence.calls);
  if (mayBeChance) return { value: null, doubt: 'the run is too short to tell' };
  const hidden = sumEnded(record.count((row) => record.isMeasured(row) && record.isFailed(row) && !isJudged(row)));
  return hidden === 0 || found.cause ? found : { ...found, aside: `besides ${counted(hidden, 'failed call')} that it doesn't judge` };
}

function phraseUnjudged({ name }: RequestMetric, outages: readonly Period[], end: number): string {
  const lengthOf = ({ from, to }: Period): number => Math.min(to, end) - from;
  const longest: Period = outages.reduce((most, each) => (lengthOf(each) > lengthOf(most) ? each : most));
  const limit: string = durationLiteral(Math.ceil((outageMargin * lengthOf(longest)) / 1e9) * 1e9);
  const outage: string = `an outage of ${formatTime(lengthOf(longest))} from ${formatTime(longest.from)}`;
  return `the goal is met only without ${outage}; to allow that, add \`requires downtime(${name}) <= ${limit}\``;
}

function measureAmong(calls: ServedCalls, metric: RequestMetric, isJudged: RowFilter): Estimate {
  const counts = calls.record.count(isJudged);
  if (sumEnded(counts) === 0) return { value: null, doubt: null };
  if (metric.kind === 'latency') return measureLatency({ ...calls, isJudged }, metric);
  const total = sumEnded(counts);
  return { value: counts.good / total, doubt: null, judged: { failed: total - counts.good, total } };
}
