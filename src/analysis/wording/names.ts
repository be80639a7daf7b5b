import { counted } from '../../base/units.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { joined } from '../../words/grammar.ts';
import { deploymentName } from './words.ts';

/** "`carts`": the name after `as`, or the protocol's. Deployments that share it also name their nodes. */
export function shortName(system: System, deployment: Deployment): string {
  if (deployment.goal) return `\`${deployment.goal.text}\``;
  const isShared = system.deployments.some((other) => other !== deployment && other.called === deployment.called);
  return isShared ? deploymentName(system, deployment) : `\`${deployment.called}\``;
}

/** The names of these nodes. A whole group has only its own name. */
export function groupAndNodeNames(system: System, nodes: readonly number[]): string[] {
  const byGroup = Map.groupBy(new Set(nodes), (node) => system.groups[system.nodes[node]?.group ?? -1]);
  return [...byGroup].flatMap(([group, own]) => (own.length === group?.size ? [group.name] : nodeNames(system, own)));
}

/** A sentence names this many parts before it counts the rest. */
const maxParts = 6;

/** "`etcd`, `pg[1]` and 12 nodes of `web`" */
export function groupsAndNodes(system: System, nodes: readonly number[]): string {
  const byGroup = Map.groupBy(new Set(nodes), (node) => system.groups[system.nodes[node]?.group ?? -1]);
  const parts = [...byGroup].flatMap(([group, own]) => {
    if (own.length === group?.size) return [`\`${group.name}\``];
    return own.length > 3 ? [`${counted(own.length, 'node')} of \`${group?.name}\``] : nodeNames(system, own).map((name) => `\`${name}\``);
  });
  return joined(parts.length > maxParts ? [...parts.slice(0, maxParts), `${parts.length - maxParts} more`] : parts);
}
