import type { Distribution } from '../../base/distribution.ts';
import { numbered } from '../../base/numbered.ts';
import { once } from '../../base/once.ts';
import { capacityOf, workersOf } from '../../language/model/capacity.ts';
import { hasLoadGoals } from '../../language/model/service-goal.ts';
import { listPools } from '../../language/model/service-rates.ts';
import type { LinkAttributes, Network, NodeAttributes, System } from '../../language/model/system.ts';
import { arcsOf } from '../../theory/paths/arcs.ts';
import { type Hop, Paths } from '../../theory/paths/paths.ts';
import type { GraphNode, Traffic, Trip } from '../services/graph.ts';
import { measureTrip } from '../services/traffic/timeouts.ts';

export function servingFigures(
  attributes: NodeAttributes,
  hasTraffic: boolean,
): Pick<GraphNode, 'capacity' | 'cpu' | 'workers' | 'heldWorkers' | 'queue' | 'refuses'> {
  const capacity = capacityOf(attributes);
  return {
    ...(capacity > 0 && { capacity }),
    ...(hasTraffic && attributes.cpu && { cpu: attributes.cpu, workers: workersOf(attributes) }),
    ...(hasTraffic && attributes.workers && { heldWorkers: attributes.workers }),
    ...(hasTraffic && attributes.queue && { queue: attributes.queue }),
    ...(hasTraffic && attributes.refuses && { refuses: true }),
  };
}

/** Null if no requests flow along the needs, and no goal asks about load. */
export function trafficOf(system: System): Traffic | null {
  const { traffic = [], services } = system;
  if (traffic.length === 0 && !system.inWhole?.hasTraffic && !services.some(hasLoadGoals)) return null;
  return {
    sources: traffic.map((source) => {
      const { callee } = source;
      return { ...source, component: callee.kind === 'service' ? callee.service : services.length + callee.deployment };
    }),
    caches: [...new Set(listPools(system).flatMap(({ routing, nodes }) => (routing === 'cache' ? nodes : [])))],
    ...linksOf(system),
    ...(!system.network.complete && { hasRoutes: true }),
    ...(system.inWhole?.isLayered && { isWholeLayered: true }),
  };
}

/** The nodes that may send or serve requests, rather than only relay them. */
function listEndpoints(system: System): Set<number> {
  const { traffic = [], deployments, standbys, nodes, groups } = system;
  const stores = new Set(
    standbys?.flatMap(({ original, copy }) => [original, copy]).flatMap((store) => (store.kind === 'group' ? store.group : [])),
  );
  return new Set([
    ...listPools(system).flatMap((pool) => pool.nodes),
    ...traffic.flatMap(({ clients }) => clients),
    ...deployments.flatMap(({ members, servers }) => [...members, ...(servers?.nodes ?? [])]),
    ...nodes.filter(({ group }) => stores.has(groups[group]!.name)).map(({ index }) => index),
  ]);
}

/** The default latency of a link is no figure of the user's, so it doesn't count. */
const hasLatency = ({ span, origin }: LinkAttributes): boolean => Boolean(span || origin);

export function listLatencies({ classes }: Network, route: readonly { readonly linkClass: number }[]): Distribution[] {
  return route
    .map(({ linkClass }) => classes[linkClass]!)
    .filter(hasLatency)
    .map(({ latency }) => latency);
}

/** Requests spread over equal routes, so the slowest of them counts. */
export function followRoute(paths: Paths, from: number, to: number): Trip {
  const { network, arcs } = paths;
  if (!network.complete && paths.hasEqualRoutes) {
    const takeSlowest = (next: readonly (readonly [Hop, readonly Distribution[]])[]): readonly Distribution[] =>
      next
        .map(([hop, rest]) => [...listLatencies(network, [hop]), ...rest])
        .reduce((slowest, trip) => (measureTrip(trip) > measureTrip(slowest) ? trip : slowest));
    return paths.foldRoutes(from, to, [], takeSlowest);
  }
  // In a complete network, a node stands for all of its kind, which have links to each other.
  const route = network.complete ? [{ linkClass: arcs.classOf(from, to) }] : paths.findRoute(from, to);
  return route && listLatencies(network, route);
}

function linksOf(system: System): Pick<Traffic, 'kinds' | 'links'> {
  const { network, nodes, rebuilt } = system;
  const whole = rebuilt?.network ?? network;
  if (![network, whole].some(({ classes }) => classes.some(hasLatency))) return { kinds: [], links: [] };
  const places = rebuilt ? [...rebuilt.indices.map(([old]) => old), ...rebuilt.indices.map(([, fresh]) => fresh)] : [...nodes.keys()];
  const endpoints = listEndpoints(system);
  const isIdle = (at: number): boolean => !whole.complete && !endpoints.has(at % nodes.length);
  const twins = whole.complete || rebuilt ? null : findTwins(system);
  const kindOf = (place: number): number => (whole.complete ? whole.kind[place]! : (twins?.[place] ?? place));
  const numbers = new Map<number, number>();
  const kinds = places.map((place, at) => numbered(numbers, isIdle(at) ? -1 : kindOf(place)));
  const examples = [...numbers.values()].map((kind) => kinds.indexOf(kind));
  const declared = new Paths(network, nodes.length);
  const withRebuilt = once(() => new Paths(whole, rebuilt?.size ?? 0));
  const connect = (from: number, to: number): Trip => {
    if (isIdle(from) || isIdle(to)) return [];
    // More nodes change a shape such as a ring, so the declared nodes keep the declared links.
    return Math.max(from, to) < nodes.length ? followRoute(declared, from, to) : followRoute(withRebuilt(), places[from]!, places[to]!);
  };
  const findOther = (from: number, to: number): number => (from === to && twins ? kinds.lastIndexOf(kinds[to]!) : to);
  return { kinds, links: examples.map((from) => examples.map((to) => connect(from, findOther(from, to)))) };
}

/** For each node, a number that it shares with the hosts that have the same links and are in the same pools. */
function findTwins(system: System): number[] {
  const { network, nodes } = system;
  const arcs = arcsOf(network, nodes.length);
  const keys = nodes.map(({ index, group }) => (network.hosts?.[index] ? `${group}` : `#${index}`));
  for (const [arc, linkClass] of arcs.linkClass.entries()) {
    keys[arcs.from[arc]!] += ` >${arcs.to[arc]}:${linkClass}`;
    keys[arcs.to[arc]!] += ` <${arcs.from[arc]}:${linkClass}`;
  }
  const sets = [...listPools(system).map((pool) => pool.nodes), ...(system.traffic ?? []).map(({ clients }) => clients)];
  for (const [at, set] of sets.entries()) for (const node of set) keys[node] += ` ${at}`;
  const numbers = new Map<string, number>();
  return keys.map((key) => numbered(numbers, key));
}
