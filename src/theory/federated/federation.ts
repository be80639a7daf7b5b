import type { Work } from '../../base/work.ts';
import type { Slices } from '../../language/model/values.ts';
import { compile, type Formula, holds, leafCount } from '../quorums/formula.ts';

/**
 * A federated Byzantine agreement system (Mazières 2015), compiled for searching. A node's `needs` are its quorum set,
 * and the sets of nodes that satisfy it are its slices. A quorum is a non-empty set of nodes that satisfies the quorum
 * set of each member. As in stellar-core, a node counts toward its own quorum set only if it is listed there. A node
 * without slices is in no quorum.
 */
export interface Federation {
  readonly nodeCount: number;
  /** The distinct quorum sets, each with the nodes that use it. */
  readonly kinds: readonly SharedQuorumSet[];
  /** For each node, the index of its quorum set in `kinds`, or -1 if it has no slices. */
  readonly kindOf: Int32Array;
  /** The nodes that have slices, in ascending order. */
  readonly nodes: readonly number[];
}

export interface SharedQuorumSet {
  readonly formula: Formula;
  readonly nodes: readonly number[];
  /** The cost of evaluating the formula once, in steps. */
  readonly cost: number;
}

/** If a node has two entries, the first is used. Throws OutOfWork if weights are too large to add exactly. */
export function federationOf(slices: readonly Slices[], nodeCount: number): Federation {
  const kindOf = new Int32Array(nodeCount).fill(-1);
  const byText = new Map<string, number>();
  const byObject = new Map<unknown, number>();
  const kinds: { formula: Formula; nodes: number[]; cost: number }[] = [];
  for (const { node, needs } of slices) {
    if (node >= nodeCount || kindOf[node] !== -1) continue;
    let kind = byObject.get(needs);
    if (kind === undefined) {
      const formula = compile(needs);
      const text = JSON.stringify(formula);
      kind = byText.get(text) ?? kinds.push({ formula, nodes: [], cost: leafCount(formula) + 1 }) - 1;
      byText.set(text, kind);
      byObject.set(needs, kind);
    }
    kindOf[node] = kind;
    (kinds[kind] as { nodes: number[] }).nodes.push(node);
  }
  for (const kind of kinds) kind.nodes.sort((a, b) => a - b);
  const nodes = kinds.flatMap((kind) => kind.nodes).sort((a, b) => a - b);
  return { nodeCount, kinds, kindOf, nodes };
}

/** Deletes nodes in Mazières's sense: they join no quorum, but count as present in every quorum set that lists them. */
export function withoutNodes(federation: Federation, gone: Uint8Array): Federation {
  const kindOf = Int32Array.from(federation.kindOf, (kind, node) => (gone[node] ? -1 : kind));
  const kinds = federation.kinds.map(({ formula, nodes }) => {
    const rest = withoutLeaves(formula, gone);
    return { formula: rest, nodes: nodes.filter((node) => !gone[node]), cost: leafCount(rest) + 1 };
  });
  return { nodeCount: federation.nodeCount, kinds, kindOf, nodes: federation.nodes.filter((node) => !gone[node]) };
}

const always: Formula = { kind: 'atleast', count: 0, of: [] };

function withoutLeaves(formula: Formula, gone: Uint8Array): Formula {
  switch (formula.kind) {
    case 'node':
      return gone[formula.node] ? always : formula;
    case 'weighted': {
      const kept = formula.nodes.map((_, i) => i).filter((i) => !gone[formula.nodes[i] as number]);
      const weightOf = (i: number): number => formula.weights[i] as number;
      const lost = formula.weights.reduce((sum, weight) => sum + weight, 0) - kept.reduce((sum, i) => sum + weightOf(i), 0);
      return {
        kind: 'weighted',
        threshold: formula.threshold - lost,
        nodes: kept.map((i) => formula.nodes[i] as number),
        weights: kept.map(weightOf),
      };
    }
    case 'atleast': {
      const parts = formula.of.map((part) => withoutLeaves(part, gone));
      const open = parts.filter((part) => part.kind === 'node' || (part.kind === 'atleast' ? part.count : part.threshold) > 0);
      return { kind: 'atleast', count: formula.count - (parts.length - open.length), of: open };
    }
  }
}

/** A node's quorum set, or null if it has no slices. */
export function needsOf(federation: Federation, node: number): Formula | null {
  return federation.kinds[federation.kindOf[node] as number]?.formula ?? null;
}

/**
 * The greatest quorum among the present nodes (the union of all quorums), which is empty if there is none. Nodes marked
 * in `lying` are deleted: they satisfy every quorum set that lists them but join no quorum (Mazières 2015, definition
 * 4).
 */
export function closure(federation: Federation, present: Uint8Array, work: Work, lying?: Uint8Array): Uint8Array {
  const inside = new Uint8Array(federation.nodeCount);
  const heard = new Uint8Array(federation.nodeCount);
  for (const node of federation.nodes) if (present[node] && !lying?.[node]) inside[node] = 1;
  heard.set(inside);
  if (lying) for (let node = 0; node < heard.length; node++) if (lying[node]) heard[node] = 1;
  for (let changed = true; changed;) {
    changed = false;
    for (const kind of federation.kinds) {
      if (!kind.nodes.some((node) => inside[node])) continue;
      work.spend(kind.cost);
      if (holds(kind.formula, heard)) continue;
      for (const node of kind.nodes) {
        if (!inside[node]) continue;
        inside[node] = 0;
        heard[node] = 0;
        changed = true;
      }
    }
  }
  return inside;
}

export function everyNode(federation: Federation): Uint8Array {
  return new Uint8Array(federation.nodeCount).fill(1);
}

/** Shrinks a quorum to a minimal one by dropping nodes, last first, as long as the remainder still contains a quorum. */
export function minimalQuorumIn(federation: Federation, quorum: Uint8Array, work: Work, lying?: Uint8Array): Uint8Array {
  let inside: Uint8Array = Uint8Array.from(quorum);
  for (let node = inside.length - 1; node >= 0; node--) {
    if (!inside[node]) continue;
    inside[node] = 0;
    const rest = closure(federation, inside, work, lying);
    inside[node] = 1;
    if (rest.includes(1)) inside = rest;
  }
  return inside;
}
