// What each kind of failure in the fault models does to each service and deployment.

import { toneOfStatus } from '../../../analysis/views/overview/signs.ts';
import { cellText, needNotes, type OverviewCell, severityOf } from '../../../analysis/views/overview/system-overview.ts';
import type { ConcreteFailure, SystemView } from '../../../output/editor-api/system-view.ts';
import { button, h } from '../shared/dom.ts';
import type { SystemChoices } from './host.ts';
import { heading, mark, navigable, RowChooser, rich, rowHead } from './parts.ts';

export interface CellActions {
  readonly hint: string;
  /** What a click on a cell does, or null if it can do nothing. */
  readonly actionOf: (failure: ConcreteFailure, row: string) => (() => void) | null;
}

export function failureTable({ overview }: SystemView, choices: SystemChoices, actions: CellActions, isComplete: boolean): HTMLElement[] {
  const { rows, columns, headline } = overview;
  if (rows.length === 0 || columns.length === 0) return [];
  const isPlanned = columns.map(({ faultModels }) => faultModels.length > 0);
  const heads = columns.map(({ title }, at) =>
    h('th', { scope: 'col' }, ...rich(title), ...(isPlanned[at] || !isPlanned.includes(true) ? [] : [h('small', {}, 'in no fault model')])),
  );
  const body = h('tbody');
  const table = navigable(
    h('table', { class: 'failures', 'aria-label': 'Failures' }, h('thead', {}, h('tr', {}, h('td'), ...heads)), body),
  );
  const draw = (): void => {
    const rankOf = (row: number): number => {
      const { id, cells = [] } = rows[row] ?? {};
      const problems = cells.filter((cell, at) => isPlanned[at] && isProblem(cell));
      return id === headline.row ? Number.MIN_SAFE_INTEGER : -Math.max(0, ...problems.map(severityOf));
    };
    const shown = chooser.shown(body, rankOf);
    body.replaceChildren(
      ...shown
        .flatMap((row) => rows[row] ?? [])
        .map(({ name, depth, problem, cells, ...row }) =>
          h(
            'tr',
            {},
            rowHead(name, depth, [...needNotes(row), problem && `✗ ${problem}`].filter(Boolean).join(', ')),
            ...cells.map((cell) => cellView(cell, actions.actionOf(cell.failure, name))),
          ),
        ),
    );
    table.refresh();
  };
  const chooser = new RowChooser(
    rows.map(({ name }) => name),
    choices,
    'table of failures',
    isComplete,
    draw,
  );
  draw();
  const title = isPlanned.includes(true) ? 'Impact of the failures in your fault models' : 'Impact of each failure';
  return [h('section', {}, heading(title, actions.hint), table.element, chooser.element)];
}

function isProblem({ status, isAccepted }: OverviewCell): boolean {
  return !isAccepted && (status === 'stops' || status === 'unsafe' || status === 'not-checked');
}

function cellView(cell: OverviewCell, onclick: (() => void) | null): HTMLElement {
  const tone = cell.isAccepted ? 'risk' : toneOfStatus[cell.status];
  const content = [mark(tone), ' ', ...rich(cellText(cell))];
  return h('td', { class: `answer tone-${tone}` }, ...(onclick ? [button({ class: 'cell', onclick }, ...content)] : content));
}
