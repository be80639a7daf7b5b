import { Work } from '../../../base/work.ts';
import { isRandom } from '../../../language/model/budget.ts';
import type { NetworkFigure } from '../../../language/model/network-goal.ts';
import type { Network } from '../../../language/model/system.ts';
import { mark } from '../../node-marks.ts';
import { dropIdleHosts } from '../../paths/sides.ts';
import { FaultFamily, noFaults, unresponsive } from '../../quorums/fault-sets.ts';
import type { Link } from '../edge-connectivity.ts';
import { type Graph, traversalCost } from '../graph.ts';
import type { Target } from './attack.ts';
import { buildFallibleGraph, type Damage, type FallibleGraph, readDamage } from './fallible-graph.ts';
import { type Lengths, measureHops, measureLatencies } from './lengths.ts';
import { type RandomBudget, sampleFaults } from './random-faults.ts';
import { type Bracket, findWorstFaults } from './worst-faults.ts';

/*
 * The entry point for what faults leave of a network. A figure is a share, a number of hops or a time in ns. Apart from the share, it
 * is infinite if the network splits; otherwise `stays_connected` is 0.
 */

export interface FigureRange extends Damage {
  /** The value after the damage. */
  readonly value: number;
  /** No allowed faults do worse. With random faults, this and `value` enclose the figure that only a share `risk` of them miss. */
  readonly bound: number;
  /** The members that are `value` apart. */
  readonly pair: Link | null;
  readonly sample?: Sample;
}

export interface Sample {
  readonly risk: number;
  /** The value of each draw, or a better one unless `isExact`. */
  readonly values: readonly number[];
  readonly isExact: boolean;
}

export interface FigureQuestion {
  readonly figure: NetworkFigure;
  readonly family: FaultFamily;
  readonly members: readonly number[];
  readonly seed: number;
}

/**
 * Besides `work`, it takes a few dozen traversals, so that the size of a network alone leaves no question open. Throws OutOfWork only
 * for a large full mesh.
 * @param earlier the sample of a first look that wasn't enough.
 */
export function findFigure(question: FigureQuestion, work: Work, earlier?: Sample): FigureRange {
  const { figure, family, members } = question;
  const meshed = family.system.network.complete ? findInMesh(question, work) : null;
  if (meshed) return meshed;
  const fallible = buildFallibleGraph(family, work.again());
  const target = buildTarget(figure, fallible, members);
  const { harm, bound, pair, faults, sample } = fallible.family.model?.budgets.some(isRandom)
    ? sampleFigure(question, target, fallible.family, work, earlier)
    : { ...findWorstFaults(figure, target, fallible.family, allowFor(target.graph, 60, work.limit, work)), sample: undefined };
  return { value: Math.abs(harm), bound: Math.abs(bound), pair, ...readDamage(fallible, faults), ...(sample && { sample }) };
}

/** The figure of what is left of a network, which must list its working links. */
export function measureFigure(
  figure: NetworkFigure,
  network: Network,
  nodeCount: number,
  members: readonly number[],
  work: Work = new Work(),
): Pick<FigureRange, 'value' | 'bound' | 'pair'> {
  const family = new FaultFamily({ network, zones: [], nodes: { length: nodeCount } }, null);
  const target = buildTarget(figure, buildFallibleGraph(family, work), members);
  const { harm, bound, pair } = findWorstFaults(figure, target, family, allowFor(target.graph, 10, work.limit, work));
  return { value: Math.abs(harm), bound: Math.abs(bound), pair };
}

/** `worst_latency` between the members that still reach each other. It treats random faults like any others. The links must be listed. */
export function findSlowestRoute(family: FaultFamily, members: readonly number[], work: Work): Pick<FigureRange, 'value' | 'bound'> {
  const fallible = buildFallibleGraph(family, work);
  const target = {
    ...buildTarget('stays_connected', fallible, members),
    lengths: measureLatencies(fallible, true),
    ignoresSplits: true,
  } as const;
  const { harm, bound } = findWorstFaults('worst_latency', target, fallible.family, allowFor(target.graph, 10, work.limit, work));
  return { value: harm, bound };
}

