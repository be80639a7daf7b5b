import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Link } from '../../theory/graphs/edge-connectivity.ts';
import { type Graph, graphOf } from '../../theory/graphs/graph.ts';
import type { FixCandidate } from './candidates.ts';
import { groupsOf } from './candidates.ts';
import type { FixDirection } from './fixes.ts';
import { LinkRule } from './link-rule.ts';
import { hasWrittenLinks, writeNewLinks } from './new-links.ts';
import { shortestPeriod } from './placement-fixes.ts';
import { listMeshLinks, maxMeshed, relayDirections } from './relay-fixes.ts';

/** Candidates that reconnect the sides of a network cut: a few links between them, a ring, a full mesh, or other relays. */
export function linkDirections(
  code: SystemCode,
  system: System,
  deployment: Deployment,
  sides: readonly (readonly number[])[],
  model: FaultModel | null,
): FixDirection[] {
  const ofRelays = relayDirections(code, system, deployment, model);
  if (!hasWrittenLinks(code)) return ofRelays;
  const rule = new LinkRule(system, deployment);
  const write = (links: readonly Link[], line?: string): FixCandidate[] => {
    const lines = line ? [line] : links.map((link) => nodeNames(system, link).join(' -- '));
    const title = `Add ${lines.map((each) => `\`link ${each}\``).join(' and ')}`;
    return links.every(rule.allows) ? [writeNewLinks(code, system, { title, links, ...(line && { line }) })] : [];
  };
  const graph = graphOf(system.network, system.nodes.length);
  const shielded = new Set(rule.listShielded());
  const exposed = sides.map((side) => side.filter((node) => !shielded.has(node)));
  const few = exposed.every((side) => side.length > 0) ? fewLinks(graph, exposed) : [];
  const lists: Iterable<FixCandidate>[] = [few.flatMap((links) => write(links))];
  if (shielded.size > 0) {
    lists.push(linksToRelays(graph, sides, rule.relays).flatMap((links) => write(links)));
    lists.push(linkToNextRelays(code, system, rule));
    lists.push(besideMembers(system, graph, rule.relays, new Set(deployment.members)));
  }
  lists.push(...listShapes(system, deployment).map(({ links, line }) => write(links, line)));
  return [...lists.map((candidates) => ({ candidates, monotone: false })), ...ofRelays];
}

/** A ring and a mesh, if the members are whole groups. On a map, they would replace its links. */
function listShapes(system: System, { members }: Deployment): { readonly line: string; readonly links: readonly Link[] }[] {
  if (members.length < 3 || members.length > maxMeshed) return [];
  const groups = groupsOf(system, members);
  if (groups.some(({ map }) => map) || groups.reduce((sum, { size }) => sum + size, 0) !== members.length) return [];
  const all = groups.map(({ name }) => name).join(' + ');
  const mesh = { line: `mesh(${all})`, links: listMeshLinks(members) };
  if (groups.length > 1 || members.length === 3) return [mesh];
  return [{ line: `ring(${all})`, links: members.map((node, at): Link => [node, members[(at + 1) % members.length]!]) }, mesh];
}

/** Gives each shielded member the relay after its own. Such an even layout is worth more than the last link saved. */
function linkToNextRelays(code: SystemCode, system: System, rule: LinkRule): FixCandidate[] {
  const { relays } = rule;
  const members = rule.listShielded();
  if (members.length < 2 || members.length > maxMeshed) return [];
  const links = members.flatMap((member): Link[] => {
    const own = rule.listNeighbors([member]);
    const unused = relays.filter((relay) => !own.includes(relay) && rule.allows([member, relay]));
    return unused.length === 0 ? [] : [[member, unused.find((relay) => relay > own.at(-1)!) ?? unused[0]!]];
  });
  if (links.length < members.length) return [];
  const title = `Link each of the ${members.length} members to one more relay`;
  return [{ ...writeNewLinks(code, system, { title, links }), cost: 0.7 * links.length }];
}

/** Links from the smallest side to a relay that it doesn't use yet, one at a time. */
function linksToRelays(graph: Graph, sides: readonly (readonly number[])[], relays: readonly number[]): Link[][] {
  const [member] = [...sides].sort((a, b) => a.length - b.length)[0] ?? [];
  if (member === undefined) return [];
  const unused = relays.filter((relay) => !graph.out[member]?.includes(relay));
  return unused.slice(-maxEndpoints).map((relay): Link[] => [[member, relay]]);
}

/** Moves each relay of a group to the zone of the member that it serves, so that an outage cuts off no other member. */
function* besideMembers(system: System, graph: Graph, relays: readonly number[], members: ReadonlySet<number>): Generator<FixCandidate> {
  for (const { name, first, size, placementSpan } of system.groups) {
    if (placementSpan === null || size > maxMeshed || !relays.includes(first)) continue;
    const served = Array.from({ length: size }, (_, position) => graph.out[first + position]?.find((node) => members.has(node)));
    const zones = shortestPeriod(served.map((member) => system.nodes[member ?? -1]?.zone ?? -1));
    if (zones.length < 2 || zones.includes(-1)) continue;
    yield {
      title: `Move each node of \`${name}\` to the zone of the member that it is linked to`,
      action: `Move each node of \`${name}\` next to its member`,
      edits: [{ span: placementSpan, text: `[${zones.map((zone) => system.zones[zone]?.name).join(', ')}]` }],
      cost: 0.9,
      key: `beside ${name} ${zones}`,
      overrides: { placements: { [name]: zones } },
    };
  }
}

/** Limits on the number of sides that are joined by individual links, and on the nodes per side that are tried as endpoints. */
const maxSides = 3;
const maxEndpoints = 3;

/**
 * Small sets of links that join the sides in a chain: first one link between neighboring sides, then two. Nodes with
 * the fewest neighbors are tried first, and existing links are skipped.
 */
function fewLinks(graph: Graph, sides: readonly (readonly number[])[]): Link[][] {
  if (graph.complete || sides.length < 2 || sides.length > maxSides) return [];
  const degree = (node: number): number => graph.out[node]?.length ?? 0;
  const ordered = sides.map((side) => [...side].sort((a, b) => degree(a) - degree(b) || a - b));
  const chains: Link[][] = [];
  for (let i = 0; i < maxEndpoints; i++) {
    const heads = ordered.map((side) => side[Math.min(i, side.length - 1)] as number);
    const chain = heads.slice(1).map((node, at): Link => [heads[at] as number, node]);
    if (chain.every(([a, b]) => !graph.out[a]?.includes(b))) chains.push(chain);
  }
  const [first, second] = chains;
  return [...chains, ...(first === undefined || second === undefined ? [] : [[...first, ...second]])];
}
