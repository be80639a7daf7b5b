import { WeakMemo } from '../../base/memo.ts';
import { nodeLabel } from '../../base/node-label.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { counted, enumerated, formatTime, listed } from '../../base/units.ts';
import { inBoth, sides, type Versions } from '../../base/versions.ts';
import { mean } from '../../language/model/distributions.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import { distinctLinks, endsOf, identifyLink } from '../../language/model/network/link-id.ts';
import { nameLink } from '../../language/model/network/link-names.ts';
import type { LinkAttributes, System, SystemNode } from '../../language/model/system.ts';
import type { Paired } from './change.ts';
import { type LocalChange, paired } from './change.ts';
import type { Side, SystemMatch } from './system-match.ts';

interface Link {
  readonly from: SystemNode;
  readonly to: SystemNode;
  readonly id: LinkId;
  /** That of its line. */
  readonly name: string | undefined;
  readonly arrow: '--' | '->';
  readonly attributes: LinkAttributes;
  /** Equal for the same ends in both versions. */
  readonly ends: string;
  /** With the direction. */
  readonly key: string;
}

/** The links of a larger full mesh aren't compared one by one. */
const maxMeshNodes = 300;

const comparedAttributes = ['latency', 'loss', 'burst', 'duplicate', 'reorder', 'bandwidth', 'fifo', 'metric', 'reroute'] as const;

/**
 * The links that are removed, added or changed, the domains that hold them, and the nodes that forward.
 * @param skipsMaps whether to leave out the links within maps, whose changes are listed already.
 */
export function linkChanges(match: SystemMatch, skipsMaps: boolean): LocalChange[] {
  const parts = describeLinks(match, skipsMaps);
  const texts = [...(parts.length > 0 ? [`The network ${enumerated(parts, 4)}`] : []), ...describeDucts(match), ...describeRoles(match)];
  return texts.map((text) => ({ effect: 'neutral', kind: 'declaration', text, span: match.systems.now.nameSpan }));
}

const partners = new WeakMemo<SystemMatch, readonly Versions<Link>[]>();

/** The links of the other version that stand for these. */
export function linksInOther(match: SystemMatch, side: Side, links: readonly LinkId[]): LinkId[] {
  if (links.length === 0) return [];
  const other = side === 'old' ? 'now' : 'old';
  if (match.systems[other].network.complete) {
    const ends = links.map((link) => endsOf(link).flatMap((node) => match.partner(side, 'nodes', node) ?? []));
    return distinctLinks(ends.filter(({ length }) => length === 2).map(([a, b]) => identifyLink(a!, b!)));
  }
  const listWhole = (each: Side): Link[] => uniqueBy(listLinks(match, each, false), ({ id }) => `${id}`);
  const pairs = partners.get(match, () => pairLinks(inBoth(sides, listWhole), 'ends').pairs);
  const wanted = new Set(links.map(String));
  return pairs.filter((pair) => wanted.has(`${pair[side].id}`)).map((pair) => pair[other].id);
}

/** Parallel links are recognized by their names, and then by their attributes. */
function pairLinks(links: Versions<readonly Link[]>, by: 'key' | 'ends'): Paired<Link> {
  return paired(links, [
    (link) => (link.name ? `${link[by]} ${link.name}` : null),
    (link) => `${link[by]} ${JSON.stringify(comparedAttributes.map((name) => link.attributes[name]))}`,
    (link) => link[by],
  ]);
}

function describeDucts(match: SystemMatch): string[] {
  const { old, now } = match.systems;
  return now.zones.flatMap(({ index, name, domainKind, links = [] }) => {
    const before = linksInOther(match, 'old', old.zones[match.partner('now', 'zones', index) ?? -1]?.links ?? []);
    const say = (verb: string, own: readonly LinkId[], others: readonly LinkId[]): string[] => {
      const known = new Set(others.map(String));
      const names = own.filter((link) => !known.has(`${link}`)).map((link) => nameLink(now, link));
      return names.length === 0 ? [] : [`The ${domainKind} \`${name}\` ${verb} ${listed(names, 3)}`];
    };
    return [...say('no longer holds', before, links), ...say('now holds', links, before)];
  });
}

function describeRoles(match: SystemMatch): string[] {
  const { old, now } = match.systems;
  return now.groups.flatMap(({ index, name, attributes, map }) => {
    const before = old.groups[match.partner('now', 'groups', index) ?? -1]?.attributes;
    if (!before) return [];
    if (before.nat !== attributes.nat) return `\`${name}\` is ${attributes.nat ? 'now' : 'no longer'} behind NAT`;
    const switched = now.nodes.filter((node) => {
      const partner = map && node.group === index ? match.partner('now', 'nodes', node.index) : undefined;
      return partner !== undefined && !old.network.hosts?.[partner] !== !now.network.hosts?.[node.index];
    });
    if (switched.length > 0)
      return `The hosts of \`${name}\` changed: ${listed(
        switched.map((node) => node.name),
        3,
      )}`;
    if (before.forwards === attributes.forwards) return [];
    if (attributes.forwards === undefined) return `\`${name}\` no longer has \`forwards: ${before.forwards}\``;
    return `\`${name}\` now has \`forwards: ${attributes.forwards}\``;
  });
}

