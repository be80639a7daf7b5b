import type { Fact } from '../../findings/explanation/explanation.ts';
import { listLinksIn } from '../../language/model/cut-links.ts';
import { addCarriers } from '../../language/model/network/carriers.ts';
import type { Carriers } from '../../language/model/network/network.ts';
import type { NodeGroup, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Damage } from '../../theory/graphs/faults/fallible-graph.ts';
import { Paths } from '../../theory/paths/paths.ts';
import { separateSides } from '../../theory/paths/sides.ts';
import { goneNodes } from '../../theory/quorums/fault-sets.ts';

/** Why nodes are apart although links are left between them. `system` has the hosts of the deployment, if there is one. */
export function explainCarriers(
  system: System,
  { faults, cut }: Damage,
  sides: readonly (readonly number[])[],
  carriers?: Carriers,
): Fact[] {
  const { network, nodes, groups } = system;
  const [[from] = [], [to] = []] = network.hosts ? separateSides(sides) : [];
  if (from === undefined || to === undefined) return [];
  const groupOf = (node: number): NodeGroup => groups[nodes[node]!.group]!;
  const failed = { down: goneNodes(system, faults), cut: [...cut, ...listLinksIn(system, faults.outages)] };
  const route = new Paths(addCarriers(network, nodes.keys()), nodes.length, failed).findRoute(from, to) ?? [];
  const hosts = route.slice(1).flatMap((hop) => (network.hosts![hop.from] ? hop.from : []));
  const nat: Fact[] = groupOf(from).attributes.nat && groupOf(to).attributes.nat ? [{ kind: 'nat', span: groupOf(from).nameSpan }] : [];
  if (hosts.length === 0) return nat;
  const nameOf = (node: number): string => {
    const { name, first, size } = groupOf(node);
    return network.hosts!.subarray(first, first + size).every(Boolean) ? name : nodes[node]!.name;
  };
  const own = carriers?.nodes.length ? 'members' : 'none';
  const place = { span: groupOf(hosts[0]!).nameSpan, nodes: nodeNames(system, hosts) };
  return [
    ...nat,
    { kind: 'no-carrier', names: [...new Set(hosts.map(nameOf))], carriers: carriers?.hasRouters === false ? own : 'routers', ...place },
  ];
}
