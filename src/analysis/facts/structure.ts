import { OutOfWork } from '../../base/work.ts';
import { isMet, nodesOfQuorum, withinNodes } from '../../language/model/quorum-values.ts';
import type { System } from '../../language/model/system.ts';
import type { QuorumSystem, Slices } from '../../language/model/values.ts';
import { type Graph, graphOf } from '../../theory/graphs/graph.ts';
import { buildDuctedGraph, markLive } from '../../theory/paths/ducted-graph.ts';
import { listSides } from '../../theory/paths/sides.ts';
import type { StructureFunction } from '../../theory/probability/reliability.ts';
import { maxTabledNodes, noAnswers } from '../../theory/probability/table.ts';
import { commonCauses, listDucts, type Uptimes, uptimesOf } from '../../theory/probability/uptimes.ts';
import { compile, type Formula, holds, leaves } from '../../theory/quorums/formula.ts';
import { areLinked, networkContent } from './links.ts';
import { NodeSubset } from './node-subset.ts';

/*
 * Builds the structure function for reliability analysis, which tells from the set of live nodes whether a deployment
 * works. It is a threshold formula if the network doesn't matter, and a truth table if relays or federated slices do
 * and few nodes can fail.
 */

/** The condition that the live nodes must satisfy for a deployment to work. */
export type UpCondition =
  /** A quorum whose nodes reach each other, or else each of its `hubs`. */
  | { readonly kind: 'quorum'; readonly quorum: QuorumSystem; readonly hubs?: readonly number[] }
  /** Members that are up, wherever they are. */
  | { readonly kind: 'members'; readonly formula: Formula }
  | { readonly kind: 'atleast'; readonly count: number; readonly of: readonly UpCondition[] };

export interface DeploymentStructure {
  readonly structure: StructureFunction;
  /** Every node that it can depend on. */
  readonly nodes: readonly number[];
  /**
   * How the network is modeled. `apart`: the links don't matter. `exact`: routes through live nodes are part of the
   * structure. `perfect`: the links matter, but routes are assumed never to fail.
   */
  readonly links: 'apart' | 'exact' | 'perfect';
}

/**
 * If all nodes have the same slices, the federated system reduces to a formula: the live nodes contain a quorum exactly
 * if they satisfy the common condition. Returns null if the slices differ.
 */
function sharedNeed(slices: readonly Slices[]): QuorumSystem | null {
  const needs = new Map<number, QuorumSystem>();
  for (const entry of slices) if (!needs.has(entry.node)) needs.set(entry.node, entry.needs);
  const [first] = needs.values();
  if (first === undefined) return null;
  const text = JSON.stringify(first);
  if (![...needs.values()].every((other) => other === first || JSON.stringify(other) === text)) return null;
  const somebody: QuorumSystem = { kind: 'atleast', count: 1, of: [...needs.keys()].map((node) => ({ kind: 'node', node })) };
  const need = withinNodes(first, (node) => needs.has(node));
  return isMet(need, () => false) ? { kind: 'atleast', count: 2, of: [need, somebody] } : need;
}

function withoutSharedSlices(needs: UpCondition): UpCondition {
  if (needs.kind === 'atleast') return { ...needs, of: needs.of.map(withoutSharedSlices) };
  if (needs.kind !== 'quorum' || needs.quorum.kind !== 'slices') return needs;
  const shared = sharedNeed(needs.quorum.slices);
  return shared === null ? needs : { kind: 'quorum', quorum: shared };
}

/** Throws OutOfWork for federated slices over too many nodes, and for weights that cannot be added exactly. */
export function structureOf(system: System, written: UpCondition): DeploymentStructure {
  const needs = withoutSharedSlices(written);
  const nodes = nodesOf(needs);
  const together = areLinked(system, NodeSubset.of(quorumNodes(needs).sort((a, b) => a - b)));
  const federated = hasSlices(needs);
  if (together && !federated) return { structure: { kind: 'formula', formula: formulaOf(needs) }, nodes, links: 'apart' };
  const uptimes = uptimesOf(system);
  const graph = together ? null : graphOf(system.network, system.nodes.length);
  const relevant = graph === null ? nodes : relays(graph, nodes);
  const ducts = together ? [] : listDucts(system);
  const variable = [...relevant, ...ducts.map((_, at) => system.nodes.length + at)].filter((node) => canFail(uptimes, node));
  if (variable.length <= maxTabledNodes) {
    const always = new Uint8Array(uptimes.nodes.length).fill(1);
    for (const node of variable) always[node] = 0;
    const compiled = new Map<QuorumSystem, (up: Uint8Array) => boolean>();
    const ducted = graph && buildDuctedGraph(system);
    const findSides = (up: Uint8Array): number[][] | null => {
      const outages = ducts.flatMap(({ index }, at) => (up[system.nodes.length + at] ? [] : index));
      return (
        ducted &&
        listSides(
          ducted,
          markLive(
            ducted,
            variable.filter((node) => !up[node] && node < system.nodes.length),
            outages,
          ),
          nodes,
        )
      );
    };
    return {
      structure: {
        kind: 'table',
        nodes: variable,
        always,
        holds: (up) => isSatisfied(needs, up, findSides(up), compiled),
        answers: noAnswers(variable),
        key: `${JSON.stringify([needs, ducts.map(({ links }) => links)])}|${together ? '' : networkContent(system)}|${variable}`,
      },
      nodes: relevant,
      links: together ? 'apart' : 'exact',
    };
  }
  if (ducts.length > 0) throw new OutOfWork(`links fail in domains, and more than ${maxTabledNodes} nodes and domains can fail`);
  if (federated) {
    throw new OutOfWork(`federated slices with more than ${maxTabledNodes} nodes that can fail aren't supported`);
  }
  return { structure: { kind: 'formula', formula: formulaOf(needs) }, nodes, links: 'perfect' };
}

