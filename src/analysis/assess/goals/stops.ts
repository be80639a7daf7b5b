import type { Assessment, Gap, Harm, Recovery } from '../assessment.ts';
import { isWorkLimit } from '../assessment.ts';
import { type Verdict, verdictOf } from '../verdict.ts';

/** Whether a service stays up under the faults as they are written. A sequence that takes more than that doesn't count. */
export function stopVerdict({ stop, gaps }: Assessment): Verdict<Harm, Gap> {
  const open = gaps.filter((gap) => gap.kind !== 'sequence' || isWorkLimit(gap));
  return verdictOf(stop === null ? [] : [stop], open);
}

/** Whether a service meets the `survives` line that names the faults. */
export function recoveryVerdict({ problems, recovery }: Assessment): Verdict<Harm, Gap> {
  return verdictOf(problems, (recovery as Recovery).gaps);
}
