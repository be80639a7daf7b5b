import { formatQuantity, formatRatio } from '../../base/units.ts';
import { shape } from '../diagram/shapes.ts';
import type { LoadChart } from '../editor-api/comparison-view.ts';
import type { ChartLook } from '../editor-api/load-svg.ts';
import { drawLoadChart } from '../editor-api/load-svg.ts';
import type { VarySeries } from './vary.ts';
import { escapeXml, writeShape } from './xml.ts';

const plotWidth: number = 560;
const height = 170;
const left = 90;
const right = 20;
const top = 34;
const bottom = 26;

const loadLook: ChartLook = {
  width: plotWidth - 2 * right,
  height: 360,
  colors: { text: '#1f2328', muted: '#57606a', grid: '#d0d7de', paper: '#ffffff' },
  series: ['#0969da', '#bc4c00', '#1a7f37', '#8250df', '#bf3989', '#57606a'],
  facts: [],
};

interface Drawing {
  readonly height: number;
  readonly markup: string;
}

interface Point {
  readonly value: number | null;
  readonly low: number;
  readonly high: number;
}

interface Chart {
  readonly title: string;
  readonly points: readonly Point[];
  readonly format: (value: number) => string;
}

/**
 * Draws a stack of charts for each series: the failure rate with its 95% confidence interval, and then each metric. The
 * varied values are evenly spaced in source order, failing ones are red, and the vertical axes start at zero.
 */
export function varySvg(all: readonly VarySeries[], searches: readonly LoadChart[] = []): string {
  const charts = all.flatMap((series) => chartsOf(series).map((chart): Drawing => ({ height, markup: drawChart(series, chart) })));
  const drawn: string[] = [];
  let total = 0;
  for (const drawing of [...searches.map(drawSearch), ...charts]) {
    drawn.push(`<g transform="translate(0 ${total})">${drawing.markup}</g>`);
    total += drawing.height;
  }
  total ||= height;
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${plotWidth} ${total}" width="${plotWidth}" height="${total}" font-family="sans-serif" font-size="11">
<rect width="${plotWidth}" height="${total}" fill="#ffffff"/>
${drawn.join('\n')}
</svg>
`;
}

function drawSearch(chart: LoadChart): Drawing {
  const title = shape('text', { x: 2, y: -4, 'font-size': 13, 'font-weight': 'bold' }, chart.title);
  const drawn = shape('g', { transform: `translate(${right} ${bottom})` }, title, drawLoadChart(chart, loadLook));
  return { height: loadLook.height + top, markup: writeShape(drawn) };
}

function chartsOf({ rows, metrics }: VarySeries): Chart[] {
  const shares = rows.map(({ failures }): Point => {
    if (!failures || failures.runs === 0) return { value: null, low: 0, high: 0 };
    return { value: failures.seen / failures.runs, low: failures.low, high: failures.high };
  });
  const charts: Chart[] = [];
  // A line at 0% is only worth drawing if there is nothing else.
  const isWorthDrawing = ({ value }: Point): boolean => value !== null && (value > 0 || metrics.length === 0);
  if (shares.some(isWorthDrawing)) charts.push({ title: 'runs that fail', points: shares, format: formatRatio });
  metrics.forEach(({ text, unit }, at) => {
    const figures = rows.map(({ values }) => (Number.isFinite(values[at]) ? values[at]! : null));
    const points = figures.map((value): Point => ({ value, low: value ?? 0, high: value ?? 0 }));
    charts.push({ title: text, points, format: (value) => formatQuantity(value, unit) });
  });
  return charts;
}

function drawChart({ title: scenario, name, rows }: VarySeries, { title, points, format }: Chart): string {
  const most = Math.max(...points.map(({ high, value }) => (value === null ? 0 : high))) || 1;
  const x = (at: number): number => round(left + ((at + 0.5) * (plotWidth - left - right)) / Math.max(1, points.length));
  const y = (value: number): number => round(height - bottom - (value / most) * (height - top - bottom));
  const known = points.flatMap(({ value }, at) => (value === null ? [] : [`${x(at)},${y(value)}`]));
  const marks = points.flatMap(({ value, low, high }, at) => {
    if (value === null) return [];
    const colour = { holds: '#1a7f37', breaks: '#cf222e', 'not-checked': '#9a6700' }[rows[at]?.result ?? 'not-checked'];
    const interval = high > low ? `<line x1="${x(at)}" x2="${x(at)}" y1="${y(low)}" y2="${y(high)}" stroke="${colour}"/>` : '';
    const told = `${name} = ${rows[at]?.value}: ${format(value)}`;
    return [`${interval}<circle cx="${x(at)}" cy="${y(value)}" r="3.5" fill="${colour}"><title>${escapeXml(told)}</title></circle>`];
  });
  const labels = rows.map(
    ({ value }, at) => `<text x="${x(at)}" y="${height - bottom + 15}" text-anchor="middle" fill="#57606a">${escapeXml(value)}</text>`,
  );
  const ticks = [0, most / 2, most].map(
    (value) =>
      `<line x1="${left}" x2="${plotWidth - right}" y1="${y(value)}" y2="${y(value)}" stroke="#d0d7de"/>` +
      `<text x="${left - 6}" y="${y(value) + 4}" text-anchor="end" fill="#57606a">${escapeXml(format(value))}</text>`,
  );
  const heading = `<text x="${left}" y="18" font-weight="bold">${escapeXml(`${title}, ${scenario} by ${name}`)}</text>`;
  const line = `<polyline points="${known.join(' ')}" fill="none" stroke="#0969da" stroke-width="1.5"/>`;
  return [heading, ...ticks, line, ...marks, ...labels].join('');
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
