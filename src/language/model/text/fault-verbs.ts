import type { BudgetKind } from '../budget.ts';
import type { faultVerbs } from '../builtins/faults.ts';

interface NamedBudget {
  readonly kind: BudgetKind | 'cut';
  readonly slowdown?: number;
  readonly pause?: number;
  readonly skew?: number;
}

/** What users write for a budget. `pause` and `skew` allow no slowdown, so a budget that allows one is `slow`. */
export function nameBudget({ kind, slowdown, pause, skew }: NamedBudget): keyof typeof faultVerbs {
  if (kind !== 'timing') return kind;
  if (slowdown !== 1) return 'slow';
  if (pause !== undefined) return 'pause';
  return skew === undefined ? 'slow' : 'skew';
}
