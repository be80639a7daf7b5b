import type { Finding } from '../../../findings/finding.ts';
import type { System } from '../../../language/model/system.ts';
import type { WithFixes } from '../../scorecard/check-findings.ts';
import { beyondBudget } from './beyond-budget.ts';
import { emptyDeployments } from './empty-deployment.ts';
import { ineffectiveLosses } from './ineffective-losses.ts';
import { isolatedNodes } from './isolated-nodes.ts';
import { latencyBeyondDelay } from './latency-beyond-delay.ts';
import { misdirectedCalls } from './misdirected-call.ts';
import { nodesOmittedFromPartitions } from './omitted-from-partition.ts';
import { oversizedBudgets } from './oversized-budget.ts';
import { reroutedDisconnects } from './rerouted-disconnects.ts';
import { silencedClients } from './silenced-clients.ts';
import { splitDeployments } from './split-deployment.ts';
import { unheardCallers } from './unheard-callers.ts';
import { unservedRoles } from './unserved-roles.ts';
import { idleNodes, unusedZones } from './unused.ts';

const checks: readonly ((system: System, withFixes: WithFixes) => Finding[])[] = [
  isolatedNodes,
  splitDeployments,
  latencyBeyondDelay,
  oversizedBudgets,
  emptyDeployments,
  misdirectedCalls,
  unservedRoles,
  unheardCallers,
  beyondBudget,
  ineffectiveLosses,
  nodesOmittedFromPartitions,
  reroutedDisconnects,
  silencedClients,
  unusedZones,
];

/**
 * DS21xx: mistakes in the structure of an expanded system, which don't depend on any fault.
 * @param allCalls whether the system contains all calls in the file. If some were dropped, a client can look idle.
 */
export function structuralFindings(system: System, allCalls = true, withFixes: WithFixes = (_, write) => write([])): Finding[] {
  return [...checks.flatMap((check) => check(system, withFixes)), ...(allCalls ? idleNodes(system) : [])];
}
