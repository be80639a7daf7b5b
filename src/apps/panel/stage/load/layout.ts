// Where the nodes and links of the load picture are, and how wide.

import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import { along, boundsOf, type Curve, distance, type Point, type Size, straight } from '../geometry.ts';
import { isGeographic } from '../network/geography.ts';
import type { Shape } from '../network/shape.ts';
import type { Meter } from './readings.ts';

const margin: Size = { width: 64, height: 34 };
/** How much a picture may be stretched in one direction, unless it is a map. */
const maxStretch = 1.8;
/** The share of the room that the nodes in focus take at most, and how far it zooms for that. */
const focusShare = 0.45;
const maxZoom = 3;
const maxInTier = 128;

export class LoadLayout {
  readonly points: readonly Point[];
  readonly radius: number;
  /** Ascending. */
  readonly bandwidths: readonly number[];

  /** @param focus the nodes to zoom to, if any. */
  constructor(
    private readonly meter: Meter,
    shape: Shape,
    readonly room: Size,
    focus: readonly number[],
  ) {
    this.points = fitPoints(shape, room, focus);
    this.radius = Math.max(2.5, Math.min(7, Math.sqrt((room.width * room.height) / this.points.length) / 16));
    this.bandwidths = [...new Set(meter.map.capacity.slice(0, meter.arcs.to.length).flatMap((each) => each ?? []))].sort((a, b) => a - b);
  }

  /** Parallel links bend away from each other. */
  curveOf(arc: number): Curve {
    const { arcs } = this.meter;
    const from = arcs.from[arc]!;
    const to = arcs.to[arc]!;
    const line = straight(this.points[from]!, this.points[to]!);
    const last = Math.max(...[...arcs.listBetween(from, to), ...arcs.listBetween(to, from)].map((each) => arcs.copyOf(each)));
    const spacing = Math.min(52, distance(line.from, line.to) / (last + 1));
    return { ...line, control: along(line, 0.5, Math.sign(to - from) * spacing * (arcs.copyOf(arc) - last / 2)) };
  }

  widthOf(bandwidth: number | null | undefined): number {
    const { bandwidths, meter, points, radius } = this;
    if (!bandwidth) return 1;
    const widest = radius * (bandwidths.length > 1 ? 1.3 : 0.8) * Math.min(1, (2 * points.length) / meter.links.length);
    return Math.max(1, widest * Math.max(0.35, Math.sqrt(bandwidth / bandwidths.at(-1)!)));
  }

  isInside({ x, y }: Point): boolean {
    return x >= 0 && y >= 0 && x <= this.room.width && y <= this.room.height;
  }
}

/** If links only join one group to the next, as in a data center, each group is a row. */
export function arrangeInTiers(topology: TopologyView): Shape | null {
  const { nodes, links } = topology;
  const groups = [...Map.groupBy([...nodes.keys()], (node) => nodes[node]!.group).values()];
  const widest = Math.max(...groups.map(({ length }) => length));
  const points: Point[] = [];
  for (const [y, members] of groups.entries()) {
    for (const [at, node] of members.entries()) points[node] = { x: (groups.length * (at + 0.5)) / members.length, y };
  }
  const isTiered = links.every(({ from, to }) => Math.abs(points[from]!.y - points[to]!.y) === 1);
  return isTiered && widest > 1 && widest <= maxInTier && !isGeographic(topology) ? { points, ring: null } : null;
}

function fitPoints({ points, isMap }: Shape, room: Size, focus: readonly number[]): Point[] {
  const whole = boundsOf(points);
  const across = Math.max(20, room.width - 2 * margin.width) / Math.max(whole.width, 1e-3);
  const down = Math.max(20, room.height - 2 * margin.height) / Math.max(whole.height, 1e-3);
  const stretch = isMap ? 1 : maxStretch;
  const scale = { x: Math.min(across, down * stretch), y: Math.min(down, across * stretch) };
  const part = focus.length > 1 ? boundsOf(focus.map((node) => points[node]!)) : whole;
  const taken = Math.max((part.width * scale.x) / room.width, (part.height * scale.y) / room.height);
  const zoom = Math.max(1, Math.min(maxZoom, focusShare / taken));
  const shown = zoom > 1 ? part : whole;
  return points.map(({ x, y }) => ({
    x: room.width / 2 + (x - shown.x - shown.width / 2) * scale.x * zoom,
    y: room.height / 2 + (y - shown.y - shown.height / 2) * scale.y * zoom,
  }));
}
