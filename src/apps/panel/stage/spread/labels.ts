// The texts of a spread, the most important first. One that finds no free place is left out.

import { counted, formatBandwidth, formatCount, formatRatio, formatShareDown, formatTime } from '../../../../base/units.ts';
import type { HopPart } from '../../../../findings/explanation/hops.ts';
import { hopPartWords } from '../../../../findings/words/run-facts.ts';
import { phraseTime } from '../../../../findings/words/run-figures.ts';
import type { Box, Point } from '../geometry.ts';
import { countUpTo } from '../sorted.ts';
import { axisDrop, fonts, type Layout, neverGap, type PlacedBand, type Ruler, rowHeight } from './layout.ts';
import { isUpperLimit, type Member, type Plot } from './plot.ts';
import { type Label, Sheet, type Spot, type Wording } from './sheet.ts';

export interface Lettering {
  readonly labels: readonly Label[];
  /** Apart, because they give way to the clock. */
  readonly ticks: readonly Label[];
  /** The label of the goal on the axis. */
  readonly goal: Label | undefined;
  readonly swatches: readonly (Point & { readonly part: HopPart })[];
}

const signs = { '<': 'under ', '<=': 'at most ', '>': 'over ', '>=': 'at least ', '==': 'exactly ' } as const;
const maxNamed = 3;

export function placeLabels(plot: Plot, layout: Layout, ruler: Ruler): Lettering {
  const sheet = new Sheet(layout, ruler);
  const { goalMs } = plot;
  const { xOf, endMs, bottom, dot, rise } = layout;
  const goalLine = goalMs !== null && goalMs <= endMs ? [{ x: xOf(goalMs) - 1, y: 20, width: 2, height: bottom - 20 }] : [];
  const stacks = layout.bands.flatMap((band) =>
    band.stacks.map(({ x, y, members }): Box => {
      const height = (members.length - 1) * rise + dot;
      return { x: x - dot / 2, y: y + dot / 2 - height, width: dot, height };
    }),
  );
  const obstacles = [...stacks, ...goalLine];
  sheet.reserve({ x: 0, y: bottom + 4, width: 26, height: 26 });
  labelShare(sheet, plot, layout);
  labelResult(sheet, plot, layout);
  labelInTime(sheet, plot, layout, goalLine);
  labelMargin(sheet, plot, layout, goalLine);
  for (const band of layout.bands) labelBand(sheet, band, plot, layout);
  labelMissing(sheet, plot, layout, stacks);
  const goal = labelGoal(sheet, plot, layout);
  nameLast(sheet, plot, layout, obstacles);
  nameOrigin(sheet, plot, layout, obstacles);
  const swatches = labelWay(sheet, plot, layout, ruler);
  labelPrevious(sheet, plot, layout, goalLine);
  const labels = [...sheet.labels];
  const ticks = listTicks(plot, layout).flatMap((timeMs) => {
    const text = timeMs === plot.zeroMs ? '0s' : formatTime((timeMs - plot.zeroMs) * 1e6, 9);
    return sheet.place({ text }, [{ x: xOf(timeMs), y: bottom + axisDrop, anchor: 'middle' }]) ?? [];
  });
  return { labels, ticks, goal, swatches };
}

/** The share that a limit names, or whose time it is about. */
export function findGoalShare({ share, limit }: Plot): number | null {
  const wanted = share ?? limit?.value ?? null;
  return wanted !== null && wanted >= 0 && wanted <= 1 ? wanted : null;
}

export function findVerdictLook({ isMet, estimate }: Plot): string {
  if (isMet === undefined) return estimate ? 'warn' : 'heard';
  return isMet ? 'good' : 'bad';
}

/** Never 100% unless it is all, or 0% unless it is none. */
function writeShare(share: number): string {
  return share > 0.99 || share < 0.01 ? formatShareDown(share) : `${Math.floor(100 * share + 1e-9)}%`;
}

function labelShare(sheet: Sheet, plot: Plot, { left, yOf }: Layout): void {
  const { share, limit, audience, values } = plot;
  const goalShare = findGoalShare(plot);
  const room = left - 10;
  const y = Math.min(yOf(goalShare ?? 1), yOf(0) - (values > 1 ? 28 : 12));
  const sign = share === null && limit && limit.operator !== '>=' && limit.operator !== '==' ? `${limit.operator} ` : '';
  sheet.place({ text: goalShare === null ? 'reached' : `goal: ${sign}${formatRatio(goalShare)}`, font: 'strong', room }, [{ x: 0, y }]);
  sheet.place({ text: `of ${counted(audience, 'node')}`, room }, [{ x: 0, y: y + 17 }]);
  if (values > 1) sheet.place({ text: `1 of ${formatCount(values)} values`, room }, [{ x: 0, y: y + 33 }]);
}

