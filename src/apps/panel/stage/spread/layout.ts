// A dot plot (Wilkinson, 1999) with a band for each group. Dots shrink until the bands fit. At the least size they overlap upwards
// instead, so that crowds become bars while stragglers stay dots.

import type { Point, Size } from '../geometry.ts';
import type { Band, Member, Plot } from './plot.ts';

/** The width of a text. */
export type Ruler = (text: string, font: string) => number;

export const fonts = { plain: '12px', bold: '600 12px', strong: '600 13px', loud: '600 14px' } as const;

export interface Stack extends Point {
  /** From the bottom up. `y` is the center of the first. */
  readonly members: readonly Member[];
  readonly timesMs: readonly number[];
}

export interface PlacedBand extends Band {
  readonly top: number;
  readonly bottom: number;
  readonly stacks: readonly Stack[];
}

export interface Layout extends Size {
  readonly bands: readonly PlacedBand[];
  /** By node. */
  readonly points: ReadonlyMap<number, Point>;
  /** The diameter of a dot, and how far the next of its stack is above it. */
  readonly dot: number;
  readonly rise: number;
  /** The ends of the axis. To its right is the margin, for the names of the last or for those who never hear. */
  readonly left: number;
  readonly right: number;
  readonly endMs: number;
  /** Of the bands. */
  readonly top: number;
  readonly bottom: number;
  /** Of the first row of faults, and the middle of the way. */
  readonly faultsY: number;
  readonly wayY: number;
  readonly xOf: (timeMs: number) => number;
  readonly timeAt: (x: number) => number;
  /** On the curve. */
  readonly yOf: (share: number) => number;
}

export const rowHeight = 20;
/** From the bottom of the bands to the middle of the axis. */
export const axisDrop = 17;
/** From the axis to the dots of those who never hear. */
export const neverGap = 24;
export const minWidth = 420;

const dotSizes: readonly number[] = [18, 16, 14, 12, 10, 9, 8, 7, 6, 5];
const leastDot = 4;

/**
 * It is larger than the room if even the least bands don't fit.
 * @param rows how many the faults take below the axis, and the key of the way.
 */
export function layOutSpread(plot: Plot, room: Size, ruler: Ruler, rows: { readonly faults: number; readonly key: number }): Layout {
  const width = Math.max(minWidth, room.width);
  const axis = placeAxis(plot, width, ruler);
  const top = Math.max(100, Math.min(150, Math.round(room.height / 4.2)));
  const below = 30 + rowHeight * rows.faults + (plot.way ? 40 + rowHeight * rows.key : 0);
  const free = room.height - top - below;
  const least = Math.max(24, Math.min(50, Math.floor(150 / plot.bands.length)));
  const measureBand = ({ levels }: Piled, size: number, step: number): number => Math.max(least, levels * step + size + 10);
  const measureAll = (all: readonly Piled[], size: number, step: number): number =>
    all.reduce((sum, band) => sum + measureBand(band, size, step), 0);
  const pileAll = (size: number): Piled[] => plot.bands.map((band) => pile(band, size, plot, axis, width));
  // The area rules out the large dots of a crowd without piling them.
  const fitting = dotSizes.filter((size) => size * size * plot.members.length <= free * width);
  const dot = fitting.find((size) => measureAll(pileAll(size), size, size) <= Math.max(free, least * plot.bands.length)) ?? leastDot;
  const piled = pileAll(dot);
  const height = Math.max(free, least * piled.length + (dot === leastDot ? 40 : 0));
  let rise = dot;
  while (measureAll(piled, dot, rise) > height) rise *= 0.95;
  const spare = Math.min(plot.bands.length > 2 ? 40 : 90, (height - measureAll(piled, dot, rise)) / piled.length);
  let bottom = top;
  const bands = piled.map((each): PlacedBand => {
    const from = bottom;
    bottom += measureBand(each, dot, rise) + spare;
    return { ...each.band, top: from, bottom, stacks: each.stacks.map((stack) => ({ ...stack, y: bottom - 3 - dot / 2 })) };
  });
  const points = new Map<number, Point>();
  for (const { x, y, members } of bands.flatMap(({ stacks }) => stacks))
    for (const [level, { node }] of members.entries()) points.set(node, { x, y: y - level * rise });
  const faultsY = bottom + 30;
  const wayY = faultsY + rowHeight * rows.faults + 27;
  const yOf = (share: number): number => top - 16 - share * (top - 46);
  return { ...axis, width, height: bottom + below, bands, points, dot, rise, top, bottom, faultsY, wayY, yOf };
}

