// The table of promises. A click on a cell puts its worst case in the place of the headline.

import type { Tone } from '../../../analysis/services/what-if-answers.ts';
import {
  describeCell,
  describeLegend,
  describeReason,
  identifyRow,
  listShownRows,
  listWeakPoints,
  type ShownCell,
  type ShownRow,
} from '../../../analysis/views/overview/promise-words.ts';
import type { SystemView } from '../../../output/editor-api/system-view.ts';
import { button, h } from '../shared/dom.ts';
import type { ChosenCell, SystemHost } from './host.ts';
import { navigable, placeLink, rich } from './parts.ts';

type Promises = NonNullable<SystemView['overview']['promises']>;

export interface CellChoice {
  readonly chosen: ChosenCell | undefined;
  /** Absent on paper. */
  readonly choose: ((cell: ChosenCell) => void) | undefined;
}

const tones: Readonly<Record<ShownCell['mark'], Tone | 'none'>> = {
  holds: 'ok',
  breaks: 'stops',
  open: 'unknown',
  'at-risk': 'risk',
  withdrawn: 'none',
};

export function buildPromises(promises: Promises, host: SystemHost, choice: CellChoice): HTMLElement {
  const { faultModels } = promises.table;
  const head = h('tr', {}, h('td'), ...faultModels.map((name) => h('th', { scope: 'col' }, name)));
  const rows = listShownRows(promises).map((row) => buildRow(row, faultModels, choice));
  const table = navigable(h('table', { class: 'promise-table', 'aria-label': 'Promises' }, h('thead', {}, head), h('tbody', {}, ...rows)));
  table.refresh();
  const reasons = promises.reasons.map((reason) =>
    h('li', {}, ...rich([describeReason(reason), reason.help ?? []].flat().join(' ')), ' ', placeLink(reason.span, host)),
  );
  const hint = choice.choose ? [h('span', { class: 'hint' }, 'Click a cell for its worst case.')] : [];
  return h(
    'div',
    { class: 'promises' },
    ...listWeakPoints(promises).map((sentence) => h('p', {}, ...rich(sentence))),
    table.element,
    h('p', { class: 'note' }, ...describeLegend(promises.table), ' ', ...hint),
    ...(reasons.length > 0 ? [h('ol', { 'aria-label': 'Why promises are open' }, ...reasons)] : []),
  );
}

function buildRow(row: ShownRow, faultModels: readonly string[], { chosen, choose }: CellChoice): HTMLElement {
  const { name, phrase, figures, subjects, cells } = row;
  const isOfAll = cells.length === 1;
  const buildCell = (cell: ShownCell | null, column: number): HTMLElement => {
    if (!cell) return h('td');
    const label = describeCell(row, cell, isOfAll ? undefined : faultModels[column]).replaceAll('`', '');
    const place: ChosenCell = { row: identifyRow(row), column };
    const isChosen = chosen?.row === place.row && chosen.column === column;
    const content = choose
      ? button({ class: 'cell', title: label, 'aria-label': label, 'aria-pressed': `${isChosen}`, onclick: () => choose(place) }, cell.sign)
      : cell.sign;
    return h('td', { class: `tone-${tones[cell.mark]}`, colspan: isOfAll && faultModels.length }, content);
  };
  const words = [...(name ? [h('b', {}, name), ' '] : []), phrase, ...(figures ? [' ', h('span', { class: 'note' }, `(${figures})`)] : [])];
  const title = subjects.length > 1 && subjects.join(', ');
  return h('tr', {}, h('th', { scope: 'row', class: name ? 'first' : 'further', title }, ...words), ...cells.map(buildCell));
}
