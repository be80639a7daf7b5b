import { type FaultActionName, faultActionWords, type PlainAction } from './builtins/fault-actions.ts';
import type { BudgetKind, System } from './system.ts';

/** The two ends of the links that an action affects; null if it affects nodes, zones or the whole network. */
export function targetedLinks(action: PlainAction): { readonly from: readonly number[]; readonly to: readonly number[] } | null {
  if ('from' in action) return action;
  return 'to' in action && action.to ? { from: action.nodes, to: action.to } : null;
}

/** Whether named links, or `links(a, b)`, can stand for the two sets of an action. */
export function takesLinks(name: FaultActionName): boolean {
  return 'copy' in faultActionWords[name].arguments;
}

/** Which of the parallel links an action affects; null for all. */
export function targetedCopy(action: PlainAction): number | null {
  return 'copy' in action ? action.copy : null;
}

/** The nodes that an action affects directly. The endpoints of affected links don't count. */
export function targetedNodes(action: PlainAction, { zones }: System): readonly number[] {
  if ('zone' in action) return zones[action.zone]?.nodes ?? [];
  return 'nodes' in action && !targetedLinks(action) ? action.nodes : [];
}

/** The kind of fault budget that allows an action; null if it needs none. */
export function budgetOf(action: PlainAction): BudgetKind | null {
  if ((action.kind === 'churn' || action.kind === 'slow') && action.to) return action.kind === 'churn' ? 'partition' : null;
  return faultActionWords[action.kind].budget ?? null;
}
