// The parts of the pictures that explain one kind of harm.

import type { ComponentChildren, VNode } from 'preact';
import { along, type Box, type Curve, coordinates, distance, type Point, pathOf, type Size, translate } from '../geometry.ts';
import { classes, findScale, measure } from '../page.ts';
import type { PictureProps } from '../picture.ts';

export const fonts = { plain: '12px', strong: '600 13px', heading: '600 15px' } as const;

const maxSize: Size = { width: 900, height: 500 };

interface FigureProps extends Pick<PictureProps, 'size' | 'view'> {
  readonly label: string;
  /** In a smaller frame, it shrinks or scrolls. */
  readonly least: Size;
  readonly draw: (room: Size) => ComponentChildren;
}

/** The size in which a figure draws. */
export function findRoom({ size, view, least }: Omit<FigureProps, 'label' | 'draw'>): Size {
  const { width, height } = fitCanvas(size, least);
  return { width: view.k * Math.min(maxSize.width, width - 2), height: view.k * Math.min(maxSize.height, height - 2) };
}

/** The size is that before it is scaled. */
function fitCanvas(frame: Size, least: Size): Size & { readonly scale: number } {
  const scale = findScale(least, frame);
  return { scale, width: Math.max(least.width, frame.width / scale), height: Math.max(least.height, frame.height / scale) };
}

export function Figure({ size, view, label, least, draw }: FigureProps): VNode {
  const { width, height, scale } = fitCanvas(size, least);
  const room = findRoom({ size, view, least });
  const corner = { x: view.x / scale + (view.k * width - room.width) / 2, y: view.y / scale + (view.k * height - room.height) / 2 };
  return (
    <div class="figure">
      <svg
        class="picture"
        width={Math.floor(scale * width + 1e-6)}
        height={Math.floor(scale * height + 1e-6)}
        viewBox={scale < 1 ? `0 0 ${width} ${height}` : undefined}
        role="group"
        aria-label={label}
      >
        <g transform={translate(corner)}>{draw(room)}</g>
      </svg>
    </div>
  );
}

interface LineProps extends Point {
  readonly text: string;
  /** A longer text loses its middle. */
  readonly room?: number;
  readonly font?: keyof typeof fonts;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** A class that sets `--ink`. */
  readonly ink?: string | false | undefined;
}

export function Line({ text, x, y, room = Infinity, font = 'plain', anchor = 'middle', ink }: LineProps): VNode {
  const short = shorten(text, room, fonts[font]);
  return (
    <text class={classes('line', `is-${font}`, ink && `inked ${ink}`)} x={x} y={y} text-anchor={anchor}>
      {short}
      {short !== text && <title>{text}</title>}
    </text>
  );
}

/** The end of a name has its index. */
export function shorten(text: string, room: number, font: string = fonts.plain): string {
  let short = text;
  for (let kept = Math.min(200, text.length - 1); room < Infinity && measure(short, font) > room + 0.5; kept--) {
    if (kept < 3) return '';
    short = `${text.slice(0, kept >> 1)}…${text.slice((kept >> 1) - kept)}`;
  }
  return short;
}

export function Slab({ ink, ...box }: Box & Pick<LineProps, 'ink'>): VNode {
  return <rect class={classes('slab', ink && `inked ${ink}`)} {...box} rx="10" />;
}

interface ArrowProps {
  readonly curve: Curve;
  readonly ink: string;
  /** How far it stays away from its ends. */
  readonly gaps?: readonly [number, number];
  readonly width?: number;
}

export function Arrow({ curve, ink, gaps: [before, after] = [0, 0], width = 1.6 }: ArrowProps): VNode {
  const head = 6 + 1.4 * width;
  const reversed = { ...curve, from: curve.to, to: curve.from };
  const neck = 1 - findShare(reversed, after + head);
  const corners = [along(reversed, findShare(reversed, after)), along(curve, neck, head / 2), along(curve, neck, -head / 2)];
  return (
    <g class={`pointer ${ink}`}>
      <path d={pathOf(curve, Math.min(neck, findShare(curve, before)), neck)} stroke-width={width} />
      <path class="head" d={`M${corners.map(coordinates).join('L')}Z`} />
    </g>
  );
}

/** About where a curve is this far from its start. */
function findShare(curve: Curve, far: number): number {
  const guess = Math.min(1, far / (distance(curve.from, curve.to) || 1));
  return Math.min(1, (guess * far) / (distance(curve.from, along(curve, guess)) || 1));
}

/** The path of a line that leaves and arrives level. */
export function bend(from: Point, to: Point): string {
  const x = (from.x + to.x) / 2;
  return `M${coordinates(from)}C${x} ${from.y} ${x} ${to.y} ${coordinates(to)}`;
}

export function findMiddle({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}
