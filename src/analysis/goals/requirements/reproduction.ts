import { listRunning } from '../../../language/model/network-goal.ts';
import { nodeNames, zoneNames } from '../../../language/model/text/node-names.ts';
import { type FaultSet, goneNodes } from '../../../theory/quorums/fault-sets.ts';
import type { Facts } from '../../facts/facts.ts';

/**
 * A note on how to simulate a partition. If crashes and outages alone stop it, the note has a whole scenario, which fails
 * because a call gets no answer.
 */
export function reproduction(partition: Facts, stopping: FaultSet | null): string {
  const { system, deployment } = partition;
  const option = `replicas: {${nodeNames(system, deployment.sharding?.replicas ?? []).join(', ')}}`;
  const isCrashOnly = stopping !== null && stopping.omitting.length + stopping.byzantine.length + stopping.slow.length === 0;
  const call = isCrashOnly ? unansweredCall(partition, stopping) : null;
  if (!isCrashOnly || call === null) return `To simulate this partition, give a scenario the option \`${option}\`.`;
  const crashes = [...zoneNames(system, stopping.outages), ...nodeNames(system, stopping.crashed)].map((name) => `at 1s crash(${name})`);
  return `To see it in a run, add \`scenario Affected (duration: 3min, workloads: none, ${option}) { ${[...crashes, call].join('  ')} }\`.`;
}

/** Calls of the protocol's write operation, or else of its first, after any failover, and the expectation that they succeed. */
function unansweredCall({ system, deployment }: Facts, faults: FaultSet): string | null {
  const { operations = [], stores } = system.protocols[deployment.protocol] ?? {};
  const operation = operations.find(({ name }) => [stores].flat().some((line) => line?.operation === name)) ?? operations[0];
  const gone = new Set(goneNodes(system, faults));
  if (operation === undefined || operation.fields.some(({ type }) => !['Int', 'String', 'Data'].includes(type.kind))) return null;
  const servers = deployment.roles.find(({ name }) => name === operation.role)?.nodes ?? deployment.members;
  const server = servers.find((node) => !gone.has(node));
  const client = server ?? system.nodes.find(({ index }) => !gone.has(index))?.index;
  if (client === undefined) return null;
  const [from, to] = nodeNames(system, [client, server ?? servers[0] ?? client]);
  const name = listRunning(system).length > 1 ? `${deployment.called}.${operation.name}` : operation.name;
  const values = operation.fields.map(() => 'unique').join(', ');
  const call = `call ${name}(${values}) from ${from} to ${to} with (timeout: 10s, retries: 3)`;
  // Some protocols only notice a failed copy during a write, so the first call can still succeed.
  return `at 1min ${call}  at 2min ${call}  expect success(${name}) == 100%`;
}
