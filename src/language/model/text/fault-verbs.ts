import type { BudgetKind } from '../budget.ts';
import type { FaultVerb } from '../builtins/faults.ts';

interface NamedBudget {
  readonly kind: BudgetKind | 'cut';
  readonly pause?: number;
  readonly skew?: number;
}

/** The verb of a budget. Timing faults have three. */
export function nameBudget({ kind, pause, skew }: NamedBudget): FaultVerb {
  if (kind !== 'timing') return kind;
  if (pause !== undefined) return 'pause';
  return skew === undefined ? 'slow' : 'skew';
}
