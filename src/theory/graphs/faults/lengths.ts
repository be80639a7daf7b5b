import { WeakMemo } from '../../../base/memo.ts';
import { Work } from '../../../base/work.ts';
import type { Network } from '../../../language/model/system.ts';
import { buildRoutingState } from '../../paths/paths.ts';
import type { RoutingState } from '../../paths/route-tree.ts';
import { RouteTree } from '../../paths/route-tree.ts';
import type { FallibleGraph } from './fallible-graph.ts';

/** How the length of a route, in hops or as latency, relates to the lowest cost, for which the triangle inequality holds. */
export interface Lengths extends Pick<FallibleGraph, 'links' | 'middles'> {
  /** Without faults. */
  readonly state: RoutingState;
  /** Whether each arc is as long as its cost. */
  readonly areCosts: boolean;
  /** By target: how much longer than the lowest cost a route can be, under any faults. */
  readonly slack: Float64Array;
  /** Whether every arc has a reverse with the same cost and length. */
  readonly isSymmetric: boolean;
}

export function measureHops({ graph, plain, nodeCount, links, middles }: FallibleGraph): Lengths {
  const state = { ...buildRoutingState(plain, nodeCount), countsHops: true, isMultipath: true };
  state.cost.fill(1);
  return { links, middles, state, areCosts: true, slack: new Float64Array(nodeCount), isSymmetric: !graph.directed };
}

/** @param isRough whether to bound the `slack` without searches. */
export function measureLatencies({ plain, nodeCount, links, middles }: FallibleGraph, isRough: boolean = false): Lengths {
  const state = buildRoutingState(plain, nodeCount);
  const { arcs } = state;
  const { cost, latency } = arcs;
  const isMirrored = (arc: number): boolean => {
    const [one, other = -1] = arcs.listDirections(arcs.linkOf(arc));
    return cost[one!] === cost[other] && latency[one!] === latency[other];
  };
  return {
    links,
    middles,
    state,
    areCosts: cost.every((each, arc) => each === latency[arc]),
    slack: isRough ? measureSlack(state, 0) : slacks.get(plain, () => measureSlack(state, maxSlackSteps)),
    isSymmetric: arcs.row.every((row, arc) => !plain.directed[row] || isMirrored(arc)),
  };
}

const slacks = new WeakMemo<Network, Float64Array>();

/** A route leaves the cheapest path only for a direct link to its target. Faults make no detour around that link cheaper. */
function measureSlack(state: RoutingState, maxSteps: number): Float64Array {
  const { nodeCount, from, cost, latency, entering, enteringStarts } = state.arcs;
  const slack = new Float64Array(nodeCount);
  if (cost.some((each, arc) => each < latency[arc]!)) return slack.fill(Infinity);
  if (state.isMultipath) return slack;
  const shortestDetour = 2 * cost.reduce((least, each) => Math.min(least, each), Infinity);
  const work = new Work(Number.MAX_SAFE_INTEGER);
  const tree = new RouteTree(state, work);
  for (let target = 0; target < nodeCount; target++) {
    const direct = entering.subarray(enteringStarts[target], enteringStarts[target + 1]);
    const longest = direct.reduce((most, arc) => Math.max(most, cost[arc]!), 0);
    slack[target] = Math.max(0, longest - shortestDetour);
    if (slack[target] === 0 || work.spent >= maxSteps) continue;
    const { distance } = tree.growTo(target, longest);
    slack[target] = direct.reduce((most, arc) => Math.max(most, cost[arc]! - distance[from[arc]!]!), 0);
  }
  return slack;
}

const maxSlackSteps = 10_000_000;
