import type { Calls } from '../clients/calls.ts';
import type { Split } from '../layers/split-log.ts';

/** Members that take longer than this share of a run to find each other are late. */
const startShare = 0.1;

/** The splits that can have done harm. Every run begins with one, which matters only if it lasts, or if a call comes too early. */
export function observeSplits({ kernel, records }: Calls): Split[] {
  const isCalled = ({ deployment, to }: Split): boolean =>
    records.some((call) => call.deployment === deployment && call.invokedAt < to && call.invokedAt >= kernel.measureFrom);
  const isLong = ({ to }: Split): boolean => to > Math.max(kernel.measureFrom, startShare * kernel.end);
  const matters = (split: Split): boolean => (split.from > 0 ? split.to > kernel.measureFrom : isLong(split) || isCalled(split));
  return kernel.splitLogs.flatMap((log) => log.listSplits()).filter(matters);
}
