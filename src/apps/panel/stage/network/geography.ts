// Places the nodes of a map at their coordinates, with north on top.

import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import { between, boundsOf, centroid, distance, type Point } from '../geometry.ts';

/** The least distance between nodes, as a share of the one that they would have if they filled the picture evenly. */
const spacing = 0.38;
const maxLatitude = 85;
const degree = Math.PI / 180;
/** How many pairs of nodes may be compared to move them apart. */
const maxComparisons = 10_000_000;

export function isGeographic({ nodes }: TopologyView): boolean {
  const placed = nodes.flatMap(({ place }) => (place ? `${place.latitude} ${place.longitude}` : []));
  return placed.length >= nodes.length / 2 && new Set(placed).size > 1;
}

/** No two points are much closer than 1. */
export function layOutByCoordinates(topology: TopologyView): Point[] {
  const points = nearNeighbors(project(topology), topology);
  const { width, height } = boundsOf(points);
  const unit = spacing * Math.max(Math.sqrt((width * height) / points.length), Math.max(width, height, 1e-9) / points.length);
  // The small offset gives nodes in one place a direction in which to part.
  return moveApart(
    points.map(({ x, y }, node) => ({ x: x / unit + Math.cos(2.4 * node) / 100, y: y / unit + Math.sin(2.4 * node) / 100 })),
  );
}

/** The middle of the map. It lies opposite the widest gap between longitudes, so that a Pacific network stays together. */
export function findMeridian({ nodes }: TopologyView): number {
  const eastward = nodes.flatMap(({ place }) => (place ? (place.longitude + 360) % 360 : [])).sort((a, b) => a - b);
  const gaps = eastward.map((longitude, at) => longitude - (eastward.at(at - 1) as number) + (at === 0 ? 360 : 0));
  const widest = gaps.reduce((most, gap) => Math.max(most, gap));
  return (eastward[gaps.indexOf(widest)] as number) - widest / 2 + 180;
}

/** Mercator's projection, in radians from the meridian and the equator. */
export function project(topology: TopologyView): (Point | undefined)[] {
  const meridian = findMeridian(topology);
  return topology.nodes.map(({ place }) => {
    if (!place) return undefined;
    const longitude = ((place.longitude - meridian + 900) % 360) - 180;
    const latitude = Math.max(-maxLatitude, Math.min(maxLatitude, place.latitude));
    return { x: longitude * degree, y: -Math.asinh(Math.tan(latitude * degree)) };
  });
}

/** Where the origin of the projection is in a picture, and the pixels of a radian. Nodes have moved apart, so this is a least-squares fit. */
export function fitProjection(topology: TopologyView, points: readonly Point[]): { readonly origin: Point; readonly scale: Point } {
  const pairs = project(topology).flatMap((place, node) => (place ? { place, point: points[node] as Point } : []));
  const from = centroid(pairs.map(({ place }) => place));
  const to = centroid(pairs.map(({ point }) => point));
  const sumSquares = (axis: keyof Point): number => pairs.reduce((sum, { place }) => sum + (place[axis] - from[axis]) ** 2, 0);
  const fitAxis = (axis: keyof Point): number =>
    pairs.reduce((sum, { place, point }) => sum + (place[axis] - from[axis]) * (point[axis] - to[axis]), 0) / sumSquares(axis);
  // Nodes in a row say little about the scale across it.
  const flatness = sumSquares('x') / sumSquares('y');
  const scale = { x: fitAxis(flatness < 0.01 ? 'y' : 'x'), y: fitAxis(flatness > 100 ? 'x' : 'y') };
  return { origin: { x: to.x - from.x * scale.x, y: to.y - from.y * scale.y }, scale };
}

/** Puts each node without coordinates among its neighbors, or in a corner if no path leads to a placed node. */
function nearNeighbors(points: (Point | undefined)[], { links }: TopologyView): Point[] {
  const neighbors = points.map((): number[] => []);
  for (const { from, to } of links) {
    neighbors[from]?.push(to);
    neighbors[to]?.push(from);
  }
  const { x, y } = boundsOf(points.flatMap((point) => point ?? []));
  const reached = new Set([...points.keys()].filter((node) => points[node]));
  for (const node of reached) {
    const own = neighbors[node] as number[];
    points[node] ??= centroid(own.flatMap((other) => points[other] ?? []));
    for (const other of own) reached.add(other);
  }
  return points.map((point) => point ?? { x, y });
}

function moveApart(points: Point[]): Point[] {
  for (let round = 1; round <= Math.min(60, maxComparisons / points.length ** 2); round++) {
    for (let a = 0; a < points.length; a++) {
      for (let b = 0; b < a; b++) {
        const [one, other] = [points[a] as Point, points[b] as Point];
        const apart = distance(one, other);
        if (apart >= 1 || apart === 0) continue;
        points[a] = between(one, other, (apart - 1) / apart / 2);
        points[b] = between(other, one, (apart - 1) / apart / 2);
      }
    }
  }
  return points;
}
