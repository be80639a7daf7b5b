import type { Work } from '../../base/work.ts';
import type { NodeFault } from '../../language/model/system.ts';
import { complement, marked } from '../node-marks.ts';
import { hasHostAmong } from '../paths/sides.ts';
import { selectHittingSet } from '../quorums/blocking.ts';
import { FaultSelection } from '../quorums/budget-matroid.ts';
import { FaultFamily, type FaultKinds, type FaultSet, scaleBudgets } from '../quorums/fault-sets.ts';
import { removableCut, sidesOf } from './connectivity.ts';
import { type Graph, reach, traversalCost, without } from './graph.ts';

/** Faults that disconnect two surviving members. */
export interface Separation {
  readonly outages: readonly number[];
  /** The faulty nodes outside the failed zones, in ascending order, each with the kind of fault and the budget it is charged to. */
  readonly failed: readonly {
    readonly node: number;
    readonly kind: NodeFault /** Index in FaultModel.budgets. */;
    readonly budget: number;
  }[];
  /** The surviving members, grouped into connected components. */
  readonly sides: readonly (readonly number[])[];
}

/**
 * Finds a minimal admissible fault set that disconnects two non-faulty members, or null if there is none. `liesTwice`
 * doubles each Byzantine budget: by matroid union (Edmonds 1965), that is equivalent to the union of two admissible
 * Byzantine sets.
 *
 * If the budgets reduce to a single number, this is a max-flow problem. Otherwise it is a search for a set of nodes
 * that hits every path. Exact, including zone outages, or throws OutOfWork.
 */
export function findSeparation(
  graph: Graph,
  members: readonly number[],
  family: FaultFamily,
  kinds: FaultKinds,
  work: Work,
  liesTwice = false,
): Separation | null {
  // The survivors of a complete graph are always connected.
  if (graph.complete || members.length < 2) return null;
  if (family.hasCases(kinds)) {
    const doubled = scaleBudgets(family.model, ({ kind }) => (liesTwice && kind === 'byzantine' ? 2 : 1));
    return new FaultFamily(family.system, doubled).findInCases(kinds, work, (each) => findSeparation(graph, members, each, kinds, work));
  }
  const selection = selectionOf(family, kinds, liesTwice);
  for (const outages of outageSubsets(family, kinds, work)) {
    const down = family.nodesOf(outages);
    const left = members.filter((node) => !down[node]);
    if (left.length < 2) continue;
    const rest = outages.length === 0 ? graph : without(graph, down);
    work.spend(graph.nodeCount);
    const cut = findMinimalCut(rest, left, down, selection, work);
    if (cut === null) continue;
    selection.admits(cut, true);
    const failed = cut.map((node) => ({ node, kind: selection.kindOf(node) as NodeFault, budget: selection.budgetOf(node) as number }));
    return { outages, failed, sides: sidesOf(rest, left, cut) };
  }
  return null;
}

/** Like `cutWithin`, but the cut has no node to spare. */
export function findMinimalCut(
  graph: Graph,
  members: readonly number[],
  down: Uint8Array,
  selection: FaultSelection,
  work: Work,
): number[] | null {
  const found = cutWithin(graph, members, down, selection, work);
  return found && minimal(graph, members, found);
}

/** Finds a vertex cut within the budgets that separates two other members, in ascending order. Null if there is none. */
function cutWithin(graph: Graph, members: readonly number[], down: Uint8Array, selection: FaultSelection, work: Work): number[] | null {
  const everyone = Array.from({ length: graph.nodeCount }, (_, node) => node).filter((node) => !down[node]);
  selection.selectHeaviest(everyone, () => 1);
  const most = selection.nodes.length;
  selection.clear();
  const removable = Uint8Array.from({ length: graph.nodeCount }, (_, node) => (selection.canFail(node) && !down[node] ? 1 : 0));
  const cut = removableCut(graph, members, most + 1, removable, work);
  if (cut === null) return null;
  if (selection.admits(cut)) return [...cut].sort((a, b) => a - b);
  // The cut is small enough but not admissible, because the budgets cover different nodes. One of the first members survives,
  // and unless it is a host, all that reach it reach each other.
  const firsts = members.slice(0, most + 1);
  for (const [i, a] of (hasHostAmong(graph, firsts) ? members : firsts).entries()) {
    for (const b of members.slice(i + 1)) {
      for (const [from, to] of graph.directed ? [[a, b] as const, [b, a] as const] : [[a, b] as const]) {
        const hit = hitAllPaths(graph, from, to, { down, selection, work });
        if (hit !== null) return hit;
      }
    }
  }
  return null;
}

