import { WeakMemo } from '../../base/memo.ts';
import type { Work } from '../../base/work.ts';
import { mark } from '../node-marks.ts';
import { FaultSelection } from './budget-matroid.ts';
import { type Formula, holds, interchangeable, leafCount, leaves, pickQuorum } from './formula.ts';

interface BlockQuestion {
  readonly formula: Formula;
  /** The nodes that aren't already down. The search modifies this array and restores it. */
  readonly alive: Uint8Array;
  readonly selection: FaultSelection;
  /** The classes of interchangeable nodes; see `interchangeable`. */
  readonly classes: Int32Array;
  readonly work: Work;
}

/**
 * Searches for a blocking set (a transversal of all quorums) within the budgets. If there is one, leaves it in
 * `selection` and returns true. Exact, or throws OutOfWork.
 */
export function selectBlockingSet(question: BlockQuestion): boolean {
  const { formula, alive, selection, work } = question;
  selection.clear();
  const shape = shapes.get(formula, findShape);
  const { nodes, size } = shape;
  work.spend(size);
  if (!holds(formula, alive)) return true;
  const isReadOnce = size === nodes.length;
  if (isReadOnce) {
    if (isFlat(formula)) return selectFlat(formula, shape, question);
    const uniform = selection.uniform(nodes.filter((node) => alive[node]));
    if (uniform !== null) {
      const cheapest = cheapestBlock(formula, alive, uniform.fallible);
      return cheapest !== null && cheapest.length <= uniform.capacity && selection.admits(cheapest, true);
    }
  }
  // A conjunction is blocked if any one conjunct is, even if they share nodes.
  if (formula.kind === 'atleast' && formula.count === formula.of.length && formula.count > 1) {
    return formula.of.some((part) => selectBlockingSet({ ...question, formula: part }));
  }
  return selectHittingSet({
    quorum: (live, avoid) => pickQuorum(formula, live, (node) => (avoid?.[node] ? 1000 : selection.canFail(node) ? 1 : 0)),
    cost: pickCost * size,
    alive,
    selection,
    classes: question.classes,
    work,
  });
}

interface Shape {
  readonly nodes: readonly number[];
  /** The number of node occurrences. */
  readonly size: number;
  readonly weight: ReadonlyMap<number, number>;
}

/** A search asks about one formula for each choice of outages. */
const shapes = new WeakMemo<Formula, Shape>();

function findShape(formula: Formula): Shape {
  const weight = new Map(formula.kind === 'weighted' ? formula.nodes.map((node, i) => [node, formula.weights[i] as number]) : []);
  return { nodes: leaves(formula), size: leafCount(formula), weight };
}

function isFlat(formula: Formula): boolean {
  return formula.kind === 'weighted' || (formula.kind === 'atleast' && formula.of.every((part) => part.kind === 'node'));
}

/** For a flat threshold, it suffices to test the heaviest admissible fault set. */
function selectFlat(formula: Formula, { nodes, weight }: Shape, { alive, selection }: BlockQuestion): boolean {
  selection.selectHeaviest(
    nodes.filter((node) => alive[node]),
    (node) => weight.get(node) ?? 1,
  );
  const live = Uint8Array.from(alive);
  for (const node of selection.nodes) live[node] = 0;
  if (!holds(formula, live)) return true;
  selection.clear();
  return false;
}

/**
 * The smallest blocking set of a read-once formula among the nodes that may fail, or null if they can't block it. A
 * threshold of k out of m is blocked by blocking its m − k + 1 cheapest subformulas.
 */
export function cheapestBlock(formula: Formula, alive: Uint8Array, fallible: Uint8Array): number[] | null {
  if (formula.kind === 'node') return !alive[formula.node] ? [] : fallible[formula.node] ? [formula.node] : null;
  if (formula.kind === 'weighted') return cheapestWeightedBlock(formula, alive, fallible);
  const needed = formula.of.length - formula.count + 1;
  if (needed > formula.of.length) return null;
  const blocks: number[][] = [];
  for (const part of formula.of) {
    const block = cheapestBlock(part, alive, fallible);
    if (block !== null) blocks.push(block);
  }
  if (blocks.length < needed) return null;
  return blocks
    .sort((a, b) => a.length - b.length)
    .slice(0, Math.max(0, needed))
    .flat();
}

function cheapestWeightedBlock(formula: Formula & { kind: 'weighted' }, alive: Uint8Array, fallible: Uint8Array): number[] | null {
  if (formula.threshold <= 0) return null;
  let left = 0;
  const order: { node: number; weight: number }[] = [];
  formula.nodes.forEach((node, i) => {
    if (!alive[node]) return;
    left += formula.weights[i] as number;
    if (fallible[node]) order.push({ node, weight: formula.weights[i] as number });
  });
  order.sort((a, b) => b.weight - a.weight);
  const block: number[] = [];
  for (const { node, weight } of order) {
    if (left < formula.threshold) break;
    block.push(node);
    left -= weight;
  }
  return left < formula.threshold ? block : null;
}

