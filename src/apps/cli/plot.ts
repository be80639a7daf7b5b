import { createRequire } from 'node:module';
import type { ChartSheet } from '../../findings/chart.ts';
import type { Shape } from '../../output/diagram/shapes.ts';
import type { Report } from '../../output/report/report.ts';
import { chartScenarios } from '../../output/report/run-table.ts';
import { writeShape } from '../../output/report/xml.ts';
import type { Terminal } from './terminal.ts';
import { writeWhole } from './whole-file.ts';

export function plotStudies(terminal: Terminal, path: string, { scenarios }: Report): void {
  writePlot(terminal, path, chartScenarios(scenarios), 'no scenario has a `measure` line, or a `vary` with two or more values');
}

/** `--plot`. The drawing code has a file of its own beside the bundle, so that other commands don't pay for it. */
export function writePlot(terminal: Terminal, path: string, sheets: readonly ChartSheet[], whyEmpty: string): void {
  if (sheets.length === 0) {
    terminal.complain(`dsys: nothing to plot: ${whyEmpty}\n`);
    return;
  }
  const { drawPlotFile } = createRequire(import.meta.url)('./plot.cjs') as { drawPlotFile(all: typeof sheets): Shape };
  writeWhole(path, `${writeShape(drawPlotFile(sheets))}\n`, 'the plot to ');
}
