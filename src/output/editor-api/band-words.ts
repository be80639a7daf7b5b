// Says what the lasting faults of a run do. Names are in backticks.

import { nodeLabel } from '../../base/node-label.ts';
import { counted, enumerated, formatTime, integerRanges } from '../../base/units.ts';
import type { FaultReach } from '../../execution/simulator/trace/annex.ts';
import type { BandKind, BandView, RunView, TopologyView } from './view-model.ts';

const conditions: Readonly<Record<BandKind, string>> = {
  crash: 'down',
  outage: 'down',
  pause: 'paused',
  byzantine: 'Byzantine',
  omission: 'losing messages',
  partition: 'cut off',
  slow: 'slow',
  clock: 'off time',
};

/** The other actions are verbs for what links do to messages. */
const linkConditions: Readonly<Record<string, string>> = { cut: 'cut', slow: 'slow' };

/** The bands that begin and end together, and differ only in their nodes. */
export function groupBands(bands: readonly BandView[]): BandView[][] {
  return [
    ...Map.groupBy(
      bands,
      ({ kind, fromMs, toMs, domain, external, reach }) => `${kind} ${fromMs} ${toMs} ${domain ?? external} ${reach?.id}`,
    ).values(),
  ];
}

/** The state while a group of bands lasts: "`peer[0..49]` is cut off from `peer[50..99]`". */
export function describeBands(same: readonly BandView[], topology: TopologyView): string {
  const { kind, domain, reach, label, action = '' } = same[0] as BandView;
  if (domain !== undefined) return describeOutage(domain, topology);
  if (reach?.kind === 'sides') return describeSides(reach.sides, topology);
  if (reach?.kind === 'links') return describeLinks(action, reach, topology);
  const nodes = same.flatMap((band) => band.nodes);
  if (kind === 'partition' || nodes.length === 0) return label;
  const whole = topology.domains?.find((each) => nodes.length > 1 && `${each.nodes}` === `${nodes}`);
  if (whole) return `\`${whole.name}\` is ${conditions[kind]}`;
  return `${nameNodes(nodes, topology)} ${nodes.length === 1 ? 'is' : 'are'} ${conditions[kind]}`;
}

/** Where bands overlap, only the text can tell that one of them ends. */
export function describePeriod(same: readonly BandView[], { bands, topology }: Pick<RunView, 'bands' | 'topology'>): string {
  const { toMs } = same[0] as BandView;
  const isHidden = bands.some((other) => other.fromMs <= toMs && toMs < other.toMs);
  return `${describeBands(same, topology)}${isHidden ? ` until ${formatTime(toMs * 1e6)}` : ''}`;
}

function describeOutage(domain: string, { zones, domains }: TopologyView): string {
  const { corrupts } = domains?.find(({ name }) => name === domain) ?? {};
  if (corrupts !== undefined) return `\`${corrupts}\` is corrupted`;
  const zone = zones.find(({ name }) => name === domain);
  return `${zone ? `${zone.kind ?? 'zone'} ` : ''}\`${domain}\` is down`;
}

function describeSides(sides: readonly (readonly number[])[], topology: TopologyView): string {
  const [first = [], second] = sides;
  if (sides.length > 2) return `the network is split ${sides.map(({ length }) => length).join(' | ')}`;
  const subject = nameNodes(first, topology);
  const isSingular = listNames(first, topology)?.length === 1;
  const isRest =
    second === undefined || (first.length + second.length === topology.nodes.length && (listNames(second, topology)?.length ?? 3) > 2);
  return `${subject} ${isSingular ? 'is' : 'are'} cut off${isRest ? '' : ` from ${nameNodes(second, topology)}`}`;
}

function describeLinks(action: string, { from, to, isOneWay, copy }: FaultReach & { kind: 'links' }, topology: TopologyView): string {
  const ends = [from, to].map((nodes) => nameNodes(nodes, topology));
  const between = isOneWay ? `from ${ends.join(' to ')}` : `between ${ends.join(' and ')}`;
  const condition = linkConditions[action];
  const verb = action === 'loss' ? 'lose' : action;
  if (copy !== undefined) return `link #${copy} ${between} is ${condition}`;
  if (from.length * to.length === 1) return `the link ${between} ${condition ? `is ${condition}` : `${verb}s messages`}`;
  const isEach = [from, to].every(({ length }) => length === topology.nodes.length);
  return `${isEach ? 'all links' : `the links ${between}`} ${condition ? `are ${condition}` : `${verb} messages`}`;
}

/** "`a` – `b`: cut", or undefined for a fault that isn't of links. */
export function describeLinksBriefly({ reach, action }: BandView, topology: TopologyView): string | undefined {
  if (reach?.kind !== 'links') return undefined;
  return `${nameNodes(reach.from, topology)} ${reach.isOneWay ? '→' : '–'} ${nameNodes(reach.to, topology)}: ${action}`;
}

/** A zone, ranges of groups, or else a count. */
export function nameNodes(nodes: readonly number[], topology: TopologyView): string {
  if (nodes.length > 1 && nodes.length === topology.nodes.length) return 'all nodes';
  const names = listNames(nodes, topology);
  return names ? enumerated(names.map((name) => `\`${name}\``)) : counted(nodes.length, 'node');
}

/** Null if it would take too many names. */
function listNames(nodes: readonly number[], topology: TopologyView): string[] | null {
  const zone = topology.nodes[nodes[0] ?? -1]?.zone ?? -1;
  const isInZone = nodes.length > 1 && zone >= 0 && nodes.every((node) => topology.nodes[node]?.zone === zone);
  if (isInZone && topology.nodes.filter((node) => node.zone === zone).length === nodes.length) return [topology.zones[zone]?.name ?? ''];
  const byGroup = Map.groupBy(
    nodes.toSorted((a, b) => a - b),
    (node) => topology.nodes[node]?.group ?? '',
  );
  const names = [...byGroup].flatMap(([group, members]) => {
    const own = members.map((node) => topology.nodes[node]?.name ?? '');
    if (own.length <= 2 || own.some((name) => nodeLabel(name) !== name)) return own;
    const first = topology.nodes.findIndex((node) => node.group === group);
    return integerRanges(
      members.map((node) => node - first),
      '..',
    ).map((range) => `${group}[${range}]`);
  });
  return names.length > 3 ? null : names;
}
