/* Bounds on the time that bandwidth adds to the latency, when a member sends one large message to all others on an idle network. */
import { lastWhere } from '../../base/bisect.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { ifDecided, Work } from '../../base/work.ts';
import { countNeighbors } from '../../language/model/degrees.ts';
import { upperQuantile } from '../../language/model/distributions.ts';
import { accessOf, limitsBandwidth, slowStartRounds } from '../../language/model/network/access.ts';
import { isMet } from '../../language/model/quorum-values.ts';
import type { Deployment, Network, System } from '../../language/model/system.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { lateShare } from '../../theory/delays/route-delays.ts';
import { measureFigure } from '../../theory/graphs/faults/figures.ts';
import { arcsOf } from '../../theory/paths/arcs.ts';
import { type Medium, spreadWave, transferTime } from '../../theory/wave.ts';
import type { Facts } from './facts.ts';
import { areLinked } from './links.ts';
import { spreadsOf } from './spreads.ts';
import { shortestTimer } from './timer-durations.ts';

/** A generous size for a heartbeat, a vote, or the other fields of a large message. */
export const controlMessageBytes = 200;

/** A lower bound, in ns. */
export interface Transfer {
  readonly time: number;
  readonly bytes: number;
  readonly sender: number;
  /** How many copies leave the sender's uplink in that time, or null if the paths decide it. */
  readonly copies: number | null;
}

const maxSenders = 32;
/** The links that the searches from all senders visit together, unless a single one needs more. */
const maxVisits = 100_000;
/** Up to this many nodes, the longest path after faults is searched for. */
const maxSearchedNodes = 100;

const known = new WeakMemo<System, Map<string, Transfer | null>>();

/**
 * No faster can a quorum get the message, or else over half of the weight. One slow sender doesn't stop a protocol, so the fastest
 * counts. Null if there is no bound.
 */
export function findLeastTransfer(facts: Facts, bytes: number, quorum?: QuorumSystem): Transfer | null {
  const { system, deployment } = facts;
  if (bytes <= 0 || !limitsBandwidth(system)) return null;
  const work = facts.work();
  const key = JSON.stringify([deployment.index, deployment.members, bytes, quorum, work.limit]);
  const search = (): Transfer | null => findFastestSender(facts, bytes, quorum ?? buildWeightMajority(facts), work);
  const transfers = known.get(system, () => new Map());
  return getOrInsert(transfers, key, () => ifDecided(search));
}

function findFastestSender({ carried, deployment }: Facts, bytes: number, quorum: QuorumSystem, work: Work): Transfer | null {
  const { network, nodes } = carried;
  const arcs = arcsOf(network, nodes.length);
  const relays = membersRelay(deployment);
  const visits = network.complete ? nodes.length ** (relays ? 2 : 1) : 2 * network.from.length;
  work.spend(10 * visits);
  const passesOn = (node: number): boolean => (relays || !network.complete) && !network.hosts?.[node];
  const peers = nodes.map(({ index }) => (passesOn(index) ? arcs.listNeighbors(index) : []));
  const medium = buildQueuelessMedium(carried);
  const copies = relays ? 0 : countSmallest(quorum) - 1;
  const stride = Math.ceil(deployment.members.length / Math.min(maxSenders, maxVisits / visits));
  const senders = deployment.members.filter((_, at) => at % stride === 0);
  const transfers = senders.map((sender): Transfer => {
    const { times } = spreadWave({ peers, origin: sender, first: arcs.listNeighbors(sender), bytes, asks: false }, medium, work);
    const sorted = times.toSorted();
    const tooEarly = lastWhere(-1, sorted.length, (at) => !isMet(quorum, (node) => times[node]! <= sorted[at]!));
    const onPaths = sorted[tooEarly + 1] ?? Infinity;
    const onUplink = transferTime(copies * bytes, accessOf(carried).uplink[sender]!);
    return { time: Math.floor(Math.max(onPaths, onUplink)), bytes, sender, copies: onUplink >= onPaths ? copies : null };
  });
  return transfers.filter(({ time }) => time < Infinity).sort((a, b) => a.time - b.time)[0] ?? null;
}

/** Every copy has its lines to itself, and takes the widest of parallel links. */
function buildQueuelessMedium(system: System): Medium {
  const { network, nodes } = system;
  const { uplink, downlink } = accessOf(system);
  const arcs = arcsOf(network, nodes.length);
  const widths = network.classes.map(({ bandwidth }) => bandwidth ?? Infinity);
  const widthOf = (from: number, to: number): number =>
    network.copy ? Math.max(...arcs.listBetween(from, to).map((arc) => widths[arcs.linkClass[arc]!]!)) : widths[arcs.classOf(from, to)]!;
  const zeros = new Float64Array(nodes.length);
  const link: Medium['link'] = (from, to) => ({ latency: 0, rounds: 0, bandwidth: Math.min(uplink[from]!, widthOf(from, to)) });
  return { uplink: zeros.map(() => Infinity), downlink, takes: zeros, cpu: zeros, link };
}

function membersRelay({ carriers, members }: Deployment): boolean {
  const carrying = new Set(carriers?.nodes);
  return members.some((node) => carrying.has(node));
}

function buildWeightMajority({ system, deployment }: Facts): QuorumSystem {
  const weights = deployment.members.map((node) => system.nodes[node]!.weight);
  return { kind: 'weighted', nodes: deployment.members, weights, threshold: 0.500001 * weights.reduce((sum, each) => sum + each, 0) };
}

