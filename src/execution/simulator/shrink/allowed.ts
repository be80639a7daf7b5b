import { withDefaultArguments } from '../../../language/model/builtins/fault-actions.ts';
import { excessOf } from '../../../language/model/fault-budget.ts';
import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { staysAway } from './simpler.ts';

/**
 * The number of faults by which a scenario exceeds its fault model. A member that leaves permanently counts as crashed,
 * which is not allowed without a fault model. A shrunk run must not exceed the model by more than the original run did.
 */
export function beyondModel(system: System, { faults, actions }: Scenario): number {
  const model = faults === null ? undefined : system.faultModels[faults];
  if (!model) return actions.filter(staysAway).length;
  return excessOf(system, model, actions.map(asCrash)).length + partitionsBeyond(model, actions);
}

function asCrash(timed: FaultAction): FaultAction {
  const { action } = timed;
  return staysAway(timed) && action.kind === 'leave'
    ? { ...timed, action: withDefaultArguments({ kind: 'crash', nodes: action.nodes }) }
    : timed;
}

/** A fault model allows one partition at a time, for at most its healing time. */
function partitionsBeyond({ budgets }: FaultModel, actions: readonly FaultAction[]): number {
  const budget = budgets.find(({ kind }) => kind === 'partition');
  if (budget?.kind !== 'partition') return 0;
  let beyond = 0;
  let until = 0;
  for (const { at, action } of actions) {
    if (action.kind === 'heal') until = at;
    if (action.kind !== 'partition' && action.kind !== 'cut' && action.kind !== 'isolate') continue;
    const length = action.for ?? Number.POSITIVE_INFINITY;
    if (at < until || length > (budget.for ?? Number.POSITIVE_INFINITY)) beyond += 1;
    until = Math.max(until, at + length);
  }
  return beyond;
}
