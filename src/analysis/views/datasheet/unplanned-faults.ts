import type { Budget, System } from '../../../language/model/system.ts';

/** The common kinds of failure that no fault model of a system has, as a sentence without a full stop. Null if it has them all. */
export function unplannedFaults({ faultModels, zones }: System): string | null {
  // The summary already says that there is no fault model at all.
  if (faultModels.length === 0) return null;
  const budgets = faultModels.flatMap((model) => model.budgets);
  const kinds: readonly (readonly [string, (budget: Budget) => boolean])[] = [
    ['zone outages', ({ kind }) => kind === 'outage' || zones.length === 0],
    ['network partitions', ({ kind }) => kind === 'partition'],
    ['process pauses', (budget) => budget.kind === 'timing' && budget.pause !== undefined],
    ['restarts with a lost disk', (budget) => 'loses' in budget && budget.loses === 'all'],
  ];
  const missing = kinds.filter(([, isAllowedBy]) => !budgets.some(isAllowedBy)).map(([name]) => name);
  const last = missing.pop();
  return last === undefined ? null : `there are no ${missing.length > 0 ? `${missing.join(', ')} or ` : ''}${last}`;
}
