// The run before an edit, which shows behind the new one.

import { uniqueBy } from '../../../base/unique-by.ts';
import type { Origin } from '../../../output/editor-api/panel-messages.ts';
import type { RunView } from '../../../output/editor-api/view-model.ts';
import { h } from '../shared/dom.ts';
import type { Film } from '../stage/film.ts';
import { findOpeningTime } from '../stage/opening.ts';
import { listStandings } from '../stage/standings.ts';
import { listFinalCounts } from '../stage/timeline/lanes.ts';

/** A run can take many megabytes. */
const maxKept = 4;
const maxRows = 2;

interface Kept {
  /** The text that ran, with the lines that clicks have added. */
  readonly text: string;
  readonly run: RunView;
  readonly previous: RunView | undefined;
}

/** Remembers the last two versions of each scenario. */
export class PreviousRuns {
  private readonly kept = new Map<string, Kept>();

  /** Returns the last run of another text that differed from this one, unless that had other values of a `vary`. */
  replace({ uri, lines = [] }: Pick<Origin, 'uri' | 'lines'>, run: RunView): RunView | undefined {
    const { kept } = this;
    const key = JSON.stringify([uri, run.topology.system, run.scenario]);
    const text = JSON.stringify([run.basis ?? run.digest, lines]);
    const last = kept.get(key);
    const previous = last?.text === text || last?.run.digest === run.digest ? last.previous : last?.run;
    kept.delete(key);
    kept.set(key, { text, run, previous });
    if (kept.size > maxKept) kept.delete(kept.keys().next().value as string);
    return previous?.variant === run.variant ? previous : undefined;
  }
}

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
