import type { Calls } from '../clients/calls.ts';
import type { Split } from '../layers/split-log.ts';

export interface ObservedSplit extends Split {
  /** Members are without connections for a moment whenever they start, which explains little. */
  readonly isLong: boolean;
  /** Whether its deployment was called meanwhile. */
  readonly hasCalls: boolean;
}

/** Of the measured time. */
const longShare = 0.1;

export function observeSplits({ kernel, records }: Calls): ObservedSplit[] {
  const { measureFrom, end, splitLogs } = kernel;
  return splitLogs
    .flatMap((log) => log.listSplits())
    .map((split) => ({
      ...split,
      isLong: split.to - Math.max(split.from, measureFrom) >= longShare * (end - measureFrom),
      hasCalls: records.some(
        ({ deployment, invokedAt }) => deployment === split.deployment && invokedAt >= split.from && invokedAt < split.to,
      ),
    }));
}
