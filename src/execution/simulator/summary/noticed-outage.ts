// Decides whether the longest wait of an operation's clients is an outage. More faults must never hide one, so the calls that a fault
// has harmed don't set the standard for the others.

import { lastWhere } from '../../../base/bisect.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import type { TimedCall } from '../verdicts/downtime.ts';
import { statistic } from '../verdicts/statistic.ts';
import { outageFactor } from '../waits.ts';
import type { Period } from './summary.ts';

/** A wait is an outage if it lasts this long, in ns, and `outageFactor` times as long as a usual call. */
const shortestOutage: number = 100e6;

/** @param calls in the order of invocation. */
export function isOutage(calls: readonly TimedCall[], wait: Period, faults: readonly Period[]): boolean {
  const length: number = wait.to - wait.from;
  if (length < shortestOutage) return false;
  const answered: TimedCall[] = calls.filter((call) => !isFailed(call));
  const undisturbed: TimedCall[][] = listUndisturbed(answered, wait, faults);
  const standards: TimedCall[][] = [answered, ...(undisturbed.length > 0 ? undisturbed : [startAfterFaults(answered, faults)])];
  const findUsual = (kind: Statistic): number => standards.reduce((least, each) => Math.min(least, measure(each, kind)), Infinity);
  return length >= outageFactor * findUsual('p50') && !isChance(calls, wait, findUsual('p99'));
}

/** For each time during which no fault began or ended, the calls that lie within it and outside the wait. */
function listUndisturbed(answered: readonly TimedCall[], wait: Period, faults: readonly Period[]): TimedCall[][] {
  const changes: Float64Array = Float64Array.from(faults.flatMap(({ from, to }) => [from, to])).sort();
  const countChanges = (time: number): number => lastWhere(0, changes.length, (count) => (changes[count - 1] as number) <= time);
  const isUndisturbed = ({ invokedAt, answeredAt }: TimedCall): boolean =>
    (answeredAt <= wait.from || invokedAt >= wait.to) && countChanges(invokedAt) === countChanges(answeredAt);
  return [...Map.groupBy(answered.filter(isUndisturbed), ({ invokedAt }) => countChanges(invokedAt)).values()];
}

/** The calls as if each had been made when the last fault before its answer ended. */
function startAfterFaults(answered: readonly TimedCall[], faults: readonly Period[]): TimedCall[] {
  return answered.map(({ invokedAt, answeredAt, gaveUpAt }) => ({
    invokedAt: faults.reduce((start, { to }) => (to <= answeredAt ? Math.max(start, to) : start), invokedAt),
    answeredAt,
    gaveUpAt,
  }));
}

function measure(answered: readonly TimedCall[], kind: Statistic): number {
  return statistic(Float64Array.from(answered, ({ invokedAt, answeredAt }) => answeredAt - invokedAt).sort(), kind) ?? 0;
}

/**
 * Whether a wait is explained by single calls that happened to fail in a row. While one of three servers is down, a third of the calls
 * may fail, and some of those follow each other although the other servers would have answered. The calls that were under
 * way as the wait began, for up to `usualLatency`, are its victims too.
 */
function isChance(calls: readonly TimedCall[], { from, to }: Period, usualLatency: number): boolean {
  const isWithin = ({ invokedAt }: TimedCall): boolean => invokedAt >= from && invokedAt < to;
  const waiting: TimedCall[] = calls.filter(isWithin);
  // A call that was answered only after most of the wait shows that the system did stall.
  if (waiting.some(({ invokedAt, answeredAt }) => answeredAt - invokedAt > (to - from) / 2)) return false;
  const inARow: number = waiting.filter(isFailed).length;
  const wasUnderWay = ({ invokedAt }: TimedCall): boolean => invokedAt >= from - usualLatency && invokedAt < from;
  const rest: TimedCall[] = calls.filter((call) => !wasUnderWay(call));
  const others: TimedCall[] = rest.slice(rest.findIndex(isFailed), rest.findLastIndex(isFailed) + 1).filter((call) => !isWithin(call));
  return inARow < 2 || others.length * estimateFailureRate(others) ** inARow > 0.01;
}

/** How often a call fails after an answered one. For independent failures that is their rate, and another outage counts only once. */
function estimateFailureRate(calls: readonly TimedCall[]): number {
  const afterAnswers: TimedCall[] = calls.filter((_, at) => at === 0 || !isFailed(calls[at - 1] as TimedCall));
  // One more answer is assumed, so that a single observation never makes failure certain.
  return afterAnswers.filter(isFailed).length / (afterAnswers.length + 1);
}

function isFailed({ answeredAt }: TimedCall): boolean {
  return answeredAt < 0;
}
