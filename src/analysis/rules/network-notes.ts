import { listed } from '../../base/units.ts';
import type { Witness } from '../../findings/finding.ts';
import type { GivenName } from '../../language/model/code.ts';
import { filterLinks } from '../../language/model/network/link-id.ts';
import { networkNames } from '../../language/model/network-goal.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { leastLinks } from '../../theory/graphs/degree.ts';
import type { Link } from '../../theory/graphs/edge-connectivity.ts';
import type { Facts } from '../facts/facts.ts';
import { degreesOf, edgeConnectivityOf } from '../facts/network-facts.ts';
import { isSplit, listSidesAfter } from '../facts/network-figures.ts';
import type { RequirementOutcome } from './evaluate.ts';

type RequirementFailure = RequirementOutcome & { readonly holds: false };

/** Whether a clause mentions a measure of the network. */
export function namesNetwork(used: ReadonlySet<GivenName>): boolean {
  return networkNames.some((name) => used.has(name));
}

/** Notes for a violated network clause: the member with the fewest neighbors, or the links that it would take. */
export function networkNotes({ used }: RequirementFailure, facts: Facts): string[] {
  const { system } = facts;
  const notes: string[] = [];
  if (used.has('degree')) {
    const { least, leastNode } = degreesOf(facts);
    if (leastNode >= 0) {
      notes.push(
        `\`${system.nodes[leastNode]?.name}\` has the fewest direct neighbors: ${least}. Even with a high degree, a network can split.`,
      );
    }
  }
  if (used.has('connectivity') && !system.network.complete && facts.deployment.members.length === system.nodes.length) {
    const wanted = (facts.quantity('faulty')?.value ?? 0) + 1;
    const links = leastLinks(system.nodes.length, wanted);
    const now = linkCount(facts);
    if (links > now) {
      notes.push(
        `A connectivity of ${wanted} takes at least ${links} links between ${system.nodes.length} nodes, and there are ${now} (Harary 1962).`,
      );
    }
  }
  return notes;
}

/** Both directions of a link count as one. */
export function linkCount(facts: Facts): number {
  const graph = facts.graph;
  const n = graph.nodeCount;
  if (graph.complete) return (n * (n - 1)) / 2;
  if (facts.system.network.copy) return filterLinks(facts.system.network, () => true).length;
  let links = 0;
  graph.out.forEach((targets, from) => {
    for (const to of targets) if (from < to || !graph.out[to]?.includes(from)) links++;
  });
  return links;
}

/** Formats links in source syntax: `a -- b` or `a -> b`. */
export function linkNames(links: readonly Link[], facts: Facts, most = 5): string {
  return listed(
    links.map((link) => linkName(link, facts)),
    most,
  );
}

function linkName([from, to]: Link, facts: Facts): string {
  const graph = facts.graph;
  const name = (node: number): string => facts.system.nodes[node]?.name ?? `node ${node}`;
  return `${name(from)} ${!graph.complete && !graph.out[to]?.includes(from) ? '->' : '--'} ${name(to)}`;
}

/** The groups of members that a requirement finds disconnected or too far apart, where a new link may help. Otherwise empty. */
export function sidesApart({ cause, used, network }: RequirementFailure, facts: Facts): readonly (readonly number[])[] {
  if (cause.kind === 'available' && cause.loss.how === 'apart') return cause.loss.sides;
  if (facts.system.network.complete) return [];
  if (used.has('connectivity')) return facts.connectivity().sides;
  if (used.has('edge_connectivity')) return edgeConnectivityOf(facts).sides;
  if (network) return isSplit(network) ? listSidesAfter(facts, network) : (network.pair?.map((node) => [node]) ?? []);
  return used.has('diameter') && facts.diameter() === null ? facts.connectivity().sides : [];
}

/** The cut that explains a clause about connectivity, or null for other clauses. */
export function networkWitness(used: ReadonlySet<GivenName>, facts: Facts): Witness | null {
  const names = (nodes: readonly number[]): string[] => nodeNames(facts.system, nodes);
  if (used.has('connectivity')) {
    const { cut, sides } = facts.connectivity();
    if (sides.length > 0) return { kind: 'cut', nodes: names(cut), sides: sides.map(names) };
  }
  if (used.has('edge_connectivity')) {
    const { cut, sides } = edgeConnectivityOf(facts);
    if (sides.length > 1) return { kind: 'cut', nodes: [], links: cut.map((link) => linkName(link, facts)), sides: sides.map(names) };
  }
  return null;
}
