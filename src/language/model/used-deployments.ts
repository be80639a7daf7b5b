import { findReachable } from '../../base/reachable.ts';
import type { Deployment, System } from './system.ts';

/** A deployment and the deployments that it uses, transitively. */
export function deploymentsBehind(system: System, deployment: Deployment): readonly Deployment[] {
  const listUsed = ({ uses }: Deployment): Deployment[] =>
    uses.flatMap(({ bound }) => [...new Set(bound)].flatMap((index) => system.deployments[index] ?? []));
  return [...findReachable([deployment], listUsed)];
}
