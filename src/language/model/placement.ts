import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import type { SystemNode, Zone } from './system.ts';

/** The zones that contain a node, outermost first. */
export type ZonesAround = (node: number) => readonly number[];

/** Caches the result for each node. */
export function zonesAround(nodes: readonly SystemNode[], zones: readonly Zone[]): ZonesAround {
  const known: (readonly number[])[] = [];
  return (node) => {
    const found = known[node];
    if (found !== undefined) return found;
    const around: number[] = [];
    for (let zone = nodes[node]?.zone ?? -1; zone >= 0; zone = zones[zone]?.parent ?? -1) around.unshift(zone);
    known[node] = around;
    return around;
  };
}

/** Nodes that are in the same zones. `places` holds their indices in the list, in ascending order. */
interface ZoneGroup {
  readonly around: readonly number[];
  readonly places: readonly number[];
}

/** Each entry keeps a copy of its list to detect changes, because compiled code mutates lists in place. */
const zoneGroupCache = new WeakMemo<readonly number[], { readonly nodes: readonly number[]; readonly groups: readonly ZoneGroup[] }>();

function zoneGroups(nodes: readonly number[], around: ZonesAround): readonly ZoneGroup[] {
  const isSame = (known: readonly number[]): boolean =>
    known.length === nodes.length && known.every((node, place) => node === nodes[place]);
  return zoneGroupCache.get(
    nodes,
    () => ({ nodes: [...nodes], groups: findZoneGroups(nodes, around) }),
    (known) => isSame(known.nodes),
  ).groups;
}

function findZoneGroups(nodes: readonly number[], around: ZonesAround): readonly ZoneGroup[] {
  const found = new Map<string, { readonly around: readonly number[]; readonly places: number[] }>();
  for (const [place, node] of nodes.entries()) {
    const zones = around(node);
    getOrInsert(found, `${zones}`, () => ({ around: zones, places: [] })).places.push(place);
  }
  return [...found.values()];
}

/**
 * Implements `spread`: greedily picks up to `count` nodes, and returns them in the order picked. Each pick is the first
 * node, cycling from index `from`, whose zones have the fewest picks so far. Outer zones are compared before inner
 * ones. The result for a smaller count is therefore a prefix of the result for a larger one.
 */
export function spreadNodes(nodes: readonly number[], count: number, from: number, around: ZonesAround): number[] {
  const { length } = nodes;
  const start = length === 0 ? 0 : ((from % length) + length) % length;
  const groups = zoneGroups(nodes, around);
  const taken = new Set<number>();
  const inZone = new Map<number, number>();
  while (taken.size < count) {
    let best: { readonly around: readonly number[]; readonly steps: number } | null = null;
    for (const group of groups) {
      const steps = stepsToNext(group.places, start, nodes, taken);
      if (steps === null) continue;
      const order = best === null ? -1 : compareFilling(group.around, best.around, inZone) || steps - best.steps;
      if (order < 0) best = { around: group.around, steps };
    }
    if (best === null) break;
    taken.add(nodes[(start + best.steps) % length] as number);
    for (const zone of best.around) inZone.set(zone, (inZone.get(zone) ?? 0) + 1);
  }
  return [...taken];
}

/** The cyclic distance from `start` to the first of these indices whose node isn't taken; null if all are taken. */
function stepsToNext(places: readonly number[], start: number, nodes: readonly number[], taken: ReadonlySet<number>): number | null {
  let low = 0;
  let high = places.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((places[middle] as number) < start) low = middle + 1;
    else high = middle;
  }
  for (let i = 0; i < places.length; i++) {
    const place = places[(low + i) % places.length] as number;
    if (!taken.has(nodes[place] as number)) return (place - start + nodes.length) % nodes.length;
  }
  return null;
}

/** Negative if the zones in `a` have fewer picked nodes than those in `b`. A missing zone counts as empty. */
function compareFilling(a: readonly number[], b: readonly number[], inZone: ReadonlyMap<number, number>): number {
  for (let level = 0; level < Math.max(a.length, b.length); level++) {
    const difference = (inZone.get(a[level] ?? -1) ?? 0) - (inZone.get(b[level] ?? -1) ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** The cost of `spreadNodes` in evaluation steps. It is discounted, because it scans nodes faster than dsys code could. */
export function placementSteps(nodes: number, count: number): number {
  return 1 + (nodes * Math.max(0, Math.min(nodes, count))) / 64;
}

/**
 * Implements `by_zone`: groups nodes into failure domains by the outermost zones that separate them. A node in none of
 * these zones forms its own group. Groups are ordered by their first node.
 */
export function groupByZone(nodes: readonly number[], around: ZonesAround): number[][] {
  const [first] = nodes;
  if (first === undefined) return [];
  let level = 0;
  const isShared = (zone: number | undefined): boolean => zone !== undefined && nodes.every((node) => around(node)[level] === zone);
  while (isShared(around(first)[level])) level++;
  if (level > 0 && nodes.every((node) => around(node)[level] === undefined)) return [[...nodes]];
  const groups = Map.groupBy(nodes, (node) => {
    const zone = around(node)[level];
    return zone === undefined ? `node ${node}` : `${zone}`;
  });
  return [...groups.values()];
}