function nodesOf(needs: UpCondition): number[] {
  const found = new Set<number>();
  const visit = (part: UpCondition): void => {
    if (part.kind === 'members') for (const node of leaves(part.formula)) found.add(node);
    else if (part.kind === 'quorum') for (const node of nodesOfQuorum(part.quorum)) found.add(node);
    else part.of.forEach(visit);
  };
  visit(needs);
  return [...found].sort((a, b) => a - b);
}

function quorumNodes(needs: UpCondition): number[] {
  if (needs.kind === 'members') return [];
  if (needs.kind === 'atleast') return [...new Set(needs.of.flatMap(quorumNodes))];
  return nodesOfQuorum(needs.quorum);
}

function hasSlices(needs: UpCondition): boolean {
  if (needs.kind === 'atleast') return needs.of.some(hasSlices);
  return needs.kind === 'quorum' && needs.quorum.kind === 'slices';
}

function canFail(uptimes: Uptimes, node: number): boolean {
  return (uptimes.nodes[node]?.down ?? 0) > 0 || commonCauses(uptimes, node).some((zone) => (uptimes.zones[zone]?.down ?? 0) > 0);
}

/** Larger networks aren't pruned, because they rarely shrink enough for a truth table. */
const maxPrunedNodes = 100;

/** These nodes and all possible relays between them, found by repeatedly removing dead ends. */
function relays(graph: Graph, nodes: readonly number[]): number[] {
  if (graph.nodeCount > maxPrunedNodes) return Array.from({ length: graph.nodeCount }, (_, node) => node);
  const kept = new Uint8Array(graph.nodeCount).fill(1);
  const wanted = new Set(nodes);
  for (let changed = true; changed;) {
    changed = false;
    for (let node = 0; node < graph.nodeCount; node++) {
      if (!kept[node] || wanted.has(node)) continue;
      const neighbours = new Set([...(graph.out[node] ?? []), ...(graph.in[node] ?? [])].filter((other) => kept[other]));
      if (neighbours.size > 1) continue;
      kept[node] = 0;
      changed = true;
    }
  }
  return [...kept.keys()].filter((node) => kept[node] === 1);
}

/** @param parts the connected components of the live nodes, or null if all nodes can reach each other. */
function isSatisfied(
  needs: UpCondition,
  up: Uint8Array,
  parts: readonly (readonly number[])[] | null,
  compiled: Map<QuorumSystem, (up: Uint8Array) => boolean>,
): boolean {
  if (needs.kind === 'members') return holds(needs.formula, up);
  if (needs.kind === 'atleast') {
    let missing = needs.count;
    for (const part of needs.of) if (missing > 0 && isSatisfied(part, up, parts, compiled)) missing--;
    return missing <= 0;
  }
  const test = compiled.get(needs.quorum) ?? testOf(needs.quorum);
  compiled.set(needs.quorum, test);
  if (parts === null) return test(up);
  const inside = new Uint8Array(up.length);
  // The empty set satisfies a threshold of zero.
  if (test(inside)) return true;
  return (needs.hubs ? [listSpokes(parts, needs.hubs)] : parts).some((part) => {
    inside.fill(0);
    for (const node of part) inside[node] = 1;
    return test(inside);
  });
}

/** The live hubs, and the nodes that share a side with each hub. */
function listSpokes(sides: readonly (readonly number[])[], hubs: readonly number[]): number[] {
  const views = hubs.map((hub) => new Set(sides.filter((side) => side.includes(hub)).flat()));
  return sides.flat().filter((node) => hubs.includes(node) || views.every((view) => view.has(node)));
}

function testOf(quorum: QuorumSystem): (up: Uint8Array) => boolean {
  if (quorum.kind === 'slices') return (up) => isMet(quorum, (node) => up[node] === 1);
  const formula = compile(quorum);
  return (up) => holds(formula, up);
}

/** Converts the condition to a single formula, without duplicate conjuncts. */
function formulaOf(needs: UpCondition): Formula {
  if (needs.kind === 'members') return needs.formula;
  if (needs.kind === 'quorum') return compile(needs.quorum);
  const parts = needs.of.map(formulaOf);
  return needs.count === parts.length ? allOf(parts) : { kind: 'atleast', count: needs.count, of: parts };
}

/** The conjunction of formulas. It drops duplicates, and keeps only the largest of several thresholds over the same nodes. */
function allOf(parts: readonly Formula[]): Formula {
  const kept = new Map<string, Formula>();
  for (const part of parts) {
    const isFlat = part.kind === 'atleast' && part.of.every(({ kind }) => kind === 'node');
    const key = isFlat
      ? JSON.stringify(part.of.map((leaf) => (leaf.kind === 'node' ? leaf.node : -1)).sort((a, b) => a - b))
      : JSON.stringify(part);
    const known = kept.get(key);
    if (known?.kind === 'atleast' && part.kind === 'atleast' && isFlat && known.count >= part.count) continue;
    kept.set(key, part);
  }
  const distinct = [...kept.values()];
  return distinct.length === 1 ? (distinct[0] as Formula) : { kind: 'atleast', count: distinct.length, of: distinct };
}
