import { formatRoundedRate, roundTo } from '../../base/units.ts';
import type { ChartPoint, ChartSheet, LineChart } from '../../findings/chart.ts';
import type { LatencyChart } from '../../pipeline/latency-charts.ts';

/** The 99th percentile of a service against its traffic. Without a known rate, traffic is a multiple of today's. */
export function chartLatency({ service, rate, goal, curves }: LatencyChart): ChartSheet {
  const today = rate || 1;
  const highest = Math.max(1.5 * (goal ?? 0), ...curves.map(({ points }) => 4 * (points[0]?.[1] ?? 0)));
  const points = curves.flatMap((curve, series) =>
    cutOff(curve.points, highest).map(([factor, y]): ChartPoint => ({ series, x: factor * today, y })),
  );
  const chart: LineChart = {
    x:
      rate > 0
        ? { label: 'traffic', unit: 'rate', scale: 'linear' }
        : { label: "multiple of today's traffic", unit: 'number', scale: 'linear' },
    y: { label: 'p99 latency', unit: 'duration', scale: 'linear', max: highest },
    points,
    rules: [{ axis: 'x', value: today, label: 'today' }, ...(goal === null ? [] : [{ axis: 'y', value: goal, label: 'goal' } as const])],
    isSmooth: true,
  };
  const series = curves.map(({ faultModel, headroom }, color) => {
    const traffic = rate > 0 ? formatRoundedRate(headroom * rate, 4) : `${roundTo(headroom, 3)}×`;
    return { name: `${faultModel ?? 'no faults'}: saturated at ${traffic}`, color, style: 0 };
  });
  return { title: `p99 latency of ${service}, by traffic`, notes: [], series, charts: [chart] };
}

type Curve = LatencyChart['curves'][number]['points'];

/** Ends a curve where it leaves the chart. */
function cutOff(points: Curve, highest: number): Curve {
  const at = points.findIndex(([, time]) => time >= highest);
  if (at < 1) return at < 0 ? points : [];
  const [[from, low], [to, high]] = [points[at - 1]!, points[at]!];
  return [...points.slice(0, at), [from + ((to - from) * (highest - low)) / (high - low), highest]];
}
