// The charts of `--plot`, in the colors of the theme and at the width of their frame.

import { once } from '../../../base/once.ts';
import type { ChartPoint, ChartSheet } from '../../../findings/chart.ts';
import { h } from '../shared/dom.ts';
import { loadScript } from '../stage/page.ts';
import type { ChartLook } from './draw-chart.ts';
import type { drawSheet } from './draw-sheet.ts';

declare global {
  /** plot.js sets it, which a report has in its page. */
  var drawCharts: typeof drawSheet | undefined;
}

/** Green and red would look like verdicts, so green comes last. */
export const series: readonly string[] = [0, 1, 5, 4, 6, 3, 2].map((index) => `var(--panel-series-${index})`);
const colors: ChartLook['colors'] = { text: 'var(--panel-foreground)', muted: 'var(--panel-muted)', paper: 'var(--panel-background)' };

const loadPlot = once(() => loadScript('plot.js'));

interface ChartOptions {
  readonly open?: ((run: NonNullable<ChartPoint['run']>) => void) | undefined;
  /** The name of the series that each numbered fact is about. */
  readonly facts?: readonly string[];
}

export function buildCharts(sheet: ChartSheet, options: ChartOptions): HTMLElement {
  const frame = h('div', { class: 'charts', role: 'group', 'aria-label': `Charts of ${sheet.title}` });
  let drawnFor = 0;
  const draw = (width: number): void => {
    if (width <= 0 || width === drawnFor || !globalThis.drawCharts) return;
    drawnFor = width;
    frame.replaceChildren(globalThis.drawCharts({ ...sheet, title: '' }, { document, width, height: 260, colors, series }).element);
    connect(frame, sheet, options);
  };
  const observer: ResizeObserver = new ResizeObserver(() => (frame.isConnected ? draw(frame.clientWidth) : observer.disconnect()));
  observer.observe(frame);
  // Printing doesn't wait for the observer.
  if (globalThis.drawCharts) draw(630);
  else {
    frame.ariaBusy = 'true';
    void loadPlot()
      .then(() => draw(frame.clientWidth))
      .finally(() => frame.removeAttribute('aria-busy'));
  }
  return frame;
}

function connect(frame: HTMLElement, sheet: ChartSheet, { open, facts = [] }: ChartOptions): void {
  for (const entry of frame.querySelectorAll<SVGElement>('[data-series]')) {
    entry.dataset.facts = `${facts.indexOf(sheet.series[Number(entry.dataset.series)]!.name) + 1}`;
  }
  if (!open) return;
  for (const symbol of frame.querySelectorAll<SVGElement>('[data-point]')) {
    const chart = sheet.charts[Number(symbol.closest<SVGElement>('[data-chart]')!.dataset.chart)]!;
    const act = (): void => open(chart.points[Number(symbol.dataset.point)]!.run!);
    Object.assign(symbol, { tabIndex: 0, role: 'button', onclick: act });
    symbol.onkeydown = ({ key }) => (key === 'Enter' || key === ' ' ? act() : undefined);
  }
}
