import { writeFileSync } from 'node:fs';
import { Engine } from '../../analysis/assess/index.ts';
import { latencyCurvesOf, loadedServices } from '../../analysis/overview/load.ts';
import { ifDecided } from '../../base/work.ts';
import type { System } from '../../language/model/system.ts';
import { type LatencyChart, latencySvg } from '../../output/report/latency-svg.ts';
import { outFailure } from './out-file.ts';
import type { Terminal } from './terminal.ts';

/** `dsys analyze --plot` */
export function plotLatency(terminal: Terminal, path: string, systems: readonly System[], effort: number): void {
  const charts = systems.flatMap((system) => {
    const engine = new Engine(system, { effort });
    return loadedServices(system).flatMap((index): LatencyChart | [] => {
      const curves = ifDecided(() => latencyCurvesOf(engine, index)) ?? [];
      const { name = '', loadGoals } = system.services[index] ?? {};
      const calls = (system.traffic ?? []).filter(({ callee }) => callee.kind === 'service' && callee.service === index);
      const goal = loadGoals?.find(({ measure }) => measure === 'p99')?.limit ?? null;
      return curves.length === 0 ? [] : { service: name, rate: calls.reduce((sum, { rate }) => sum + rate, 0), goal, curves };
    });
  });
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
