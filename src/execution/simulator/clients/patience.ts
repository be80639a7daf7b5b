import type { Period } from '../summary/summary.ts';
import type { CallRecord, CallSource, Rows } from './call-record.ts';
import { isDuring } from './caller-outages.ts';

/** The callers that give up first, and after how many ns. */
export interface Patience {
  readonly workloads: readonly string[];
  readonly timeout: number;
}

/** Of the calls that fail during these outages. Null unless those are most of all that fail. */
export function findPatience(record: CallRecord, outages: readonly Period[]): Patience | null {
  const failed: Rows = record.list((row) => record.isMeasured(row) && record.isFailed(row));
  const hit: Rows = failed.filter((row) => outages.some((outage) => isDuring(record, row, outage)));
  if (2 * hit.length <= failed.length) return null;
  const unanswered: Rows = hit.filter((row) => record.outcomeOf(row) === 'unanswered');
  const sources: CallSource[] = [...new Set(unanswered.map((row) => record.sourceOf(row)))];
  const timeout: number = sources.reduce((least, source) => Math.min(least, source.timeout ?? Infinity), Infinity);
  return { workloads: [...new Set(sources.flatMap((source) => (source.timeout === timeout && source.workload) || []))], timeout };
}
