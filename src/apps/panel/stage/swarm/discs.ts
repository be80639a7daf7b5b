// Arranges many nodes as one disc for each zone, with the earliest to hear in the middle.

import { groupBy } from '../../../../base/group-by.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { Disc } from '../captions.ts';
import { distance, type Point, rotate, type Size } from '../geometry.ts';

/** Successive dots turn by this angle, as the seeds of a sunflower do (Vogel 1979). */
const goldenAngle = Math.PI * (3 - Math.sqrt(5));
/** Further zones would get discs too small to name, so their enclosing zones get the discs. */
const maxDiscs = 24;
const margin = { side: 14, top: 24, bottom: 24 } as const;
const maxSpacing = 17;

export interface Cluster {
  readonly name: string;
  /** -1 for a group of nodes outside all zones. */
  readonly zone: number;
  readonly nodes: readonly number[];
}

export interface SwarmLayout {
  readonly discs: readonly (Cluster & Disc)[];
  /** By node. */
  readonly points: readonly Point[];
  readonly discOf: readonly number[];
  /** A disc of n nodes has the radius `spacing * √n`. */
  readonly spacing: number;
}

export function findClusters({ nodes, zones }: TopologyView, heardMs: readonly number[] | undefined): Cluster[] {
  let places = nodes.map(({ zone }) => zone);
  while (new Set(places).size > maxDiscs) places = places.map((zone) => zones[zone]?.parent ?? -1);
  const order = [...nodes.keys()].sort((a, b) => (heardMs ? Math.sign((heardMs[a] as number) - (heardMs[b] as number)) || 0 : 0));
  const byGroup = new Set(nodes.map(({ group }) => group)).size <= maxDiscs;
  const nameOf = (node: number): string => zones[places[node] as number]?.name ?? (byGroup ? (nodes[node]?.group ?? '') : 'nodes');
  const clusters = [...groupBy(order, nameOf)].map(([name, members]) => ({
    name,
    zone: places[members[0] as number] as number,
    nodes: members,
  }));
  return clusters.sort((a, b) => a.zone - b.zone || a.name.localeCompare(b.name, 'en'));
}

/** The discs are as large as they can be on a ring or in rows. `order` lists the clusters so that linked ones are neighbors. */
export function layOutSwarm(clusters: readonly Cluster[], room: Size): SwarmLayout {
  const arrangements = [onRing(clusters.length), ...clusters.map((_, at) => inRows(clusters.length, at + 1))];
  const fitted = arrangements.map((places, at) => ({ ...inflate(clusters, places, room), bonus: at === 0 ? 1.25 : 1 }));
  const { discs, spacing } = fitted.reduce((best, each) => (each.spacing * each.bonus > best.spacing * best.bonus ? each : best));
  const points: Point[] = [];
  const discOf: number[] = [];
  for (const [at, disc] of discs.entries()) {
    for (const [rank, node] of disc.nodes.entries()) {
      const { x, y } = rotate({ x: disc.nodes.length === 1 ? 0 : spacing * Math.sqrt(rank + 0.4), y: 0 }, rank * goldenAngle);
      points[node] = { x: disc.x + x, y: disc.y + y };
      discOf[node] = at;
    }
  }
  return { discs, points, discOf, spacing };
}

/** Places are shares of the room, from 0 to 1. */
function onRing(count: number): Point[] {
  const points = Array.from({ length: count }, (_, at) => rotate({ x: 0, y: -1 }, (2 * Math.PI * (at - 0.5)) / count));
  const scale = (axis: keyof Point, value: number): number => {
    const all = points.map((point) => point[axis]);
    const span = Math.max(...all) - Math.min(...all);
    return span < 1e-6 ? 0.5 : (value - Math.min(...all)) / span;
  };
  return points.map(({ x, y }) => ({ x: scale('x', x), y: scale('y', y) }));
}

function inRows(count: number, columns: number): Point[] {
  const share = (at: number, of: number): number => (of === 1 ? 0.5 : at / (of - 1));
  const rows = Math.ceil(count / columns);
  return Array.from({ length: count }, (_, at) => ({ x: share(at % columns, columns), y: share(Math.floor(at / columns), rows) }));
}

function inflate(clusters: readonly Cluster[], places: readonly Point[], room: Size): Pick<SwarmLayout, 'discs' | 'spacing'> {
  const width = room.width - 2 * margin.side;
  const height = room.height - margin.top - margin.bottom;
  const gap = clusters.length > 8 ? 28 : 46;
  for (let spacing = maxSpacing; ; spacing *= 0.96) {
    const discs = clusters.map((cluster, at) => {
      const radius = spacing * (Math.sqrt(cluster.nodes.length) + 0.7) + 2;
      const { x, y } = places[at] as Point;
      return { ...cluster, radius, x: margin.side + radius + x * (width - 2 * radius), y: margin.top + radius + y * (height - 2 * radius) };
    });
    const isApart = (a: Disc, at: number): boolean => discs.slice(0, at).every((b) => distance(a, b) >= a.radius + b.radius + gap);
    if (spacing < 0.2 || discs.every((disc, at) => 2 * disc.radius <= Math.min(width, height) && isApart(disc, at)))
      return { discs, spacing };
  }
}

/** Orders the clusters by a depth-first walk along their links, so that few links cross a disc. */
export function orderByLinks(clusters: readonly Cluster[], links: readonly (readonly [number, number])[]): Cluster[] {
  const neighborsOf = ({ zone }: Cluster): Cluster[] =>
    clusters.filter((other) => other.zone !== zone && links.some((ends) => ends.includes(zone) && ends.includes(other.zone)));
  const byDegree = (some: readonly Cluster[]): Cluster[] => some.toSorted((a, b) => neighborsOf(a).length - neighborsOf(b).length);
  const visited = new Set<Cluster>();
  const visit = (cluster: Cluster): void => {
    if (visited.has(cluster)) return;
    visited.add(cluster);
    byDegree(neighborsOf(cluster)).forEach(visit);
  };
  byDegree(clusters).forEach(visit);
  return [...visited];
}
