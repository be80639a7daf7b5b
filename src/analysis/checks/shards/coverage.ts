import { counted, listed } from '../../../base/units.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { saysUptime } from '../../../theory/probability/uptimes.ts';
import { otherReplicas, placementRule } from '../../facts/shards/partitions.ts';
import { isExactForAssignment } from '../../rules/all-partitions.ts';
import { shortName } from '../../wording/names.ts';
import type { SystemCheck } from '../system-check.ts';

/** Says which partitions the verdicts, the availability and the runs of a sharded deployment are about. */
export const shardCoverage: SystemCheck = ({ system, assumed, assumedHere, notChecked }) => {
  for (const deployment of system.deployments) {
    const { sharding } = deployment;
    if (sharding === undefined) continue;
    const { assignment, copies, nodes, replicas } = sharding;
    const name = shortName(system, deployment);
    const { size } = placementRule(system, sharding);
    if (assignment === null && size < copies) {
      const lacking = size === nodes.length ? 'nodes' : 'nodes in different zones';
      assumedHere(
        `${name} has only ${counted(size, 'copy', 'copies')} of each partition, because it has too few ${lacking} for ${copies}`,
        deployment,
      );
    }
    if (otherReplicas(system, sharding) === null) continue;
    if (saysUptime(system, deployment.members)) {
      const where =
        assignment === null
          ? ' (a partition, or shard, may be on any nodes that the placement policy allows)'
          : isExactForAssignment(assignment)
            ? ''
            : ' (a partition, or shard, may be on any nodes that are spread like the assigned ones)';
      assumed(`${name} counts as down if any of its partitions is down${where}`, deployment);
    }
    const isDefault = system.explorations.length > 0 || system.scenarios.some((scenario) => scenario.replicas === undefined);
    if (isDefault) assumed(`runs of ${name} simulate only the shard that is stored on ${listed(nodeNames(system, replicas))}`, deployment);
    if (nodes.some((node) => system.groups[system.nodes[node]?.group ?? -1]?.attributes.compromise)) {
      notChecked(gapId('shard-compromise'), `the probability that any partition of ${name} is compromised`, deployment);
    }
  }
  return [];
};
