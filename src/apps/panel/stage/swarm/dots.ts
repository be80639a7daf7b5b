// Paints the nodes of a swarm on a canvas.

import { groupBy } from '../../../../base/group-by.ts';
import type { Point } from '../geometry.ts';
import { icons, lookOfCamp } from '../icons.tsx';
import type { PictureProps } from '../picture.ts';
import { hearingOf } from '../wave.ts';
import type { SwarmLayout } from './discs.ts';

interface Look {
  /** A custom property of the style sheet. */
  readonly color: string;
  /** Relative to the spacing. */
  readonly radius: number;
  /** A path of about 5 pixels around the origin, in place of a dot. */
  readonly shape?: string;
}

const looks = {
  'not-yet': { color: '--stage-line', radius: 0.3 },
  up: { color: '--stage-dim', radius: 0.48 },
  heard: { color: '--stage-blue', radius: 0.56 },
  fresh: { color: '--stage-strong', radius: 0.7 },
  impaired: { color: '--stage-yellow', radius: 0.7, shape: icons.diamond },
  stranded: { color: '--stage-orange', radius: 0.62 },
  leader: { color: '--stage-yellow', radius: 0.7, shape: icons.crown },
  byzantine: { color: '--stage-purple', radius: 0.42, shape: icons.mask },
  crash: { color: '--stage-red', radius: 0.6, shape: 'M-5 -3L-3 -5L0 -2L3 -5L5 -3L2 0L5 3L3 5L0 2L-3 5L-5 3L-2 0Z' },
} as const satisfies Readonly<Record<string, Look>>;

const campLooks: readonly Look[] = ['--stage-blue', '--stage-orange', '--stage-green'].map((color, camp) => ({
  color,
  radius: 0.62,
  shape: lookOfCamp(camp).shape,
}));

export function paintDots(context: CanvasRenderingContext2D, { points, spacing }: SwarmLayout, props: PictureProps): void {
  // A new version of the view paints before its canvas is back in the page.
  const style = getComputedStyle(document.body);
  const lookOf = chooseLooks(props);
  context.translate(props.view.x, props.view.y);
  for (const [look, nodes] of groupBy([...points.keys()], lookOf)) {
    context.fillStyle = style.getPropertyValue(look.color);
    const radius = Math.max(0.6, look.radius * spacing);
    const shape = look.shape && radius > 1.5 ? new Path2D(look.shape) : null;
    for (const node of nodes) {
      if (shape) paintShape(context, shape, points[node] as Point, radius / 5);
      else paintDot(context, points[node] as Point, radius);
    }
  }
}

/** A wave or a conflict needs the colors. */
export function showsStranded({ film, moment }: PictureProps): boolean {
  return !film.wave && moment.camps.size === 0 && moment.faults.stranded.size > 0;
}

function chooseLooks(props: PictureProps): (node: number) => Look {
  const { wave } = props.film;
  const { faults, shown, camps } = props.moment;
  return (node) => {
    const condition = faults.conditionOf(node);
    if (condition === 'crash' || condition === 'byzantine') return looks[condition];
    if (condition) return looks.impaired;
    if (shown.leads(node)) return looks.leader;
    if (showsStranded(props) && faults.stranded.has(node)) return looks.stranded;
    const camp = camps.get(node);
    if (camp !== undefined) return campLooks[camp % campLooks.length] as Look;
    return looks[wave ? hearingOf(wave, node, props.timeMs) : 'up'];
  };
}

/** A square is much quicker to paint, and looks the same at this size. */
function paintDot(context: CanvasRenderingContext2D, { x, y }: Point, radius: number): void {
  if (radius < 1.4) {
    context.fillRect(x - 0.9 * radius, y - 0.9 * radius, 1.8 * radius, 1.8 * radius);
    return;
  }
  context.beginPath();
  context.arc(x, y, radius, 0, 2 * Math.PI);
  context.fill();
}

function paintShape(context: CanvasRenderingContext2D, shape: Path2D, { x, y }: Point, scale: number): void {
  context.save();
  context.translate(x, y);
  context.scale(scale, scale);
  context.fill(shape, 'evenodd');
  context.restore();
}
