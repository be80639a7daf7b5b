/* The outages that a record of calls shows. Times are in ns. */

import { lastWhere } from '../../../base/bisect.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Period } from '../summary/summary.ts';
import type { CallRecord, CallSource, RowFilter } from './call-record.ts';

export interface CallOutage extends Period {
  /** Set if only this source of calls is known to have been down. */
  readonly source?: CallSource;
  readonly isUnfinished: boolean;
}

interface Series {
  readonly from: number;
  to: number;
  readonly targets: Set<number>;
  /** Whether all its calls have waited for their service, whose own outage says it all. */
  isHeld: boolean;
}

/** The cold start lasts until the first good answer or the first fault. Without any good answer, there is none. */
export function findWarmTime(record: CallRecord, firstFault: number): number {
  let first = Infinity;
  for (let row = 0; row < record.length; row++) if (record.isGood(row)) first = Math.min(first, record.endOf(row));
  return first === Infinity ? 0 : Math.min(first, firstFault);
}

/**
 * A caller is down from the first to the last start of an unbroken series of failed calls that has tried each of its first targets. So
 * unlucky draws are no outage. The longest comes first.
 */
export function listCallerOutages(record: CallRecord, isExcused: RowFilter): CallOutage[] {
  const outages: CallOutage[] = [];
  const current = new Map<CallSource, Series>();
  const close = (source: CallSource, isUnfinished: boolean): void => {
    const series = current.get(source);
    if (!series) return;
    current.delete(source);
    const { from, to, targets, isHeld } = series;
    if (to > from && !isHeld && targets.size >= source.choices) outages.push({ source, from, to, isUnfinished });
  };
  for (let row = 0; row < record.length; row++) {
    const [source, start] = [record.sourceOf(row), record.startOf(row)];
    if (record.isGood(row) || isExcused(row)) close(source, false);
    else if (record.isFailed(row)) {
      const series = getOrInsert(current, source, () => ({ from: start, to: start, targets: new Set<number>(), isHeld: true }));
      series.isHeld &&= record.isHeld(row);
      series.to = start;
      series.targets.add(record.targetOf(row));
    }
  }
  for (const source of [...current.keys()]) close(source, true);
  return sortByLength(outages);
}

/** The retries of one call are such a series too, unless its caller got another answer meanwhile. Gives the longest of each caller. */
export function listStalls(record: CallRecord, isExcused: RowFilter): CallOutage[] {
  if (record.stalls.size === 0) return [];
  const answers = new Map<CallSource, Float64Array>();
  for (const [source, own] of record.splitBy((each) => each)) answers.set(source, own.collect(own.isGood, (row) => own.endOf(row)).sort());
  const longest = new Map<CallSource, CallOutage>();
  for (const [row, to] of record.stalls) {
    const [source, from] = [record.sourceOf(row), record.startOf(row)];
    const times = answers.get(source) as Float64Array;
    const next = times[lastWhere(0, times.length + 1, (count) => (times[count - 1] as number) <= from)];
    const known = longest.get(source);
    if (isExcused(row) || (next ?? Infinity) < to || (known && known.to - known.from >= to - from)) continue;
    longest.set(source, { source, from, to, isUnfinished: next === undefined });
  }
  return [...longest.values()];
}

/** The times between two good answers to anybody in which a call began that failed or was held. The longest comes first. */
export function listSilences(record: CallRecord): CallOutage[] {
  const end = record.run.to;
  const isAnswer = (row: number): boolean => record.isGood(row) && record.endOf(row) <= end;
  const answers = record.collect(isAnswer, (row) => record.endOf(row)).sort();
  const gaps = new Set<number>();
  for (let row = 0; row < record.length; row++) {
    if (!record.isFailed(row) && !record.isHeld(row)) continue;
    gaps.add(lastWhere(0, answers.length + 1, (count) => (answers[count - 1] as number) <= record.startOf(row)));
  }
  return sortByLength(
    [...gaps].map((next) => ({ from: answers[next - 1] ?? 0, to: answers[next] ?? end, isUnfinished: next === answers.length })),
  );
}

export function beginsIn(record: CallRecord, { from, to }: Period): RowFilter {
  return (row) => from <= record.startOf(row) && record.startOf(row) < to;
}

export function isDuring(record: CallRecord, row: number, { from, to, source }: Period & Pick<CallOutage, 'source'>): boolean {
  return record.startOf(row) <= to && record.endOf(row) > from && (source === undefined || source === record.sourceOf(row));
}

export function sortByLength(outages: CallOutage[]): CallOutage[] {
  return outages.sort((a, b) => b.to - b.from - (a.to - a.from));
}
