// Points, boxes and curves, in pixels.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Point, Size {}

/** A quadratic Bézier curve. */
export interface Curve {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

export function between(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

export function centroid(points: readonly Point[]): Point {
  const sum = points.reduce((total, { x, y }) => ({ x: total.x + x, y: total.y + y }), { x: 0, y: 0 });
  return { x: sum.x / points.length, y: sum.y / points.length };
}

export function boundsOf(points: readonly Point[]): Box {
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const x = Math.min(...xs);
  const y = Math.min(...ys);
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

export function rotate({ x, y }: Point, angle: number): Point {
  return { x: x * Math.cos(angle) - y * Math.sin(angle), y: x * Math.sin(angle) + y * Math.cos(angle) };
}

export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

export function distanceToBox(point: Point, box: Box): number {
  const dx = Math.max(box.x - point.x, 0, point.x - box.x - box.width);
  const dy = Math.max(box.y - point.y, 0, point.y - box.y - box.height);
  return Math.hypot(dx, dy);
}

export function straight(from: Point, to: Point): Curve {
  return { from, control: between(from, to, 0.5), to };
}

/** The point at a share of a curve, moved `offset` pixels to the right of its direction. */
export function along({ from, control, to }: Curve, share: number, offset = 0): Point {
  const first = between(from, control, share);
  const second = between(control, to, share);
  const { x, y } = between(first, second, share);
  const length = distance(first, second) || 1;
  return { x: x - ((second.y - first.y) / length) * offset, y: y + ((second.x - first.x) / length) * offset };
}

/** The SVG path of a part of a curve. */
export function pathOf(curve: Curve, start = 0, end = 1, offset = 0): string {
  const from = along(curve, start, offset);
  const to = along(curve, end, offset);
  const control = between(between(from, to, 0.5), along(curve, (start + end) / 2, offset), 2);
  return `M${coordinates(from)}Q${coordinates(control)} ${coordinates(to)}`;
}

export function coordinates({ x, y }: Point): string {
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}

export function translate(point: Point): string {
  return `translate(${coordinates(point)})`;
}
