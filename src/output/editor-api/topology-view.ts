// The nodes, zones and links of a system as the panel draws them.

import { getOrInsert } from '../../base/get-or-insert.ts';
import { isLibraryUri } from '../../base/source.ts';
import { formatMoment, formatShare } from '../../base/units.ts';
import type { Trace } from '../../execution/simulator/trace/trace.ts';
import { isDomain } from '../../language/model/domains.ts';
import { addCarriers } from '../../language/model/network/carriers.ts';
import { coordinatesAt, type GroupMap } from '../../language/model/network/map.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { nodesOfQuorum } from '../../language/model/quorum-values.ts';
import type { Need } from '../../language/model/service.ts';
import type { LinkAttributes, System, Zone } from '../../language/model/system.ts';
import type { Distribution } from '../../language/model/values.ts';
import { nameWeights } from '../../language/model/weight-name.ts';
import type { Bridge, CopyView, DomainView, LinkView, NodeView, TopologyView } from './view-model.ts';

/** More links would be unreadable, so the view keeps only the first ones. */
export const maxLinks = 4_000;

export function topologyView(system: System): TopologyView {
  const { network } = system;
  const links: LinkView[] = [];
  const labels = new Map<number, string>();
  const labelOf = (linkClass: number): string => getOrInsert(labels, linkClass, () => linkLabel(network.classes[linkClass]!));
  if (!network.complete) {
    for (let link = 0; link < Math.min(network.from.length, maxLinks); link += 1) {
      links.push({
        from: network.from[link] as number,
        to: network.to[link] as number,
        directed: network.directed[link] === 1,
        ...(network.copy && { copy: network.copy[link] as number }),
        label: labelOf(network.linkClass[link] as number),
      });
    }
  }
  const { hosts } = addCarriers(
    network,
    system.deployments.flatMap(({ carriers }) => carriers?.nodes ?? []),
  );
  const bridges = findBridges(system, labelOf);
  const callers = listCallers(system);
  const copies = listCopies(system);
  const roles = nameRoles(system);
  const weightName = nameWeights(system);
  const protocols = listRunning(system).flatMap(({ protocol }) => system.protocols[protocol] ?? []);
  return {
    system: system.name,
    nodes: system.nodes.map((node) => ({
      name: node.name,
      group: system.groups[node.group]?.name ?? '',
      zone: node.zone,
      ...(hosts?.[node.index] === 1 && { isHost: true }),
      ...(callers.has(node.index) && { isCaller: true }),
      ...(node.weight !== 1 && { weight: node.weight }),
      ...(roles.has(node.index) && { role: roles.get(node.index) }),
      ...placeIn(system.groups[node.group]?.map, node.position),
    })),
    zones: system.zones.filter((zone) => !isDomain(zone)).map(({ name, parent }) => ({ name, parent })),
    ...(system.zones.some(isDomain) && { domains: system.zones.filter(isDomain).map(domainView) }),
    ...(copies.length > 0 && { copies }),
    links,
    complete: network.complete,
    ...(weightName && { weightName }),
    ...(protocols.some(({ uri }) => !isLibraryUri(uri)) && { runsOwnProtocol: true }),
    ...(bridges.length > 0 && { bridges }),
    ...(!network.complete && network.from.length > maxLinks && { omitsLinks: true, ...listOmitted(system) }),
  };
}

/** The names of a copy's nodes begin with its own. */
function listCopies({ copies = [], nodes, zones }: System): CopyView[] {
  const held = new Map(copies.map(({ name }): [string, number[]] => [name, []]));
  for (const { name, index } of copies.length > 0 ? nodes : []) {
    for (const dot of name.matchAll(/\./g)) held.get(name.slice(0, dot.index))?.push(index);
  }
  const fallible = new Set(zones.filter((zone) => zone.nodes.length > 0).map(({ name }) => name));
  const all = Array.from(held, ([name, own]) => ({ name, array: name.replace(/\[\d+\]$/, ''), nodes: own, canFail: fallible.has(name) }));
  return all.filter((copy) => copy.nodes.length > 0);
}

/** The clients that neither run a protocol nor serve. */
function listCallers(system: System): Set<number> {
  const { workloads, traffic = [], services } = system;
  const ofScenarios = system.scenarios.flatMap(({ calls }) => calls);
  const clients = new Set([...workloads, ...traffic, ...ofScenarios].flatMap((calls) => calls.clients));
  if (clients.size === 0) return clients;
  const serving = [
    ...listRunning(system).flatMap(({ members }) => members),
    ...services.flatMap(({ needs }) => needs.flatMap(listNeededNodes)),
  ];
  for (const node of serving) clients.delete(node);
  return clients;
}