/** When the share is complete, or else how far the wave gets. */
function labelResult(sheet: Sheet, plot: Plot, { right, width, xOf, yOf }: Layout): void {
  const { share, limit, estimate, reachedMs, timesMs, audience, facts } = plot;
  const look = findVerdictLook(plot);
  if (share !== null && reachedMs < Infinity) {
    const time = Math.round((reachedMs - plot.zeroMs) * 1e6);
    const when = estimate ? `about ${formatTime(time, 2)}` : phraseTime({ time, limit: limit?.value ?? null });
    const wording: Wording = { text: `${formatRatio(share)} at ${when}`, font: 'loud', look, facts: facts.reached };
    sheet.place(wording, [{ x: xOf(reachedMs), y: 10, anchor: 'middle' }]);
    return;
  }
  const reach = timesMs.length / audience;
  const goalShare = findGoalShare(plot) ?? -1;
  const text = `${plot.isMet === false && reach < goalShare ? 'only ' : ''}${formatShareDown(reach)}`;
  const y = Math.abs(yOf(reach) - yOf(goalShare)) < 9 ? yOf(goalShare) + 12 : yOf(reach);
  sheet.place({ text, font: 'loud', look, room: width - right - 6 }, [{ x: width, y, anchor: 'end' }]);
}

function labelInTime(sheet: Sheet, plot: Plot, { width, xOf, yOf, endMs }: Layout, goalLine: readonly Box[]): void {
  const { estimate, timesMs, audience, lateMs } = plot;
  if (lateMs > endMs) return;
  const inTime = countUpTo(timesMs, lateMs) / audience;
  const [x, level] = [xOf(lateMs), yOf(inTime)];
  const spots: Spot[] = [
    ...(inTime > 0.25 && x + 120 < width ? [{ x: x + 8, y: level + 15 }] : []),
    { x: x - 8, y: inTime > 0.75 ? level + 15 : level - 13, anchor: 'end' },
    { x: x + 8, y: level - 13 },
  ];
  sheet.place({ text: `${estimate ? 'about ' : ''}${writeShare(inTime)} in time`, font: 'strong' }, spots, goalLine);
}

function labelMargin(sheet: Sheet, { estimate, share, facts }: Plot, { left, xOf, yOf }: Layout, goalLine: readonly Box[]): void {
  if (!estimate || share === null) return;
  const lowX = Math.max(left, xOf(estimate.low / 1e6));
  const spots = [-12, 16, 34].flatMap((drop): Spot[] => [
    { x: lowX - 6, y: yOf(share) + drop, anchor: 'end' },
    { x: lowX + 8, y: yOf(share) + drop },
  ]);
  sheet.place({ text: 'margin', facts: facts.margin }, spots, goalLine);
}

function labelBand(sheet: Sheet, band: PlacedBand, plot: Plot, { left, bands, dot }: Layout): void {
  const { name, zone, members, uplink, top, bottom } = band;
  const room = left - dot - 4;
  const traits = [counted(members.length, 'node'), ...(uplink === undefined ? [] : [`${formatBandwidth(uplink)} up`])];
  const shown = traits.slice(0, Math.floor((bottom - top - 18) / 17));
  const yOf = (line: number): number => bottom - 11 - (shown.length - line) * 17.5;
  const slowest = bands.reduce((a, b) => ((b.uplink ?? Infinity) < (a.uplink ?? Infinity) ? b : a));
  const facts = band === slowest && uplink !== undefined ? plot.facts.uplink : [];
  sheet.place({ text: name, font: 'strong', room, zone, facts }, [{ x: 0, y: yOf(0) }]);
  for (const [at, text] of shown.entries()) sheet.place({ text, room }, [{ x: 0, y: yOf(at + 1) }]);
}

