import type { Span } from '../../base/source.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { graphOf } from '../../theory/graphs/graph.ts';
import { percolateAtRandom } from '../../theory/graphs/percolation.ts';
import { toPathFaults } from '../../theory/paths/failures.ts';
import { separateSides } from '../../theory/paths/sides.ts';
import type { Facts } from '../facts/facts.ts';
import { listDamage } from '../facts/named-faults.ts';
import type { NetworkHarm } from '../facts/network-figures.ts';
import { isSplit, listSidesAfter } from '../facts/network-figures.ts';
import { countSinglePoints } from '../rules/cut-off.ts';
import { traceRoute } from '../rules/slow-route.ts';
import { explainParts } from '../rules/split-fact.ts';
import { groupAndNodeNames } from '../wording/names.ts';
import type { JudgedHarm } from '../wording/network-words.ts';
import { explainCarriers } from './carriers.ts';

type Sides = readonly (readonly number[])[];

/**
 * What faults do to a network.
 * @param limit the goal for the figure of the harm, if it is a plain comparison.
 */
export function explainDamage(facts: Facts, harm: JudgedHarm, limit: number | null): Fact[] {
  const { system, deployment } = facts;
  const { figure, value, pair = [], sample, misses } = harm;
  const draws: Fact[] = sample ? [{ kind: 'draws', misses, total: sample.values.length, risk: deployment.goal ? sample.risk : null }] : [];
  const sides = isSplit(harm) ? listSidesAfter(facts, harm) : [];
  const split = [
    ...(harm.sides ? explainSplit(system, sides, false) : explainApart(system, sides, harm.cut)),
    ...explainCarriers(facts.carried, harm, harm.sides ? [] : sides, deployment.carriers),
  ];
  if (figure === 'connected_share')
    return [...split, { kind: 'connected-share', share: value, limit }, ...draws, ...compareWithLuck(facts, harm)];
  if (isSplit(harm)) return [...split, ...draws];
  const names = nodeNames(system, pair ?? []);
  const unit = figure === 'worst_latency' ? 'duration' : 'hops';
  const links = unit === 'hops' ? undefined : traceRoute(facts.carried, pair ?? [], toPathFaults(system, harm));
  return [{ kind: 'too-far', names, distance: value, limit, unit, nodes: names, links, span: findLinkLine(system, pair ?? []) }, ...draws];
}

const luckyDraws = 30;

/** For a crash of hubs alone, in a network whose nodes all count and relay both ways. */
function compareWithLuck({ system, carried, deployment }: Facts, harm: NetworkHarm): Fact[] {
  const [fault, ...others] = listDamage(system, harm);
  if (!fault?.areHubs || fault.kind !== 'crash' || others.length > 0) return [];
  const graph = graphOf(carried.network, system.nodes.length);
  if (graph.directed || graph.hosts || deployment.members.length < graph.nodeCount) return [];
  const lost = fault.names.length;
  return [{ kind: 'random-share', share: percolateAtRandom(graph, luckyDraws)[lost]! / (graph.nodeCount - lost) }];
}

/** @param blamesLinks false for a partition, which no links prevent. */
export function explainSplit(system: System, sides: Sides, blamesLinks: boolean): Fact[] {
  const parts = separateSides(sides);
  return explainParts(system, parts).map((fact) => ({
    ...fact,
    span: blamesLinks ? findLinkLine(system, parts.slice(1).flat()) : undefined,
  }));
}

/** Sides overlap in nodes that don't forward. Those that are cut off then still reach some of the others. */
function explainApart(system: System, sides: Sides, cut: NetworkHarm['cut']): Fact[] {
  const parts = separateSides(sides);
  const apart = new Set(parts.slice(1).flat());
  const reached = new Set(sides.filter((side) => side.some((node) => apart.has(node))).flat());
  const [largest = []] = parts;
  const lost = largest.filter((node) => !reached.has(node));
  const isPartly = parts.length === 2 && lost.length > 0 && lost.length < largest.length;
  const span = findCutLine(system, apart, cut) ?? findLinkLine(system, [...apart]);
  return explainParts(system, parts).map((fact) => ({ ...fact, span, ...(isPartly && { unreached: groupAndNodeNames(system, lost) }) }));
}

/** The line that declares a cut link of one of these nodes. */
function findCutLine({ network }: System, nodes: ReadonlySet<number>, cut: NetworkHarm['cut']): Span | undefined {
  const ends = cut.find(([from, to]) => nodes.has(from) || nodes.has(to))?.slice(0, 2) ?? [];
  const link = network.from.findIndex((from, at) => ends.includes(from) && ends.includes(network.to[at] as number));
  return network.lines?.[network.line?.[link] ?? -1]?.span;
}

/** The line that declares the first link of one of these nodes. */
function findLinkLine({ network }: System, nodes: readonly number[]): Span | undefined {
  const ends = new Set(nodes);
  const link = network.from.findIndex((from, at) => ends.has(from) || ends.has(network.to[at] as number));
  return network.lines?.[network.line?.[link] ?? -1]?.span;
}

/** The other nodes or links of which each alone splits the members. */
export function listOtherCuts(facts: Facts, harm: NetworkHarm): Fact[] {
  if (harm.value < Infinity) return [];
  const { nodes, links } = countSinglePoints(facts);
  const noun = harm.cut.length > 0 ? 'link' : 'node';
  const count = (noun === 'link' ? links : nodes) - 1;
  return count > 0 ? [{ kind: 'other-cuts', count, noun }] : [];
}
