/* The figures of a network as its routes deliver them. Times are in ns. */

import { explainUnrouted } from '../../../analysis/rules/gauge-facts.ts';
import type { WorkingFigure } from '../../../analysis/rules/whole-network.ts';
import type { WorkingLoad } from '../../../analysis/rules/working-load.ts';
import { ifDecided, Work } from '../../../base/work.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import type { NetworkMetric } from '../../../language/model/metric.ts';
import type { System } from '../../../language/model/system.ts';
import { listSidesBy } from '../../../theory/paths/sides.ts';
import { canBreakRoutes, type Degradation, DegradedRoutes } from '../network/degraded-routes.ts';

export interface RoutedQuestion {
  readonly system: System;
  readonly metric: NetworkMetric;
  readonly members: readonly number[];
  /** Gets the faults of links that the figure meets. */
  readonly met: Set<PlainAction>;
}

export interface RoutedFigure extends WorkingFigure {
  /** Why it splits although links are left. */
  readonly causes?: readonly Fact[];
}

/** Null if the routes add nothing to what the shape of the network shows. Throws OutOfWork. */
export function measureRouted({ system, metric, members, met }: RoutedQuestion, faults: Degradation): RoutedFigure | WorkingLoad | null {
  const { kind, on } = metric;
  const isTimed = kind === 'worst_latency';
  if (!isTimed && !canBreakRoutes(faults)) return null;
  const work = new Work(200_000_000);
  const rules = isTimed ? faults.rules : faults.rules.filter((rule) => rule.kind === 'hold');
  const routes = new DegradedRoutes(system, { ...faults, rules }, met, work);
  const isUp = (node: number): boolean => !faults.failed.has(node);
  if (kind === 'link_utilization') {
    const lost = system.demands && !on ? routes.measureLostTraffic(system.demands, isUp) : null;
    if (!lost?.largest) return null;
    return { value: Infinity, facts: [...explainUnrouted(system, lost), ...routes.explainLoss(lost.largest.from, lost.largest.to)] };
  }
  const survivors = members.filter(isUp);
  const { value, pair, apart } = comparePairs(routes, survivors, work);
  const whole = { value, pair, lossDoubt: null, survivors: survivors.length, cutOff: 0, sides: [survivors] };
  if (value < Infinity) return isTimed ? { ...whole, links: pair ? routes.listLinks(...pair) : undefined } : null;
  const isShare = kind === 'connected_share';
  const largest = new Set(findLargeSide(apart));
  const sides = [survivors.filter((_, at) => largest.has(at)), survivors.filter((_, at) => !largest.has(at))];
  const causes = routes.explainLoss(...pair!);
  return { ...whole, value: isShare ? largest.size / survivors.length : Infinity, sides, cutOff: survivors.length - largest.size, causes };
}

const stepsPerPair = 4;

/** By the positions of two nodes: 1 if one of them doesn't reach the other. */
type Apart = readonly Uint8Array[];

function comparePairs(
  routes: DegradedRoutes,
  nodes: readonly number[],
  work: Work,
): Pick<WorkingFigure, 'value' | 'pair'> & { readonly apart: Apart } {
  // It pays for the matrix first, which limits the memory.
  work.spend(stepsPerPair * nodes.length ** 2);
  const apart = nodes.map(() => new Uint8Array(nodes.length));
  let worst: Pick<WorkingFigure, 'value' | 'pair'> = { value: 0, pair: null };
  for (const [to, target] of nodes.entries()) {
    routes.measureTimesTo(target, nodes).forEach((time, from) => {
      if (time > worst.value) worst = { value: time, pair: [nodes[from]!, target] };
      if (time < Infinity) return;
      apart[from]![to] = 1;
      apart[to]![from] = 1;
    });
  }
  return { ...worst, apart };
}

/** The largest side is a maximum clique, which is NP-hard to find. */
const mostForExactSide = 64;

/** Among more nodes, it may miss the largest, which can only lower a share. */
function findLargeSide(apart: Apart): readonly number[] {
  const areLinked = (a: number, b: number): boolean => apart[a]![b] === 0;
  const sides = apart.length <= mostForExactSide ? ifDecided(() => listSidesBy([...apart.keys()], areLinked)) : null;
  return sides?.reduce((most, side) => (side.length > most.length ? side : most)) ?? growSide(apart);
}

/** It keeps adding the node that rules out the fewest others. */
function growSide(apart: Apart): number[] {
  const conflicts = apart.map((row) => row.reduce((sum, each) => sum + each, 0));
  const side: number[] = [];
  for (let open = [...apart.keys()]; open.length > 0;) {
    const added = open.reduce((best, node) => (conflicts[node]! < conflicts[best]! ? node : best));
    const excluded = open.filter((node) => apart[added]![node] === 1);
    side.push(added);
    open = open.filter((node) => node !== added && apart[added]![node] === 0);
    for (const gone of excluded) for (const node of open) conflicts[node]! -= apart[gone]![node]!;
  }
  return side;
}
