import { formatLatency, formatRoundedRate, roundTo } from '../../base/units.ts';
import type { LatencyChart } from '../../pipeline/latency-charts.ts';
import { escapeXml } from './xml.ts';

const [width, height] = [640, 320];
const margin = { left: 76, right: 30, top: 56, bottom: 36 };
const colours = ['#0969da', '#cf222e'];

/** One chart for each service: its 99th percentile against its traffic. */
export function latencySvg(charts: readonly LatencyChart[]): string {
  const total = charts.length * height;
  const drawn = charts.map((chart, at) => `<g transform="translate(0 ${at * height})">${drawChart(chart)}</g>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${total}" width="${width}" height="${total}" font-family="sans-serif" font-size="12">
<rect width="${width}" height="${total}" fill="#ffffff"/>
${drawn.join('\n')}
</svg>
`;
}

function drawChart({ service, rate, goal, curves }: LatencyChart): string {
  const [left, right, top, bottom] = [margin.left, width - margin.right, margin.top, height - margin.bottom];
  const unit = rate || 1;
  const widest = roundedUp(unit * Math.max(1, ...curves.map(({ headroom }) => headroom))) / unit;
  const highest = roundedUp(Math.max(1.5 * (goal ?? 0), ...curves.map(({ points }) => 4 * (points[0]?.[1] ?? 0))));
  const x = (factor: number): number => Math.round(left + ((right - left) * factor) / widest);
  const y = (time: number): number => Math.round(bottom - ((bottom - top) * Math.min(time, highest)) / highest);
  const label = (at: readonly [number, number], text: string, anchor: string, colour = '#57606a'): string =>
    `<text x="${at[0]}" y="${at[1]}" text-anchor="${anchor}" fill="${colour}">${escapeXml(text)}</text>`;
  const line = (x1: number, y1: number, x2: number, y2: number, style: string): string =>
    `<line x1="${x1}" y1="${y1}" x2="${x2}" y2="${y2}" ${style}/>`;
  const trafficText = (factor: number): string => (rate > 0 ? formatRoundedRate(factor * rate, 4) : `${roundTo(factor, 3)}×`);
  const dashed = 'stroke="#57606a" stroke-dasharray="4 4"';
  const grid = [0, 0.25, 0.5, 0.75, 1].flatMap((share) => [
    line(left, y(share * highest), right, y(share * highest), 'stroke="#d0d7de"'),
    label([left - 8, y(share * highest) + 4], formatLatency(share * highest), 'end'),
    label([x(share * widest), bottom + 18], trafficText(share * widest), 'middle'),
  ]);
  const lines = curves.flatMap(({ faultModel, headroom, points }, at) => {
    const shown = points.filter((_, index) => (points[index - 1]?.[1] ?? 0) < highest);
    return [
      `<polyline points="${shown.map(([factor, time]) => `${x(factor)},${y(time)}`).join(' ')}" fill="none" stroke="${colours[at]}" stroke-width="2"/>`,
      label(
        [at === 0 ? left : right, 40],
        `${faultModel ?? 'no faults'}: saturated at ${trafficText(headroom)}`,
        at === 0 ? 'start' : 'end',
        colours[at],
      ),
    ];
  });
  return [
    `<text x="${left}" y="20" font-weight="bold">${escapeXml(`p99 latency of ${service}, by traffic`)}</text>`,
    ...grid,
    line(x(1), top, x(1), bottom, dashed),
    label([x(1) - 4, top + 14], 'today', 'end'),
    ...(goal === null ? [] : [line(left, y(goal), right, y(goal), dashed), label([left + 4, y(goal) - 4], 'goal', 'start')]),
    ...lines,
  ].join('');
}

/** The next number whose quarters are round. */
function roundedUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return ([1, 1.2, 1.6, 2, 2.4, 3.2, 4, 6, 8].find((step) => step * power >= value * (1 - 1e-9)) ?? 10) * power;
}
