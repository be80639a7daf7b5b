// The sentence of a run, and the picture of a history or a sweep. It needs no editor, so reports mount it as well.

import type { Span } from '../../../base/source.ts';
import type { RunSummary, Sweep, SweepRow } from '../../../execution/simulator/summary/summary.ts';
import type { FigureSummary } from '../../../findings/figure-summary.ts';
import { describeEstimate } from '../../../findings/words/estimates.ts';
import { listZoneCells } from '../../../findings/words/zone-calls.ts';
import { buildCharts } from '../charts/charts.ts';
import { button, h, withCode } from '../shared/dom.ts';
import { resultMark } from './figure.ts';
import { historyFigure } from './history-figure.ts';
import { sweepTable } from './sweep-table.ts';

export interface SummaryOptions {
  /** The element for the sentence. The default is `h1`. */
  readonly heading?: 'h1' | 'h2' | 'h3';
  /** Shows the source of the link with this index. Without it, links are plain text. */
  readonly reveal?: (link: number, span: Span) => void;
  /** Opens the run for a value of a sweep. */
  readonly open?: (row: Pick<SweepRow, 'seed' | 'variant'>) => void;
  /** The variant of a sweep whose run is shown. */
  readonly current?: string | null;
}

/** The page must include `runs.css`. */
export function summaryView(summary: RunSummary, options: SummaryOptions = {}): HTMLElement {
  const { result, sentence, detail, scope, picture } = summary;
  const hint = picture?.kind === 'sweep' && options.open ? `The run with ${options.current} is below. Choose a value to see another.` : '';
  const isOnlyMeasured = picture?.kind === 'sweep' && picture.rows.every((row) => row.result === null);
  const muted = [scope, hint].filter(Boolean).join(' ');
  return h(
    'div',
    { class: 'run-summary' },
    h(options.heading ?? 'h1', { class: 'run-sentence' }, isOnlyMeasured ? '' : resultMark(result), ' ', ...withCode(sentence)),
    ...(detail || muted ? [h('p', {}, ...linked(summary, options), ' ', h('span', { class: 'run-muted' }, ...withCode(muted)))] : []),
    ...(summary.measures ? [buildMeasures(summary.measures)] : []),
    ...(summary.zones ? [zoneTable(summary.zones)] : []),
    ...(picture?.kind === 'history' ? [historyFigure(picture)] : []),
    ...(picture?.kind === 'sweep' ? buildSweep(picture, options) : []),
  );
}

function buildSweep(sweep: Sweep, { open, current }: SummaryOptions): HTMLElement[] {
  const charts = sweep.charts && buildCharts(sweep.charts, { open: open && (({ seed, variant = '' }) => open({ seed, variant })) });
  return [...(charts ? [charts] : []), sweepTable(sweep, open, current)];
}

export function buildMeasures(measures: readonly FigureSummary[]): HTMLElement {
  const rows = measures.map((figure) =>
    h('tr', {}, h('th', { scope: 'row' }, figure.text), h('td', { title: figure.doubt }, describeEstimate(figure))),
  );
  return h('table', { class: 'run-zones', 'aria-label': 'Means over the seeds, with 95% intervals' }, h('tbody', {}, ...rows));
}

function zoneTable(zones: NonNullable<RunSummary['zones']>): HTMLElement {
  const rows = zones
    .map(listZoneCells)
    .map(([callers, ...cells]) => h('tr', {}, h('th', { scope: 'row' }, callers), ...cells.map((cell) => h('td', {}, cell))));
  return h('table', { class: 'run-zones', 'aria-label': "Calls by the caller's zone" }, h('tbody', {}, ...rows));
}

function linked({ detail, links }: RunSummary, { reveal }: SummaryOptions): (Node | string)[] {
  const parts: (Node | string)[] = [];
  let done = 0;
  // A link can begin or end inside backticks.
  const tick = (at: number): string => (detail.slice(0, at).split('`').length % 2 === 0 && detail.includes('`', at) ? '`' : '');
  const slice = (from: number, to: number): (Node | string)[] => withCode(`${tick(from)}${detail.slice(from, to)}${tick(to)}`);
  for (const [index, { text, span }] of links.entries()) {
    const at = detail.indexOf(text, done);
    if (at < 0 || !reveal) continue;
    parts.push(
      ...slice(done, at),
      button({ class: 'run-link', title: 'Go to this line', onclick: () => reveal(index, span) }, ...slice(at, at + text.length)),
    );
    done = at + text.length;
  }
  return [...parts, ...slice(done, detail.length)];
}
