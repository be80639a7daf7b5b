import { scaleThreshold, scaleWeights } from '../../base/exact-weights.ts';
import { numbered } from '../../base/numbered.ts';
import { OutOfWork } from '../../base/work.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { mark } from '../node-marks.ts';

/**
 * A quorum system compiled for searching: a monotone threshold formula over nodes, with exact integer weights. A node
 * may appear several times, as in grids and unions of products.
 */
export type Formula =
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'atleast'; readonly count: number; readonly of: readonly Formula[] }
  | { readonly kind: 'weighted'; readonly threshold: number; readonly nodes: readonly number[]; readonly weights: readonly number[] };

/**
 * Compiles a quorum system to a formula. Throws OutOfWork if its weights are too large to add exactly, or if it is
 * federated: slices aren't a formula, and the queries that they support are in `../federated`.
 */
export function compile(system: QuorumSystem): Formula {
  switch (system.kind) {
    case 'node':
      return system;
    case 'atleast':
      return { kind: 'atleast', count: Math.ceil(system.count), of: system.of.map(compile) };
    case 'weighted': {
      const scaled = scaleWeights(system.weights);
      if (scaled === null) throw new OutOfWork('the weights are too large to add exactly');
      return {
        kind: 'weighted',
        threshold: scaleThreshold(system.threshold, scaled.places),
        nodes: system.nodes,
        weights: scaled.weights,
      };
    }
    case 'slices':
      throw new OutOfWork("federated slices aren't supported");
  }
}

/** Whether the nodes with `present[node] !== 0` contain a quorum. A threshold of zero or less always holds. */
export function holds(formula: Formula, present: Uint8Array): boolean {
  switch (formula.kind) {
    case 'node':
      return present[formula.node] !== 0;
    case 'atleast': {
      let missing = formula.count;
      let left = formula.of.length;
      for (const part of formula.of) {
        if (missing <= 0) return true;
        if (left < missing) return false;
        if (holds(part, present)) missing--;
        left--;
      }
      return missing <= 0;
    }
    case 'weighted': {
      let missing = formula.threshold;
      for (let i = 0; i < formula.nodes.length && missing > 0; i++) {
        if (present[formula.nodes[i] as number] !== 0) missing -= formula.weights[i] as number;
      }
      return missing <= 0;
    }
  }
}

/** Calls `visit` for every occurrence of a node, in the order written. */
export function eachLeaf(formula: Formula, visit: (node: number) => void): void {
  if (formula.kind === 'node') visit(formula.node);
  else if (formula.kind === 'weighted') for (const node of formula.nodes) visit(node);
  else for (const part of formula.of) eachLeaf(part, visit);
}

/** The distinct nodes of formulas, ascending. */
export function leaves(...formulas: readonly Formula[]): number[] {
  const nodes = new Set<number>();
  for (const formula of formulas) eachLeaf(formula, (node) => nodes.add(node));
  return [...nodes].sort((a, b) => a - b);
}

/** The number of node occurrences, which is the cost of one evaluation. */
export function leafCount(formula: Formula): number {
  let count = 0;
  eachLeaf(formula, () => count++);
  return count;
}

/** Whether no node appears twice. The subformulas of such a formula are independent, so their costs can be summed. */
export function isReadOnce(formula: Formula): boolean {
  return leafCount(formula) === leaves(formula).length;
}

/**
 * Computes classes of interchangeable nodes: nodes that are direct members of the same thresholds with the same
 * weights. This is sound but may miss symmetries. Nodes that appear in no formula get -1.
 */
export function interchangeable(formulas: readonly Formula[], nodeCount: number): Int32Array {
  const places = new Map<number, string>();
  const add = (node: number, place: string): void => {
    places.set(node, `${places.get(node) ?? ''}${place};`);
  };
  let id = 0;
  const walk = (formula: Formula): void => {
    const own = id++;
    if (formula.kind === 'node') add(formula.node, `${own}`);
    else if (formula.kind === 'weighted') {
      formula.nodes.forEach((node, i) => {
        add(node, `${own}:${formula.weights[i]}`);
      });
    } else {
      for (const part of formula.of) {
        if (part.kind === 'node') add(part.node, `${own}`);
        else walk(part);
      }
    }
  };
  for (const formula of formulas) walk(formula);
  const classes = new Map<string, number>();
  const classOf = new Int32Array(nodeCount).fill(-1);
  for (const node of Int32Array.from(places.keys()).sort()) classOf[node] = numbered(classes, places.get(node) as string);
  return classOf;
}

