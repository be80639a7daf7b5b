/* Finds room for labels between the curves of a chart. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export const labelHeight: number = 18;
/** In pixels, between the places that are tried, and between the points that stand for a line. */
const step: number = 6;
/** A label would rather be this many pixels further away than cover a line. */
const coverCost: number = 200;

export function traceLine(points: readonly Point[]): Point[] {
  return points.flatMap((from, at) => {
    const to = points[at + 1] ?? from;
    const length = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / step) || 1;
    return Array.from({ length }, (_, part) => ({
      x: from.x + ((to.x - from.x) * part) / length,
      y: from.y + ((to.y - from.y) * part) / length,
    }));
  });
}

export class CurveLabels {
  private readonly taken: Area[] = [];

  constructor(
    private readonly area: Area,
    private readonly ink: readonly Point[],
  ) {}

  /** The free place that is nearest to one of the targets. Null if other labels leave no room. */
  place(width: number, targets: readonly Point[]): Area | null {
    let best: Area | null = null;
    let leastCost = Infinity;
    for (const box of this.listFree(width)) {
      // Curves are flat and far apart where they start, so a label is clearest there.
      const distance = measureDistance(box, targets) + measureDistance({ ...box, right: box.left + labelHeight }, targets.slice(0, 1)) / 8;
      if (distance >= leastCost) continue;
      const cost = distance + (measureDistance(box, this.ink) < step ? coverCost : 0);
      if (cost < leastCost) [best, leastCost] = [box, cost];
    }
    if (best) this.taken.push(best);
    return best;
  }

  private *listFree(width: number): Generator<Area> {
    const { area, taken } = this;
    for (let bottom = area.bottom; bottom - labelHeight >= area.top; bottom -= step) {
      const top = bottom - labelHeight;
      const beside = taken.filter((other) => other.top < bottom && top < other.bottom);
      for (let left = area.left; left + width <= area.right; left += step) {
        const right = left + width;
        if (beside.every((other) => other.right + step <= left || right + step <= other.left)) yield { left, right, top, bottom };
      }
    }
  }
}

function measureDistance({ left, right, top, bottom }: Area, points: readonly Point[]): number {
  let least = Infinity;
  for (const { x, y } of points) least = Math.min(least, Math.max(left - x, 0, x - right) ** 2 + Math.max(top - y, 0, y - bottom) ** 2);
  return Math.sqrt(least);
}
