import type { Span } from '../../base/source.ts';
import {
  atLeast,
  atLeastShare,
  findLeastSum,
  gridQuorum,
  majority,
  needsOf,
  QuorumError,
  toPart,
  toQuorum,
  weighted,
  weightedShare,
} from '../../language/model/quorum-values.ts';
import type { QuorumSystem, Slices } from '../../language/model/values.ts';
import { fail } from './failure.ts';
import { nodesOfMask } from './node-set.ts';

export { trustedBy } from '../../language/model/quorum-values.ts';

/** A part of a quorum system that a handler builds at run time, as in a reconfiguration: `majority(config).met(votes)`. */
type Part = number | QuorumSystem;

export function majorityOf(parts: readonly Part[], span: Span): QuorumSystem {
  return built(() => majority(parts.map(toPart)), span);
}

export function atleastOf(count: number, parts: readonly Part[], span: Span): QuorumSystem {
  return built(() => atLeast(count, parts.map(toPart)), span);
}

export function weightedOf(nodes: readonly number[], threshold: number, weights: readonly number[]): QuorumSystem {
  return weighted(nodes, threshold, (node) => weights[node] ?? 1);
}

export function atleastShareOf(share: number, parts: readonly Part[], span: Span): QuorumSystem {
  return built(() => atLeastShare(share, parts.map(toPart)), span);
}

export function weightedShareOf(nodes: readonly number[], share: number, weights: readonly number[], span: Span): QuorumSystem {
  return built(() => weightedShare(nodes, share, (node) => weights[node] ?? 1), span);
}

export function gridOf(nodes: readonly number[], rows: number, columns: number, span: Span): QuorumSystem {
  return built(() => gridQuorum(nodes, rows, columns), span);
}

function built(build: () => QuorumSystem, span: Span): QuorumSystem {
  try {
    return build();
  } catch (error) {
    if (error instanceof QuorumError) return fail(error.message, span);
    throw error;
  }
}

/** The quorum system that requires the given node, or all of the given nodes, in any set layout. */
export function quorumOf(nodes: number | { items(): readonly number[] }, layout: string): QuorumSystem {
  if (layout === 'plain') return toQuorum(nodes as number);
  const list = typeof nodes === 'number' ? nodesOfMask(nodes) : nodes.items();
  return { kind: 'atleast', count: list.length, of: list.map(toQuorum) };
}

export function metBy(system: QuorumSystem, nodes: { has(node: number): boolean }): boolean {
  switch (system.kind) {
    case 'node':
      return nodes.has(system.node);
    case 'atleast': {
      let missing = system.count;
      for (const each of system.of) {
        if (missing <= 0) return true;
        if (metBy(each, nodes)) missing--;
      }
      return missing <= 0;
    }
    case 'weighted': {
      let weight = 0;
      system.nodes.forEach((node, i) => {
        if (nodes.has(node)) weight += system.weights[i] as number;
      });
      return weight >= findLeastSum(system);
    }
    case 'slices':
      return largestQuorum(system.slices, nodes).size > 0;
  }
}

/** Whether the nodes contain a quorum with `node` in it. */
export function metWith(system: QuorumSystem, nodes: { has(node: number): boolean }, node: number): boolean {
  return nodes.has(node) && (system.kind === 'slices' ? largestQuorum(system.slices, nodes).has(node) : metBy(system, nodes));
}

/** Whether the nodes contain one of `node`'s slices, regardless of what its members need. Without slices, this equals `metBy`. */
export function satisfiedBy(system: QuorumSystem, nodes: { has(node: number): boolean }, node: number): boolean {
  const own = needsOf(system, node);
  return own !== undefined && metBy(own, nodes);
}

/** Whether the nodes form a blocking set for `node`: they intersect each of its slices, and it has at least one. */
export function blockedBy(system: QuorumSystem, nodes: { has(node: number): boolean }, node: number): boolean {
  const own = needsOf(system, node);
  return own !== undefined && metBy(own, { has: () => true }) && !metBy(own, { has: (other) => !nodes.has(other) });
}

/** The union of all quorums of a federated system within the nodes, found by removing unsatisfied nodes until a fixed point. */
function largestQuorum(slices: readonly Slices[], nodes: { has(node: number): boolean }): ReadonlyMap<number, QuorumSystem> {
  const needs = new Map<number, QuorumSystem>();
  for (const entry of slices) if (nodes.has(entry.node) && !needs.has(entry.node)) needs.set(entry.node, entry.needs);
  for (let before = -1; before !== needs.size;) {
    before = needs.size;
    // Many nodes have the same slices, so each distinct system is tested only once per round.
    const content = new Map<QuorumSystem, boolean>();
    for (const [node, own] of needs) {
      const met = content.get(own) ?? metBy(own, needs);
      content.set(own, met);
      if (!met) needs.delete(node);
    }
  }
  return needs;
}
