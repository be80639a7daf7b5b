// A sweep as a table: one row for each value, and a bar for each measurement with its limit drawn in.

import type { Sweep, SweepRow } from '../../../execution/simulator/summary/summary.ts';
import { failedCallsLabel } from '../../../findings/words/failed-calls.ts';
import { button, h, svg } from '../shared/dom.ts';
import { resultMark } from './figure.ts';

export function sweepTable(
  sweep: Sweep,
  open: ((row: Pick<SweepRow, 'seed' | 'variant'>) => void) | undefined,
  current: string | null | undefined,
): HTMLElement {
  const { name, columns, rows } = sweep;
  const scales = columns.map(({ limit }, at) => Math.max(limit?.value ?? 0, ...rows.map(({ cells }) => cells[at]?.value ?? 0)));
  const percent = (value: number, at: number): string => `${(98 * Math.max(0, value)) / (scales[at] || 1)}%`;
  const cellOf = ({ result, text, value }: SweepRow['cells'][number], at: number): HTMLElement => {
    const limit = columns[at]?.limit;
    const bar = svg(
      'svg',
      { height: 16, 'aria-hidden': 'true' },
      svg('rect', { class: result === 'breaks' ? 'run-failed' : 'run-bar', y: 3, height: 10, rx: 2, width: percent(value ?? 0, at) }),
      ...(limit ? [svg('line', { class: 'run-limit', x1: percent(limit.value, at), x2: percent(limit.value, at), y1: 0, y2: 16 })] : []),
    );
    const measured = result ? h('span', { class: `run-${result}` }, resultMark(result), ` ${text}`) : h('span', {}, text);
    return h(
      'td',
      { class: result === 'breaks' && 'run-failing' },
      h('div', { class: 'run-cell' }, measured, ...(value === null ? [] : [bar])),
    );
  };
  const rowOf = (row: SweepRow): HTMLElement => {
    const isCurrent = row.variant === current;
    // A click on the button reaches the row's listener.
    const value = open ? button({ class: 'run-link', 'aria-label': `Open the run with ${row.variant}` }, row.value) : row.value;
    return h(
      'tr',
      { class: open && 'run-opens', 'aria-current': isCurrent && 'true', onclick: open && (() => open(row)) },
      h('th', { scope: 'row' }, row.result ? resultMark(row.result) : '', ' ', value),
      ...(row.failedCalls ? [h('td', {}, row.failedCalls)] : []),
      ...row.cells.map(cellOf),
    );
  };
  const labels = [name, ...(rows[0]?.failedCalls ? [failedCallsLabel] : []), ...columns.map(({ text }) => text)];
  const head = h('tr', {}, ...labels.map((text) => h('th', { scope: 'col' }, text)));
  return h(
    'div',
    { class: 'run-figure', tabindex: 0, role: 'group', 'aria-label': `Results by ${name}` },
    h('table', { class: 'run-sweep' }, h('thead', {}, head), h('tbody', {}, ...rows.map(rowOf))),
  );
}
