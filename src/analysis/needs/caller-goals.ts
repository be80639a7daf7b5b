import { isAmong } from '../../language/model/callers.ts';
import { type Calls, covers, listGoals } from '../../language/model/service-goal.ts';
import type { System } from '../../language/model/system.ts';
import { type Caller, listCallers } from './callers.ts';
import { ownerAt } from './goal-owners.ts';
import { componentOf, deploymentAt } from './service-graph.ts';

/* Which callers a goal on an operation, a workload or some nodes is about. */

/** Each has only the chosen nodes. */
export function listChosenCallers(system: System, calls: Calls): Caller[] {
  return listCallers(system)
    .map((caller) => ({ ...caller, calls: caller.calls.filter(({ from }) => isChosen(system, calls, caller, from)) }))
    .filter((caller) => caller.calls.length > 0);
}

/** False if it has direct links to every node of its callee, which therefore serves it whenever it is up. */
export function mayLoseCallee(system: System, { callee, calls }: Caller): boolean {
  const members = deploymentAt(system, callee ?? -1)?.members;
  if (!system.network.complete || system.faultModels.some(({ cuts }) => cuts) || !members) return true;
  return calls.some(({ targets }) => members.some((member) => !targets.includes(member)));
}

/** A caller without the nodes whose outages under this fault model such a goal for downtime judges. */
export function dropLimitedCalls(system: System, caller: Caller, model: string | undefined): Caller {
  if (caller.callee === null) return caller;
  const limited = listGoals(ownerAt(system, caller.callee), 'downtime').flatMap((goal) => (covers(goal, model) && goal.calls) || []);
  if (limited.length === 0) return caller;
  return { ...caller, calls: caller.calls.filter(({ from }) => !limited.some((calls) => isChosen(system, calls, caller, from))) };
}

function isChosen(system: System, calls: Calls, { workload, callee, line }: Caller, from: number): boolean {
  if (workload === null || !isAmong({ caller: from, workload }, calls.callers)) return false;
  if ('service' in calls) return callee === calls.service;
  return callee === componentOf(system, { index: calls.deployment }) && line?.operation === calls.operation;
}
