import { numbered } from '../../base/numbered.ts';
import type { Work } from '../../base/work.ts';
import { pickCost } from './blocking.ts';
import type { FaultSelection } from './budget-matroid.ts';
import { type Formula, holds, interchangeable, isReadOnce, leafCount, leaves, minimalQuorum, pickQuorum } from './formula.ts';
import { listQuorums } from './list-quorums.ts';
import { splitTree } from './split-tree.ts';

/** Two or three quorums whose common members can all be faulty at once. */
export interface Split {
  readonly first: readonly number[];
  readonly second: readonly number[];
  readonly third?: readonly number[];
  /** The nodes that all of the quorums share. Each is either in `faulty` or already down. */
  readonly shared: readonly number[];
  readonly faulty: readonly number[];
}

/** A quorum intersection query for two or three formulas, which are called its sides. */
export interface SplitQuestion {
  readonly first: Formula;
  readonly second: Formula;
  readonly third?: Formula;
  readonly nodeCount: number;
  /** The fault budgets. Only faulty nodes may be shared by all sides. */
  readonly selection: FaultSelection;
  /** Nodes that are already down, and so may be shared without using a budget. */
  readonly free?: Uint8Array;
  readonly work: Work;
}

function sidesOf({ first, second, third }: SplitQuestion): readonly Formula[] {
  return third === undefined ? [first, second] : [first, second, third];
}

/**
 * Finds one quorum of each formula such that all of their common nodes can be faulty at once, or null if there are
 * none. Exact, or throws OutOfWork.
 *
 * With Byzantine budgets, two such quorums refute the consistency of a dissemination quorum system (Malkhi & Reiter
 * 1998), and with doubled budgets that of a masking quorum system. Fast Paxos needs the test for three quorums (Lamport
 * 2006).
 *
 * The methods are tried from cheapest to most expensive: a sum over the tree for read-once formulas with a uniform
 * budget, a counting argument for flat thresholds, enumeration if there are few quorums, and finally a backtracking
 * search.
 */
export function findSplit(question: SplitQuestion): Split | null {
  const { nodeCount, selection, work } = question;
  const sides = sidesOf(question);
  const all = new Uint8Array(nodeCount);
  for (const node of leaves(...sides)) all[node] = 1;
  if (!sides.every((side) => holds(side, all))) return null;
  const uniform = selection.uniform(leaves(...sides));
  if (uniform !== null && sides.every(isReadOnce)) {
    const quorums = splitTree(sides, uniform, question.free);
    if (quorums !== undefined) return quorums === null ? null : report(question, quorums);
  }
  const byWeight = splitByWeight(question);
  if (byWeight !== undefined) return byWeight;
  const few = splitLists(question);
  if (few !== undefined) return few;
  work.spend(sides.reduce((sum, side) => sum + leafCount(side), 0));
  return searchSplit(question);
}

/** Runs only the backtracking search. It agrees with `findSplit` for all formulas that have a quorum. */
export function searchSplit(question: SplitQuestion): Split | null {
  return new SplitSearch(question).run();
}

/** Shrinks the quorums to minimal ones and computes their intersection. */
function report(question: SplitQuestion, quorums: readonly (readonly number[])[]): Split {
  const minimal = sidesOf(question).map((side, i) => minimalQuorum(side, quorums[i] ?? [], question.nodeCount));
  const [first = [], second = [], third] = minimal;
  const shared = (third ?? second).filter((node) => minimal.every((quorum) => quorum.includes(node)));
  // Shared nodes that are already down need no fault.
  const faulty = shared.filter((node) => question.free?.[node] !== 1);
  return { first, second, ...(third === undefined ? {} : { third }), shared, faulty };
}

/**
 * Handles flat thresholds and weighted sums over the same nodes. A non-faulty node is missing from at least one side,
 * so there is no split if the thresholds add up to more than the weight available when the heaviest faulty nodes serve
 * all sides. Otherwise each non-faulty node, heaviest first, is left out of the side that lacks the least weight, which
 * nearly always yields a split. Returns undefined if it doesn't, or if the formulas have another shape.
 */
