import { getOrInsert } from '../../base/get-or-insert.ts';
import { arcsOf } from './arcs.ts';
import { type LoadedNetwork, measureGauges, roundingError } from './gauges.ts';
import { listLeaving } from './link-loads.ts';
import { type PathFaults, Paths } from './paths.ts';

/**
 * A path through an arc, along which every arc carries some of the same demands, and has gained at least half as much load from the
 * faults. Empty if that arc has gained none.
 */
export function traceDetour(sent: Omit<LoadedNetwork, 'capacity'>, faults: PathFaults, gains: Float64Array, through: number): number[] {
  const { network, nodeCount, flows } = sent;
  const arcs = arcsOf(network, nodeCount);
  if (through >= arcs.to.length) return [];
  const pairs = new Set(listCrossings(sent, faults, through).map(({ from, to }) => from * nodeCount + to));
  const own = flows.map((flow) => ({
    ...flow,
    rate: flow.rate.map((rate, at) => (pairs.has(flow.from[at]! * nodeCount + flow.to[at]!) ? rate : 0)),
  }));
  const carried = measureGauges({ ...sent, flows: own }, faults);
  const gainOf = (arc: number): number => Math.min(gains[arc]!, carried[arc]!);
  if (gainOf(through) <= roundingError * carried[through]!) return [];
  const seen = new Set([arcs.from[through], arcs.to[through]]);
  const extend = (last: number, ends: Int32Array, listNext: (node: number) => number[]): number[] => {
    const open = listNext(ends[last]!).filter((arc) => !seen.has(ends[arc]) && gainOf(arc) >= gainOf(through) / 2);
    const [next] = open.sort((a, b) => gainOf(b) - gainOf(a));
    if (next === undefined) return [];
    seen.add(ends[next]);
    return [next, ...extend(next, ends, listNext)];
  };
  const listEntering = (node: number): number[] => [...arcs.entering.subarray(arcs.enteringStarts[node], arcs.enteringStarts[node + 1])];
  return [...extend(through, arcs.from, listEntering).reverse(), through, ...extend(through, arcs.to, (node) => listLeaving(arcs, node))];
}

export interface Crossing {
  readonly from: number;
  readonly to: number;
  readonly rate: number;
}

/** What each demand puts on an arc, the largest first. */
export function listCrossings({ network, nodeCount, flows }: Omit<LoadedNetwork, 'capacity'>, faults: PathFaults, arc: number): Crossing[] {
  const down = new Set(faults.down);
  const crossings = flows.flatMap((flow) => {
    const paths = new Paths({ ...network, hosts: flow.hosts }, nodeCount, { ...faults, down });
    const known = new Map<number, number>();
    const measureShare = (at: number, to: number): number =>
      paths
        .listNextArcs(at, to)
        .reduce((sum, each, _, next) => sum + (each === arc ? 1 : measureBeyond(paths.arcs.to[each]!, to)) / next.length, 0);
    const measureBeyond = (at: number, to: number): number =>
      at === to ? 0 : getOrInsert(known, at * nodeCount + to, () => measureShare(at, to));
    return Array.from(flow.rate, (rate, demand): Crossing => {
      const from = flow.from[demand]!;
      const to = flow.to[demand]!;
      return { from, to, rate: down.has(from) || down.has(to) ? 0 : rate * measureBeyond(from, to) };
    });
  });
  return crossings.filter(({ rate }) => rate > 0).sort((a, b) => b.rate - a.rate);
}
