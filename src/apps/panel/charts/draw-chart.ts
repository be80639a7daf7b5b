/* Draws one line chart with Observable Plot. */

import * as Plot from '@observablehq/plot';
import { printableLine } from '../../../base/printable.ts';
import { formatQuantity } from '../../../base/units.ts';
import type { ChartAxis, ChartPoint, ChartSeries, LineChart } from '../../../findings/chart.ts';
import { chooseScale } from '../../../findings/words/estimates.ts';
import { formatLoad } from '../../../findings/words/load-search.ts';
import { fittedLines, textWidth } from '../../../output/diagram/shapes.ts';

export interface ChartLook {
  readonly document: Document;
  /** The width of the whole sheet. */
  readonly width: number;
  /** The height of one chart. */
  readonly height: number;
  readonly colors: Readonly<Record<'text' | 'muted' | 'paper', string>>;
  readonly series: readonly string[];
}

export interface Pen {
  readonly color: string;
  readonly symbol: Plot.SymbolName;
  readonly dashes: string | undefined;
}

const symbols: readonly Plot.SymbolName[] = ['circle', 'square', 'triangle', 'diamond', 'star', 'cross', 'wye'];
const dashes: readonly (string | undefined)[] = [undefined, '7 4', '2 4', '9 3 2 3'];
const margin = { top: 34, right: 24, bottom: 40 } as const;

/** Once the colors run out, the styles go on. */
export function choosePen({ color, style }: ChartSeries, { series }: ChartLook): Pen {
  const turn = style + Math.floor(color / series.length);
  return { color: series[color % series.length]!, symbol: symbols[turn % symbols.length]!, dashes: dashes[turn % dashes.length] };
}

/** Each symbol has the index of its point in `data-point`. */
export function drawChart(chart: LineChart, pens: readonly Pen[], look: ChartLook, width: number): Element {
  const { points, rules, y: axis } = chart;
  const values = [...points.flatMap(({ y }) => y ?? []), ...rules.filter((rule) => rule.axis === 'y').map(({ value }) => value)];
  const domain = findDomain(axis, values, points);
  const y = labelAxis(axis, domain[1]);
  const places = points.map(({ x }) => Number(x));
  const x = labelAxis(chart.x, Math.max(...places));
  const marginLeft = 20 + Math.max(...domain.map((value) => textWidth(y.format(Number(value.toPrecision(2))))), 24);
  const room = width - marginLeft - margin.right;
  const names = [...new Set(points.map((point) => point.x))];
  const hasNames = chart.x.scale === 'names';
  const across: Plot.ScaleOptions = hasNames
    ? { type: 'point', domain: names }
    : { type: x.type, ticks: chooseTicks(chart.x, places, x.format, room), zero: chart.isSmooth, inset: chart.isSmooth ? 0 : 14 };
  const ticks = axis.scale === 'log' ? listLogTicks(domain, 8) : 5;
  const nameTick = (name: string): string | undefined => fitText(name, room / names.length - 4, 1)[0];
  return plot(look, {
    ...{ width, height: look.height, marginLeft, marginTop: margin.top, marginRight: margin.right, marginBottom: margin.bottom },
    x: across,
    y: { type: y.type, domain, nice: axis.scale === 'linear', clamp: true },
    marks: [
      // With `tickFormat` instead of `text`, a logarithmic axis would leave some ticks blank.
      Plot.axisX({
        ticks: across.ticks,
        text: hasNames ? nameTick : x.format,
        label: printableLine(x.label),
        labelAnchor: 'center',
        labelArrow: false,
      }),
      Plot.axisY({ ticks, text: y.format, label: fitText(y.label, width - 8, 1)[0], labelArrow: false }),
      Plot.gridY({ ticks }),
      axis.scale === 'linear' ? Plot.ruleY([0]) : null,
      rules.map((rule) => drawRule(rule, points, look)),
      pens.map((pen, series) => drawSeries(chart, series, pen, look, domain[0])),
    ],
  });
}

/** Plot would break a user's text at each of its newlines. */
export function fitText(text: string, width: number, most: number, isBold: boolean = false): string[] {
  return fittedLines(printableLine(text), width, most, isBold);
}

/** A strict content security policy forbids the style sheet that Plot adds. */
export function plot({ document }: ChartLook, options: Plot.PlotOptions): Element {
  const drawn = Plot.plot({ ...options, document });
  drawn.querySelector('style')?.remove();
  drawn.removeAttribute('font-family');
  drawn.setAttribute('font-size', '12');
  return drawn;
}

/** It ends where the figure can't go, although an interval can. */
function findDomain({ scale, unit, max }: ChartAxis, values: readonly number[], points: readonly ChartPoint[]): [number, number] {
  const ends = [...values, ...points.flatMap(({ interval = [] }) => interval)];
  const [least, highest] = [Math.min(...values), Math.max(0, ...ends)];
  if (scale === 'log') return [least / 2, highest * 1.3];
  const top = max ?? (unit === 'ratio' && Math.max(...values) <= 1 ? Math.min(1, highest) : highest);
  const bottom = least < 0 ? Math.min(...ends) : 0;
  return [bottom, top > bottom ? top : bottom + (unit === 'duration' ? 1e9 : 1)];
}

