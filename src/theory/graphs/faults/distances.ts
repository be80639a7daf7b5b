import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Work } from '../../../base/work.ts';
import { endsOf } from '../../../language/model/network/link-id.ts';
import { marked } from '../../node-marks.ts';
import { listCheapest, RouteTree } from '../../paths/route-tree.ts';
import { totalPaths } from '../all-paths.ts';
import type { Attack } from './attack.ts';
import type { Lengths } from './lengths.ts';

/* Searches for the faults that leave two survivors farthest apart. */

/** Two searches, the second from the far end of the first, usually find the diameter without further faults. */
export function probeDistance(attack: Attack, work: Work): void {
  const { survivors } = attack;
  const search = new DistanceSearch(attack, work);
  attack.note(0);
  if (survivors.length > 0 && attack.most > 0) search.sweep(search.sweep(survivors[0]!, survivors), survivors);
}

export function searchDistance(attack: Attack, work: Work): void {
  const search = new DistanceSearch(attack, work);
  if (attack.most === 0) search.boundEccentricities();
  else search.attackEachTarget();
  attack.settle();
}

/** If so many searches leave the diameter open, the others are cheaper in batches. */
const maxSingleSearches = 32;

class DistanceSearch {
  private readonly tree: RouteTree;
  private readonly lengths: Lengths;
  /** The most of any target. */
  private readonly slack: number;
  /** Whether each route is as long as the one back. */
  private readonly areMirrored: boolean;
  /** Positive for the nodes that the current branch of the search keeps up. */
  private readonly kept: Int32Array;

  constructor(
    private readonly attack: Attack,
    private readonly work: Work,
  ) {
    this.lengths = attack.target.lengths!;
    const { state, slack, isSymmetric } = this.lengths;
    this.slack = slack.reduce((most, each) => Math.max(most, each), 0);
    this.areMirrored = isSymmetric && (this.slack === 0 || state.isMultipath);
    this.tree = new RouteTree({ ...state, cost: state.cost.slice(), blocked: state.blocked.slice() }, work);
    this.kept = new Int32Array(attack.down.length);
    for (const node of marked(attack.down)) this.setFailed(node, true);
  }

  /** Returns the source that is farthest from the target. */
  sweep(target: number, sources: readonly number[]): number {
    this.tree.growTo(target);
    return this.noteFarthest(sources);
  }

  /** Each search bounds the eccentricity of all nodes by the triangle inequality, which rules out most (Takes & Kosters 2011). */
  boundEccentricities(): void {
    const { attack, tree, lengths } = this;
    const { survivors } = attack;
    const { graph, isMember } = attack.target;
    const lower = new Float64Array(graph.nodeCount);
    const upper = new Float64Array(graph.nodeCount).fill(Infinity);
    const canBatch = lengths.state.countsHops && lengths.links.length === 0;
    let open = survivors;
    for (let round = 0; open.length > 0 && !attack.isSettled; round++) {
      if (round === maxSingleSearches && canBatch) {
        const { longest, pair } = totalPaths(graph, graph.directed ? survivors : open, isMember, attack.down, this.work);
        attack.note(longest, pair);
        return;
      }
      const rank = (node: number): number => (round % 2 === 1 ? upper[node]! : -lower[node]!);
      const target = open.reduce((best, node) => (rank(node) > rank(best) ? node : best));
      upper[target] = this.measure(this.sweep(target, survivors));
      const eccentricity = this.findHighestCost(survivors);
      this.work.spend(4 * open.length);
      for (const node of this.isHub(target) ? open : []) {
        const distance = tree.distance[node]!;
        lower[node] = Math.max(lower[node]!, distance, eccentricity - distance);
        upper[node] = Math.min(upper[node]!, eccentricity + distance + lengths.slack[node]!);
      }
      open = open.filter((node) => upper[node]! > attack.worst.harm);
      attack.limit(open.reduce((most, node) => Math.max(most, upper[node]!), 0));
    }
  }

  /** Of more hubs than can fail, one survives, and no two members are farther apart than twice its eccentricity. */
  attackEachTarget(): void {
    const { attack, slack, areMirrored } = this;
    const { survivors } = attack;
    let eccentricity = 0;
    let hubs = 0;
    let hasBound = false;
    for (const [at, target] of survivors.entries()) {
      if (attack.isSettled) return;
      this.tree.growTo(target);
      eccentricity = Math.max(eccentricity, this.attackPaths(hasBound && areMirrored ? survivors.slice(at) : survivors));
      if (hasBound || !this.isHub(target)) continue;
      hasBound = hubs++ === attack.most || !attack.selection.canFail(target);
      if (hasBound) attack.limit(2 * eccentricity + slack);
    }
  }

