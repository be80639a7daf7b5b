import type { Work } from '../../base/work.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { decideConnectivity, inseparable } from '../graphs/connectivity.ts';
import { type Graph, graphOf, traversalCost } from '../graphs/graph.ts';
import { findPartitionInNetwork } from '../graphs/partition.ts';
import { complement, mark } from '../node-marks.ts';
import { listSides } from '../paths/sides.ts';
import type { HittingSearch } from './blocking.ts';
import { pickCost, selectBlockingSet, selectHittingSet } from './blocking.ts';
import type { FaultSelection } from './budget-matroid.ts';
import type { PickQuorum } from './connected-quorums.ts';
import { listSpokes, pickAroundHubs, searchConnected } from './connected-quorums.ts';
import { type FaultFamily, type FaultSet, goneNodes, unresponsive } from './fault-sets.ts';
import { compile, dual, type Formula, holds, interchangeable, leafCount, leaves, pickQuorum } from './formula.ts';
import { asWeighted, findSplit } from './intersection.ts';

export type Availability =
  | { readonly verdict: 'holds' }
  /** Not even all nodes together are a quorum. */
  | { readonly verdict: 'no-quorum' }
  | {
      readonly verdict: 'fails';
      readonly faults: FaultSet;
      /** The members that still respond, in ascending order. */
      readonly left: readonly number[];
      /**
       * `too-few`: the survivors contain no quorum. `apart`: they contain quorums, but none is connected. `partition`:
       * a partition that never heals can split them so that neither side has a quorum.
       */
      readonly how: 'too-few' | 'apart' | 'partition';
      /** For `apart` and `partition`, the groups of members that can still communicate. */
      readonly sides: readonly (readonly number[])[];
    };

/**
 * Whether every admissible fault set leaves a working quorum. Members that are down, omit messages or are Byzantine
 * don't respond, whereas a slow member eventually does. Unless the network is a full mesh, the quorum must be connected
 * through non-faulty nodes. A partition that heals only delays a quorum. One that never heals may split the nodes in
 * two in any way, and one side must keep a connected quorum.
 *
 * The result is exact, or the function throws OutOfWork.
 * @param hubs nodes of every quorum. The others must then reach these, and needn't reach each other.
 */
export function isAvailable(family: FaultFamily, system: QuorumSystem, work: Work, hubs: readonly number[] = []): Availability {
  const formula = compile(system);
  const members = leaves(formula);
  const everyone = mark(members, family.nodeCount);
  if (!holds(formula, everyone)) return { verdict: 'no-quorum' };
  // A threshold of zero needs no responses.
  if (holds(formula, new Uint8Array(family.nodeCount))) return { verdict: 'holds' };
  const isSplit = family.model?.budgets.some((budget) => budget.kind === 'partition' && budget.for === null);
  const heaviest = formula.kind === 'weighted' && family.system.network.complete && !isSplit && family.heaviestCase(unresponsive, formula);
  if (heaviest) return isAvailable(heaviest, system, work);
  const weighted = asWeighted(formula);
  const bound = weighted && family.boundByStake(unresponsive, weighted, work);
  if (bound) {
    if (family.system.network.complete && !isSplit && outweighs(weighted, bound.atMost)) return { verdict: 'holds' };
    const found = isAvailable(bound.heavy, system, work, hubs);
    if (found.verdict !== 'holds') return found;
  }
  const places = interchangeable([formula], family.nodeCount);
  if (family.hasCases(unresponsive)) {
    const classes = family.system.network.complete ? places : undefined;
    return firstFailure(family, work, (each) => isAvailable(each, system, work, hubs), classes);
  }
  const tooFew = findBlock(family, formula, places, everyone, work);
  if (tooFew !== null) return tooFew;
  const graph = graphOf(family.system.network, family.nodeCount);
  const apart = graph.complete ? null : findSeparation(family, formula, graph, hubs, work);
  if (apart !== null) return apart;
  if (isSplit) {
    const split =
      findPartition(family, formula, places, work) ?? (graph.complete ? null : findPartitionOf(graph, family, formula, hubs, work));
    if (split !== null) return split;
  }
  return { verdict: 'holds' };
}

/** Whether the threshold is still reached without this much weight. */
function outweighs({ weights, threshold }: Formula & { readonly kind: 'weighted' }, lost: number): boolean {
  return weights.reduce((sum, weight) => sum + weight, 0) - lost >= threshold;
}