function describeLinks(match: SystemMatch, skipsMaps: boolean): string[] {
  const { old, now } = match.systems;
  if (summarizeNetwork(old) === summarizeNetwork(now)) return [];
  const staysMesh = old.network.complete && now.network.complete;
  if ([old, now].some(({ network, nodes }) => network.complete && nodes.length > maxMeshNodes))
    return staysMesh ? [] : [`is ${now.network.complete ? 'now' : 'no longer'} a full mesh`];
  const links = inBoth(sides, (side) => listLinks(match, side, skipsMaps));
  const { pairs, deleted, added } = pairLinks(links, 'key');
  // The links of a full mesh come, go and move with its nodes.
  const kept = staysMesh ? pairs.filter((pair) => staysInPlace(match, pair)) : pairs;
  const ofEnds = staysMesh ? [] : [...describeSome('loses', deleted), ...describeSome('gains', added)];
  const ofAttributes = [...Map.groupBy(kept, describeEdit)].flatMap(([edit, same]) =>
    edit === null
      ? []
      : describeSome(
          `changes ${edit} on`,
          same.map((pair) => pair.now),
        ),
  );
  return [...ofEnds, ...ofAttributes];
}

/** Most edits leave the network alone, which is much quicker to tell. */
function summarizeNetwork({ nodes, network: { classes, ...tables } }: System): string {
  const attributes = classes.map((each) => comparedAttributes.map((name) => each[name]));
  return [nodes.map(({ name }) => name), ...Object.values(tables), JSON.stringify(attributes)].join(' ');
}

function describeSome(verb: string, links: readonly Link[]): string[] {
  const names = links.map(({ from, arrow, to, name, id: [, , copy] }) => {
    const ends = `${from.name} ${arrow} ${to.name}`;
    if (name) return `${name} = ${ends}`;
    return copy ? `${ends} #${copy}` : ends;
  });
  return links.length === 0 ? [] : [`${verb} ${counted(links.length, 'link')} (${listed(names, 3)})`];
}

function describeEdit(pair: Versions<Link>): string | null {
  const { old, now } = inBoth(pair, ({ attributes }) => attributes);
  const edited = comparedAttributes.filter((name) => old[name] !== now[name] && JSON.stringify(old[name]) !== JSON.stringify(now[name]));
  if (edited.length === 0) return null;
  const times = inBoth({ old, now }, ({ latency }) => formatTime(mean(latency)));
  return edited.length === 1 && times.old !== times.now ? `the latency from ${times.old} to ${times.now}` : listed(edited);
}

function staysInPlace(match: SystemMatch, pair: Versions<Link>): boolean {
  const zones = inBoth(sides, (side) => `${[pair[side].from, pair[side].to].map(({ zone }) => match.id(side, 'zones', zone)).sort()}`);
  return zones.old === zones.now;
}

/** Equal for the same node in both versions. */
export function listNodeIds(match: SystemMatch, side: Side): string[] {
  const { nodes, groups } = match.systems[side];
  return nodes.map(({ name, group, position }) => `${match.id(side, 'groups', group)} ${groups[group]?.map ? nodeLabel(name) : position}`);
}

function listLinks(match: SystemMatch, side: Side, skipsMaps: boolean): Link[] {
  const { nodes, groups, network } = match.systems[side];
  const ids = listNodeIds(match, side);
  const links: Link[] = [];
  const add = (a: number, b: number, isDirected: boolean, linkClass: number, row: number = -1): void => {
    const [from, to] = [nodes[a]!, nodes[b]!];
    if (skipsMaps && from.group === to.group && groups[from.group]?.map) return;
    const arrow = isDirected ? '->' : '--';
    const ends = [ids[a], ids[b]];
    const id = identifyLink(a, b, network.copy?.[row]);
    const name = network.lines?.[network.line?.[row] ?? -1]?.name;
    links.push({
      from,
      to,
      id,
      name,
      ends: `${ends.toSorted()}`,
      arrow,
      attributes: network.classes[linkClass]!,
      key: (isDirected ? ends : ends.sort()).join(arrow),
    });
  };
  for (const [link, from] of network.from.entries())
    add(from, network.to[link]!, network.directed[link] === 1, network.linkClass[link]!, link);
  if (!network.complete) return links;
  const classOf = (a: number, b: number): number => network.pairClass[network.kind[a]! * network.kinds + network.kind[b]!]!;
  for (const a of nodes.keys()) {
    for (let b = a + 1; b < nodes.length; b++) add(a, b, false, ids[a]! < ids[b]! ? classOf(a, b) : classOf(b, a));
  }
  return links;
}