function listLogTicks([low, high]: readonly [number, number], most: number): number[] {
  const first = Math.floor(Math.log10(low));
  const powers = Array.from({ length: Math.ceil(Math.log10(high)) - first + 1 }, (_, at) => 10 ** (first + at));
  const choices = [[1, 1.5, 2, 3, 5, 7], [1, 2, 5], [1]].map((steps) =>
    powers.flatMap((power) => steps.map((step) => step * power)).filter((tick) => low <= tick && tick <= high),
  );
  const ticks = choices.find(({ length }) => length <= most) ?? choices.at(-1)!;
  return ticks.filter((_, at) => at % Math.ceil(ticks.length / most) === 0);
}

/** A linear axis has its unit in the label, and a logarithmic one at each tick. */
function labelAxis(
  { label, unit, scale }: ChartAxis,
  most: number,
): { type: 'log' | 'linear'; label: string; format(value: number): string } {
  const formatNumber = (value: number): string => value.toLocaleString('en', { maximumSignificantDigits: 6 });
  if (scale === 'log') {
    const withUnit = (value: number): string => (unit === 'rate' ? formatLoad(value) : formatQuantity(value, unit));
    return { type: 'log', label, format: unit === 'number' ? formatNumber : withUnit };
  }
  const { size, symbol } = chooseScale(most, unit);
  return {
    type: 'linear',
    label: symbol ? `${label} (${symbol.replace(/^\//, '1/')})` : label,
    format: (value) => formatNumber(value / size),
  };
}

/** The values that were tried, without those whose labels would overlap. If there are too many, round ones, or only their number. */
function chooseTicks(
  { ticks, scale }: ChartAxis,
  places: readonly number[],
  format: (value: number) => string,
  room: number,
): number[] | number {
  const most = Math.floor(room / 80);
  if (!ticks || ticks.length > 12) return scale === 'log' ? listLogTicks([Math.min(...places), Math.max(...places)], most) : most;
  const place = scale === 'log' ? Math.log : Number;
  const pixels = room / (place(ticks.at(-1)!) - place(ticks[0]!));
  const kept: number[] = [];
  for (const tick of ticks) {
    const last = kept.at(-1);
    if (last === undefined || (place(tick) - place(last)) * pixels > textWidth(format(tick)) + 8) kept.push(tick);
  }
  return kept;
}

function drawRule({ axis, value, label }: LineChart['rules'][number], points: readonly ChartPoint[], { colors }: ChartLook): Plot.Markish {
  const line = { stroke: colors.muted, strokeDasharray: '4 4' };
  const text = { text: () => label, fill: colors.muted, stroke: colors.paper, strokeWidth: 4 };
  if (axis === 'x')
    return [Plot.ruleX([value], line), Plot.text([value], { ...text, x: Number, frameAnchor: 'top', textAnchor: 'end', dx: -4 })];
  const isBelowCurves = points.every(({ y }) => y === null || y >= value);
  return [Plot.ruleY([value], line), Plot.text([value], { ...text, y: Number, frameAnchor: 'left', dx: 22, dy: isBelowCurves ? 10 : -8 })];
}

function drawSeries(
  { points, isSmooth, x }: LineChart,
  series: number,
  { color, symbol, dashes }: Pen,
  { colors }: ChartLook,
  bottom: number,
): Plot.Markish {
  const own = points.filter((point) => point.series === series);
  const line = Plot.line(own, { x: 'x', y: 'y', stroke: color, strokeWidth: 2, strokeDasharray: dashes });
  if (isSmooth) return line;
  const known = own.filter(({ y }) => y !== null);
  const unknown = own.filter(({ y }) => y === null);
  const labelled = known.filter(({ label }) => label);
  const dx = x.scale === 'names' ? 8 * (series % 5) - 16 : 0;
  const place = { x: 'x', y: 'y', dx: own.length > 1 ? dx : 0 };
  const mark =
    (drawn: readonly ChartPoint[]): Plot.RenderFunction =>
    (index, scales, values, dimensions, context, next) => {
      const group = next!(index, scales, values, dimensions, context)!;
      for (const [at, child] of [...group.children].entries()) child.setAttribute('data-point', `${points.indexOf(drawn[index[at]!]!)}`);
      return group;
    };
  const end = (at: number) => (point: ChartPoint) => point.interval?.[at];
  const bar = { x: 'x', dx: place.dx, y1: end(0), y2: end(1), stroke: color };
  const fill = ({ isHollow }: ChartPoint): string => (isHollow ? colors.paper : color);
  return [
    Plot.ruleX(known, { ...bar, markerEnd: 'tick' }),
    // A bar that is cut off at the axis has no end there.
    Plot.ruleX(
      known.filter(({ interval }) => interval && interval[0] >= bottom),
      { ...bar, markerStart: 'tick' },
    ),
    x.scale === 'names' ? null : line,
    Plot.dot(labelled, { ...place, r: 8, stroke: color, strokeWidth: 2 }),
    Plot.dot(known, { ...place, r: 3.5, symbol, stroke: color, fill, title: 'tip', render: mark(known) }),
    Plot.text(labelled, { ...place, text: 'label', dy: -17, fill: color, stroke: colors.paper, strokeWidth: 4, fontWeight: 600 }),
    Plot.text(unknown, {
      x: 'x',
      frameAnchor: 'top',
      dx: 7 * (series % 5),
      text: () => '↑',
      fontSize: 16,
      fontWeight: 700,
      fill: color,
      title: 'tip',
      render: mark(unknown),
    }),
  ];
}
