import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { mentioned, withDependencies } from '../../facts/mentions.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { uptimeAttributes } from './contradictions.ts';
import { exceededBudgets } from './exceeded-budgets.ts';
import { fewerNodes } from './fewer-nodes.ts';

/** DS35xx: inconsistencies and surprises in a system's availability figures. */
export function probabilityFindings(checked: SystemUnderCheck): Finding[] {
  reportUncountedFailovers(checked);
  return [...uptimeAttributes(checked), ...exceededBudgets(checked), ...fewerNodes(checked)];
}

/** An availability goal is judged by the nodes that are up, so it can hold here and still be missed in production. */
function reportUncountedFailovers({ system, notChecked }: SystemUnderCheck): void {
  for (const deployment of system.deployments) {
    const protocol = system.protocols[deployment.protocol];
    if (protocol !== undefined && mentioned(withDependencies(protocol, protocol.requirements), 'intrinsic').has('availability')) {
      notChecked(
        gapId('failover-downtime'),
        "the downtime during failovers, which isn't counted against the availability goal",
        deployment,
      );
    }
  }
}
