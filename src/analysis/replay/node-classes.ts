import { ifDecided } from '../../base/work.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { System } from '../../language/model/system.ts';
import { callingNodes } from '../needs/needed-nodes.ts';
import { serviceGraphOf } from '../needs/service-graph.ts';

/** The nodes that only call. Their own faults break no promise. */
export function findPureClients(system: System): ReadonlySet<number> {
  const graph = ifDecided(() => serviceGraphOf(system));
  const members = new Set(listRunning(system).flatMap((deployment) => deployment.members));
  const needed = graph ? callingNodes(graph) : new Set<number>();
  const clients = [...system.workloads, ...(system.traffic ?? [])].flatMap((each) => each.clients);
  return new Set(clients.filter((node) => !members.has(node) && !needed.has(node)));
}

/**
 * For each node, a key that it shares with those that play the same part: group, roles, callers and place. Over listed links the place
 * is the zone, because the engine judges the routes.
 */
export function describeParts(system: System, watched: readonly (readonly number[])[] = []): string[] {
  const { nodes, network, workloads } = system;
  const keys = nodes.map(({ index, group, zone }) => `${group} ${network.complete ? network.kind[index] : zone}`);
  const sets = [
    ...listRunning(system).flatMap(({ members, roles }) => [members, ...roles.map((role) => role.nodes)]),
    ...workloads.flatMap(({ calls }) => calls.map(({ targets }) => targets)),
    ...watched,
  ];
  for (const [at, set] of sets.entries()) for (const node of set) keys[node] += ` ${at}`;
  return keys;
}

/** The first class of each group comes before the second class of any, so that a few runs already reach every group. */
export function listClasses(system: System, parts: readonly string[], nodes: readonly number[]): number[][] {
  const classes = [...Map.groupBy(nodes, (node) => parts[node]).values()];
  const ofGroups = [...Map.groupBy(classes, ([first]) => system.nodes[first!]!.group).values()];
  const ranked = ofGroups.flatMap((own) => own.map((members, rank) => ({ members, rank })));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ members }) => members);
}
