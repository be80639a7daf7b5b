// The chart of `--plot`, in the colors of the theme and at the size of its frame.

import type { Shape } from '../../../output/diagram/shapes.ts';
import type { LoadChart, RunChoice } from '../../../output/editor-api/comparison-view.ts';
import { type ChartLook, drawLoadChart } from '../../../output/editor-api/load-svg.ts';
import { h, svg } from '../shared/dom.ts';

/** Green and red would look like verdicts, so green comes last. */
export const series: readonly string[] = [0, 1, 5, 4, 6, 3, 2].map((index) => `var(--panel-series-${index})`);
const colors: ChartLook['colors'] = {
  text: 'var(--panel-foreground)',
  muted: 'var(--panel-muted)',
  grid: 'var(--panel-grid)',
  paper: 'var(--panel-background)',
};

export type OpenRun = (title: string, run?: RunChoice) => void;

export function buildChart(chart: LoadChart, facts: ChartLook['facts'], open: OpenRun): HTMLElement {
  const frame = h('div', { class: 'compare-chart' });
  const draw = (width: number, height: number): void => {
    const drawn = buildShape(drawLoadChart(chart, { width, height, colors, series, facts }));
    frame.replaceChildren(svg('svg', { viewBox: `0 0 ${width} ${height}`, role: 'group', 'aria-label': chart.metric }, drawn));
    connectCurves(frame, chart, open);
  };
  const observer: ResizeObserver = new ResizeObserver(() => {
    if (!frame.isConnected) observer.disconnect();
    else if (frame.clientWidth > 0) draw(frame.clientWidth, frame.clientHeight);
  });
  observer.observe(frame);
  // Printing doesn't wait for the observer.
  draw(630, 300);
  return frame;
}

function connectCurves(frame: HTMLElement, { curves }: LoadChart, open: OpenRun): void {
  for (const [at, group] of frame.querySelectorAll<SVGElement>('[data-curve]').entries()) {
    const { title, points } = curves[at]!;
    const dots = [...group.querySelectorAll<SVGElement>('[data-point]')];
    for (const dot of dots) Object.assign(dot, { tabIndex: 0, role: 'button' });
    const act = ({ target }: Event): void => open(title, points[dots.indexOf(target as SVGElement)]?.run);
    group.onclick = act;
    group.onkeydown = (event) => {
      if (event.key === 'Enter' || event.key === ' ') act(event);
    };
  }
}

function buildShape({ tag, attributes, children }: Shape): SVGElement {
  return svg(tag, attributes, ...children.map((child) => (typeof child === 'string' ? child : buildShape(child))));
}