  /** Whether the paths to a node can be joined to paths through it. */
  private isHub(node: number): boolean {
    return this.lengths.isSymmetric && !this.lengths.state.blocked[node];
  }

  /** A route only gets longer if one of its `listRelays` fails, so the search branches on the first that does. Returns the highest cost. */
  private attackPaths(sources: readonly number[]): number {
    const { attack, tree } = this;
    this.noteFarthest(sources);
    let highest = this.findHighestCost(sources);
    if (attack.left === 0) return highest;
    for (const [relay, { behind, earlier }] of this.groupByRelay(sources)) {
      if (attack.isSettled) break;
      if (!attack.hit(relay)) continue;
      for (const node of earlier) this.kept[node]!++;
      const restore = tree.reroute(this.setFailed(relay, true));
      highest = Math.max(highest, this.attackPaths(behind));
      restore();
      this.setFailed(relay, false);
      for (const node of earlier) this.kept[node]!--;
      attack.spare(relay);
    }
    return highest;
  }

  /** Applies a node of the fallible graph to the routes. Returns the node itself, or the ends of its link. */
  private setFailed(node: number, isFailed: boolean): readonly number[] {
    const { state: usual, links } = this.lengths;
    const { arcs, cost, blocked } = this.tree.state;
    if (node < arcs.nodeCount) {
      blocked[node] = isFailed ? 1 : usual.blocked[node]!;
      return [node];
    }
    const link = links[node - arcs.nodeCount]!;
    for (const arc of arcs.listDirections(link)) cost[arc] = isFailed ? Infinity : usual.cost[arc]!;
    return endsOf(link);
  }

  /** `earlier` are the relays that are nearer to the target. They are the same for all sources `behind`. */
  private groupByRelay(sources: readonly number[]): Map<number, { readonly behind: number[]; readonly earlier: readonly number[] }> {
    const groups = new Map<number, { readonly behind: number[]; readonly earlier: readonly number[] }>();
    for (const source of sources) {
      const relays = this.listRelays(source);
      for (const [at, relay] of relays.entries())
        getOrInsert(groups, relay, () => ({ behind: [], earlier: relays.slice(at + 1) })).behind.push(source);
    }
    return groups;
  }

  /** What may fail on one cheapest path from a source, and on the direct links that a route would take instead. */
  private listRelays(source: number): number[] {
    const { firstArc, target, state } = this.tree;
    const { middles, slack } = this.lengths;
    const mayLeave = middles.length > 0 && !state.isMultipath && slack[target]! > 0;
    const relays: number[] = [];
    const add = (node: number): void => {
      if (node >= 0 && node !== target && this.kept[node] === 0 && this.attack.selection.canFail(node)) relays.push(node);
    };
    for (let arc = firstArc[source]!; arc >= 0; arc = firstArc[state.arcs.to[arc]!]!) {
      this.work.spend(3);
      const [direct = arc] = mayLeave ? listCheapest(state, state.arcs.from[arc]!, target) : [];
      if (direct !== arc) add(middles[direct]!);
      if (middles.length > 0) add(middles[arc]!);
      add(state.arcs.to[arc]!);
    }
    return relays;
  }

  private measure(source: number): number {
    const { tree, lengths } = this;
    if (this.attack.target.ignoresSplits && tree.distance[source] === Infinity) return 0;
    return lengths.areCosts && lengths.slack[tree.target] === 0 ? tree.distance[source]! : tree.summarizeLatencies(source);
  }

  private findHighestCost(sources: readonly number[]): number {
    return sources.reduce((most, node) => Math.max(most, this.tree.distance[node]!), 0);
  }

  private noteFarthest(sources: readonly number[]): number {
    const { target } = this.tree;
    let farthest = target;
    let longest = 0;
    for (const node of sources) {
      const length = this.measure(node);
      if (length > longest) farthest = node;
      longest = Math.max(longest, length);
    }
    this.work.spend(20);
    this.attack.note(longest, this.areMirrored ? [target, farthest] : [farthest, target]);
    return farthest;
  }
}
