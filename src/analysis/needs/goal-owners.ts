import { WeakMemo } from '../../base/memo.ts';
import type { GoalOwner } from '../../language/model/service.ts';
import type { System } from '../../language/model/system.ts';
import { neededBy, type ServiceGraph, withLeaderNeeds } from '../services/graph.ts';
import { reachedByServices } from './needed-nodes.ts';
import { componentOf } from './service-graph.ts';

const known = new WeakMemo<System, readonly GoalOwner[]>();

/** The services and deployments, by their components. */
export function listOwners(system: System): readonly GoalOwner[] {
  return known.get(system, () => [
    ...system.services,
    ...system.deployments.map(({ index, called, nameSpan, goals = [] }) => ({
      index: componentOf(system, { index }),
      name: called,
      nameSpan,
      goals,
    })),
  ]);
}

export function ownerAt(system: System, component: number): GoalOwner {
  return listOwners(system)[component] as GoalOwner;
}

export function listDeploymentsWithGoals(system: System): number[] {
  return system.deployments.flatMap((deployment) => (deployment.goals ? componentOf(system, deployment) : []));
}

/** The deployments about which only timelines can answer: those with a goal, and those that wait for `leader needs`. */
export function listTimedDeployments(system: System, graph: ServiceGraph): number[] {
  const hasLeaderNeeds = graph.components.some(({ leaders }) => leaders);
  return system.deployments.flatMap((deployment) => {
    const component = componentOf(system, deployment);
    return deployment.goals || (hasLeaderNeeds && withLeaderNeeds(graph, component).length > 0) ? component : [];
  });
}

/** Whether a service or a goal relies on a component. Only then does an overload count as its stop. */
export function isReliedOn(system: System, graph: ServiceGraph, component: number): boolean {
  return (
    reachedByServices(graph).has(component) || listDeploymentsWithGoals(system).some((each) => neededBy(graph, each).includes(component))
  );
}

/** The field by which a finding names its service or deployment. */
export function identifyOwner(system: System, { index, name }: GoalOwner): { service: string } | { deployment: string } {
  return index < system.services.length ? { service: name } : { deployment: name };
}
