import type { Point } from './routes.ts';
import { type Palette, type Shape, shape } from './shapes.ts';

/* The signs for nodes. They differ in shape as well as in color. */

const circle = (radius: number): string =>
  `m${-radius} 0a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0z`;

/** Each outline is relative to the middle of the node. */
const looks = {
  up: { outline: circle(4.5), color: 'dot', isFilled: true },
  down: { outline: 'm-4 -4l8 8m0 -8l-8 8', color: 'bad', isFilled: false },
  byzantine: { outline: 'm0 -6l6 11h-12z', color: 'bad', isFilled: true },
  impaired: { outline: circle(4), color: 'warn', isFilled: false },
} as const satisfies Record<string, { outline: string; color: keyof Palette; isFilled: boolean }>;

export interface Mark extends Point {
  readonly look: keyof typeof looks;
}

/** One path for all marks of a kind, which keeps the file small. */
export function marksShape(marks: readonly Mark[], palette: Palette): Shape {
  const byLook = Map.groupBy(marks, ({ look }) => look);
  const paths = Object.entries(looks).map(([look, { outline, color, isFilled }]) => {
    const d = (byLook.get(look as Mark['look']) ?? []).map(({ x, y }) => `M${x} ${y}${outline}`).join('');
    return shape('path', isFilled ? { d, fill: palette[color] } : { d, fill: 'none', stroke: palette[color], 'stroke-width': 2 });
  });
  return shape('g', { 'pointer-events': 'none' }, ...paths);
}
