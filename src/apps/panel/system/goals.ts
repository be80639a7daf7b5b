// For each service with a `survives` line: how long each fault model keeps it down, and what it loses.

import type { ConcreteFailure } from '../../../analysis/views/overview/system-overview.ts';
import { formatSpacedHours } from '../../../base/units.ts';
import type { RecoveryFigure } from '../../../findings/recovery-row.ts';
import type { SystemView } from '../../../output/editor-api/system-view.ts';
import { button, h } from '../shared/dom.ts';
import { mark, rich } from './parts.ts';

/** @param actionOf what a click on a fault model does, or null if it can do nothing. */
export function goalTables({ overview }: SystemView, actionOf: (failure: ConcreteFailure) => (() => void) | null): HTMLElement[] {
  return overview.rows.flatMap(({ name, recovery, cells }) => {
    if (recovery === undefined) return [];
    const head = h('tr', {}, ...['If this happens', `${name} is down`, 'and loses'].map((title) => h('th', { scope: 'col' }, title)));
    const rows = recovery.map(({ faultModel, goal, downtime, loss }, at) => {
      const failure = cells[at]?.failure;
      const onclick = failure && actionOf(failure);
      const title = h(
        'th',
        { scope: 'row' },
        onclick ? button({ class: 'link', onclick }, faultModel) : faultModel,
        h('span', { class: 'note' }, goal ? '' : ' not required'),
      );
      return h('tr', {}, title, figureCell(downtime, goal?.rto), figureCell(loss, goal?.rpo));
    });
    return h(
      'section',
      {},
      h('table', { class: 'goals', 'aria-label': `Goals of ${name}` }, h('thead', {}, head), h('tbody', {}, ...rows)),
    );
  });
}

function figureCell({ text, meetsGoal, isAccepted }: RecoveryFigure, limit: number | null = null): HTMLElement {
  if (meetsGoal === null) return h('td', {}, ...rich(text));
  if (isAccepted) return h('td', {}, mark('risk'), ' ', ...rich(text));
  if (meetsGoal) return h('td', {}, mark(meetsGoal === true ? 'ok' : 'unknown'), ' ', ...rich(text));
  return h(
    'td',
    { class: 'answer tone-stops' },
    mark('stops'),
    ' ',
    ...rich(limit === null ? text : `${text} (goal ${formatSpacedHours(limit)})`),
  );
}