/**
 * The dual formula, which holds for a set exactly when the original fails for its complement. For a quorum system, it
 * describes the sets that intersect every quorum.
 */
export function dual(formula: Formula): Formula {
  switch (formula.kind) {
    case 'node':
      return formula;
    case 'atleast':
      return { kind: 'atleast', count: formula.of.length - formula.count + 1, of: formula.of.map(dual) };
    case 'weighted': {
      const total = formula.weights.reduce((sum, weight) => sum + weight, 0);
      return { ...formula, threshold: total - formula.threshold + 1 };
    }
  }
}

/**
 * Picks a quorum of present nodes with a low total `price`, or null if there is none. Prices must not be negative, and
 * ties are broken by declaration order. The choice is optimal for unweighted read-once formulas and heuristic
 * otherwise.
 */
export function pickQuorum(formula: Formula, present: Uint8Array, price: (node: number) => number): number[] | null {
  const picked = pick(formula, present, price);
  return picked === null ? null : [...new Set(picked.nodes)].sort((a, b) => a - b);
}

interface Picked {
  readonly nodes: readonly number[];
  readonly price: number;
}

function pick(formula: Formula, present: Uint8Array, price: (node: number) => number): Picked | null {
  if (formula.kind === 'node') {
    // A node costs a little even when its price is 0, so that small quorums are preferred.
    return present[formula.node] === 0 ? null : { nodes: [formula.node], price: price(formula.node) + 1e-6 };
  }
  if (formula.kind === 'weighted') return pickWeighted(formula, present, price);
  if (formula.count <= 0) return { nodes: [], price: 0 };
  const parts: Picked[] = [];
  for (const part of formula.of) {
    const picked = pick(part, present, price);
    if (picked !== null) parts.push(picked);
  }
  if (parts.length < formula.count) return null;
  parts.sort((a, b) => a.price - b.price);
  const chosen = parts.slice(0, formula.count);
  return { nodes: chosen.flatMap((part) => part.nodes), price: chosen.reduce((sum, part) => sum + part.price, 0) };
}

function pickWeighted(formula: Formula & { kind: 'weighted' }, present: Uint8Array, price: (node: number) => number): Picked | null {
  const order = formula.nodes
    .map((node, i) => ({ node, weight: formula.weights[i] as number, price: price(node) + 1e-6 }))
    .filter(({ node }) => present[node] !== 0)
    .sort((a, b) => a.price - b.price || b.weight - a.weight);
  let missing = formula.threshold;
  const taken: typeof order = [];
  for (const item of order) {
    if (missing <= 0) break;
    taken.push(item);
    missing -= item.weight;
  }
  if (missing > 0) return null;
  // Nodes taken early may have become redundant. Drop the most expensive first.
  const kept: typeof order = [];
  for (const item of taken.reverse()) {
    if (missing + item.weight <= 0) missing += item.weight;
    else kept.push(item);
  }
  return { nodes: kept.map(({ node }) => node), price: kept.reduce((sum, item) => sum + item.price, 0) };
}

/** Shrinks a quorum to a minimal one by dropping redundant nodes, last first. */
export function minimalQuorum(formula: Formula, quorum: readonly number[], nodeCount: number): number[] {
  const present = mark(quorum, nodeCount);
  const kept = [...quorum].sort((a, b) => a - b);
  if (formula.kind === 'weighted') return withoutSpareWeight(formula, kept, nodeCount);
  for (let i = kept.length - 1; i >= 0; i--) {
    present[kept[i] as number] = 0;
    if (holds(formula, present)) kept.splice(i, 1);
    else present[kept[i] as number] = 1;
  }
  return kept;
}

/** A running sum gives the same quorum in linear time, which matters for thousands of validators. */
function withoutSpareWeight(
  { nodes, weights, threshold }: Formula & { kind: 'weighted' },
  quorum: readonly number[],
  nodeCount: number,
): number[] {
  const weight = new Float64Array(nodeCount);
  for (const [at, node] of nodes.entries()) (weight[node] as number) += weights[at] as number;
  let spare = quorum.reduce((sum, node) => sum + (weight[node] as number), -threshold);
  const kept: number[] = [];
  for (const node of quorum.toReversed()) {
    if ((weight[node] as number) <= spare) spare -= weight[node] as number;
    else kept.push(node);
  }
  return kept.reverse();
}