function splitByWeight(question: SplitQuestion): Split | null | undefined {
  const { selection, free } = question;
  const sides: (Formula & { kind: 'weighted' })[] = [];
  for (const side of sidesOf(question)) {
    const weighted = asWeighted(side);
    if (weighted === null || (sides[0] !== undefined && !sameList(sides[0], weighted))) return undefined;
    sides.push(weighted);
  }
  const [list] = sides;
  if (list === undefined) return undefined;
  const weight = new Map<number, number>();
  list.nodes.forEach((node, i) => {
    weight.set(node, (weight.get(node) ?? 0) + (list.weights[i] as number));
  });
  const heaviestFirst = [...weight.keys()].sort((a, b) => (weight.get(b) as number) - (weight.get(a) as number));
  selection.selectHeaviest(
    heaviestFirst.filter((node) => !free?.[node]),
    (node) => weight.get(node) as number,
  );
  const failed = new Set(selection.nodes);
  selection.clear();
  const onAll = (node: number): boolean => failed.has(node) || free?.[node] === 1;
  const quorums = sides.map((): number[] => []);
  const lacking = sides.map((side) => side.threshold);
  const give = (node: number, missing: number): void => {
    for (let i = 0; i < sides.length; i++) {
      if (i === missing) continue;
      quorums[i]?.push(node);
      lacking[i] = (lacking[i] as number) - (weight.get(node) as number);
    }
  };
  let most = 0;
  for (const node of heaviestFirst) {
    most += (weight.get(node) as number) * (onAll(node) ? sides.length : sides.length - 1);
    if (onAll(node)) give(node, -1);
  }
  if (sides.reduce((sum, side) => sum + side.threshold, 0) > most) return null;
  for (const node of heaviestFirst) if (!onAll(node)) give(node, lacking.lastIndexOf(Math.min(...lacking)));
  return lacking.every((lack) => lack <= 0) ? report(question, quorums) : undefined;
}

/** Converts a flat threshold to a weighted sum with unit weights. Returns null for a nested formula. */
export function asWeighted(formula: Formula): (Formula & { kind: 'weighted' }) | null {
  if (formula.kind === 'weighted') return formula;
  if (formula.kind === 'node') return { kind: 'weighted', threshold: 1, nodes: [formula.node], weights: [1] };
  const nodes = formula.of.flatMap((part) => (part.kind === 'node' ? [part.node] : []));
  return nodes.length < formula.of.length ? null : { kind: 'weighted', threshold: formula.count, nodes, weights: nodes.map(() => 1) };
}

function sameList(first: Formula & { kind: 'weighted' }, second: Formula & { kind: 'weighted' }): boolean {
  return (
    first.nodes.length === second.nodes.length &&
    first.nodes.every((node, i) => node === second.nodes[i] && first.weights[i] === second.weights[i])
  );
}

const maxQuorums = 2000;
const maxChoices = 500_000;

/** Tries every choice of one minimal quorum for each side; undefined when there are too many. */
function splitLists(question: SplitQuestion): Split | null | undefined {
  const { selection, free, work } = question;
  const sides = sidesOf(question);
  const lists: (readonly number[])[][] = [];
  let choices = 1;
  for (const side of sides) {
    const list = side === sides[0] && lists[0] !== undefined ? lists[0] : listQuorums(side, maxQuorums);
    if (list === null) return undefined;
    lists.push(list);
    choices *= list.length;
  }
  if (choices > maxChoices) return undefined;
  const capacity = selection.budgets.reduce((sum, budget) => sum + budget.capacity, 0);
  const chosen: (readonly number[])[] = [];
  // For each side, the nodes shared by the quorums of all earlier sides.
  const marks = sides.map(() => new Uint8Array(question.nodeCount));
  for (const node of leaves(...sides)) if (marks[0] !== undefined && !free?.[node]) marks[0][node] = 1;
  /** @param from the first quorum to try. Identical sides choose their quorums in order, which breaks the symmetry. */
  const visit = (side: number, from: number): boolean => {
    const list = lists[side] as readonly (readonly number[])[];
    const mark = marks[side] as Uint8Array;
    const next = marks[side + 1];
    for (let i = from; i < list.length; i++) {
      const quorum = list[i] as readonly number[];
      work.spend(quorum.length);
      chosen[side] = quorum;
      const shared = quorum.filter((node) => mark[node]);
      if (next === undefined) {
        if (shared.length <= capacity && selection.admits(shared)) return true;
        continue;
      }
      next.fill(0);
      for (const node of shared) next[node] = 1;
      if (visit(side + 1, sides[side] === sides[side + 1] ? i : 0)) return true;
    }
    return false;
  };
  return visit(0, 0) ? report(question, chosen) : null;
}

