// Chooses the shape in which a network is drawn. It depends only on what is known by the run's first fault, so nothing moves in a run.

import type { BandView, TopologyView } from '../../../../output/editor-api/view-model.ts';
import { boundsOf, type Point, rotate } from '../geometry.ts';
import { isGeographic, layOutByCoordinates } from './geography.ts';
import { layOutByStress } from './stress.ts';

/** With more nodes, those of a ring would touch. */
const maxRingNodes = 160;
const maxLinkedNodes = 500;
/** Coordinates spare the costly layout. */
const maxMapNodes = 1_000;
const goldenAngle = Math.PI * (3 - Math.sqrt(5));

export interface Shape {
  /** By node, in any unit. */
  readonly points: readonly Point[];
  /** If the nodes are on a circle around the origin: their order on it. */
  readonly ring: readonly number[] | null;
  /** Set if north must stay on top. */
  readonly isMap?: true;
  /** Set if its order has nothing to do with zones. */
  readonly mixesZones?: true;
}

/** @param targets for each node, the one at which it points, or -1. */
export function chooseShape(topology: TopologyView, firstFault: BandView | undefined, targets: readonly number[] = []): Shape {
  const { nodes } = topology;
  if (isCrowded(topology)) return layOutInDisc(orderByZone(topology));
  if (isGeographic(topology)) return { points: layOutByCoordinates(topology), ring: null, isMap: true };
  const isAboutPlaces = firstFault?.domain !== undefined || firstFault?.reach !== undefined;
  if (followsArrows(topology, targets) && !isAboutPlaces) return { ...layOutByArrows(targets), mixesZones: true };
  if (isGroupedByZone(topology)) return onRing(orderByZone(topology), (node) => nodes[node]?.zone ?? -1, firstFault);
  const neighbors = nodes.map(() => new Set<number>());
  for (const { from, to } of topology.links) {
    neighbors[from]?.add(to);
    neighbors[to]?.add(from);
  }
  if (suitsRing(neighbors)) return onRing([...nodes.keys()], () => -1, firstFault);
  return { points: straighten(layOutByStress(neighbors.map((each) => [...each]))), ring: null };
}

/** Whether it is too large to draw its links. */
export function isCrowded(topology: TopologyView): boolean {
  const mostLinked = isGeographic(topology) ? maxMapNodes : maxLinkedNodes;
  return Boolean(topology.omitsLinks) || topology.nodes.length > (topology.complete ? maxRingNodes : mostLinked);
}

/** Like the seeds of a sunflower. */
function layOutInDisc(order: readonly number[]): Shape {
  const points: Point[] = [];
  for (const [at, node] of order.entries()) points[node] = rotate({ x: Math.sqrt(at + 0.5), y: 0 }, at * goldenAngle);
  return { points, ring: null, mixesZones: true };
}

/** Where most nodes are linked, arrows give the shape, unless they are few or only point at some leaders. */
export function followsArrows(topology: TopologyView, targets: readonly number[] = []): boolean {
  const ends = targets.filter((target, node) => target >= 0 && target !== node);
  return isGroupedByZone(topology) && 2 * ends.length > topology.nodes.length && new Set(ends).size > 2;
}

/** A cycle is a ring, with a single outsider in its middle. Anything else is a tree, whose roots stay together. */
function layOutByArrows(targets: readonly number[]): Shape {
  const walk = new Set([targets.findIndex((target, node) => target >= 0 && target !== node)]);
  for (const node of walk) if (targets[node] !== -1) walk.add(targets[node] as number);
  const others = [...targets.keys()].filter((node) => !walk.has(node));
  if (others.length < walk.size / 2) {
    // A node that is joining sits before the one at which it points.
    const ring = [...walk].flatMap((node) => [...others.filter((other) => targets[other] === node), node]);
    const outsiders = others.filter((node) => !ring.includes(node));
    const shape = onRing([...ring, ...(outsiders.length > 1 ? outsiders : [])], (node) => Number(ring.includes(node)), undefined);
    return { ...shape, points: targets.map((_, node) => shape.points[node] ?? { x: 0, y: 0 }) };
  }
  const root = [...walk].at(-1) as number;
  const parents = targets.map((target, node) => (target < 0 || target === node ? root : target));
  const areJoined = (a: number, b: number): boolean => a !== b && (parents[a] === b || parents[b] === a);
  const neighbors = targets.map((_, node) => [...targets.keys()].filter((other) => areJoined(node, other)));
  return { points: straighten(layOutByStress(neighbors)), ring: null };
}

/** A graph this dense has no shape of its own. */
export function isGroupedByZone({ nodes: { length }, links, complete }: TopologyView): boolean {
  const ends = links.reduce((sum, { directed }) => sum + (directed ? 1 : 2), 0);
  return complete || (length > 4 && ends > 0.6 * length * (length - 1));
}

function orderByZone({ nodes }: TopologyView): number[] {
  return [...nodes.keys()].sort((a, b) => (nodes[a]?.zone ?? 0) - (nodes[b]?.zone ?? 0));
}

/** Rings with or without chords, and small worlds. */
function suitsRing(neighbors: readonly ReadonlySet<number>[]): boolean {
  const count = neighbors.length;
  const shareLinked = (step: number): number => neighbors.filter((own, node) => own.has((node + step) % count)).length / count;
  if (count < 2) return true;
  return count <= maxRingNodes && (shareLinked(1) === 1 || (shareLinked(1) >= 0.6 && shareLinked(2) >= 0.6));
}

/** Clusters are a little apart. The first cut is upright, and otherwise the first Byzantine nodes or the first node are on top. */
function onRing(order: readonly number[], clusterOf: (node: number) => number, fault: BandView | undefined): Shape {
  const steps = order.map((node, at) => (clusterOf(node) === clusterOf(order.at(at - 1) as number) ? 1 : 1.4));
  const total = steps.reduce((sum, step) => sum + step, 0);
  const points: Point[] = [];
  let turn = 0;
  for (const [at, node] of order.entries()) {
    turn += (steps[at] as number) / total;
    points[node] = rotate({ x: 1, y: 0 }, -2 * Math.PI * turn);
  }
  const side = fault?.reach?.kind === 'sides' ? fault.reach.sides[0] : undefined;
  const led = side ?? (fault?.kind === 'byzantine' ? fault.nodes : order.slice(0, 1));
  const sum = (axis: keyof Point): number => led.reduce((all, node) => all + (points[node]?.[axis] ?? 0), 0);
  const goal = side || order.length === 2 ? Math.PI : -Math.PI / 2;
  const angle = goal - Math.atan2(sum('y'), sum('x'));
  return { points: points.map((point) => rotate(point, angle)), ring: order };
}

/** Turns the points so that their bounding box is smallest and lies flat, which aligns a grid with the panel. */
function straighten(points: readonly Point[]): Point[] {
  const turned = Array.from({ length: 90 }, (_, degrees) => points.map((point) => rotate(point, (degrees * Math.PI) / 180)));
  const areas = turned.map(boundsOf).map(({ width, height }) => (width + 0.1) * (height + 0.1));
  const best = turned[areas.indexOf(Math.min(...areas))] as Point[];
  const { width, height } = boundsOf(best);
  return width >= height ? best : best.map(({ x, y }) => ({ x: y, y: x }));
}
