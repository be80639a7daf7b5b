import { sameSpan } from '../../base/source.ts';
import { isAmong } from '../../language/model/callers.ts';
import { type Calls, covers, listGoals } from '../../language/model/service-goal.ts';
import type { System } from '../../language/model/system.ts';
import { type Caller, listCallers } from './callers.ts';
import { componentOf, deploymentAt } from './service-graph.ts';

/* Which callers a goal on an operation, a workload or some nodes is about. */

/** Each has only the chosen nodes. */
export function listChosenCallers(system: System, calls: Calls): Caller[] {
  return listCallers(system)
    .map((caller) => ({ ...caller, calls: caller.calls.filter(({ from }) => isChosen(system, calls, caller, from)) }))
    .filter((caller) => caller.calls.length > 0);
}

/** A caller without the nodes whose outages under this fault model such a goal for downtime judges. */
export function dropLimitedCalls(system: System, caller: Caller, model: string | undefined): Caller {
  if (caller.callee === null) return caller;
  const { goals = [] } = deploymentAt(system, caller.callee) ?? system.services[caller.callee] ?? {};
  const limited = listGoals({ goals }, 'downtime').flatMap((goal) => (covers(goal, model) && goal.calls) || []);
  if (limited.length === 0) return caller;
  return { ...caller, calls: caller.calls.filter(({ from }) => !limited.some((calls) => isChosen(system, calls, caller, from))) };
}

function isChosen(system: System, calls: Calls, { workload, callee, span }: Caller, from: number): boolean {
  if (workload === null || !isAmong({ caller: from, workload }, calls.callers)) return false;
  if ('service' in calls) return callee === calls.service;
  if (callee !== componentOf(system, { index: calls.deployment })) return false;
  const lines = system.workloads.find(({ name }) => name === workload)?.calls ?? [];
  return lines.some((line) => line.operation === calls.operation && sameSpan(line.span, span));
}
