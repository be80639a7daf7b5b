import { counted } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { isDomain, isEmptyZone } from '../../../language/model/domains.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { System } from '../../../language/model/system.ts';
import { markUsedNodes } from '../../../language/model/used-nodes.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { nodesOfGroup } from '../../wording/words.ts';
import { listedNodes } from './names.ts';

/** DS2109: a zone without nodes. Only leaf zones are reported. */
export function unusedZones(system: System): Finding[] {
  const parents = new Set(system.zones.map((zone) => zone.parent));

  return system.zones
    .filter((zone) => isEmptyZone(system, zone) && !parents.has(zone.index))
    .map((zone) => ({
      code: 'DS2109',
      severity: 'hint',
      span: zone.span,
      message: `${isDomain(zone) ? 'Domain' : 'Zone'} \`${zone.name}\` has no nodes.`,
      why: `Nothing changes if an empty ${isDomain(zone) ? 'domain' : 'zone'} fails.`,
      help: isDomain(zone) ? 'List nodes in it, or remove it.' : `Place nodes in it (\`in [${zone.name}]\`), or remove it.`,
      tags: ['unnecessary'],
    }));
}

/**
 * DS2110: nodes that run no protocol, belong to no quorum, make no calls and relay nothing. A system that runs nothing
 * yet is skipped, because it is still being written.
 */
export function idleNodes(system: System): Finding[] {
  const working = listRunning(system).filter(
    (deployment) => deployment.members.length > 0 && deployment.roles.every((role) => role.nodes.length > 0),
  );
  // Also skip systems with a run on an empty set, which is the reason why the nodes meant for it are idle.
  if (working.length === 0 || working.length < listRunning(system).length) return [];
  const busy = markUsedNodes(system);
  const findings: Finding[] = [];
  for (const group of system.groups) {
    if (system.standbys?.some(({ copy }) => copy.kind === 'group' && copy.group === group.name)) continue;
    const idle = nodesOfGroup(group).filter((node) => !busy[node] && !isRelay(system, node));
    // Where only part of a group works, the rest may be spares that join later.
    if (idle.length === 0 || (idle.length < group.size && joins(system))) continue;
    findings.push({
      code: 'DS2110',
      severity: 'hint',
      span: group.nameSpan,
      message:
        idle.length === group.size
          ? `\`${group.name}\` is unused: it runs no protocol and sends no calls.`
          : `${counted(idle.length, 'node')} of \`${group.name}\` ${idle.length === 1 ? 'is' : 'are'} unused: ${idle.length === 1 ? 'it runs no protocol and sends' : 'they run no protocol and send'} no calls (${listedNodes(system, idle)}).`,
      why: "Unused nodes don't relay messages either.",
      help: 'Add them to a `run`, or remove them.',
      numbers: { idle: idle.length, size: group.size },
    });
  }
  return findings;
}

/** Whether a node lies between two others. Switches and routers are useful although they run nothing. */
function isRelay({ network, nodes }: System, node: number): boolean {
  if (network.complete) return false;
  const { out, in: into } = graphOf(network, nodes.length);
  return (out[node] ?? []).some((to) => into[node]?.some((from) => from !== to));
}

function joins(system: System): boolean {
  return system.scenarios.some((scenario) => scenario.actions.some(({ action }) => action.kind === 'join'));
}
