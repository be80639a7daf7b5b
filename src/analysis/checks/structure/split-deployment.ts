import type { Finding } from '../../../findings/finding.ts';
import { phraseFacts } from '../../../findings/words/facts.ts';
import { toSentence } from '../../../findings/words/grammar.ts';
import { addCarriers, asCarried, networkOf } from '../../../language/model/network/carriers.ts';
import { listRunning, networkFigures } from '../../../language/model/network-goal.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { sidesOf } from '../../../theory/graphs/connectivity.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import { explainCarriers } from '../../harms/carriers.ts';
import { networkNamesOf, talks } from '../network/routed-deployments.ts';
import { linkedNodes, listedNodes, protocolName } from './names.ts';

/** DS2102: members of a deployment can't reach each other, even without faults. */
export function splitDeployments(system: System): Finding[] {
  if (system.network.complete) return [];
  const findings: Finding[] = [];
  for (const deployment of listRunning(system)) {
    const sides = listSeparateMembers(system, deployment);
    if (sides.length < 2) continue;
    const bySize = sides.toSorted((a, b) => b.length - a.length || (a[0] as number) - (b[0] as number));
    const largest = bySize[0] as number[];
    const other = bySize[1] as number[];
    const hosts = explainCarriers(asCarried(system, deployment), { faults: noFaults, cut: [] }, sides, deployment.carriers);
    findings.push({
      code: 'DS2102',
      severity: 'error',
      span: deployment.nameSpan,
      message: `Members of \`${protocolName(system, deployment.index)}\` can't reach each other: no two-way path leads from ${listedNodes(system, other)} to ${listedNodes(system, largest)}${sides.length === 2 ? '' : ` (${sides.length} separate parts)`}.`,
      why:
        hosts.length > 0
          ? toSentence(phraseFacts(hosts))
          : 'Messages travel along links, so these members are cut off from each other even with no faults.',
      help: 'Add a `link` between them, or run the protocol on only one side.',
      witness: { kind: 'cut', nodes: [], sides: bySize.map((side) => nodeNames(system, side)) },
      numbers: { parts: sides.length, members: deployment.members.length },
    });
  }
  return findings;
}

/** The parts into which the members fall even if they relay for each other. DS2101 reports those that have no link. */
export function listSeparateMembers(system: System, deployment: Deployment): number[][] {
  const protocol = system.protocols[deployment.protocol]!;
  const linked = linkedNodes(system);
  const members = deployment.members.filter((node) => linked[node]);
  // A requirement that all members stay connected says by itself which hosts are in the way.
  const ignoresHosts = !talks(protocol) || networkFigures.some((name) => networkNamesOf(protocol).has(name));
  const network = addCarriers(networkOf(system, deployment), ignoresHosts ? system.nodes.keys() : members);
  return sidesOf(graphOf(network, system.nodes.length), members, []);
}