/**
 * A backtracking search that assigns nodes to sides. It picks the cheapest quorum for each side that the current
 * decisions allow. If these share only faulty nodes, they are the answer. Otherwise it branches on a shared node, which
 * is either missing from one side or faulty. A branch fails when a side has no quorum left. Interchangeable nodes are
 * assigned in a fixed order, so symmetric systems need only polynomially many branches.
 *
 * A node's remaining options are a bit set: bit i means "missing from side i", and the next higher bit "on all sides".
 */
class SplitSearch {
  private readonly sides: readonly Formula[];
  private readonly allowed: Uint8Array;
  private readonly classes: Int32Array;
  private readonly nodesOfClass: number[][] = [];
  private readonly cost: number;
  private readonly nodes: readonly number[];
  private readonly onAll: number;
  /** The order in which interchangeable nodes take their options. */
  private readonly chain: readonly number[];

  constructor(private readonly question: SplitQuestion) {
    const { nodeCount, selection, free } = question;
    const sides = sidesOf(question);
    this.sides = sides;
    selection.clear();
    this.nodes = leaves(...sides);
    this.cost = pickCost * sides.reduce((sum, side) => sum + leafCount(side), 0) + this.nodes.length;
    this.onAll = 1 << sides.length;
    const missing = sides.map((_, i) => 1 << i);
    this.chain = [...missing.slice(1).reverse(), this.onAll, 1];
    const places = interchangeable(sides, nodeCount);
    this.allowed = new Uint8Array(nodeCount);
    this.classes = new Int32Array(nodeCount).fill(-1);
    const ids = new Map<string, number>();
    for (const node of this.nodes) {
      const id = numbered(ids, `${places[node]}/${selection.type[node]}/${free?.[node] ?? 0}`);
      this.classes[node] = id;
      const members = this.nodesOfClass[id] ?? [];
      this.nodesOfClass[id] = members;
      members.push(node);
      this.allowed[node] = free?.[node] ? this.onAll : this.onAll - 1 + (selection.canFail(node) ? this.onAll : 0);
    }
  }

  run(): Split | null {
    const { nodeCount, selection, work } = this.question;
    work.spend(this.cost);
    // The intersection of the quorums picked so far.
    let common: Uint8Array | null = null;
    const quorums: number[][] = [];
    for (const [i, side] of this.sides.entries()) {
      const present = new Uint8Array(nodeCount);
      for (const node of this.nodes) if ((this.allowed[node] as number) & ~(1 << i)) present[node] = 1;
      const before: Uint8Array | null = common;
      const quorum = pickQuorum(side, present, (node) => (this.isDecided(node) ? 0 : before?.[node] ? 1000 : 1));
      if (quorum === null) return null;
      quorums.push(quorum);
      common = new Uint8Array(nodeCount);
      for (const node of quorum) if (before === null || before[node]) common[node] = 1;
    }
    const clash = quorums.at(-1)?.find((node) => common?.[node] && this.allowed[node] !== this.onAll);
    if (clash === undefined) return report(this.question, quorums);
    const members = this.nodesOfClass[this.classes[clash] as number] as readonly number[];
    const at = members.findIndex((node) => !this.isDecided(node));
    const node = members[at] as number;
    for (let option = 1; option <= this.onAll; option *= 2) {
      if (((this.allowed[node] as number) & option) === 0) continue;
      const before = members.slice(at).map((other) => this.allowed[other] as number);
      if (option === this.onAll && !selection.add(node)) continue;
      this.allowed[node] = option;
      const rest = this.chain.slice(this.chain.indexOf(option)).reduce((bits, bit) => bits | bit, 0);
      for (let i = at + 1; i < members.length; i++) {
        const other = members[i] as number;
        this.allowed[other] = (this.allowed[other] as number) & rest;
      }
      const split = this.run();
      if (split !== null) return split;
      if (option === this.onAll) selection.remove(node);
      members.slice(at).forEach((other, i) => {
        this.allowed[other] = before[i] as number;
      });
    }
    return null;
  }

  private isDecided(node: number): boolean {
    const options = this.allowed[node] as number;
    return (options & (options - 1)) === 0;
  }
}
