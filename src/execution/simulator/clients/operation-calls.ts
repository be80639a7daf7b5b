/* Turns the calls of one operation into its record. Times are in ns. */

import { getOrInsert } from '../../../base/get-or-insert.ts';
import { type Callers, isAmong } from '../../../language/model/callers.ts';
import type { Period } from '../summary/summary.ts';
import { type CallOutcome, CallRecord, type CallSource } from './call-record.ts';

/** The values that `fails:` can name. */
export const errorReplies = { false: false, none: null } as const;

/** What the record keeps of a `Call`. */
interface RecordedCall {
  readonly caller: {
    readonly client: number;
    readonly choices?: number;
    readonly workload?: string;
    readonly call: { readonly timeout: number | null };
  };
  readonly state: 'open' | 'answered' | 'given up' | 'lost';
  readonly invokedAt: number;
  readonly answeredAt: number;
  readonly gaveUpAt: number;
  readonly firstTarget: number;
  readonly count: number;
  readonly isError: boolean;
  readonly attempts: number;
  readonly refusals: number;
}

export interface CallsWithRecord<Call> {
  readonly made: readonly Call[];
  /** Without those that a crashed client has forgotten. These are the rows of the record. */
  readonly awaited: readonly Call[];
  readonly record: CallRecord;
  /** The record of all callers, if these are only some. Otherwise `record`. */
  readonly whole: CallRecord;
}

/** @param judgeWaiting the outcome of a call that hasn't ended. */
export function recordCalls<Call extends RecordedCall>(
  run: Period,
  calls: readonly Call[],
  judgeWaiting: (call: Call) => CallOutcome,
): CallRecord {
  const record = new CallRecord(run, calls.length);
  const sources = new Map<RecordedCall['caller'], number>();
  for (const call of calls) {
    const source = getOrInsert(sources, call.caller, () => record.addSource(describeSource(call)));
    const row = record.add(source, call.invokedAt, judgeWaiting(call));
    record.describe(call.firstTarget, call.count);
    const stall = measureStall(call);
    if (stall > 0) record.stalls.set(row, call.invokedAt + stall);
    if (call.state === 'answered') record.close(row, 'good', call.answeredAt);
    if (call.state === 'given up')
      record.close(row, call.isError || call.refusals === call.attempts ? 'refused' : 'unanswered', call.gaveUpAt);
  }
  return record;
}

/** The time from the first to the last start of its attempts that timed out. 0 if they may only have been unlucky in their targets. */
function measureStall({ caller: { choices = Infinity, call }, state, attempts, refusals }: RecordedCall): number {
  const timeouts = attempts - refusals - Number(state !== 'given up');
  return timeouts >= choices ? (timeouts - 1) * (call.timeout ?? 0) : 0;
}

export function selectCalls<Call extends RecordedCall>(
  { made, awaited, whole }: CallsWithRecord<Call>,
  callers: Callers,
): CallsWithRecord<Call> {
  const isChosen = (call: Call): boolean => isAmong(describeSource(call), callers);
  return { made: made.filter(isChosen), awaited: awaited.filter(isChosen), record: whole.select(callers), whole };
}

function describeSource({ caller: { client, choices = Infinity, workload, call } }: RecordedCall): CallSource {
  return { caller: client, choices, workload, timeout: call.timeout };
}
