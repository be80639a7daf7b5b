import type { System } from '../../../language/model/system.ts';
import { buildDuctedGraph, markLive } from '../../../theory/paths/ducted-graph.ts';
import { listSides } from '../../../theory/paths/sides.ts';
import { addCallers } from '../../needs/needed-nodes.ts';
import { serviceGraphOf } from '../../needs/service-graph.ts';

/* Failed relays split the network like a partition, which heals piece by piece as they are repaired. */

/** Divides the working ones among some nodes into those that reach each other. The largest side comes first. */
export function findSides(system: System, among: readonly number[], down: readonly number[], outages: readonly number[]): number[][] {
  const hasTiers = system.dependencies.some(({ of }) => of.kind === 'group');
  // Tiers work through each other, so they are only apart for certain if they are even when all of them relay.
  const graph = buildDuctedGraph(hasTiers ? addCallers(system, serviceGraphOf(system)) : system);
  return listSides(graph, markLive(graph, down, outages), among).sort((a, b) => b.length - a.length);
}

/**
 * For each side, the nodes that it can't reach although they work, with the time at which it reaches them again.
 * @param returns for each node of the system, when it forwards messages again, or 0.
 * @param outages when each failed zone and domain is repaired.
 */
export function timeReconnections(
  system: System,
  among: readonly number[],
  returns: readonly number[],
  outages: ReadonlyMap<number, number>,
): Map<number, number>[] {
  const times = [...new Set([0, ...returns, ...outages.values()])].filter(Number.isFinite).sort((a, b) => a - b);
  const phases = times.map((time) => {
    const listOpen = (ends: Iterable<[number, number]>): number[] => [...ends].flatMap(([failed, end]) => (end > time ? failed : []));
    return findSides(system, among, listOpen(returns.entries()), listOpen(outages)).map((side) => new Set(side));
  });
  return (phases[0] ?? []).map(([...home]) => {
    const ends = new Map<number, number>();
    for (const [at, sides] of phases.entries()) {
      const own = sides.find((side) => home.every((node) => side.has(node)));
      for (const node of sides.flatMap((side) => [...side])) if (!own?.has(node)) ends.set(node, times[at + 1] ?? Infinity);
    }
    return ends;
  });
}
