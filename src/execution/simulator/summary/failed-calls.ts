import type { FailedCalls, RunResult } from '../result.ts';

/** Of all operations and services together. Undefined if no call has ended. */
export function countFailedCalls({ seed, metrics: { operations, requests = [] } }: RunResult): FailedCalls | undefined {
  const all = [...operations, ...requests];
  const calls = all.reduce((sum, each) => sum + each.calls, 0);
  return calls === 0 ? undefined : { seed, calls, failed: all.reduce((rest, { succeeded }) => rest - succeeded, calls) };
}

export function shareOfFailed(counted: Pick<FailedCalls, 'calls' | 'failed'> | undefined): number {
  return counted ? counted.failed / counted.calls : 0;
}

/** Of two equal shares, the first is kept. */
export function chooseWorse(first: FailedCalls | undefined, second: FailedCalls | undefined): FailedCalls | undefined {
  return !first || shareOfFailed(second) > shareOfFailed(first) ? second : first;
}