/** Decides availability for each choice of failed domains or stake, until it fails for one. */
export function firstFailure(
  family: FaultFamily,
  work: Work,
  decide: (each: FaultFamily) => Availability,
  classOf?: Int32Array,
): Availability {
  const findFailure = (each: FaultFamily): Availability | null => {
    const found = decide(each);
    return found.verdict === 'holds' ? null : found;
  };
  return family.findInCases(unresponsive, work, findFailure, classOf) ?? { verdict: 'holds' };
}

/** Whether an admissible fault set contains a whole, non-empty quorum. The survivors then contain no quorum of the dual system. */
export function canAllFail(family: FaultFamily, system: QuorumSystem, work: Work): boolean {
  const formula = dual(compile(system));
  const everyone = mark(leaves(formula), family.nodeCount);
  if (!holds(formula, everyone) || holds(formula, new Uint8Array(family.nodeCount))) return false;
  const heaviest = formula.kind === 'weighted' && family.heaviestCase(unresponsive, formula);
  if (heaviest) return canAllFail(heaviest, system, work);
  const places = interchangeable([formula], family.nodeCount);
  const weighted = asWeighted(formula);
  const bound = weighted && family.boundByStake(unresponsive, weighted, work);
  if (bound && outweighs(weighted, bound.atMost)) return false;
  if (bound && canAllFail(bound.heavy, system, work)) return true;
  return family.findInCases(unresponsive, work, (each) => findBlock(each, formula, places, everyone, work), places) !== null;
}

/** Finds a fault set whose survivors contain no quorum. */
function findBlock(family: FaultFamily, formula: Formula, places: Int32Array, everyone: Uint8Array, work: Work): Availability | null {
  const selection = family.newSelection(unresponsive);
  for (const outages of family.outageChoices(unresponsive, places, selection, work)) {
    const down = family.nodesOf(outages);
    const alive = everyone.map((present, node) => (down[node] ? 0 : present));
    if (!selectBlockingSet({ formula, alive, selection, classes: places, work })) continue;
    const blocks = (gone: Uint8Array): boolean => {
      for (let node = 0; node < alive.length; node++) alive[node] = gone[node] ? 0 : (everyone[node] as number);
      return !holds(formula, alive);
    };
    const faults = minimalFaults(family, outages, selection, blocks);
    return { verdict: 'fails', faults, left: leftOf(family, leaves(formula), faults), how: 'too-few', sides: [] };
  }
  return null;
}

/** Finds a fault set that disconnects every surviving quorum. */
function findSeparation(family: FaultFamily, formula: Formula, graph: Graph, hubs: readonly number[], work: Work): Availability | null {
  const members = leaves(formula);
  const everyNode = Array.from({ length: family.nodeCount }, (_, node) => node);
  const most = family.maximum(unresponsive, everyNode, work).value;
  // If there are more disjoint paths than faults, the surviving nodes stay connected.
  if (decideConnectivity(graph, members, most + 1, work)) return null;
  // It is also enough that the nodes which can't be disconnected keep a quorum among themselves.
  const together = mark(inseparable(graph, most + 1, work), family.nodeCount);
  if (keepsQuorum(family, formula, together, work)) return null;
  const cost = 4 * traversalCost(graph) + pickCost * leafCount(formula);
  const selection = family.newSelection(unresponsive);
  const pick: PickQuorum = (inside, avoid) =>
    pickQuorum(formula, inside, (node) => (avoid?.[node] ? 1000 : Number(selection.canFail(node))));
  const search = (quorum: PickQuorum): Availability | null =>
    disconnectingFaults(family, graph, members, { quorum, cost, selection, work });
  if (hubs.length === 0) return searchConnected(graph, members, work, pick, search);
  const loss = search(pickAroundHubs(graph, members, hubs, pick));
  if (loss?.verdict !== 'fails') return loss;
  const live = complement(mark(goneNodes(family.system, loss.faults), family.nodeCount));
  const spokes = listSpokes(graph, live, members, hubs) ?? [];
  return { ...loss, sides: [spokes, loss.left.filter((node) => !spokes.includes(node))] };
}

/** Searches for a fault set after which `search.quorum` finds no connected quorum. */
export function disconnectingFaults(
  family: FaultFamily,
  graph: Graph,
  members: readonly number[],
  search: Omit<HittingSearch, 'alive' | 'classes'>,
): Availability | null {
  const { quorum, selection, work } = search;
  const classes = Int32Array.from({ length: family.nodeCount }, (_, node) => node);
  for (const outages of family.outageChoices(unresponsive, classes, selection, work)) {
    selection.clear();
    if (!selectHittingSet({ ...search, alive: complement(family.nodesOf(outages)), classes })) continue;
    const faults = minimalFaults(family, outages, selection, (gone) => quorum(complement(gone)) === null);
    const live = complement(mark(goneNodes(family.system, faults), family.nodeCount));
    return {
      verdict: 'fails',
      faults,
      left: leftOf(family, members, faults),
      how: 'apart',
      sides: listSides(graph, live, members),
    };
  }
  return null;
}

