import type { Finding } from '../../../findings/finding.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import { widthOf } from '../states/budgets.ts';

/** The budgets of a state share one integer, of which the timers may take this many bits. */
const maxTimerBits = 16;

/** The rules of an exploration that can't be combined with its attributes. */
export function refusedRules({ rules, duration, liveness, timeouts }: Exploration): Pick<Finding, 'span' | 'message' | 'help'>[] {
  if (!rules) return [];
  const bits = rules.timeouts.reduce((sum, { count }) => sum + widthOf(count ?? 1), widthOf(timeouts ?? 0));
  const isTimed = duration !== null;
  const refusals = [
    [
      isTimed,
      rules.instant,
      "`instant` can't be combined with a `duration`",
      'Remove one of them. With a `duration`, the timing model determines when messages arrive.',
    ],
    [
      isTimed,
      rules.fairness,
      "`fairness` can't be combined with a `duration`",
      'Remove one of them. With a `duration`, the timing model determines when messages arrive.',
    ],
    [
      isTimed,
      rules.timeouts,
      "a timer can't have a budget in an exploration with a `duration`",
      'Remove one of them. With a `duration`, timers fire when they are due.',
    ],
    [!liveness, rules.fairness, '`fairness` has no effect without `liveness: true`', 'Add `liveness: true`, or remove this line.'],
    [
      liveness,
      rules.fairness.filter(({ name, level }) => level === 'none' && rules.instant.some((each) => each.name === name)),
      '`fairness none` has no effect on an `instant` message, which arrives in the step that sends it',
      'Remove one of them. To let an instant message be lost, add `loss` to the fault model.',
    ],
    [
      bits > maxTimerBits,
      rules.timeouts,
      'the budgets of these timers are too large',
      'Lower them, or write `unlimited` and a `constraint`.',
    ],
  ] as const;
  return refusals.flatMap(([applies, [first], message, help]) => (applies && first ? [{ span: first.span, message, help }] : []));
}
