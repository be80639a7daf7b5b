import { formatDuration } from '../../../base/units.ts';
import { limitOfCrashes, type StopBudget } from '../../../language/model/crash-lengths.ts';
import { supremum } from '../../../language/model/distributions.ts';
import { type ActiveFault, budgetCovers, measureCrash } from '../../../language/model/fault-budget.ts';
import { targetedNodes } from '../../../language/model/fault-targets.ts';
import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';

/** A crash or an outage that lasts longer than the `for` of every budget that allows it. */
export function longCrash(
  system: System,
  { actions }: Scenario,
  model: FaultModel,
  timed: FaultAction,
): { readonly reason: string; readonly change: string } | null {
  const { action, choices } = timed;
  if (action.kind !== 'crash' && action.kind !== 'outage' && action.kind !== 'churn') return null;
  if (!model.budgets.some((budget) => 'lasts' in budget)) return null;
  const measured = targetedNodes(action, system).flatMap((node) => {
    const budgets = model.budgets.filter((budget) => 'count' in budget).filter((budget) => takesDown(system, budget, node, timed));
    const length = action.kind === 'churn' ? supremum(action.down) : measureCrash(actions, timed, node);
    return budgets.length === 0 ? [] : [{ limit: limitOfCrashes(budgets), length }];
  });
  const tooLong = measured.filter(({ limit, length }) => length > limit);
  const [first] = tooLong;
  // A run may choose only the nodes that are allowed to be down for so long.
  if (!first || (choices && tooLong.length < measured.length)) return null;
  const allowed = `its ${action.kind === 'outage' ? 'outages' : 'crashes'} end within ${formatDuration(first.limit)}`;
  if (first.length < Infinity) {
    const length = formatDuration(first.length);
    return { reason: `${allowed}, and this one lasts ${length}`, change: `Set \`for: ${length}\` in \`${model.name}\`` };
  }
  if (action.kind === 'churn')
    return { reason: `${allowed}, and \`down\` has no upper bound`, change: 'Give `down` a bounded distribution' };
  return { reason: `${allowed}, and this one never ends`, change: `Add \`for: ${formatDuration(first.limit)}\` to this action` };
}

function takesDown(system: System, budget: StopBudget, node: number, { action }: FaultAction): boolean {
  if (budget.count === 0) return false;
  if (budget.kind !== 'outage') return budgetCovers(budget, { kind: 'crash', target: node }, system);
  const outage: ActiveFault | null = action.kind === 'outage' ? { kind: 'outage', target: action.zone } : null;
  if (outage && budgetCovers(budget, outage, system)) return true;
  return budget.coversCrashes === true && budget.zones.some((zone) => system.zones[zone]?.nodes.includes(node));
}
