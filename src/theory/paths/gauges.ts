import type { Work } from '../../base/work.ts';
import type { Access } from '../../language/model/network/access.ts';
import type { Network } from '../../language/model/system.ts';
import { type Arcs, arcsOf } from './arcs.ts';
import { type Flow, measureLoads } from './link-loads.ts';
import type { PathFaults } from './paths.ts';

/* A gauge is something that can have a bandwidth. The arcs are numbered first, then the uplinks of all nodes, then their downlinks. */

/** A network with listed links, and what it carries. */
export interface LoadedNetwork {
  readonly network: Network;
  readonly nodeCount: number;
  readonly flows: readonly Flow[];
  /** Bits per second by gauge. Infinity for those that have no limit, or don't matter. */
  readonly capacity: Float64Array;
  /** Bits per second by gauge, besides the flows. Only uplinks and downlinks have any. */
  readonly extra?: Float64Array;
}

/** For an uplink or downlink, `from` equals `to`. */
export interface Gauge {
  readonly kind: 'link' | 'uplink' | 'downlink';
  readonly from: number;
  readonly to: number;
  readonly copy: number;
}

export function gaugeAt(arcs: Arcs, gauge: number): Gauge {
  const beyond = gauge - arcs.to.length;
  if (beyond < 0) return { kind: 'link', from: arcs.from[gauge]!, to: arcs.to[gauge]!, copy: arcs.copyOf(gauge) };
  const node = beyond % arcs.nodeCount;
  return { kind: beyond === node ? 'uplink' : 'downlink', from: node, to: node, copy: 0 };
}

/** @param among the nodes whose gauges matter, if not all. */
export function listCapacities(network: Network, access: Access, among?: readonly number[]): Float64Array {
  const arcs = arcsOf(network, access.uplink.length);
  const inside = among && new Set(among);
  return new Float64Array(arcs.to.length + 2 * arcs.nodeCount).map((_, gauge) => {
    const { kind, from, to } = gaugeAt(arcs, gauge);
    if (inside && !(inside.has(from) && inside.has(to))) return Infinity;
    return kind === 'link' ? (network.classes[arcs.linkClass[gauge]!]!.bandwidth ?? Infinity) : access[kind][from]!;
  });
}

/** Turns the loads of the arcs into those of all gauges. */
export function readGauges({ from, to, nodeCount }: Arcs, load: Float64Array, extra?: Float64Array): Float64Array {
  const all = extra?.slice() ?? new Float64Array(load.length + 2 * nodeCount);
  all.set(load);
  for (let arc = 0; arc < load.length; arc++) {
    all[load.length + from[arc]!]! += load[arc]!;
    all[load.length + nodeCount + to[arc]!]! += load[arc]!;
  }
  return all;
}

/** The bits per second on each gauge while some faults last. */
export function measureGauges(
  { network, nodeCount, flows, extra }: Omit<LoadedNetwork, 'capacity'>,
  faults: PathFaults = {},
  work?: Work,
): Float64Array {
  const arcs = arcsOf(network, nodeCount);
  const load = new Float64Array(arcs.to.length);
  const { hosts: _, ...plain } = network;
  for (const flow of flows) {
    const own = measureLoads(flow.hosts ? { ...plain, hosts: flow.hosts } : plain, nodeCount, flow, faults, work);
    for (let arc = 0; arc < load.length; arc++) load[arc]! += own.load[arc]!;
  }
  return readGauges(arcs, load, extra);
}

/** A pair of nodes whose traffic loads a gauge, and by how much. It is found by halving, so it is large, but not always the largest. */
export function findCarried(
  { network, nodeCount, flows }: LoadedNetwork,
  gauge: number,
  faults: PathFaults,
): { readonly from: number; readonly to: number; readonly rate: number } | null {
  const measure = (some: readonly Flow[]): number => measureGauges({ network, nodeCount, flows: some }, faults)[gauge]!;
  let left = flows;
  let rate = measure(left);
  if (rate === 0) return null;
  const narrow = (end: 'from' | 'to'): number => {
    let [low, high] = [0, nodeCount];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      const below = measure(keepDemands(left, end, low, middle));
      [low, high] = 2 * below >= (1 - roundingError) * rate ? [low, middle] : [middle, high];
      rate = high === middle ? below : rate - below;
      left = keepDemands(left, end, low, high);
    }
    return low;
  };
  // Each receiver costs a tree of routes.
  const to = narrow('to');
  const from = narrow('from');
  return { from, to, rate };
}

function keepDemands(flows: readonly Flow[], end: 'from' | 'to', low: number, high: number): Flow[] {
  return flows.map((flow) => {
    const isKept = (_: number, at: number): boolean => low <= flow[end][at]! && flow[end][at]! < high;
    return { hosts: flow.hosts, from: flow.from.filter(isKept), to: flow.to.filter(isKept), rate: flow.rate.filter(isKept) };
  });
}

/** Sums in another order differ by less than this share. */
export const roundingError = 1e-9;

/** No gauge can carry more. */
export function sumTraffic({ flows, extra }: LoadedNetwork): number {
  const mostExtra = extra?.reduce((most, each) => Math.max(most, each), 0) ?? 0;
  return flows.reduce((sum, { rate }) => rate.reduce((more, each) => more + each, sum), mostExtra);
}

/** Drops that error, so that a link that is exactly at a limit meets it. */
export function roundShare(utilization: number): number {
  return Number(utilization.toPrecision(9));
}