function labelGoal(sheet: Sheet, { goalMs, limit }: Plot, { xOf, endMs, bottom, right }: Layout): Label | undefined {
  if (goalMs === null || !limit) return undefined;
  const text = `goal: ${isUpperLimit(limit) ? '' : signs[limit.operator]}${formatTime(limit.value, 6)}`;
  const y = bottom + axisDrop;
  const isBeyond = goalMs > endMs;
  const spot: Spot = isBeyond ? { x: right, y, anchor: 'end' } : { x: xOf(goalMs), y, anchor: 'middle' };
  const label = sheet.place({ text: isBeyond ? `${text} →` : text, font: 'bold', look: 'on-pill' }, [
    spot,
    { x: right + 6, y, anchor: 'end' },
  ]);
  if (label) sheet.reserve({ ...label, x: label.x - 8, width: label.width + 16 });
  return label;
}

/** The margin names those who never hear. Those that a fault has hit count only if there are no others. */
function labelMissing(sheet: Sheet, { members, facts }: Plot, layout: Layout, stacks: Box[]): void {
  const { right, width, bottom, top, bands, points, dot } = layout;
  const missing = members.filter(({ timeMs }) => timeMs === Infinity);
  if (missing.length === 0) return;
  const running = missing.filter(({ fault }) => !fault);
  const told = new Set(running.length > 0 ? running : missing);
  const x = right + neverGap;
  const room = width - x;
  let isMarked = false;
  for (const band of bands) {
    const unheard = band.members.filter(({ timeMs }) => timeMs === Infinity);
    const lastY = unheard.reduce((y, { node }) => Math.min(y, (points.get(node) as Point).y), band.bottom) - dot / 2 - 10;
    const rows = Math.floor((lastY - band.top - (band.top === top ? -6 : 8)) / 16) + 1;
    const lines = listMissing(
      unheard.filter((member) => told.has(member)),
      rows,
    );
    const firstY = lastY - 16 * (lines.length - 1);
    for (const [at, line] of lines.entries()) sheet.place({ ...line, room }, [{ x, y: firstY + 16 * at }], stacks);
    if (lines.length > 0 && rows > lines.length)
      isMarked ||= Boolean(sheet.place({ text: '', facts: facts.never }, [{ x, y: firstY - 19 }], stacks));
  }
  const middle: Spot = { x: x + room / 2, y: bottom + axisDrop, anchor: 'middle' };
  const never: Wording = { text: 'never', font: 'bold', look: 'bad', facts: isMarked ? [] : facts.never };
  sheet.place(never, [middle, { ...middle, x: width, anchor: 'end' }]);
}

/** The first names and a count of the others, or nothing if no name fits. */
function listMissing(members: readonly Member[], rows: number): Wording[] {
  const count = Math.min(maxNamed, members.length <= rows ? rows : rows - 1);
  if (count <= 0) return [];
  const names = members.slice(0, count).map(({ name, node }): Wording => ({ text: name, node, look: 'clear' }));
  return members.length > count ? [...names, { text: `${formatCount(members.length - count)} more` }] : names;
}

/** The last of a band is named on its right, where no dot can be. */
function nameLast(sheet: Sheet, plot: Plot, { bands, points, dot, width, right, top }: Layout, obstacles: readonly Box[]): void {
  const { members, lateMs, estimate, facts } = plot;
  const hasMissing = members.at(-1)?.timeMs === Infinity;
  const lasts = bands.flatMap((band) => band.members.findLast(({ timeMs, fault }) => timeMs < Infinity && !fault) ?? []);
  const told = members.find(({ name }) => name === plot.last);
  const late = estimate || hasMissing ? [] : lasts.filter((each) => each.timeMs > lateMs && each !== told);
  const named = [...(told ? [told] : []), ...late.sort((a, b) => b.timeMs - a.timeMs)].slice(0, maxNamed);
  for (const member of named) {
    const { x, y } = points.get(member.node) as Point;
    const isTold = member === told;
    const wording: Wording = {
      text: member.name,
      node: member.node,
      ...(isTold ? { font: 'bold', facts: facts.last } : { look: 'clear' }),
    };
    const start = x + dot / 2 + 6;
    const beside = [5, 0, 12].map((lift) => ({ x: start, y: y - lift }));
    const isPlaced = !(hasMissing && x > right - 90) && sheet.place({ ...wording, room: width - start }, beside, obstacles);
    if (isPlaced || !isTold) continue;
    const above = [...listSpotsAbove({ x: x + 6, y, anchor: 'end' }, dot), ...listSpotsAbove({ x: x - 6, y }, dot)];
    const inCorner = listSpotsAbove({ x: width, y: top, anchor: 'end' }, 0);
    if (!sheet.place({ ...wording, room: 0.3 * width }, above, obstacles)) sheet.place({ ...wording, room: width - right }, inCorner);
  }
}

