import { counted } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { listCallers } from '../../needs/callers.ts';
import { nodesOfGroup } from '../../wording/words.ts';
import { linkedNodes, listedNodes } from './names.ts';

/** DS2101: members and clients that have no link at all. There is one finding per group. */
export function isolatedNodes(system: System): Finding[] {
  if (system.network.complete) return [];
  const linked = linkedNodes(system);
  const busy = new Uint8Array(system.nodes.length);
  for (const deployment of listRunning(system)) {
    // The only member of a deployment needs no link.
    if (deployment.members.length > 1) for (const node of deployment.members) busy[node] = 1;
  }
  for (const workload of system.workloads) for (const node of workload.clients) busy[node] = 1;
  const ofServices = listCallers(system).filter(({ workload, line }) => workload !== null && !line);
  for (const { calls } of ofServices) for (const { from } of calls) busy[from] = 1;
  for (const { calls } of [...system.scenarios, ...system.explorations])
    for (const { clients } of calls) for (const node of clients) busy[node] = 1;
  const findings: Finding[] = [];
  for (const group of system.groups) {
    const alone = nodesOfGroup(group).filter((node) => busy[node] && !linked[node]);
    if (alone.length === 0) continue;
    findings.push({
      code: 'DS2101',
      severity: 'error',
      span: group.nameSpan,
      message:
        alone.length === group.size
          ? `No node of \`${group.name}\` has a link.`
          : `${counted(alone.length, 'node')} of \`${group.name}\` ${alone.length === 1 ? 'has' : 'have'} no link: ${listedNodes(system, alone)}.`,
      why: 'If a system declares any `link`, nodes without one can neither send nor receive.',
      help: `Add a \`link\` with \`${group.name}\`, or remove every \`link\`: then all nodes are linked.`,
      witness: { kind: 'nodes', nodes: nodeNames(system, alone) },
      numbers: { isolated: alone.length, size: group.size },
    });
  }
  return findings;
}
