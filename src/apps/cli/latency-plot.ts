import { writeFileSync } from 'node:fs';
import type { System } from '../../language/model/system.ts';
import { latencySvg } from '../../output/report/latency-svg.ts';
import { latencyChartsOf } from '../../pipeline/latency-charts.ts';
import { outFailure } from './out-file.ts';
import type { Terminal } from './terminal.ts';

/** `dsys analyze --plot` */
export function plotLatency(terminal: Terminal, path: string, systems: readonly System[], effort: number): void {
  const charts = systems.flatMap((system) => latencyChartsOf(system, effort));
  if (charts.length === 0) {
    terminal.complain('dsys: nothing to plot: no workload calls a service whose nodes all have a `cpu`\n');
    return;
  }
  try {
    writeFileSync(path, latencySvg(charts));
  } catch (error) {
    throw outFailure(path, 'the plot to ', error);
  }
}
