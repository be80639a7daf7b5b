import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { renumberedQuorum } from '../../../language/model/quorum-values.ts';
import type { Backup, Dependencies, Need, Service, Standby, Store } from '../../../language/model/service.ts';
import type { Sharding } from '../../../language/model/shards/sharding.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { TrafficSource } from '../../../language/model/traffic.ts';
import type { Type } from '../../../language/model/types.ts';
import type { ListValue, MapValue, QuorumSystem, Value } from '../../../language/model/values.ts';

/*
 * Copies of declarations with other numbers for all that they refer to. `units.ts` also finds the references of a declaration by
 * copying it, so a unit can't lack one. A new field that holds a node, service or deployment has to be copied here.
 */

export interface Numbering {
  node(index: number): number;
  service(index: number): number;
  deployment(index: number): number;
  group(name: string): string;
}

export function copyService(service: Service, to: Numbering): Service {
  const { index, needs, prefers, startsAfter } = service;
  return {
    ...service,
    index: to.service(index),
    needs: copyNeeds(needs, to),
    prefers: copyNeeds(prefers, to),
    startsAfter: copyNeeds(startsAfter, to),
  };
}

export function copyDependencies(block: Dependencies, to: Numbering): Dependencies {
  const { of, node, needs, startsAfter, leaderNeeds } = block;
  const lines = {
    needs: copyNeeds(needs, to),
    startsAfter: copyNeeds(startsAfter, to),
    ...(node !== undefined && { node: to.node(node) }),
  };
  return { ...block, ...lines, of: copyStore(of, to), ...(leaderNeeds && { leaderNeeds: copyNeeds(leaderNeeds, to) }) };
}

export function copyBackup(backup: Backup, to: Numbering): Backup {
  return { ...backup, original: copyStore(backup.original, to), needs: copyNeeds(backup.needs, to) };
}

export function copyStandby(standby: Standby, to: Numbering): Standby {
  return { ...standby, original: copyStore(standby.original, to), copy: copyStore(standby.copy, to) };
}

export function copySource(source: TrafficSource, to: Numbering): TrafficSource {
  return { ...source, callee: copyStore(source.callee, to), clients: source.clients.map(to.node) };
}

export function copyStore<Kind extends Store>(store: Kind, to: Numbering): Kind {
  if (store.kind === 'group') return { ...store, group: to.group(store.group) };
  return store.kind === 'service'
    ? { ...store, service: to.service(store.service) }
    : { ...store, deployment: to.deployment(store.deployment) };
}

/** Its `protocol` and `uses` refer to lists that only `cut.ts` knows. */
export function copyDeployment({ protocols }: System, deployment: Deployment, to: Numbering): Deployment {
  const { index, members, roles, quorums, sharding, servers } = deployment;
  const { parameters } = protocols[deployment.protocol] as ProtocolCode;
  return {
    ...deployment,
    index: to.deployment(index),
    members: members.map(to.node),
    roles: roles.map((role) => ({ ...role, nodes: role.nodes.map(to.node) })),
    arguments: deployment.arguments.map((each, at) => ({ ...each, value: copyValue(each.value, parameters[at]!.type, to) })),
    quorums: quorums.map((each) => ({ ...each, system: each.system && renumberedQuorum(each.system, to.node) })),
    ...(servers && { servers: { ...servers, nodes: servers.nodes.map(to.node) } }),
    ...(sharding && { sharding: copySharding(sharding, to) }),
  };
}

/** Whether `copyDeployment` finds all nodes in an argument of this type. */
export function canCopy(type: Type): boolean {
  if (type.kind === 'Map') return canCopy(type.key) && canCopy(type.value);
  if (type.kind === 'Signed') return false;
  return 'of' in type ? canCopy(type.of) : type.kind !== 'Record' && type.kind !== 'Data';
}

function copyValue(value: Value, type: Type, to: Numbering): Value {
  if (value === null) return null;
  switch (type.kind) {
    case 'Node':
      return to.node(value as number);
    case 'Quorum':
      return renumberedQuorum(value as QuorumSystem, to.node);
    case 'Optional':
      return copyValue(value, type.of, to);
    case 'Set':
    case 'List':
      return { ...(value as ListValue), items: (value as ListValue).items.map((item) => copyValue(item, type.of, to)) };
    case 'Map':
      return {
        kind: 'map',
        entries: (value as MapValue).entries.map(([key, item]) => [copyValue(key, type.key, to), copyValue(item, type.value, to)]),
      };
    default:
      return value;
  }
}

function copySharding(sharding: Sharding, { node }: Numbering): Sharding {
  const { nodes, replicas, assignment } = sharding;
  return { ...sharding, nodes: nodes.map(node), replicas: replicas.map(node), assignment: assignment?.map((set) => set.map(node)) ?? null };
}

const copied = new WeakMemo<Numbering, Map<Need, Need>>();

/** The guards of loads share parts with other lines, and so do their copies. */
function copyNeeds(needs: readonly Need[], to: Numbering): Need[] {
  const known = copied.get(to, () => new Map());
  return needs.map((need) => getOrInsert(known, need, () => copyNeed(need, to)));
}

function copyNeed(need: Need, to: Numbering): Need {
  if (need.kind === 'service' || need.kind === 'deployment') return copyStore(need, to);
  if (need.kind === 'nodes') {
    const { quorum, deployment } = need;
    return {
      ...need,
      quorum: renumberedQuorum(quorum, to.node),
      ...(deployment !== undefined && { deployment: to.deployment(deployment) }),
    };
  }
  const { of, pool } = need;
  return { ...need, of: copyNeeds(of, to), ...(pool && { pool: { ...pool, nodes: pool.nodes.map(to.node) } }) };
}
