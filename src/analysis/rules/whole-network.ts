import { OutOfWork, Work } from '../../base/work.ts';
import type { Whereabouts } from '../../findings/explanation/explanation.ts';
import { selectNetworkNodes } from '../../language/model/management-nodes.ts';
import type { NetworkFigure, NetworkGoal } from '../../language/model/network-goal.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { sidesOf } from '../../theory/graphs/connectivity.ts';
import { type FigureRange, measureFigure } from '../../theory/graphs/faults/figures.ts';
import { graphOf } from '../../theory/graphs/graph.ts';
import { keepArcs, listMesh } from '../../theory/paths/arcs.ts';
import { Facts, type FactsOptions } from '../facts/facts.ts';
import { doubtLinks, findLatencyDoubt } from '../facts/network-figures.ts';
import { maxBriefStop } from './disruptions.ts';
import { traceRoute } from './slow-route.ts';

/** A stated goal for the network allows a `reroute` of up to this many ns, which is a short wait in runs too. */
export const briefReroute: number = 1e9;

/** The goal that `traffic` implies allows as much as any other failover without a goal. */
export function findAllowedReroute({ load }: Pick<NetworkGoal, 'load'>): number {
  return load === 'implied' ? maxBriefStop : briefReroute;
}

/** The facts that a goal for all nodes would be judged by, whether or not the system has one. */
export function factsOfNetwork(
  system: System,
  model: FaultModel | null,
  options: FactsOptions = {},
  members: readonly number[] = selectNetworkNodes(system),
): Facts {
  const { name: called, span, nameSpan } = system;
  const goal = { text: '', nodesText: null, faultModel: null };
  const empty = { index: -1, protocol: -1, roles: [], arguments: [], uses: [], quorums: [] };
  const deployment: Deployment = { ...empty, called, span, nameSpan, goal, members };
  return new Facts(system, deployment, model, options);
}

export interface WorkingFigure extends Pick<FigureRange, 'value' | 'pair'>, Pick<Whereabouts, 'links'> {
  /** The members that are up, and those of them outside the largest part. */
  readonly survivors: number;
  readonly cutOff: number;
  /** Why the figure may be worse than measured. */
  readonly lossDoubt: string | null;
  /** The largest first. */
  readonly sides: readonly (readonly number[])[];
}

export interface NetworkState {
  isUp(node: number): boolean;
  isCut(from: number, to: number, copy: number): boolean;
  /** Whether a fault makes some links lose every message. */
  readonly losesAll?: boolean;
}

/** A figure at one moment of a run. Throws OutOfWork. */
export function measureWorkingNetwork(
  system: System,
  figure: NetworkFigure,
  members: readonly number[],
  { isUp, isCut, losesAll = false }: NetworkState,
): WorkingFigure {
  const work = new Work(200_000_000);
  const { length } = system.nodes;
  const working = keepArcs(
    listMesh(system.network, length, work),
    length,
    (from, to, copy) => isUp(from) && isUp(to) && !isCut(from, to, copy),
  );
  const left = members.filter(isUp);
  const { value, bound, pair } = measureFigure(figure, working, length, left, work);
  if (value !== bound) throw new OutOfWork('the search hit its work limit');
  const doubt = figure === 'worst_latency' && value < Infinity && findLatencyDoubt({ system, model: null });
  if (doubt) throw new OutOfWork(doubt);
  const sides = sidesOf(graphOf(working, length), left, []).toSorted((a, b) => b.length - a.length);
  const links = figure === 'worst_latency' ? traceRoute({ ...system, network: working }, pair ?? [], {}) : undefined;
  const lossDoubt = doubtLinks(system, losesAll);
  return { value, pair, links, lossDoubt, survivors: left.length, cutOff: left.length - (sides[0]?.length ?? 0), sides };
}
