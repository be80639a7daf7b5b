import type { DesignPoint } from '../../analysis/design/request.ts';
import { formatQuantity } from '../../base/units.ts';
import type { ChartAxis, ChartPoint, ChartSheet } from '../../findings/chart.ts';
import type { DesignedSystem } from '../../pipeline/design.ts';

interface Measure extends ChartAxis {
  readonly key: 'throughput' | 'load' | 'network' | 'latency';
}

/** The Pareto front of a quorum design: throughput against latency, or against the nodes that are asked if latency doesn't vary. */
export function chartDesign({ system, tradeOff, best, today }: DesignedSystem): ChartSheet {
  const groups = Object.entries({ 'trade-offs': tradeOff, design: best ? [best] : [], now: today ? [today] : [] }).filter(
    ([, own]) => own.length > 0,
  );
  const all = groups.flatMap(([, own]) => own);
  const x: Measure = all.every(({ throughput }) => throughput !== null)
    ? { key: 'throughput', label: 'throughput', unit: 'rate', scale: 'linear' }
    : { key: 'load', label: 'load of the busiest node', unit: 'ratio', scale: 'linear' };
  const latencies = new Set(all.map(({ latency }) => latency));
  const y: Measure =
    latencies.has(null) || latencies.size < 2
      ? { key: 'network', label: 'nodes asked', unit: 'number', scale: 'linear' }
      : { key: 'latency', label: 'mean latency', unit: 'duration', scale: 'linear' };
  const locate = (point: DesignPoint, name: string, series: number): ChartPoint => {
    const figures = [x, y].map(({ key, unit }) => formatQuantity(point[key] ?? 0, unit)).join(', ');
    const label = series > 0 ? name : undefined;
    return {
      series,
      x: point[x.key] ?? 0,
      y: point[y.key] ?? 0,
      label,
      tip: `${name}: ${figures}\nreads ${point.reads}\nwrites ${point.writes}`,
    };
  };
  return {
    title: `${system}: quorum trade-offs`,
    notes: [],
    series: groups.map(([name], at) => ({ name, color: at, style: at })),
    charts: [{ x, y, rules: [], points: groups.flatMap(([name, own], series) => own.map((point) => locate(point, name, series))) }],
  };
}
