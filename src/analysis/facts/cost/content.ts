import { shortName } from '../../../base/memo.ts';
import { connectedProtocols } from '../../../compiler/used.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { declaredScaling } from '../../../language/model/declared-scaling.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { takingPart } from '../../../language/model/uses.ts';
import { codeSummaryOf } from './code-summary.ts';
import { nodesKnownTo, workloadsOf } from './known-nodes.ts';
import type { Conditions } from './reference-run.ts';

/** The cache key of a deployment's flow. Rates are left out, since the flow of one call doesn't depend on them. */
export function flowContent(system: System, deployment: Deployment, conditions: Conditions): string {
  const { waits, seed, countsBytes } = conditions;
  const code = takingPart(system, deployment).map((part) => codeContent(system, part));
  const calls = workloadsOf(system, deployment).map(({ clients, calls: own }) => [
    clients,
    own.map((call) => [call.operation, call.arguments, call.targets, call.limit]),
  ]);
  const queues = waits === null ? '' : `${waits.nodes}|${[...waits.lines]}`;
  const { pool, weights, choices, batch } = declaredScaling(system, deployment);
  return `${seed}|${pool}|${weights}|${choices}|${code}|${JSON.stringify(calls)}|${surroundingsContent(system, deployment, conditions)}|${queues}|${countsBytes && batch}`;
}

/** With more nodes, listing their routes takes longer than most edits save. */
const maxListedNodes = 24;

/** What a run reads of nodes and links. If it is known which nodes its messages can reach, no others count. */
function surroundingsContent(system: System, deployment: Deployment, { down, service, workers, capacities, ways }: Conditions): string {
  const known = nodesKnownTo(system, deployment);
  if (known === null || known.size > maxListedNodes) return `${down}|${service}|${workers}|${capacities}|${ways.content}`;
  // It makes the calls that no workload has.
  const outside = system.nodes.find(({ index }) => !down.includes(index) && !deployment.members.includes(index));
  const { pool } = declaredScaling(system, deployment);
  const nodes = [...new Set([...known, ...(pool ?? []), ...(outside ? [outside.index] : [])])];
  const describeNode = (node: number): unknown => [node, down.includes(node), service[node], workers[node], capacities[node]];
  return shortName(`${nodes.map(describeNode)}|${ways.describeAmong(nodes, ways.layerOf(deployment.index))}`);
}

/** The cache key of a deployment's compiled code: its protocols, the nodes of the system, and the values that the code reads. */
export function codeContent(system: System, deployment: Deployment): string {
  const { groups, nodes, zones, constants } = system;
  const protocol = system.protocols[deployment.protocol] as ProtocolCode;
  const readings = [protocol, ...connectedProtocols(system, protocol)].map(codeSummaryOf);
  // Other protocols may read any argument or quorum system of a protocol that they use.
  const isRead = ({ name }: { readonly name: string }): boolean => readings.length > 1 || codeSummaryOf(protocol).values.has(name);
  const content = JSON.stringify([
    readings.map((reading) => reading.content()),
    groups.map(({ first, size, attributes }) => [nodes[first]?.name, size, attributes.signatures]),
    nodes.map(({ weight, zone }) => [weight, zone]),
    zones.map(({ parent }) => parent),
    constants.filter(({ name }) => readings.some((reading) => reading.constants.has(name))).map(({ name, value }) => [name, value]),
    takingPart(system, deployment).map((each) => [
      [each.index, each.protocol, each.uses, each.members],
      each.roles.map((role) => [role.name, role.nodes]),
      each.arguments.filter(isRead).map(({ name, value }) => [name, value]),
      each.quorums.filter(isRead).map((quorum) => [quorum.name, quorum.system]),
    ]),
  ]);
  return shortName(content);
}
