import { groupByZone, spreadNodes, type ZonesAround } from '../placement.ts';
import type { Sharding } from './sharding.ts';

/** A failure domain, as a policy sees it. The nodes of a domain without parts are all the same to the policy. */
export interface Domain {
  readonly nodes: readonly number[];
  readonly parts: readonly Domain[];
}

/** The fewest and the most copies that a domain can get. */
export interface Quota {
  readonly least: number;
  readonly most: number;
}

/** A node that can get the next copy, and the probability that it does. */
export interface Candidate {
  readonly node: number;
  readonly chance: number;
}

/** The tree of all zones around the nodes. A node that lies beside a zone is a domain of its own. */
export function zoneTree(nodes: readonly number[], around: ZonesAround, depth: number = 0): Domain {
  if (nodes.every((node) => around(node).length <= depth)) return { nodes, parts: [] };
  const groups = Map.groupBy(nodes, (node) => around(node)[depth] ?? -1 - node);
  return { nodes, parts: [...groups.values()].map((group) => zoneTree(group, around, depth + 1)) };
}

/** The zones of one level as racks. A node in no zone is a rack of its own. */
function racks(nodes: readonly number[], around: ZonesAround, level: number): Domain {
  const rackOf = (node: number): number => (level === 0 ? around(node) : around(node).slice(0, level)).at(-1) ?? -1 - node;
  const groups = [...Map.groupBy(nodes, rackOf).values()];
  return { nodes, parts: groups.length === nodes.length ? [] : groups.map((group) => ({ nodes: group, parts: [] })) };
}

/**
 * A placement policy on given nodes, as a random process that places one copy after another. The replica sets that the
 * policy allows are those that the process can reach, and their probabilities give the expected shares of the partitions.
 */
export class PlacementRule {
  readonly root: Domain;
  /** The number of copies that can be placed, which is less than wanted if there are too few nodes or racks. */
  readonly size: number;
  /** The most copies in one rack. */
  private readonly cap: number;
  /** With `per_site`, the rule of each part of the root. */
  readonly sites: readonly PlacementRule[] = [];

  constructor(
    private readonly sharding: Pick<Sharding, 'nodes' | 'copies' | 'policy' | 'level' | 'isPerSite'>,
    private readonly around: ZonesAround,
  ) {
    const { nodes, copies, policy, level } = sharding;
    if (sharding.isPerSite) {
      const groups = groupByZone(nodes, around);
      this.cap = Math.max(1, Math.floor(copies / groups.length));
      this.sites = groups.map((group) => new PlacementRule({ nodes: group, copies: this.cap, policy, level }, around));
      this.root = { nodes, parts: this.sites.map(({ root }) => root) };
      this.size = this.sites.reduce((sum, { size }) => sum + size, 0);
      return;
    }
    this.root = policy === 'any' ? { nodes, parts: [] } : policy === 'spread' ? zoneTree(nodes, around) : racks(nodes, around, level);
    const { parts } = this.root;
    const wanted = Math.min(copies, nodes.length);
    if (policy === 'distinct') this.cap = 1;
    else if (policy === 'capped') this.cap = Math.ceil(copies / parts.length);
    else if (policy === 'paired' && parts.length > 1)
      this.cap = Math.max(1, Math.min(Math.floor((wanted - 1) / parts.length) + 2, wanted - 1));
    else this.cap = wanted;
    const room = parts.reduce((sum, part) => sum + Math.min(part.nodes.length, this.cap), 0);
    this.size = parts.length === 0 ? wanted : Math.min(wanted, room);
  }

  /** Whether two of the copies must share a rack, unless a rack with a copy has no second node. */
  get isPaired(): boolean {
    return this.sharding.policy === 'paired' && this.size === 3 && this.root.parts.length > 1 && !this.sharding.isPerSite;
  }

