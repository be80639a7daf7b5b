import type { FaultModel } from '../../language/model/system.ts';

/** How long a partition of the fault model may last at most, in ns: 0 where there is none, null where one never heals. */
export function longestPartition({ model }: { readonly model: FaultModel | null }): number | null {
  let longest = 0;
  for (const budget of model?.budgets ?? []) {
    if (budget.kind !== 'partition') continue;
    if (budget.for === null) return null;
    longest = Math.max(longest, budget.for);
  }
  return longest;
}