function allowFor(graph: Graph, traversals: number, steps: number, work: Work): Work {
  return work.again((steps + traversals * traversalCost(graph)) / work.limit);
}

function buildTarget(figure: NetworkFigure, fallible: FallibleGraph, members: readonly number[]): Target {
  const graph = dropIdleHosts(fallible.graph, members);
  return {
    graph,
    lengths: measureLengths(figure, fallible),
    members,
    isMember: mark(members, graph.nodeCount),
    down: new Uint8Array(graph.nodeCount),
    mostHops: fallible.nodeCount - 1,
  };
}

function measureLengths(figure: NetworkFigure, fallible: FallibleGraph): Lengths | null {
  if (figure === 'worst_latency') return measureLatencies(fallible);
  return figure === 'worst_diameter' ? measureHops(fallible) : null;
}

/** Two nodes of a full mesh have a path of two hops through each other node, so few faults need no search. Null if these do. */
function findInMesh({ figure, family, members }: FigureQuestion, work: Work): FigureRange | null {
  if (figure === 'worst_latency') return null;
  const cuts = family.model?.cuts?.filter(({ count }) => count > 0) ?? [];
  const most = cuts.reduce((sum, { count }) => sum + count, 0);
  const hosts = family.system.network.hosts?.reduce((sum, isHost) => sum + isHost, 0) ?? 0;
  if (most > 0 && most + hosts + family.maximum(unresponsive, [...Array(family.nodeCount).keys()], work).value >= family.nodeCount - 1)
    return null;
  const settle = (value: number, pair: Link | null = null): FigureRange => ({ value, bound: value, pair, faults: noFaults, cut: [] });
  if (figure !== 'worst_diameter') return settle(figure === 'connected_share' ? 1 : 0);
  if (members.length < 2) return settle(0);
  if (cuts.some(isRandom)) return null;
  const inside = new Set(members);
  const ends = cuts.map(({ nodes }) => nodes.filter((node) => inside.has(node))).find(({ length }) => length > 1);
  const pair: Link = [(ends ?? members)[0]!, (ends ?? members)[1]!];
  return ends ? { ...settle(2, pair), cut: [pair] } : settle(1, pair);
}

/** The steps of one traversal in each draw. It is enough for 300 draws on the largest networks. */
const maxDrawnSteps = 700_000_000;

/**
 * If none of 3 / risk draws misses a goal, the risk is lower with a confidence of 95% (Hanley & Lippman-Hand 1983). A second look takes
 * ten times the draws and adds little doubt, unless it needs its work to search the first ones better.
 */
function sampleFigure(
  { figure, seed }: FigureQuestion,
  target: Target,
  { system, model }: FaultFamily,
  work: Work,
  earlier?: Sample,
): Bracket & { readonly sample: Sample } {
  const budgets = model!.budgets.filter(isRandom) as RandomBudget[];
  const others = new FaultFamily(system, { ...model!, budgets: model!.budgets.filter((budget) => !isRandom(budget)) });
  const risk = Math.min(...budgets.map((budget) => budget.risk));
  const { graph } = target;
  const count = Math.min(Math.ceil((earlier?.isExact ? 30 : 3) / risk), Math.floor(maxDrawnSteps / (traversalCost(graph) + 10_000)));
  const isShare = figure === 'connected_share';
  const { draws, ...bracket } = sampleFaults(
    { budgets, nodeCount: graph.nodeCount, seed, draws: count, risk, doubt: earlier?.isExact ? 0.001 : 0.05 },
    (down) =>
      findWorstFaults(
        figure,
        { ...target, down },
        others,
        allowFor(graph, figure === 'worst_latency' || target.lengths?.links.length ? 6 : 3.5, work.limit / count, work),
      ),
    { harm: isShare ? -1 : 0, bound: isShare ? 0 : Infinity, faults: noFaults, pair: null },
  );
  const values = draws.map(({ harm }) => Math.abs(harm));
  return { ...bracket, sample: { risk, values, isExact: draws.every(({ harm, bound }) => harm === bound) } };
}