function listNeededNodes(need: Need): readonly number[] {
  if (need.kind === 'nodes') return nodesOfQuorum(need.quorum);
  return need.kind === 'atleast' ? need.of.flatMap(listNeededNodes) : [];
}

function nameRoles({ deployments }: System): Map<number, string> {
  const cast = deployments
    .flatMap(({ roles }) => (roles.length > 1 ? roles : []))
    .flatMap(({ name, nodes }) => nodes.map((node) => ({ name, node })));
  return new Map(
    Array.from(
      Map.groupBy(cast, ({ node }) => node),
      ([node, own]) => [node, own.map(({ name }) => name).join(', ')],
    ),
  );
}

const maxOmittedLinks = 100_000;

function listOmitted({ network: { from, to }, deployments }: System): Pick<TopologyView, 'omitted'> {
  if (from.length > maxOmittedLinks || deployments.some(({ goal }) => !goal)) return {};
  return { omitted: { from: [...from.subarray(maxLinks)], to: [...to.subarray(maxLinks)] } };
}

function placeIn(map: GroupMap | undefined, position: number): Pick<NodeView, 'place'> {
  return map && !Number.isNaN(map.latitudes[position]) ? { place: coordinatesAt(map, position) } : {};
}

function domainView({ name, domainKind: kind, nodes, links, fault }: Zone): DomainView {
  return fault?.kind === 'corruption' ? { name, nodes, corrupts: fault.name } : { name, kind, nodes, ...(links && { links }) };
}

/**
 * The topology on which a trace was recorded. A scenario that varies a constant may have run on different nodes than
 * the declared system has. In that case the trace's own nodes are shown, without links.
 */
export function topologyOfRun(system: System, trace: Trace): TopologyView {
  const view = topologyView(system);
  const same = trace.nodes.length === view.nodes.length && trace.nodes.every((name, node) => name === view.nodes[node]?.name);
  if (same || trace.nodes.length === 0) return view;
  const { copies: _, ...withoutCopies } = view;
  return {
    ...withoutCopies,
    nodes: trace.nodes.map((name, node) => ({
      name,
      group: name.replace(/\[.*$/, ''),
      zone: view.zones.findIndex((zone) => zone.name === trace.zones[node]),
    })),
    links: [],
    complete: true,
  };
}

/** Attributes of a link in words: `5ms, loss 1%`. */
export function linkLabel({ latency, loss, burst, duplicate, reorder }: LinkAttributes): string {
  const parts = [labelLatency(latency)];
  if (loss > 0) parts.push(`loss ${formatShare(loss, 3)}${burst === null ? '' : ` in bursts of ${burst}`}`);
  if (duplicate > 0) parts.push(`duplicates ${formatShare(duplicate, 3)}`);
  if (reorder > 0) parts.push(`reorders ${formatShare(reorder, 3)}`);
  return parts.filter(Boolean).join(', ');
}

/** Labels a distribution with a typical value, which is all that a diagram needs. */
function labelLatency(latency: Distribution): string {
  switch (latency.kind) {
    case 'constant':
      return formatMoment(latency.value);
    case 'uniform':
      return `${formatMoment(latency.min)} to ${formatMoment(latency.max)}`;
    case 'normal':
    case 'exponential':
      return `about ${formatMoment(latency.mean)}`;
    case 'lognormal':
      return `about ${formatMoment(latency.median)}`;
    case 'pareto':
      return `from ${formatMoment(latency.scale)}`;
    case 'empirical':
      return 'measured';
  }
}

function findBridges({ network, nodes, zones }: System, labelOf: (linkClass: number) => string): Bridge[] {
  const found = new Map<number, { readonly zones: Bridge['zones']; label: string }>();
  for (let link = 0; link < network.from.length; link++) {
    const a = nodes[network.from[link] as number]?.zone ?? -1;
    const b = nodes[network.to[link] as number]?.zone ?? -1;
    if (a === b || a < 0 || b < 0) continue;
    const key = Math.min(a, b) * zones.length + Math.max(a, b);
    const label = labelOf(network.linkClass[link] as number);
    const known = found.get(key);
    if (!known) found.set(key, { zones: [Math.min(a, b), Math.max(a, b)], label });
    else if (known.label !== label) known.label = '';
  }
  return [...found.values()];
}
