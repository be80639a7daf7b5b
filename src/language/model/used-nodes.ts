import { listRunning } from './network-goal.ts';
import { nodesOfQuorum } from './quorum-values.ts';
import { allNeeds } from './service.ts';
import type { System } from './system.ts';
import { isQuorum } from './value-operations.ts';

/** The nodes that run a protocol, belong to a quorum, are needed, or send or receive traffic. */
export function markUsedNodes(system: System): Uint8Array {
  const used = new Uint8Array(system.nodes.length);
  const mark = (nodes: Iterable<number> = []): void => {
    for (const node of nodes) used[node] = 1;
  };
  for (const { members, arguments: given } of listRunning(system)) {
    mark(members);
    // Nodes in the quorums that are passed to a run are future members.
    for (const { value } of given) if (isQuorum(value)) mark(nodesOfQuorum(value));
  }
  for (const quorum of system.quorums) mark(nodesOfQuorum(quorum.system));
  const needs = [...system.services, ...system.dependencies].flatMap((each) => [
    ...each.needs,
    ...each.startsAfter,
    ...('prefers' in each ? each.prefers : (each.leaderNeeds ?? [])),
  ]);
  for (const need of allNeeds([...needs, ...(system.backups ?? []).flatMap((backup) => backup.needs)])) {
    if (need.kind === 'nodes') mark(nodesOfQuorum(need.quorum));
  }
  mark(system.demands?.from);
  mark(system.demands?.to);
  const calls = [...system.scenarios, ...system.explorations].flatMap((each) => each.calls);
  for (const { clients } of [...system.workloads, ...(system.traffic ?? []), ...calls]) mark(clients);
  return used;
}
