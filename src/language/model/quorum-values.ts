import { countAtLeast, weighShare } from '../../base/exact-weights.ts';
import { WeakMemo } from '../../base/memo.ts';
import { formatRatio } from '../../base/units.ts';
import { bounds } from './bounds.ts';
import { isQuorum, nodesOf } from './value-operations.ts';
import type { QuorumSystem, Slices, Value } from './values.ts';

/*
 * Constructs quorum systems (see `QuorumSystem` in values.ts) and tests whether a given set of nodes contains a quorum.
 * Properties that range over all sets of nodes, such as intersection and availability, are decided in `src/theory`.
 */

/** Thrown for an invalid quorum system. The evaluator adds the source location. */
export class QuorumError extends Error {}

/** Converts a node, or a set of nodes, to a quorum system that needs all of them. */
export function toQuorum(value: Value): QuorumSystem {
  if (typeof value === 'number') return { kind: 'node', node: value };
  if (typeof value === 'object' && value !== null) {
    if (isQuorum(value)) return value;
    if (value.kind === 'set' || value.kind === 'list') return allOf(value.items.map(toQuorum));
  }
  throw new QuorumError("this isn't a quorum system, a node or a set of nodes");
}

/** The conjunction of the parts. A single part is returned unchanged. */
export function allOf(parts: readonly QuorumSystem[]): QuorumSystem {
  return parts.length === 1 ? (parts[0] as QuorumSystem) : { kind: 'atleast', count: parts.length, of: parts };
}

/** A quorum together with all hubs, as `available(Q, hubs)` needs it. */
export function addHubs(quorum: QuorumSystem, hubs: readonly number[]): QuorumSystem {
  return allOf([quorum, ...hubs.map(toQuorum)]);
}

/** The disjunction of the parts. A single part is returned unchanged. */
export function oneOf(parts: readonly QuorumSystem[]): QuorumSystem {
  return parts.length === 1 ? (parts[0] as QuorumSystem) : { kind: 'atleast', count: 1, of: parts };
}

/** Like `toQuorum`, but rejects a federated system, which cannot be nested: its quorums are closed sets, not a formula. */
export function toPart(value: Value): QuorumSystem {
  const quorum = toQuorum(value);
  if (quorum.kind === 'slices') throw new QuorumError('federated slices cannot be a part of another quorum system');
  return quorum;
}

/** The elements that a quorum function counts: each node of a set, each quorum of a list. */
export function partsOf(value: Value): QuorumSystem[] {
  if (typeof value === 'object' && value !== null && (value.kind === 'set' || value.kind === 'list')) {
    return value.items.map(toPart);
  }
  return [toPart(value)];
}

/** Builds a federated system. Each entry gives a set of nodes and the quorum that each of them needs. */
export function federated(entries: readonly { readonly nodes: Value; readonly needs: Value }[]): QuorumSystem {
  const slices: Slices[] = [];
  for (const entry of entries) {
    const nodes = nodesOf(entry.nodes);
    if (nodes === null) throw new QuorumError('slices must belong to a node or a set of nodes');
    const needs = toPart(entry.needs);
    for (const node of nodes) slices.push({ node, needs });
  }
  return { kind: 'slices', slices };
}

/** More than half of the parts, by count. */
export function majority(parts: readonly QuorumSystem[]): QuorumSystem {
  return { kind: 'atleast', count: Math.floor(parts.length / 2) + 1, of: parts };
}

/** At least `count` of the parts. A count above the number of parts can never be met, which the checks report if it matters. */
export function atLeast(count: number, parts: readonly QuorumSystem[]): QuorumSystem {
  if (count < 0) throw new QuorumError(`\`atleast\` needs a count of 0 or more, but this is ${count}`);
  return { kind: 'atleast', count, of: parts };
}

/** Nodes whose weights sum to at least `threshold`. */
export function weighted(nodes: readonly number[], threshold: number, weightOf: (node: number) => number): QuorumSystem {
  return { kind: 'weighted', threshold, nodes, weights: nodes.map(weightOf) };
}

