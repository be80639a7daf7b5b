/* The goals of a network, and who reaches whom in it, as the manual defines them. */
import { findCosts, findLatencies, type Way } from '../../theory/paths/brute-force.ts';
import { type Budget, type Design, innermostZones, type Model, reachable } from '../design.ts';
import { allNodes, type Fault, listAllowed, nodesIn, subsets } from './disasters.ts';
import { partOf } from './doubts.ts';
import type { Reference } from './reference.ts';

/** Each of several parallel links is an object of its own. */
export interface Link {
  readonly from: string;
  readonly to: string;
  readonly ms: number;
  readonly isOneWay: boolean;
  readonly name?: string;
  readonly metric?: number;
  readonly mbps?: number;
}

export interface Flow {
  readonly from: string;
  readonly to: string;
  readonly mbps: number;
}

export interface Goal {
  readonly figure: 'stays_connected' | 'connected_share' | 'worst_diameter' | 'worst_latency' | 'link_utilization';
  /** In percent, hops or ms. */
  readonly limit: number;
  readonly members: readonly string[];
  readonly under: string | null;
  readonly text: string;
}

export interface Network {
  readonly design: Design;
  readonly nodes: readonly string[];
  readonly links: readonly Link[];
  readonly hosts: readonly string[];
  /** The links of each domain that has any. */
  readonly ducts: Readonly<Record<string, readonly Link[]>>;
  readonly flows: readonly Flow[];
}

export type Lost = readonly (string | Link)[];

const indicesOf = ({ nodes }: Network, names: readonly string[], lost: Lost = []): number[] =>
  names.flatMap((name) => (lost.includes(name) ? [] : nodes.indexOf(name)));

function listWays({ nodes, links }: Network, lost: Lost): (Way & { readonly mbps: number })[] {
  return links
    .filter((link) => ![link, link.from, link.to].some((each) => lost.includes(each)))
    .flatMap((link) => (link.isOneWay ? link : [link, { ...link, from: link.to, to: link.from }]))
    .map(({ from, to, ms, metric = ms, mbps = Infinity }) => ({
      from: nodes.indexOf(from),
      to: nodes.indexOf(to),
      cost: metric,
      latency: ms,
      mbps,
    }));
}

function countHops(network: Network, lost: Lost): number[][] {
  const ways = listWays(network, lost).map((way) => ({ ...way, cost: 1 }));
  return findCosts(network.nodes.length, ways, indicesOf(network, network.hosts));
}

const listPeers = (far: number[][], node: number, among: readonly number[]): number[] =>
  among.filter((other) => far[node]![other]! + far[other]![node]! < Infinity);

/** Whether `size` of these nodes all reach each other. */
function hasSide(far: number[][], among: readonly number[], size: number): boolean {
  if (size <= 0) return true;
  return among.length >= size && among.some((node, at) => hasSide(far, listPeers(far, node, among.slice(at + 1)), size - 1));
}

/** The percentage of the busiest link between the members. Infinite if some traffic has no route. */
function measureUtilization(network: Network, members: readonly number[], lost: Lost): number {
  const ways = listWays(network, lost).map((way) => ({ ...way, load: 0 }));
  const hosts = indicesOf(network, network.hosts);
  const far = findCosts(network.nodes.length, ways, hosts);
  const send = (at: number, target: number, mbps: number): void => {
    const usable = ways.filter(({ from, to }) => from === at && (to === target || !hosts.includes(to)));
    const best = usable.filter(({ to, cost }) => cost + far[to]![target]! === far[at]![target]);
    for (const way of best) {
      way.load += mbps / best.length;
      send(way.to, target, mbps / best.length);
    }
  };
  for (const { from, to, mbps } of network.flows) {
    const [source, target] = indicesOf(network, [from, to], lost);
    if (source === undefined || target === undefined) continue;
    if (far[source]![target] === Infinity) return Infinity;
    send(source, target, mbps);
  }
  return Math.max(0, ...ways.map(({ from, to, load, mbps }) => (members.includes(from) && members.includes(to) ? (100 * load) / mbps : 0)));
}

