/* `run A over B`: the messages of A travel on the connections that B keeps. */

import type { Deployment, System } from './system.ts';

type Stack = Pick<System, 'deployments'>;

export function hasLayers({ deployments }: Stack): boolean {
  return deployments.some(({ over }) => over !== undefined);
}

/** From the top down. */
export function listLayersBelow(system: Stack, { over }: Deployment): Deployment[] {
  const lower = system.deployments[over ?? -1];
  return lower ? [lower, ...listLayersBelow(system, lower)] : [];
}

/** The nodes that pass a message on from one connection to the next. None do if the protocol's own code relays. */
export function listRelays({ carriers, members }: Deployment): readonly number[] {
  if (carriers?.hasRouters === false) return [];
  return carriers?.nodes.length ? carriers.nodes : members;
}

/** Whether it has no work of its own, and only carries other layers. */
export function isOnlyBelow({ deployments, workloads }: Pick<System, 'deployments' | 'workloads'>, { index }: Deployment): boolean {
  const isCalled = workloads.some(({ calls }) => calls.some(({ deployment }) => deployment === index));
  return !isCalled && deployments.some(({ over }) => over === index);
}
