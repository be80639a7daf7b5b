/* Needs that are judged from the node that has them, as the manual defines them. */
import { reachable } from '../design.ts';

/** At least `count` nodes of a group, or of those that the node owns. */
export interface TierNeed {
  readonly group: string;
  readonly count: number;
  readonly isOwn: boolean;
}

export type Pair = readonly [string, string];

/** Only the nodes of `router` forward. */
export interface Tiers {
  readonly nodes: Readonly<Record<string, readonly string[]>>;
  readonly links: readonly Pair[];
  readonly needs: Readonly<Record<string, readonly TierNeed[]>>;
}

export function listOwned(owners: readonly string[], owner: string, nodes: readonly string[]): string[] {
  const smaller = Math.min(owners.length, nodes.length);
  return nodes.filter((_, at) => (at - owners.indexOf(owner)) % smaller === 0);
}

/** The nodes of a group that work. The needs must have no cycle. */
export function listWorking(tiers: Tiers, group: string, lost: readonly (string | Pair)[]): string[] {
  const { nodes, links, needs } = tiers;
  const left = links.filter((link) => ![link, ...link].some((each) => lost.includes(each)));
  const listReached = (from: string) =>
    reachable([from], (at) => (at === from || nodes.router!.includes(at) ? left.filter((link) => link.includes(at)).flat() : []));
  const isMet = (node: string, need: TierNeed) => {
    const named = need.isOwn ? listOwned(nodes[group]!, node, nodes[need.group]!) : nodes[need.group]!;
    const working = listWorking(tiers, need.group, lost);
    return named.filter((other) => working.includes(other) && listReached(node).has(other)).length >= need.count;
  };
  return nodes[group]!.filter((node) => !lost.includes(node) && (needs[group] ?? []).every((need) => isMet(node, need)));
}