export function isMetWithout(network: Network, { figure, limit, members }: Goal, lost: Lost): boolean {
  const { nodes, links, hosts, flows } = network;
  const left = indicesOf(network, members, lost);
  const isWithin = (far: number[][], most: number): boolean => left.every((a) => left.every((b) => far[a]![b]! <= most));
  switch (figure) {
    case 'stays_connected':
      return isWithin(countHops(network, lost), nodes.length);
    case 'connected_share':
      return hasSide(countHops(network, lost), left, (limit * left.length) / 100);
    case 'worst_diameter':
      return isWithin(countHops(network, lost), limit);
    case 'worst_latency': {
      const isMultipath = flows.length > 0 || links.some(({ metric }) => metric);
      return isWithin(findLatencies(nodes.length, listWays(network, lost), indicesOf(network, hosts), isMultipath), limit);
    }
    case 'link_utilization':
      return measureUtilization(network, left, lost) <= limit;
  }
}

/** `available(majority(members))`, if only the `hosts` of the network don't carry its messages. Null if the manual leaves it open. */
export function hasMajority(network: Network, members: readonly string[], lost: Lost): boolean | null {
  const [far, left] = [countHops(network, lost), indicesOf(network, members, lost)];
  const size = Math.floor(members.length / 2) + 1;
  if (hasSide(far, left, size)) return true;
  return left.some((node) => listPeers(far, node, left).length >= size) ? null : false;
}

/** Whether a service stays down in every part of the network, even if its own hosts forward and every link has both directions. */
export function isStranded(network: Network, reference: Reference, service: string, lost: Lost): boolean {
  const { design, nodes, hosts } = network;
  const own = allNodes(partOf(design, service));
  const useful = nodes.filter((node) => !lost.includes(node) && (own.includes(node) || !hosts.includes(node)));
  const pairs = network.links.filter((link) => !lost.includes(link)).map(({ from, to }) => [from, to]);
  const listNeighbors = (node: string): string[] =>
    pairs.flatMap((pair) => (pair.includes(node) ? pair : [])).filter((end) => useful.includes(end));
  const parts: Set<string>[] = [];
  for (const node of useful) if (!parts.some((part) => part.has(node))) parts.push(reachable([node], listNeighbors));
  const cutOff = (target: string): Fault => ({ target, effect: 'unreachable', end: Infinity, origin: 'partition' });
  const isDownIn = (part: Set<string>): boolean =>
    reference.leastDowntime(service, { faults: own.filter((node) => !part.has(node)).map(cutOff), partition: null }) === Infinity;
  return parts.length > 1 && parts.every(isDownIn);
}

/** What an outage takes out. */
export const lostWith = ({ design, ducts }: Network, place: string): Lost => [...nodesIn(design, place), ...(ducts[place] ?? [])];

function listLosses(network: Network, budget: Budget): Lost[] {
  const { kind, count, isOfPlaces, targets } = budget;
  const { design, nodes, links } = network;
  if (kind === 'cut') return subsets(targets.length > 0 ? links.filter(({ name }) => targets.includes(name!)) : links, count);
  if (['timing', 'loss', 'duplicate', 'corrupt', 'partition'].includes(kind)) return [[]];
  const within = (names: readonly string[]): Lost => [...new Set(names.flatMap((name) => lostWith(network, name)))];
  if (!isOfPlaces) return listAllowed(design, budget, targets.length > 0 ? within(targets) : nodes, String);
  const wholes = subsets(targets.length > 0 ? targets : innermostZones(design), count).map(within);
  return kind === 'omission' || kind === 'byzantine' ? wholes.flatMap((whole) => subsets(whole, whole.length)) : wholes;
}

/** Null if there are too many sets of faults. */
export function lossesUnder(network: Network, { budgets }: Model): Lost[] | null {
  const choices = budgets.map((budget) => listLosses(network, budget));
  if (choices.reduce((product, { length }) => product * length, 1) > 500) return null;
  return choices.reduce((sets, own) => sets.flatMap((set) => own.map((lost) => [...set, ...lost])), [[]]);
}

/** Null if there are too many sets of faults, or if slow nodes leave the latency open. */
export function isMetUnder(network: Network, goal: Goal, model: Model): boolean | null {
  if (model.budgets.some(({ kind }) => kind === 'partition')) return goal.figure === 'connected_share' && goal.limit < 70 ? null : false;
  if (goal.figure === 'worst_latency' && model.budgets.some(({ kind }) => kind === 'timing')) return null;
  return lossesUnder(network, model)?.every((lost) => isMetWithout(network, goal, lost)) ?? null;
}