/**
 * The smallest blocking set, with ties broken by declaration order. Null if nothing can block the formula, as with a
 * threshold of zero. Exact, or throws OutOfWork.
 */
export function smallestBlockingSet(formula: Formula, nodeCount: number, work: Work): number[] | null {
  const nodes = leaves(formula);
  if (holds(formula, new Uint8Array(nodeCount))) return null;
  const alive = mark(nodes, nodeCount);
  const classes = interchangeable([formula], nodeCount);
  for (let capacity = 0; ; capacity++) {
    const selection = new FaultSelection([{ kind: 'crash', capacity, nodes, index: 0 }], nodeCount);
    if (selectBlockingSet({ formula, alive, selection, classes, work })) return [...selection.nodes].sort((a, b) => a - b);
  }
}

/** The cost of picking a quorum, in steps per leaf of the formula. It covers sorting and copying. */
export const pickCost = 6;

export interface HittingSearch {
  /**
   * Returns a set that must be hit: a quorum of live nodes with its relay nodes, preferably avoiding the nodes marked
   * in `avoid`. Null if none is left.
   */
  readonly quorum: (live: Uint8Array, avoid?: Uint8Array) => readonly number[] | null;
  /** The cost of one call of `quorum`, in steps. */
  readonly cost: number;
  readonly alive: Uint8Array;
  readonly selection: FaultSelection;
  readonly classes: Int32Array;
  readonly work: Work;
}

/**
 * Searches for a hitting set of all quorums by branch and bound: it picks a surviving quorum and branches on which of
 * its nodes fails. Once a branch has failed, its node and all interchangeable nodes are excluded from the sibling
 * branches. A branch is pruned if there are more disjoint quorums than remaining faults.
 */
export function selectHittingSet(search: HittingSearch): boolean {
  const { alive, selection, classes, work } = search;
  const spared = new Uint8Array(alive.length);
  const capacity = selection.budgets.reduce((sum, budget) => sum + budget.capacity, 0);
  const canFail = (node: number): boolean => !spared[node] && selection.canFail(node);

  /** The packing bound: whether quorums that share no fallible node outnumber the remaining faults. */
  const tooMany = (first: readonly number[]): boolean => {
    const rest = Uint8Array.from(alive);
    let left = capacity - selection.nodes.length;
    for (let quorum: readonly number[] | null = first; quorum !== null; quorum = search.quorum(rest)) {
      const hittable = quorum.filter(canFail);
      if (hittable.length === 0 || --left < 0) return true;
      for (const node of hittable) rest[node] = 0;
      work.spend(search.cost);
    }
    return false;
  };

  /** The last fault must hit every remaining quorum, so each quorum found narrows down the candidates. */
  const selectLast = (quorum: readonly number[]): boolean => {
    let candidates = quorum.filter(canFail);
    const avoid = new Uint8Array(alive.length);
    while (candidates.length > 0) {
      const node = candidates[0] as number;
      candidates = candidates.slice(1);
      if (!selection.add(node)) continue;
      avoid.fill(0);
      for (const other of candidates) avoid[other] = 1;
      alive[node] = 0;
      work.spend(search.cost);
      const next = search.quorum(alive, avoid);
      alive[node] = 1;
      if (next === null) return true;
      selection.remove(node);
      const inNext = new Set(next);
      candidates = candidates.filter((other) => inNext.has(other));
    }
    return false;
  };

  const visit = (): boolean => {
    work.spend(search.cost);
    const quorum = search.quorum(alive);
    if (quorum === null) return true;
    if (tooMany(quorum)) return false;
    if (capacity - selection.nodes.length === 1) return selectLast(quorum);
    const sparedHere: number[] = [];
    let found = false;
    for (const node of quorum) {
      if (!canFail(node)) continue;
      if (selection.add(node)) {
        alive[node] = 0;
        found = visit();
        alive[node] = 1;
        if (found) break;
        selection.remove(node);
      }
      const own = classes[node] as number;
      for (let other = 0; other < alive.length; other++) {
        const same = other === node || (own >= 0 && classes[other] === own && selection.type[other] === selection.type[node]);
        if (same && alive[other] && !spared[other]) {
          spared[other] = 1;
          sparedHere.push(other);
        }
      }
    }
    for (const node of sparedHere) spared[node] = 0;
    return found;
  };
  return visit();
}