/** At least a share of the parts, rounded up. */
export function atLeastShare(share: number, parts: readonly QuorumSystem[]): QuorumSystem {
  checkShare(share);
  return atLeast(countAtLeast(share, parts.length), parts);
}

/** Nodes that have at least a share of the weight of all. */
export function weightedShare(nodes: readonly number[], share: number, weightOf: (node: number) => number): QuorumSystem {
  checkShare(share);
  return weighted(nodes, weighShare(share, nodes.map(weightOf)), weightOf);
}

function checkShare(share: number): void {
  const { holds, allowed } = bounds.probability;
  if (!holds(share)) throw new QuorumError(`a share must be ${allowed}, but this is ${formatRatio(share)}`);
}

/** What a floating-point sum of weights must reach. Eight times 0.1 is a little less than 0.8, and still meets that threshold. */
export function findLeastSum({ threshold, weights }: Extract<QuorumSystem, { kind: 'weighted' }>): number {
  return weights.every(Number.isSafeInteger) ? threshold : threshold * (1 - 1e-12);
}

/**
 * Lays the nodes out row by row. A quorum is one full row plus one node of every row (Cheung, Ammar & Ahamad 1992, with
 * rows and columns swapped). Any two quorums intersect, because each has a node in the other's full row. A full row
 * plus a full column, as in Maekawa 1985, is such a quorum.
 */
export function gridQuorum(nodes: readonly number[], rows: number, columns: number): QuorumSystem {
  if (rows < 1 || columns < 1) throw new QuorumError('`grid` needs at least one row and one column');
  if (rows * columns !== nodes.length) {
    throw new QuorumError(`a grid of ${rows} by ${columns} needs ${rows * columns} nodes, but there are ${nodes.length}`);
  }
  const lines = Array.from({ length: rows }, (_, row) => nodes.slice(row * columns, (row + 1) * columns).map(toQuorum));
  const fullRow = oneOf(lines.map((line) => allOf(line)));
  return allOf([fullRow, ...lines.map((line) => oneOf(line))]);
}

/** The nodes named in a quorum system, each once, ascending. */
export function nodesOfQuorum(quorum: QuorumSystem): number[] {
  const found = new Set<number>();
  const visit = (part: QuorumSystem): void => {
    if (part.kind === 'node') found.add(part.node);
    else if (part.kind === 'weighted') for (const node of part.nodes) found.add(node);
    else if (part.kind === 'atleast') part.of.forEach(visit);
    else {
      for (const { node } of part.slices) found.add(node);
      // Many nodes may share the same slices, so visit each object only once.
      new Set(part.slices.map(({ needs }) => needs)).forEach(visit);
    }
  };
  visit(quorum);
  return [...found].sort((a, b) => a - b);
}

/** Maps the node indices of a quorum system through `number`. */
export function renumberedQuorum(quorum: QuorumSystem, number: (node: number) => number): QuorumSystem {
  switch (quorum.kind) {
    case 'node':
      return { kind: 'node', node: number(quorum.node) };
    case 'atleast':
      return { kind: 'atleast', count: quorum.count, of: quorum.of.map((part) => renumberedQuorum(part, number)) };
    case 'weighted':
      return { ...quorum, nodes: quorum.nodes.map(number) };
    case 'slices': {
      // Nodes with the same slices share one object. Preserve that, so that it is evaluated only once for all of them.
      const needed = new Map<QuorumSystem, QuorumSystem>();
      for (const { needs } of quorum.slices) if (!needed.has(needs)) needed.set(needs, renumberedQuorum(needs, number));
      return { ...quorum, slices: quorum.slices.map(({ node, needs }) => ({ node: number(node), needs: needed.get(needs) ?? needs })) };
    }
  }
}

