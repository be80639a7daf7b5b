import { Cancelled, OutOfWork } from '../../base/work.ts';
import type { Finding } from '../../findings/finding.ts';
import { gapId } from '../../findings/gap-names.ts';
import { unknownByzantine } from './byzantine-safety.ts';
import { capacityFindings } from './capacity/index.ts';
import { chosenNodes } from './chosen-nodes.ts';
import { cutLinks } from './cut-links.ts';
import { federatedShapeFindings } from './federated/shape.ts';
import { impossibilityFindings } from './impossible/index.ts';
import { tooFewMembers } from './impossible/too-few-members.ts';
import { hasLeftOutCalls } from './left-out-calls.ts';
import { unknownLostDisks } from './lost-disks.ts';
import { networkChecks } from './network/index.ts';
import { probabilityFindings } from './probability/index.ts';
import { quorumShapeFindings } from './quorum-shape.ts';
import { shardCoverage } from './shards/coverage.ts';
import { structuralFindings } from './structure/index.ts';
import { misreadGroups } from './structure/misread-groups.ts';
import { nodesOfZones } from './structure/nodes-of-zones.ts';
import type { SystemCheck, SystemUnderCheck } from './system-check.ts';
import { systemLintChecks } from './system-lint/index.ts';
import { systemQuorums } from './system-quorums.ts';
import { temporaryStops } from './temporary-stops.ts';
import { timingErrors, timingFindings } from './timing/index.ts';
import { unmodelledFaults } from './unmodelled-faults.ts';

/** Checks of which faults a deployment survives. They have their own budget for trying out fixes. */
export const faultToleranceChecks: readonly SystemCheck[] = [
  probabilityFindings,
  unknownByzantine,
  tooFewMembers,
  temporaryStops,
  systemQuorums,
  chosenNodes,
  shardCoverage,
  cutLinks,
];

const untimedChecks: readonly SystemCheck[] = [
  ({ code, system, withFixes }) => structuralFindings(system, !hasLeftOutCalls(code, system), withFixes),
  // Keep one check per line, to avoid merge conflicts.
  nodesOfZones,
  misreadGroups,
  unmodelledFaults,
  capacityFindings,
  quorumShapeFindings,
  federatedShapeFindings,
  unknownLostDisks,
  impossibilityFindings,
  ...networkChecks,
  ...systemLintChecks,
];

export const otherChecks: readonly SystemCheck[] = [...untimedChecks, timingFindings];

/** They report the same errors as `otherChecks`. */
export const checksForErrors: readonly SystemCheck[] = [...untimedChecks, timingErrors];

/** Runs the checks and collects their findings. A check that exceeds its work limit is reported as not checked. */
export function systemFindings(checked: SystemUnderCheck, checks: readonly SystemCheck[]): Finding[] {
  const findings: Finding[] = [];
  for (const check of checks) {
    try {
      findings.push(...check(checked));
    } catch (error) {
      if (error instanceof Cancelled) break;
      if (!(error instanceof OutOfWork)) throw error;
      checked.notChecked(gapId('work-limit'), `a part of the analysis, which gave up: ${error.reason}`);
    }
  }
  return findings;
}
