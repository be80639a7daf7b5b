import { capacityOf } from '../../../language/model/capacity.ts';
import type { Store } from '../../../language/model/service.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { deploymentsBehind } from '../../../language/model/used-deployments.ts';
import { mentioned } from '../../facts/mentions.ts';
import { hasAlternative } from '../../facts/surroundings.ts';
import { companionCandidates } from '../../needs/companions.ts';
import { componentOf, serviceGraphOf } from '../../needs/service-graph.ts';
import { copyBackup, copyDependencies, copyDeployment, copyService, copySource, copyStandby, type Numbering } from './renumber.ts';

/** For each service, deployment and node group, in that order: the parts that have to be in the same unit. */
export function listLinks(system: System): number[][] {
  const { services, deployments, groups, nodes, standbys = [], backups = [], rebuilds = [], traffic = [] } = system;
  const firstGroup = services.length + deployments.length;
  const named = new Map(groups.map(({ name, index }) => [name, firstGroup + index]));
  const links = Array.from({ length: firstGroup + groups.length }, () => new Set<number>());
  const locate = (store: Store): number => {
    if (store.kind === 'group') return named.get(store.group)!;
    return store.kind === 'service' ? store.service : services.length + store.deployment;
  };
  const linkingFrom = (part: number): Numbering => {
    const link = <Reference>(other: number, reference: Reference): Reference => {
      links[part]!.add(other);
      return reference;
    };
    return {
      node: (index) => link(firstGroup + nodes[index]!.group, index),
      service: (index) => link(index, index),
      deployment: (index) => link(services.length + index, index),
      group: (name) => link(named.get(name)!, name),
    };
  };
  // A place can be an external service, which has a place of its own.
  const linkPlace = (part: number, place: number | null | undefined): void => {
    const host = system.zones[place ?? -1]?.fault?.store;
    if (host) links[part]!.add(locate(host));
  };

  for (const { index, external } of services) linkPlace(index, external?.place);
  for (const { original, place } of backups) linkPlace(locate(original), place);
  for (const { group, place } of rebuilds) linkPlace(named.get(group)!, place);
  for (const service of services) copyService(service, linkingFrom(service.index));
  for (const deployment of deployments) {
    const part = componentOf(system, deployment);
    copyDeployment(system, deployment, linkingFrom(part));
    for (const other of listUsed(system, deployment)) links[part]!.add(componentOf(system, other));
    for (const node of deployment.members) links[firstGroup + nodes[node]!.group]!.add(part);
  }
  for (const block of system.dependencies) copyDependencies(block, linkingFrom(locate(block.of)));
  for (const backup of backups) copyBackup(backup, linkingFrom(locate(backup.original)));
  for (const standby of standbys) copyStandby(standby, linkingFrom(locate(standby.original)));
  for (const source of traffic) copySource(source, linkingFrom(locate(source.callee)));

  // The callers of a capacity or a cache disturb each other, and a store recovers in one way for all its users.
  return linkUsers(links, [
    ...groups.filter(({ attributes }) => capacityOf(attributes) > 0).map(({ index }) => firstGroup + index),
    ...(serviceGraphOf(system).traffic?.caches ?? []).map((node) => firstGroup + nodes[node]!.group),
    ...standbys.map(({ copy }) => locate(copy)),
    ...backups.map(({ original }) => locate(original)),
    ...rebuilds.map(({ group }) => named.get(group)!),
    ...deployments.filter((each) => knowsItsUsers(system, each)).map((each) => componentOf(system, each)),
  ]);
}

function listUsed(system: System, deployment: Deployment): Deployment[] {
  const companions = system.protocols[deployment.protocol]?.product?.gaps.flatMap(({ unless }) => unless ?? []) ?? [];
  return [...deploymentsBehind(system, deployment), ...companions.flatMap((product) => companionCandidates(system, deployment, product))];
}

function knowsItsUsers(system: System, deployment: Deployment): boolean {
  return mentioned(system.protocols[deployment.protocol], 'given').has('has_alternative') && hasAlternative(system, deployment);
}

/** Adds the links from these parts back to their users, and on to theirs. */
function linkUsers(links: readonly ReadonlySet<number>[], shared: readonly number[]): number[][] {
  const users = links.map((): number[] => []);
  for (const [user, used] of links.entries()) for (const part of used) users[part]!.push(user);
  const coupled = new Set(shared);
  for (const part of coupled) for (const user of users[part]!) coupled.add(user);
  return links.map((used, part) => [...used, ...(coupled.has(part) ? users[part]! : [])]);
}
