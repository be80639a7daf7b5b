import type { DesignPoint } from '../../analysis/design/request.ts';
import { formatDuration, formatNumber, formatRate, formatRatio, roundTo } from '../../base/units.ts';
import type { DesignedSystem } from '../../pipeline/design.ts';
import { escapeXml } from './xml.ts';

const width = 640;
const height = 360;
const left = 90;
const right = 30;
const top = 50;
const bottom = 50;

interface Axis {
  readonly title: string;
  readonly of: (point: DesignPoint) => number;
  readonly format: (value: number) => string;
}

/**
 * Draws the Pareto front of a quorum design: throughput against latency, or against the number of nodes contacted if
 * latency doesn't vary. The recommended design is a filled circle, the file's current quorums are a square, and each
 * point has its quorums as a tooltip.
 */
export function designSvg({ system, tradeOff, best, today }: DesignedSystem): string {
  const all = [...tradeOff, ...(best ? [best] : []), ...(today ? [today] : [])];
  const isStated = all.every(({ throughput }) => throughput !== null);
  const x: Axis = isStated
    ? { title: 'throughput', of: ({ throughput }) => throughput ?? 0, format: formatRate }
    : { title: 'load of the busiest node', of: ({ load }) => load ?? 0, format: formatRatio };
  const latencies = new Set(all.map(({ latency }) => latency));
  const y: Axis =
    latencies.has(null) || latencies.size < 2
      ? { title: 'nodes asked', of: ({ network }) => network, format: formatNumber }
      : { title: 'mean latency', of: ({ latency }) => latency ?? 0, format: formatDuration };
  const most = (axis: Axis): number => Math.max(...all.map(axis.of)) * 1.05 || 1;
  const [maxX, maxY] = [most(x), most(y)];
  const at = (point: DesignPoint): [number, number] => [
    rounded(left + (x.of(point) / maxX) * (width - left - right)),
    rounded(height - bottom - (y.of(point) / maxY) * (height - top - bottom)),
  ];
  const told = (point: DesignPoint, name: string): string =>
    `<title>${escapeXml(`${name}${x.format(x.of(point))}, ${y.format(y.of(point))}\nreads ${point.reads}\nwrites ${point.writes}`)}</title>`;
  const dots = tradeOff.map((point) => {
    const [cx, cy] = at(point);
    return `<circle cx="${cx}" cy="${cy}" r="4.5" fill="#ffffff" stroke="#0969da" stroke-width="1.5">${told(point, '')}</circle>`;
  });
  const marks = [
    ...(best ? [`<circle cx="${at(best)[0]}" cy="${at(best)[1]}" r="5.5" fill="#1a7f37">${told(best, 'design: ')}</circle>`] : []),
    ...(today
      ? [`<rect x="${at(today)[0] - 4.5}" y="${at(today)[1] - 4.5}" width="9" height="9" fill="#cf222e">${told(today, 'now: ')}</rect>`]
      : []),
  ];
  const ticks = [0, 0.25, 0.5, 0.75, 1].flatMap((share) => {
    const along = rounded(left + share * (width - left - right));
    const up = rounded(height - bottom - share * (height - top - bottom));
    const label = (axis: Axis, value: number): string => escapeXml(axis.format(roundTo(share * value, 2)));
    return [
      `<line x1="${left}" x2="${width - right}" y1="${up}" y2="${up}" stroke="#d0d7de"/>`,
      `<text x="${left - 8}" y="${up + 4}" text-anchor="end" fill="#57606a">${label(y, maxY)}</text>`,
      `<text x="${along}" y="${height - bottom + 18}" text-anchor="middle" fill="#57606a">${label(x, maxX)}</text>`,
    ];
  });
  const line = `<polyline points="${tradeOff.map((point) => at(point).join()).join(' ')}" fill="none" stroke="#0969da" stroke-width="1.5"/>`;
  const legend = [
    `<text x="${left}" y="20" font-weight="bold">${escapeXml(`${system}: quorum trade-offs`)}</text>`,
    `<circle cx="${left + 5}" cy="34" r="4.5" fill="#1a7f37"/><text x="${left + 15}" y="38">design</text>`,
    ...(today ? [`<rect x="${left + 70}" y="29.5" width="9" height="9" fill="#cf222e"/><text x="${left + 85}" y="38">now</text>`] : []),
    `<text x="${width - right}" y="${height - 10}" text-anchor="end" fill="#57606a">${x.title}</text>`,
    `<text x="${left - 80}" y="${top - 8}" fill="#57606a">${y.title}</text>`,
  ];
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-family="sans-serif" font-size="11">
<rect width="${width}" height="${height}" fill="#ffffff"/>
${[...legend, ...ticks, line, ...dots, ...marks].join('\n')}
</svg>
`;
}

function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}