/** Restricts a quorum system to the nodes for which `takesPart` holds. */
export function withinNodes(system: QuorumSystem, takesPart: (node: number) => boolean): QuorumSystem {
  switch (system.kind) {
    case 'node':
      return takesPart(system.node) ? system : { kind: 'atleast', count: 1, of: [] };
    case 'atleast':
      return { ...system, of: system.of.map((part) => withinNodes(part, takesPart)) };
    case 'weighted': {
      const kept = system.nodes.flatMap((node, i) => (takesPart(node) ? [{ node, weight: system.weights[i] as number }] : []));
      return { ...system, nodes: kept.map(({ node }) => node), weights: kept.map(({ weight }) => weight) };
    }
    case 'slices':
      // Without slices a node is in no quorum.
      return { ...system, slices: system.slices.filter(({ node }) => takesPart(node)) };
  }
}

/** Whether the nodes present contain a quorum. */
export function isMet(system: QuorumSystem, present: (node: number) => boolean): boolean {
  switch (system.kind) {
    case 'node':
      return present(system.node);
    case 'atleast': {
      let missing = system.count;
      for (const part of system.of) {
        if (missing <= 0) break;
        if (isMet(part, present)) missing--;
      }
      return missing <= 0;
    }
    case 'weighted': {
      let sum = 0;
      for (let i = 0; i < system.nodes.length; i++) if (present(system.nodes[i] as number)) sum += system.weights[i] as number;
      return sum >= findLeastSum(system);
    }
    case 'slices':
      return largestQuorum(system.slices, present).size > 0;
  }
}

/**
 * Whether the nodes present contain a quorum that includes `node`. Except in federated systems, every superset of a
 * quorum is a quorum, so it is enough that the node is present.
 */
export function isMetWith(system: QuorumSystem, present: (node: number) => boolean, node: number): boolean {
  return present(node) && (system.kind === 'slices' ? largestQuorum(system.slices, present).has(node) : isMet(system, present));
}

/**
 * The union of all quorums among the nodes present, which is itself a quorum unless it is empty. It is the greatest
 * fixed point: nodes whose slices are not satisfied are removed until none is left to remove.
 */
export function largestQuorum(slices: readonly Slices[], present: (node: number) => boolean): Set<number> {
  const needs = new Map<number, QuorumSystem>();
  for (const entry of slices) if (present(entry.node) && !needs.has(entry.node)) needs.set(entry.node, entry.needs);
  const inside = new Set(needs.keys());
  for (let before = -1; before !== inside.size;) {
    before = inside.size;
    for (const node of inside) if (!isMet(needs.get(node) as QuorumSystem, (other) => inside.has(other))) inside.delete(node);
  }
  return inside;
}

/** Whether the nodes present contain one of the slices of `node`, regardless of the slices of the other nodes. */
export function isSatisfied(system: QuorumSystem, present: (node: number) => boolean, node: number): boolean {
  const own = needsOf(system, node);
  return own !== undefined && isMet(own, present);
}

/** Whether the nodes present intersect every slice of `node`, which must have at least one (v-blocking, Mazières 2015). */
export function isBlocked(system: QuorumSystem, present: (node: number) => boolean, node: number): boolean {
  return isSatisfied(system, () => true, node) && !isSatisfied(system, (other) => !present(other), node);
}

/** Caches `trustedBy`, which protocols call for every message. */
const trusted = new WeakMemo<QuorumSystem, readonly number[]>();

/** The nodes that appear in the slices of `node`, in ascending order. */
export function trustedBy(system: QuorumSystem, node: number): readonly number[] {
  const own = needsOf(system, node);
  return own === undefined ? [] : trusted.get(own, nodesOfQuorum);
}

/** The slices of a node in a federated system. Any other system is the same for all nodes, and is returned unchanged. */
export function needsOf(system: QuorumSystem, node: number): QuorumSystem | undefined {
  return system.kind === 'slices' ? system.slices.find((entry) => entry.node === node)?.needs : system;
}
