import type { System } from '../../language/model/system.ts';
import { latencySvg } from '../../output/report/latency-svg.ts';
import { latencyChartsOf } from '../../pipeline/latency-charts.ts';
import type { Terminal } from './terminal.ts';
import { writeWhole } from './whole-file.ts';

/** `dsys analyze --plot` */
export function plotLatency(terminal: Terminal, path: string, systems: readonly System[], effort: number): void {
  const charts = systems.flatMap((system) => latencyChartsOf(system, effort));
  if (charts.length === 0) {
    terminal.complain('dsys: nothing to plot: no workload calls a service whose nodes all have a `cpu`\n');
    return;
  }
  writeWhole(path, latencySvg(charts), 'the plot to ');
}
