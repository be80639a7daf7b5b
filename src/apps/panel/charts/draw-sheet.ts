/* Arranges charts in rows, between their legend and their notes. `--plot`, the panel and HTML reports all draw with this. */

import * as Plot from '@observablehq/plot';
import type { ChartSheet } from '../../../findings/chart.ts';
import { textWidth } from '../../../output/diagram/shapes.ts';
import { type ChartLook, choosePen, drawChart, fitText, type Pen, plot } from './draw-chart.ts';

export interface Drawing {
  readonly element: Element;
  readonly height: number;
}

const minChartWidth: number = 400;
const lineHeight: number = 20;
const gap: number = 10;
const keyWidth: number = 34;

/** Each chart has its index in `data-chart`, and each entry of the legend in `data-series`. */
export function drawSheet(sheet: ChartSheet, look: ChartLook): Drawing {
  const pens = sheet.series.map((series) => choosePen(series, look));
  const columns = Math.max(1, Math.min(sheet.charts.length, Math.floor(look.width / minChartWidth)));
  const width = Math.floor(look.width / columns);
  const rowHeight = look.height + gap;
  const title = drawText(sheet.title, look, { fontSize: 16, fontWeight: 700, lineHeight: 1.6 });
  const legend = drawLegend(sheet, pens, look);
  const charts = sheet.charts.map((chart, at) => {
    const element = drawChart(chart, pens, look, width);
    element.setAttribute('data-chart', `${at}`);
    return move(element, (at % columns) * width, Math.floor(at / columns) * rowHeight + gap);
  });
  const grid = join(charts, look, Math.ceil(charts.length / columns) * rowHeight + gap);
  return stack([title, legend, grid, drawText(sheet.notes.join(' '), look, { fill: look.colors.muted })], look);
}

export function stack(parts: readonly Drawing[], look: ChartLook): Drawing {
  let height = 0;
  const moved = parts.map((part) => {
    height += part.height;
    return move(part.element, 0, height - part.height);
  });
  return join(moved, look, height);
}

function join(parts: readonly Element[], { document, width, colors }: ChartLook, height: number): Drawing {
  const element = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const attributes = { width, height, viewBox: `0 0 ${width} ${height}`, color: colors.text };
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, `${value}`);
  element.append(...parts);
  return { element, height };
}

function move(element: Element, x: number, y: number): Element {
  element.setAttribute('x', `${x}`);
  element.setAttribute('y', `${y}`);
  return element;
}

/** Marks that are placed in pixels. */
function drawMarks(marks: Plot.Markish[], height: number, look: ChartLook): Drawing {
  if (height === 0) return join([], look, 0);
  const pixels = { type: 'identity', axis: null } as const;
  return { element: plot(look, { width: look.width, height, margin: 0, x: pixels, y: pixels, marks }), height };
}

function drawText(text: string, look: ChartLook, options: Plot.TextOptions): Drawing {
  const size = Number(options.fontSize ?? 12) / 12;
  const lines = text ? fitText(text, look.width / size, 4, size > 1) : [];
  const mark = Plot.text(lines, { ...options, x: () => 2, y: (_, at) => (at + 0.5) * lineHeight * size, textAnchor: 'start' });
  return drawMarks([mark], Math.ceil(lines.length * lineHeight * size), look);
}

function drawLegend({ series }: ChartSheet, pens: readonly Pen[], look: ChartLook): Drawing {
  let [left, rows] = [Infinity, 0];
  const entries = series.map(({ name, remark }, at) => {
    const [text = ''] = fitText([name, remark].filter(Boolean).join(', '), look.width - keyWidth - 8, 1, true);
    if (text === '') return null;
    const width = keyWidth + textWidth(text, true) + 12;
    if (left + width > look.width) [left, rows] = [2, rows + 1];
    const [x, y] = [left, (rows - 0.5) * lineHeight];
    left += width;
    const { color, symbol, dashes } = pens[at]!;
    const render: Plot.RenderFunction = (index, scales, values, dimensions, context, next) => {
      const group = next!(index, scales, values, dimensions, context)!;
      group.setAttribute('data-series', `${at}`);
      return group;
    };
    return [
      Plot.ruleY([y], { x1: x, x2: x + keyWidth - 6, stroke: color, strokeWidth: 2, strokeDasharray: dashes }),
      Plot.dot([[x + keyWidth / 2 - 3, y]], { r: 3.5, symbol, fill: color, stroke: color }),
      Plot.text([[x + keyWidth, y]], { text: () => text, textAnchor: 'start', fontWeight: 600, render }),
    ];
  });
  return drawMarks(entries, rows * lineHeight, look);
}
