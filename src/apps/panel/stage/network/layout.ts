// Fits the shape of a network into the panel: the places and sizes of nodes, and the curves of links. No result moves them.

import { nodeLabel } from '../../../../base/node-label.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import { between, boundsOf, type Curve, distance, type Point, type Size, straight } from '../geometry.ts';
import { measure } from '../page.ts';
import { isGroupedByZone, type Shape } from './shape.ts';

export const nameFont = '600 12px';
const usualRadius = 21;
/** The nodes grow up to this radius if a name then fits into its node. */
const maxRadius = 27;
const mapRadius = 6;
/** How much more a picture may be stretched in one direction than in the other. */
const maxStretch = 1.45;
/** In a lower picture, a ring is flatter. */
const minTallRoom = 380;
/** The room at each side for a name or a tally. More nodes need it for themselves. */
const sideRoom = 100;
const maxNodesWithSides = 40;
const maxMeasured = 1_000;

export interface LayoutInput {
  readonly topology: TopologyView;
  readonly shape: Shape;
  readonly room: Size;
}

export class NetworkLayout {
  readonly points: readonly Point[];
  readonly radius: number;
  readonly center: Point;
  /** The zones whose nodes are next to each other on the ring. */
  readonly arcs: readonly { readonly zone: number; readonly nodes: readonly number[] }[];
  /** By node: its index, its name, or ''. */
  readonly innerTexts: readonly string[];
  /** The only group of several nodes, if they show their index. They need no other name. */
  readonly indexedGroup: string | undefined;
  private readonly hasArcs: boolean;
  private readonly placeOnRing: ReadonlyMap<number, number>;

  constructor(readonly input: LayoutInput) {
    const { topology, shape, room } = input;
    const { nodes } = topology;
    this.hasArcs = isGroupedByZone(topology) && !shape.mixesZones;
    this.placeOnRing = new Map(shape.ring?.map((node, at) => [node, at]));
    const texts = nodes.map(({ name }) => /\[\d+\]$/.exec(name)?.[0] ?? nodeLabel(name));
    const longest = new Map(
      nodes.map(({ group }, node) => [group, texts[node] as string] as const).sort((a, b) => a[1].length - b[1].length),
    );
    const radii = new Map([...longest].map(([group, text]) => [group, measure(text, nameFont) / 2 + 1]));
    const wanted = shape.isMap
      ? mapRadius
      : Math.max(usualRadius, ...[...radii.values()].map((radius) => radius + 3).filter((radius) => radius <= maxRadius));
    const edge = Math.min(wanted, radiusAmong(fitShape(shape, room, { width: 50, height: 50 }).points)) + 24;
    const side = nodes.length <= maxNodesWithSides && !shape.isMap ? Math.min(room.width / 7, sideRoom) : 0;
    const fitted = fitShape(shape, room, { width: edge + side, height: edge });
    this.points = fitted.points;
    this.center = fitted.center;
    this.radius = Math.min(radiusAmong(this.points), wanted);
    this.innerTexts = nodes.map(({ group }, node) => ((radii.get(group) as number) <= this.radius ? (texts[node] as string) : ''));
    const indexed = [...longest.keys()].filter((group) => longest.get(group)?.startsWith('['));
    this.indexedGroup = indexed.length === 1 ? indexed.find((group) => (radii.get(group) as number) <= this.radius) : undefined;
    const zones = Map.groupBy((this.hasArcs && shape.ring) || [], (node) => nodes[node]?.zone ?? -1);
    this.arcs = [...zones].flatMap(([zone, members]) => (zone >= 0 ? { zone, nodes: members } : []));
  }

  /** Declared links between neighbors on a ring follow it, and short chords bend inward, away from the nodes in between. */
  curveOf(a: number, b: number): Curve {
    const line = straight(this.points[a] as Point, this.points[b] as Point);
    const count = this.placeOnRing.size;
    if (count < 3) return line;
    const apart = Math.abs((this.placeOnRing.get(a) as number) - (this.placeOnRing.get(b) as number));
    const steps = Math.min(apart, count - apart);
    if (steps === 1 && !this.hasArcs && count > 4)
      return { ...line, control: between(this.center, line.control, 2 / Math.cos(Math.PI / count) - 1) };
    if (steps === 1 || count <= 10 || steps > count / 4) return line;
    const depth = (0.45 * distance(line.from, line.to) + this.radius) / distance(line.control, this.center);
    return { ...line, control: between(line.control, this.center, Math.min(depth, 0.7)) };
  }

  /** The share of a curve that its first node covers, with some pixels more. */
  trimOf({ from, to }: Curve, more: number): number {
    return Math.min(0.4, (this.radius + more) / distance(from, to));
  }

  /** Outward on a ring, and otherwise into the widest gap between the node's links. */
  freeDirection(node: number): number {
    const point = this.points[node] as Point;
    const own = this.input.shape.ring ? [] : this.input.topology.links.filter(({ from, to }) => from === node || to === node);
    const angles = own.map(({ from, to }) => angleOf(point, this.points[from + to - node] as Point)).sort((a, b) => a - b);
    if (angles.length === 0) return this.points.length === 1 ? Math.PI / 2 : angleOf(this.center, point);
    const gaps = angles.map((angle, at) => (angles[at + 1] ?? (angles[0] as number) + 2 * Math.PI) - angle);
    const widest = gaps.findIndex((each) => each > Math.max(...gaps) - 0.15);
    return (angles[widest] as number) + (gaps[widest] as number) / 2;
  }
}

export function isDense({ nodes, links }: TopologyView): boolean {
  return links.length > 2 * nodes.length;
}

export function angleOf(from: Point, to: Point): number {
  return Math.atan2(to.y - from.y, to.x - from.x);
}

/** A tall panel gets a shape other than a ring or a map turned upright. `center` is where the shape's origin ends up. */
function fitShape({ points: given, ring, isMap }: Shape, room: Size, margin: Size): { readonly points: Point[]; readonly center: Point } {
  const points = !ring && !isMap && room.height > 1.2 * room.width ? given.map(({ x, y }) => ({ x: y, y: x })) : given;
  const bounds = ring && ring.length > 4 ? { x: -1, y: -1, width: 2, height: 2 } : boundsOf(points);
  const across = Math.max(20, room.width - 2 * margin.width) / Math.max(bounds.width, 1e-3);
  const down = Math.max(20, room.height - 2 * margin.height) / Math.max(bounds.height, 1e-3);
  const ringStretch = room.height < minTallRoom ? 1.6 : 1.1;
  const stretch = ring ? ringStretch : maxStretch;
  // A few nodes shouldn't be a panel's width apart.
  const most = ring ? 110 + 25 * points.length : 200;
  const scaleX = Math.min(across, down * stretch, most * stretch);
  const scaleY = Math.min(down, across * (ring ? 1.1 : stretch), most);
  const place = ({ x, y }: Point): Point => ({
    x: room.width / 2 + (x - bounds.x - bounds.width / 2) * scaleX,
    y: room.height / 2 + (y - bounds.y - bounds.height / 2) * scaleY,
  });
  return { points: points.map(place), center: place({ x: 0, y: 0 }) };
}

/** Leaves room for messages between nodes. In a large graph, the closest few pairs don't decide. */
function radiusAmong(points: readonly Point[]): number {
  const nearest = points
    .slice(0, maxMeasured)
    .map((point, node) => points.reduce((least, other, at) => (at === node ? least : Math.min(least, distance(point, other))), Infinity))
    .sort((a, b) => a - b);
  return Math.max(2.5, 0.32 * (nearest[Math.floor(nearest.length / 25)] ?? Infinity));
}