/** The origin is named above whatever follows it. */
function nameOrigin(sheet: Sheet, { members }: Plot, { points, dot, width, bands, top }: Layout, obstacles: readonly Box[]): void {
  const origin = members[0] as Member;
  const { x, y } = points.get(origin.node) as Point;
  const ceiling = bands.find((band) => band.bottom > y)?.top ?? top;
  const spots = listSpotsAbove({ x: x - dot / 2, y }, dot).filter((spot) => spot.y > ceiling + (ceiling === top ? -6 : 7));
  const wording: Wording = { text: `${origin.name} is first`, look: 'clear', node: origin.node, room: 0.4 * width };
  const beside = [{ x: x + dot / 2 + 6, y: y - 4 }];
  if (!sheet.place(wording, [...spots, ...beside], obstacles))
    sheet.place({ ...wording, text: origin.name }, [...spots, ...beside], obstacles);
}

function listSpotsAbove(spot: Spot, dot: number): Spot[] {
  return Array.from({ length: 100 }, (_, at) => ({ ...spot, y: spot.y - dot / 2 - 14 - 5 * at }));
}

interface KeyEntry {
  readonly part: HopPart;
  readonly text: string;
  readonly x: number;
  readonly row: number;
}

/** The key of the way, in as many rows as it needs. */
export function wrapKey({ way, facts }: Plot, left: number, width: number, ruler: Ruler): KeyEntry[] {
  const start = left - 6 + facts.way.length * rowHeight + 6;
  let [x, row] = [start, 0];
  return (way?.sums ?? []).map(({ part, time }) => {
    const text = `${formatTime(time)} ${hopPartWords[part]}`;
    const length = 15 + ruler(text, fonts.plain);
    if (x > start && x + length > width) [x, row] = [start, row + 1];
    x += length + 14;
    return { part, text, x: x - length - 14, row };
  });
}

function labelWay(sheet: Sheet, plot: Plot, { left, width, wayY, xOf }: Layout, ruler: Ruler): Lettering['swatches'] {
  const { way, facts } = plot;
  if (!way) return [];
  const [first, ...others] = way.stops;
  sheet.place({ text: 'the way to' }, [{ x: 0, y: wayY - 8 }]);
  sheet.place({ text: others.at(-1)?.name ?? '', font: 'strong', room: left - 14 }, [{ x: 0, y: wayY + 9 }]);
  const room = 0.25 * width;
  sheet.place({ text: first?.name ?? '', room }, [{ x: left - 6, y: wayY - 17 }]);
  for (const { name, timeMs } of others.toReversed())
    sheet.place({ text: name, room }, [{ x: xOf(timeMs), y: wayY - 17, anchor: 'middle' }]);
  const keyY = wayY + 22;
  sheet.place({ text: '', facts: facts.way }, [{ x: left - 8, y: keyY }]);
  return wrapKey(plot, left, width, ruler).map(({ part, text, x, row }) => {
    const y = keyY + row * rowHeight;
    sheet.place({ text, look: 'clear', room: width - x - 15 }, [{ x: x + 15, y }]);
    return { part, x, y };
  });
}

function labelPrevious(sheet: Sheet, { previous }: Plot, { xOf, yOf, endMs }: Layout, goalLine: readonly Box[]): void {
  if (!previous) return;
  const { timesMs, audience } = previous;
  const spots = [0.35, 0.6, 0.15].map((share): Spot => {
    const timeMs = Math.min(endMs, timesMs[Math.floor(share * timesMs.length)] as number);
    return { x: xOf(timeMs) + 10, y: Math.min(yOf(0) - 9, yOf(countUpTo(timesMs, timeMs) / audience) + 8) };
  });
  sheet.place({ text: 'before the edit' }, spots, goalLine);
}

/** Round times on the axis. */
function listTicks({ startMs, zeroMs }: Plot, { endMs, left, right }: Layout): number[] {
  const leastMs = ((endMs - startMs) * 72) / (right - left);
  const unit = [3_600_000, 60_000].find((each) => leastMs > each / 3) ?? 1;
  const power = unit * 10 ** Math.floor(Math.log10(leastMs / unit));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((each) => each >= leastMs) as number;
  const first = Math.ceil((startMs - zeroMs) / step - 1e-9);
  return Array.from({ length: Math.floor((endMs - zeroMs) / step) + 1 - first }, (_, at) => zeroMs + (first + at) * step);
}