/** Removes nodes from a cut, last first, as long as the members stay disconnected. */
function minimal(graph: Graph, members: readonly number[], cut: readonly number[]): number[] {
  let least = [...cut];
  for (const node of [...cut].reverse()) {
    const fewer = least.filter((other) => other !== node);
    if (sidesOf(graph, members, fewer).length > 1) least = fewer;
  }
  return least;
}

interface PathSearch {
  readonly down: Uint8Array;
  readonly selection: FaultSelection;
  readonly work: Work;
}

/**
 * Finds a minimal admissible set of nodes that hits every path between two nodes. Returns it
 * in ascending order, or null if there is none.
 */
function hitAllPaths(graph: Graph, from: number, to: number, { down, selection, work }: PathSearch): number[] | null {
  if (graph.out[from]?.includes(to)) return null;
  const cost = traversalCost(graph);
  const alive = complement(down);
  const between = (live: Uint8Array): number[] | null => {
    const { distance, from: previous } = reach(graph, from, live);
    if ((distance[to] as number) < 0) return null;
    const path: number[] = [];
    for (let at = previous[to] as number; at !== from; at = previous[at] as number) path.push(at);
    return path;
  };
  selection.clear();
  const distinct = Int32Array.from({ length: graph.nodeCount }, (_, node) => node);
  if (!selectHittingSet({ quorum: between, cost, alive, selection, classes: distinct, work })) return null;
  const hit = [...selection.nodes].sort((a, b) => a - b);
  for (const node of [...hit].reverse()) {
    const live = Uint8Array.from(alive);
    for (const other of hit) if (other !== node) live[other] = 0;
    if (between(live) === null) hit.splice(hit.indexOf(node), 1);
  }
  selection.clear();
  return hit;
}

/** The node budgets, with the Byzantine ones doubled if `liesTwice` is set. */
function selectionOf(family: FaultFamily, kinds: FaultKinds, liesTwice: boolean): FaultSelection {
  const selection = family.newSelection(kinds);
  if (!liesTwice) return selection;
  return new FaultSelection(
    selection.budgets.map((budget) => (budget.kind === 'byzantine' ? { ...budget, capacity: 2 * budget.capacity } : budget)),
    family.nodeCount,
  );
}

/**
 * Enumerates every admissible set of zone outages, smallest first, skipping sets that take down the same nodes. Maximal
 * sets alone aren't enough, because a member that is down no longer needs to be reachable.
 * @param sites the zones whose outage matters apart from their nodes, such as the place of an external service.
 */
export function* outageSubsets(
  family: FaultFamily,
  kinds: FaultKinds,
  work: Work,
  sites: ReadonlySet<number> = new Set(),
): Generator<readonly number[]> {
  const seen = new Set<string>();
  let sets: (readonly number[])[] = [[]];
  if (kinds.includes('crash')) {
    for (const { count, zones } of family.outageBudgets) {
      const options = subsets(zones, count, work);
      work.spend(sets.length * options.length);
      sets = sets.flatMap((set) => options.map((option) => [...new Set([...set, ...option])].sort((a, b) => a - b)));
    }
  }
  for (const set of sets.sort((a, b) => a.length - b.length)) {
    const key = set.length === 0 ? '/' : `${marked(family.nodesOf(set))}/${set.filter((zone) => sites.has(zone))}`;
    if (seen.has(key)) continue;
    seen.add(key);
    work.spend(family.nodeCount);
    yield set;
  }
}

/** All subsets of at most `most` items. */
function subsets(items: readonly number[], most: number, work: Work): (readonly number[])[] {
  const found: (readonly number[])[] = [[]];
  for (const item of items) {
    work.spend(found.length);
    for (const smaller of [...found]) if (smaller.length < most) found.push([...smaller, item]);
  }
  return found;
}

/** The fault set of a separation. */
export function faultsOf({ outages, failed }: Separation): FaultSet {
  const of = (kind: NodeFault): number[] => failed.filter((fault) => fault.kind === kind).map(({ node }) => node);
  return { outages, crashed: of('crash'), omitting: of('omission'), byzantine: of('byzantine'), slow: of('timing') };
}
