// The run before an edit, which shows behind the new one.

import { uniqueBy } from '../../../base/unique-by.ts';
import { h } from '../shared/dom.ts';
import type { Film } from '../stage/film.ts';
import { findOpeningTime } from '../stage/opening.ts';
import { listStandings } from '../stage/standings.ts';
import { listFinalCounts } from '../stage/timeline/lanes.ts';

const maxRows = 2;

export function compareWithPrevious(film: Film): HTMLElement[] {
  if (!film.previous) return [];
  const timeMs = findOpeningTime(film.previous);
  const before = listFigures(film.previous, film, timeMs);
  const changed = [...listFigures(film, film, timeMs)].filter(([name, value]) => (before.get(name) ?? value) !== value);
  if (changed.length === 0) return [];
  const head = h('tr', {}, h('td'), ...['previous run', 'now'].map((title) => h('th', { scope: 'col' }, title)));
  const rows = changed
    .slice(0, maxRows)
    .map(([name, value]) => h('tr', {}, h('th', { scope: 'row' }, name), h('td', {}, before.get(name) ?? ''), h('td', {}, value)));
  return [h('table', { class: 'frame-changes' }, h('thead', {}, head), h('tbody', {}, ...rows))];
}

/** @param like the film whose lanes count. */
function listFigures(film: Film, like: Film, timeMs: number): Map<string, string> {
  const largest = uniqueBy(listStandings(film, timeMs), ({ name }) => name);
  return new Map([
    ...largest.map(({ name, count }) => [`Votes in ${name}`, `${count.has}, ${count.needs}`] as const),
    ...listFinalCounts(film, like).map(({ name, text }) => [name, text] as const),
  ]);
}