export type Axis = Pick<Layout, 'left' | 'right' | 'endMs' | 'xOf' | 'timeAt'>;

export function placeAxis(plot: Plot, width: number, ruler: Ruler): Axis {
  const { bands, members, startMs, goalMs, reachedMs, previous } = plot;
  const reserve = (least: number, wanted: readonly number[]): number => Math.max(least, Math.min(0.22 * width, Math.max(...wanted)));
  const left = reserve(120, [...bands.map(({ name }) => ruler(name, fonts.strong) + 26), ruler(plot.last ?? '', fonts.strong) + 26]);
  const lastNames = bands.flatMap((band) => band.members.slice(-1));
  const right = width - reserve(100, [...lastNames.map(({ name }) => ruler(name, fonts.bold) + 44)]);
  const lastMs = members.findLast(({ timeMs }) => timeMs < Infinity)?.timeMs ?? startMs;
  const ownMs = Math.max(lastMs, reachedMs < Infinity ? reachedMs : 0) - startMs;
  // A far goal, or a much slower run before, would squeeze the dots into one stack.
  const wantedMs = [goalMs ?? 0, previous?.timesMs.at(-1) ?? 0].map((timeMs) => timeMs - startMs);
  const lengthMs = 1.02 * Math.max(ownMs, ...wantedMs.filter((each) => each <= 5 * ownMs || ownMs === 0)) || 1_000;
  const scale = (right - left) / lengthMs;
  return {
    left,
    right,
    endMs: startMs + lengthMs,
    xOf: (timeMs) => left + (timeMs - startMs) * scale,
    timeAt: (x) => startMs + (x - left) / scale,
  };
}

interface Piled {
  readonly band: Band;
  readonly stacks: readonly Omit<Stack, 'y'>[];
  /** Above the lowest. */
  readonly levels: number;
}

function pile(band: Band, dot: number, { goalMs, startMs }: Plot, { xOf, right, endMs }: Axis, width: number): Piled {
  // Stacks start at the goal, so that none lies across its line.
  const base = goalMs !== null && goalMs <= endMs ? xOf(goalMs) : xOf(startMs);
  const heard = band.members.filter(({ timeMs }) => timeMs < Infinity);
  const missing = band.members.slice(heard.length).sort((a, b) => Number(Boolean(a.fault)) - Number(Boolean(b.fault)));
  const columns = Math.floor((width - 2 - right - neverGap) / dot);
  const byX = [
    ...Map.groupBy(heard, ({ timeMs }) => base + (Math.ceil((xOf(timeMs) - base) / dot) - 0.5) * dot),
    ...Array.from({ length: Math.min(columns, missing.length) }, (_, column) => {
      return [right + neverGap + (column + 0.5) * dot, missing.filter((_, at) => at % columns === column)] as const;
    }),
  ];
  const stacks = byX.map(([x, members]) => ({ x, members, timesMs: members.map(({ timeMs }) => timeMs) }));
  return { band, stacks, levels: stacks.reduce((most, { members }) => Math.max(most, members.length - 1), 0) };
}

/** The nearest within reach of a pointer. */
export function findMemberAt({ bands, rise, dot }: Layout, { x, y }: Point): Member | undefined {
  const stacks = bands.find(({ top, bottom }) => top <= y && y <= bottom)?.stacks ?? [];
  const nearest = stacks.map((stack) => {
    const level = Math.max(0, Math.min(stack.members.length - 1, Math.round((stack.y - y) / rise)));
    return { member: stack.members[level], distance: Math.hypot(stack.x - x, stack.y - level * rise - y) };
  });
  return nearest.filter(({ distance }) => distance <= dot / 2 + 6).sort((a, b) => a.distance - b.distance)[0]?.member;
}
