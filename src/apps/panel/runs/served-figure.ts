// The Served picture of a report's run, which has a summary but no trace.

import type { RunSummary } from '../../../execution/simulator/summary/summary.ts';
import { h } from '../shared/dom.ts';
import { mountServed } from '../stage/served/mount.tsx';
import { listOutageLanes } from '../stage/served/outages.ts';
import type { Mark } from '../stage/timeline/marks.ts';

/** A page scrolls by itself, and prints all rows. */
const rowHeight = 64;

/** Empty if the run has neither calls nor an outage. */
export function buildServedFigure({ served, picture }: RunSummary): HTMLElement[] {
  if (picture?.kind !== 'timeline') return [];
  const { duration, strips, faults, events } = picture;
  const lanes = listOutageLanes(strips, true);
  if (!served && lanes.length === 0) return [];
  const marks = events.map(({ time, text }): Mark => ({ kind: 'event', timeMs: time / 1e6, text }));
  const figure = h('div', { class: 'run-served' });
  const runs = [{ served: served ?? { duration, from: 0, rows: [] } }];
  mountServed(figure, { runs, faults, marks, lanes }, 160 + 23 * lanes.length + rowHeight * (served?.rows.length ?? 0));
  return [figure];
}
