import type { Assessment, Gap, Harm, Recovery } from '../assessment.ts';
import { isWorkLimit } from '../assessment.ts';
import { allOf, gapsOf, type Verdict, verdictOf } from '../verdict.ts';

/** Whether a service stays up under the faults as they are written. A sequence that takes more than that doesn't count. */
export function stopVerdict({ stop, gaps }: Assessment): Verdict<Harm, Gap> {
  const open = gaps.filter((gap) => gap.kind !== 'sequence' || isWorkLimit(gap));
  return verdictOf(stop === null ? [] : [stop], open);
}

/** Whether a service meets the `survives` line that names the faults. An `accept` line doesn't change that. */
export function recoveryVerdict({ problems, recovery }: Assessment): Verdict<unknown, Gap> {
  const { downtime, loss } = recovery as Recovery;
  return allOf<unknown, Gap>([verdictOf(problems, []), downtime, loss]);
}

/** Whether the `rpo` is missed or open, but only through losses that `accept` lines cover. */
export function isOnlyAcceptedLoss({ loss, missesData, gaps }: Recovery): boolean {
  const isAboutLoss = (gap: Gap): boolean => gap.kind === 'loss-amount' || (gap.kind === 'condition' && gap.figure === 'lag');
  return loss.kind !== 'holds' && !missesData && gapsOf(loss).every(isAboutLoss) && !gaps.some(isAboutLoss);
}
