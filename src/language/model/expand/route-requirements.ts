import type { ProtocolCode } from '../code.ts';
import { needsAllRoutes, requireAllRoutes } from '../needed-routes.ts';
import { networkOf } from '../network/carriers.ts';
import type { Deployment, System } from '../system.ts';

/** Adds `stays_connected` to the protocols that need it, where messages are routed. */
export function withRouteRequirements(system: System): System {
  if (system.network.complete) return system;
  const extend = (protocol: ProtocolCode, index: number): ProtocolCode => {
    const deployments = system.deployments.filter((each) => each.protocol === index);
    if (deployments.length === 0 || !needsAllRoutes(protocol)) return protocol;
    return deployments.every((each) => shareRouters(system, each)) ? requireAllRoutes(protocol) : protocol;
  };
  return { ...system, protocols: system.protocols.map(extend) };
}

/**
 * Whether the members that are hosts are all attached to one network of routers, with the other members in it. Otherwise some of
 * them, such as those behind NAT, aren't meant to reach each other, and the checks leave open whether that matters.
 */
function shareRouters(system: System, deployment: Deployment): boolean {
  const { hosts, from, to } = networkOf(system, deployment);
  if (!hosts || !deployment.members.some((node) => hosts[node])) return true;
  const neighbors: number[][] = system.nodes.map(() => []);
  from.forEach((one, link) => {
    const other = to[link] as number;
    neighbors[one]?.push(other);
    neighbors[other]?.push(one);
  });
  const reachesAll = (router: number): boolean => {
    const reached = new Set([router]);
    for (const node of reached) for (const next of hosts[node] ? [] : (neighbors[node] ?? [])) reached.add(next);
    return deployment.members.every((node) => reached.has(node));
  };
  const first = deployment.members[0] as number;
  return [first, ...(neighbors[first] ?? [])].some((node) => !hosts[node] && reachesAll(node));
}
