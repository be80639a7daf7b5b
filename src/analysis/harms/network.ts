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
    ...explainSplit(system, sides, !harm.sides),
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