/** A lower bound on the nodes in a quorum. */
function countSmallest(quorum: QuorumSystem): number {
  if (quorum.kind === 'atleast' && quorum.of.every(({ kind }) => kind === 'node')) return quorum.count;
  if (quorum.kind !== 'weighted') return 1;
  const heaviestFirst = [...quorum.nodes.keys()].sort((a, b) => quorum.weights[b]! - quorum.weights[a]!);
  const ranks = new Map(heaviestFirst.map((at, rank) => [quorum.nodes[at]!, rank]));
  return 1 + lastWhere(0, ranks.size, (count) => !isMet(quorum, (node) => ranks.get(node)! < count));
}

/** No member that the faults leave connected waits longer for the message of any other, in ns. */
export function boundTransfer(facts: Facts, bytes: number): number {
  const hop = boundHop(facts, bytes);
  return hop === 0 ? 0 : Math.ceil(hop * boundHops(facts));
}

/** A fork lasts longest between two halves. */
export const mostRivalShare = 0.5;

/**
 * If every member gets a message at the same time, all others have the earlier of two first. The later sender then has only its own
 * weight, and is drawn by weight. Anywhere else, or if messages come so often that they queue, it may win other members.
 */
export function findLeastRivalShare(facts: Facts, bytes: number, every: number): number {
  const { members } = facts.deployment;
  const two: QuorumSystem = { kind: 'weighted', nodes: members, weights: members.map(() => 1), threshold: 2 };
  const soonest = bytes > 0 && isDirect(facts) ? findLeastTransfer(facts, bytes + controlMessageBytes, two) : null;
  // The bounds are rounded apart.
  if (!soonest || soonest.time >= every || soonest.time + 1 < boundTransfer(facts, bytes)) return mostRivalShare;
  const weights = members.map((node) => facts.system.nodes[node]!.weight);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const squares = weights.reduce((sum, weight) => sum + weight * weight, 0);
  return total > 0 ? Math.min(mostRivalShare, squares / (total * total)) : mostRivalShare;
}

/** Whether each line is free again before a timer or the next spread can send more, as `boundTransfer` assumes. */
export function endsInTime(facts: Facts, bytes: number): boolean {
  const { system, deployment } = facts;
  // Spreads start at random times, so they need headroom.
  const pauses = spreadsOf(system).flatMap((spread) =>
    spread.deployment.index === deployment.index && spread.every ? spread.every / 2 : [],
  );
  return boundHop(facts, bytes) <= Math.min(shortestTimer(system, deployment), ...pauses);
}

/** On each hop, a copy may be the last one on the slowest uplink, link and downlink. */
function boundHop(facts: Facts, bytes: number): number {
  const { system, deployment } = facts;
  const others = deployment.members.length - 1;
  if (bytes <= 0 || others === 0) return 0;
  const { uplink, downlink } = accessOf(system);
  const size = bytes + controlMessageBytes;
  const degrees = isFlooded(deployment) ? countNeighbors(system.network, system.nodes.length) : null;
  const isRouted = degrees === null && !isDirect(facts);
  const perLink = isRouted ? others : 1;
  let [sending, crossing, receiving] = [0, 0, 0];
  for (const node of isRouted ? system.nodes.keys() : [...deployment.members, ...(deployment.carriers?.nodes ?? [])]) {
    sending = Math.max(sending, transferTime(size * (degrees?.[node] ?? others), uplink[node]!));
    receiving = Math.max(receiving, transferTime(size * (degrees?.[node] ?? perLink), downlink[node]!));
  }
  for (const { bandwidth, slowStart, latency } of system.network.classes) {
    const rounds = slowStart ? 2 * upperQuantile(latency, lateShare) * slowStartRounds(size, 0) : 0;
    crossing = Math.max(crossing, rounds + transferTime(size * perLink, bandwidth ?? Infinity));
  }
  return sending + crossing + receiving;
}

function boundHops(facts: Facts): number {
  const { network, nodes } = facts.carried;
  if (isDirect(facts)) return 1;
  const longest = Math.min(nodes.length - 1, 1 + nodes.filter(({ index }) => !network.hosts?.[index]).length);
  // A route minimizes its cost, which may take more hops.
  if (!isFlooded(facts.deployment)) return longest;
  if (nodes.length > maxSearchedNodes) return facts.model === null ? Math.min(longest, boundDiameter(facts)) : longest;
  return Math.min(longest, ifDecided(() => facts.figures.get('worst_diameter').bound) ?? longest);
}

const diameters = new WeakMemo<Network, Map<string, number>>();

/** Without faults, and from a few traversals. */
function boundDiameter({ carried: { network, nodes }, deployment: { members } }: Facts): number {
  const measure = (): number => measureFigure('worst_diameter', network, nodes.length, members, new Work(1)).bound;
  return getOrInsert(
    diameters.get(network, () => new Map()),
    `${members}`,
    measure,
  );
}

/** Whether each member sends only to its neighbors. */
function isFlooded({ carriers }: Deployment): boolean {
  return carriers?.hasRouters === false;
}

function isDirect({ system, members, model }: Facts): boolean {
  return !model?.cuts?.length && !system.network.isMultipath && areLinked(system, members);
}