/** Whether every admissible fault set leaves a quorum among these nodes. */
function keepsQuorum(family: FaultFamily, formula: Formula, nodes: Uint8Array, work: Work): boolean {
  if (!holds(formula, nodes)) return false;
  const classes = Int32Array.from(nodes.keys());
  const selection = family.newSelection(unresponsive);
  for (const outages of family.outageChoices(unresponsive, classes, selection, work)) {
    const down = family.nodesOf(outages);
    const alive = nodes.map((present, node) => (down[node] ? 0 : present));
    if (selectBlockingSet({ formula, alive, selection, classes, work })) return false;
  }
  return true;
}

/**
 * Finds a fault set and a partition of the survivors such that neither side has a quorum. Equivalently, it finds two
 * quorums of the dual system (sets that intersect every quorum) that share only faulty nodes.
 */
function findPartition(family: FaultFamily, formula: Formula, places: Int32Array, work: Work): Availability | null {
  const other = dual(formula);
  const selection = family.newSelection(unresponsive);
  for (const outages of family.outageChoices(unresponsive, places, selection, work)) {
    const free = family.nodesOf(outages);
    const split = findSplit({ first: other, second: other, nodeCount: family.nodeCount, selection, free, work });
    if (split === null) continue;
    // Nodes in neither of the two dual quorums could go to either side, so put them on the first.
    const second = new Set(split.second);
    selection.admits(split.faulty, true);
    const gone = new Set([...split.faulty, ...leaves(formula).filter((node) => free[node])]);
    const members = leaves(formula).filter((node) => !gone.has(node));
    const sides = [members.filter((node) => !second.has(node)), members.filter((node) => second.has(node))];
    return { verdict: 'fails', faults: family.faultSet(outages, selection), left: members, how: 'partition', sides };
  }
  return null;
}

/** Like `findPartition`, but for a network in which a side may itself be disconnected. */
function findPartitionOf(graph: Graph, family: FaultFamily, formula: Formula, hubs: readonly number[], work: Work): Availability | null {
  const members = leaves(formula);
  const cost = 4 * traversalCost(graph) + pickCost * leafCount(formula);
  const pick: PickQuorum = (inside) => pickQuorum(formula, inside, () => 1);
  const search = (quorum: PickQuorum): ReturnType<typeof findPartitionInNetwork> => findPartitionInNetwork({ family, quorum, cost, work });
  const found = hubs.length > 0 ? search(pickAroundHubs(graph, members, hubs, pick)) : searchConnected(graph, members, work, pick, search);
  if (found === null) return null;
  const sides = found.sides.flatMap((side) => listSides(graph, side, members));
  return { verdict: 'fails', faults: found.faults, left: leftOf(family, members, found.faults), how: 'partition', sides };
}

/**
 * Minimizes a fault set by undoing outages and node faults, last declared first, as long as the rest still causes the
 * damage. The remaining node faults stay in `selection`.
 *
 * @param damages whether losing the marked nodes and these zones causes the damage.
 */
export function minimalFaults(
  family: FaultFamily,
  outages: readonly number[],
  selection: FaultSelection,
  damages: (gone: Uint8Array, zones: readonly number[]) => boolean,
): FaultSet {
  let zones = [...outages].sort((a, b) => a - b);
  const goneWith = (down: readonly number[]): Uint8Array => {
    const gone = family.nodesOf(down);
    for (const node of selection.nodes) gone[node] = 1;
    return gone;
  };
  for (const zone of [...zones].reverse()) {
    const fewer = zones.filter((other) => other !== zone);
    if (damages(goneWith(fewer), fewer)) zones = fewer;
  }
  const down = family.nodesOf(zones);
  const gone = goneWith(zones);
  for (const node of [...selection.nodes].sort((a, b) => b - a)) {
    gone[node] = down[node] as number;
    if (damages(gone, zones)) selection.remove(node);
    else gone[node] = 1;
  }
  return family.faultSet(zones, selection);
}

/** The members that still respond after these faults. */
export function leftOf(family: FaultFamily, members: readonly number[], faults: FaultSet): number[] {
  const gone = new Set(goneNodes(family.system, faults));
  return members.filter((node) => !gone.has(node));
}
