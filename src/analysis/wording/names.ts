import { foldNames } from '../../base/copy-names.ts';
import { counted, listed } from '../../base/units.ts';
import { joined } from '../../findings/words/grammar.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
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

/** Like `listed`, with one path such as `site.validator` for a name that all copies have. */
export function listFolded({ copies }: Pick<System, 'copies'>, names: readonly string[], most?: number): string {
  return listed(foldNames(copies, names), most);
}

/** A sentence names this many parts before it counts the rest. */
const maxParts = 6;

/** "`etcd`, `pg[1]` and 12 nodes of `web`" */
export function groupsAndNodes(system: System, nodes: readonly number[]): string {
  const byGroup = Map.groupBy(new Set(nodes), (node) => system.groups[system.nodes[node]?.group ?? -1]);
  const phrases = new Set<string>();
  const names = [...byGroup].flatMap(([group, own]) => {
    if (own.length === group?.size) return [group.name];
    if (own.length <= 3) return nodeNames(system, own);
    const phrase = `${counted(own.length, 'node')} of \`${group?.name}\``;
    phrases.add(phrase);
    return [phrase];
  });
  const parts = foldNames(system.copies, names).map((name) => (phrases.has(name) ? name : `\`${name}\``));
  return joined(parts.length > maxParts ? [...parts.slice(0, maxParts), `${parts.length - maxParts} more`] : parts);
}

/** The short names of some deployments, with one path such as `site.key` for those that all copies have. */
export function nameDeployments(system: System, deployments: readonly Deployment[]): string[] {
  const [ofCopies = [], others = []] = [true, false].map((isWanted) =>
    deployments.filter(({ span }) => (span.copy !== undefined) === isWanted),
  );
  const paths = foldNames(
    system.copies,
    ofCopies.map(({ called }) => called),
  );
  return [...others.map((deployment) => shortName(system, deployment)), ...paths.map((path) => `\`${path}\``)];
}
