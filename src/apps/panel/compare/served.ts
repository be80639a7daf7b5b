// Each caller with a row for each protocol, on one scale.

import type { ComparisonView } from '../../../output/editor-api/comparison-view.ts';
import { series } from '../charts/charts.ts';
import { h } from '../shared/dom.ts';
import { identifyRow, listCallers, type ServedRun, sortByHarm } from '../stage/served/callers.ts';
import { mountServed } from '../stage/served/mount.tsx';
import type { OpenRun } from './tables.ts';

export function hasServed({ protocols }: ComparisonView): boolean {
  return protocols.every(({ served }) => served);
}

/** @param told the protocols that the numbered facts are about. */
export function buildServed({ protocols, faults }: ComparisonView, told: readonly string[], open: OpenRun): HTMLElement {
  const runs = protocols.flatMap(({ title, served }, at): ServedRun | [] =>
    served ? { title, served, color: series[at % series.length] as string } : [],
  );
  const callers = sortByHarm(listCallers(runs), undefined);
  const worst = runs.map((_, run) => callers.find(({ rows }) => rows[run])?.key);
  const titleOf = (run: number): string => runs[run]?.title ?? '';
  const element = h('div', { class: 'compare-served' });
  mountServed(element, {
    runs,
    faults,
    listFacts: (row, run) => (identifyRow(row) === worst[run] && told.includes(titleOf(run)) ? [told.indexOf(titleOf(run)) + 1] : []),
    asButton: (_, run) => ({
      role: 'button',
      tabindex: 0,
      'aria-label': `Show the run of ${titleOf(run)}`,
      onClick: () => open(titleOf(run)),
      onKeyDown: ({ key }: KeyboardEvent) => key === 'Enter' && open(titleOf(run)),
    }),
  });
  return element;
}