  /** The quota of each part of a domain that gets `copies` copies. */
  quotas(domain: Domain, copies: number): Quota[] {
    const { nodes, parts } = domain;
    const site = this.sites.find(({ root }) => root.nodes.includes(nodes[0] as number));
    if (site) return domain === this.root ? this.sites.map(({ size }) => ({ least: size, most: size })) : site.quotas(domain, copies);
    const { policy } = this.sharding;
    const sizes = parts.map(({ nodes }) => nodes.length);
    if (policy === 'spread' || policy === 'even') {
      const filledTo = (height: number): number => sizes.reduce((sum, size) => sum + Math.min(size, height), 0);
      let height = 0;
      while (filledTo(height) < copies && filledTo(height + 1) <= copies) height++;
      const spare = filledTo(height) < copies ? 1 : 0;
      return sizes.map((size) => ({ least: Math.min(size, height), most: Math.min(size, height + spare) }));
    }
    if (policy !== 'covering') return sizes.map((size) => ({ least: 0, most: Math.min(size, this.cap) }));
    return sizes.map((size) => (copies <= parts.length ? { least: 0, most: 1 } : { least: 1, most: Math.min(size, copies) }));
  }

  /** The nodes that can get the next copy. There are none once all copies are placed. */
  candidates(chosen: readonly number[]): Candidate[] {
    if (chosen.length >= this.size) return [];
    const taken = new Set(chosen);
    const site = this.sites.find(({ root, size }) => heldBy(root, taken) < size);
    if (site) return site.candidates(chosen.filter((node) => site.root.nodes.includes(node)));
    const { policy } = this.sharding;
    if (policy === 'spread' || policy === 'even' || this.root.parts.length === 0) return inEmptiest(this.root, taken, 1);
    const filled = this.root.parts.map((part) => ({ part, held: heldBy(part, taken) }));
    let open = filled.filter(({ part, held }) => held < Math.min(part.nodes.length, this.cap));
    const unused = open.filter(({ held }) => held === 0);
    const started = open.filter(({ held }) => held > 0);
    if (unused.length > 0 && (policy === 'covering' || (policy === 'paired' && chosen.length === 1))) open = unused;
    else if (this.isPaired && started.length === 2) open = started;
    const free = open.flatMap(({ part }) => part.nodes.filter((node) => !taken.has(node)));
    return free.map((node) => ({ node, chance: 1 / free.length }));
  }

  /** An allowed replica set, ascending, that prefers the first nodes or the last ones. */
  example(from: 'first' | 'last' = 'first'): number[] {
    const { nodes, policy } = this.sharding;
    const order = from === 'first' ? nodes : nodes.toReversed();
    if (this.size === nodes.length) return [...nodes];
    if (policy === 'spread' && !this.sharding.isPerSite) return spreadNodes(order, this.size, 0, this.around).sort((a, b) => a - b);
    return this.completed(order).sort((a, b) => a - b);
  }

  allows(replicas: readonly number[]): boolean {
    return replicas.length === this.size && replicas.some((start) => this.completed([start, ...replicas]).length === this.size);
  }

  /** Keeps adding the first of these nodes that can get the next copy. */
  private completed(order: readonly number[]): number[] {
    const chosen: number[] = [];
    for (;;) {
      const possible = new Set(this.candidates(chosen).map(({ node }) => node));
      const next = order.find((node) => possible.has(node));
      if (next === undefined) return chosen;
      chosen.push(next);
    }
  }
}

function heldBy({ nodes }: Domain, taken: ReadonlySet<number>): number {
  return nodes.reduce((sum, node) => sum + (taken.has(node) ? 1 : 0), 0);
}

/** Chooses among the parts with the fewest copies, each as likely as the others whatever its size, and then within that part. */
function inEmptiest(domain: Domain, taken: ReadonlySet<number>, chance: number): Candidate[] {
  if (domain.parts.length === 0) {
    const free = domain.nodes.filter((node) => !taken.has(node));
    return free.map((node) => ({ node, chance: chance / free.length }));
  }
  const open = domain.parts.map((part) => ({ part, held: heldBy(part, taken) })).filter(({ part, held }) => held < part.nodes.length);
  const fewest = open.reduce((least, { held }) => Math.min(least, held), Number.POSITIVE_INFINITY);
  const emptiest = open.filter(({ held }) => held === fewest);
  return emptiest.flatMap(({ part }) => inEmptiest(part, taken, chance / emptiest.length));
}
