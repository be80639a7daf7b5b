import { formatCount, formatWholeShare } from '../../base/units.ts';

export const failedCallsLabel: string = 'calls that fail';

/** A cell of a table: `91 of 603 (15%)`. */
export function describeFailedCalls(counted: { readonly failed: number; readonly calls: number } | undefined): string {
  if (!counted) return '–';
  const { failed, calls } = counted;
  return failed === 0 ? 'none' : `${formatCount(failed)} of ${formatCount(calls)} (${formatWholeShare(failed / calls)})`;
}
