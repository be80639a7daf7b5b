// The page that shows the protocols of `run A or B` side by side.

import { counted } from '../../../base/units.ts';
import type { RunChoice } from '../../../findings/chart.ts';
import type { ComparedFailure, ComparisonView } from '../../../output/editor-api/comparison-view.ts';
import { buildCharts } from '../charts/charts.ts';
import { buildDrawer, type DrawerPage } from '../frame/drawer.ts';
import { type Bar, buildButton, buildFrame } from '../frame/frame.ts';
import { buildHeadline, listFacts } from '../frame/words.ts';
import { h, rich } from '../shared/dom.ts';
import { sentence } from '../system/parts.ts';
import { isDecisive, rank, sortFailures } from './ranking.ts';
import { buildServed, hasServed } from './served.ts';
import { buildResults, buildSurvivals, type OpenRun } from './tables.ts';
import { chooseTold, writeHeadline, writeStanding } from './words.ts';

export interface ComparisonHost {
  readonly open: (system: string, run: RunChoice) => void;
  readonly rerun?: () => void;
  readonly savePicture?: (parts: readonly Element[]) => void;
}

export function buildComparison(view: ComparisonView, host: ComparisonHost): HTMLElement {
  const words = h('div', { class: 'compare-words', 'aria-live': 'polite' });
  const picture = h('div', { class: 'compare-picture' });
  const open: OpenRun = (title) => {
    const protocol = view.protocols.find((each) => each.title === title)!;
    host.open(protocol.system, protocol.run);
  };
  const choose = (failure: ComparedFailure | undefined): void => {
    draw(failure);
    picture.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus();
  };
  const draw = (chosen: ComparedFailure | undefined): void => {
    const ranking = rank(view, chosen);
    const told = chooseTold(ranking);
    const titles = told.map(({ title }) => title);
    const facts = told.map((protocol) => ({ content: rich(writeStanding(view, protocol)) }));
    words.replaceChildren(buildHeadline(...writeHeadline(view, ranking, chosen)), ...listFacts(facts));
    picture.replaceChildren(buildLead(view, titles, open, host), buildSurvivals(view, ranking.all, { chosen, choose, open }));
  };
  draw(sortFailures(view).find(isDecisive));
  const pages: DrawerPage[] = [
    { title: 'Results', content: view.chart || hasServed(view) ? [buildResults(view, open)] : [] },
    listNotes('Not checked', view.notChecked),
    listNotes('Assumed', view.assumed),
  ];
  const frame = buildFrame({ bar: buildBar(view, host, [words, picture]), words: [words], picture });
  return h('div', { class: 'compare-page' }, frame, buildDrawer(pages, undefined, () => undefined).element);
}

function buildLead(view: ComparisonView, told: readonly string[], open: OpenRun, host: ComparisonHost): HTMLElement {
  if (view.chart) return buildCharts(view.chart, { facts: told, open: (run) => host.open(run.system, run) });
  return hasServed(view) ? buildServed(view, told, open) : buildResults(view, open);
}

function buildBar({ system, scenario, protocols }: ComparisonView, { rerun, savePicture }: ComparisonHost, parts: readonly Element[]): Bar {
  return {
    path: [h('b', {}, system), h('span', {}, scenario), h('span', {}, `${counted(protocols.length, 'protocol')} on an ideal transport`)],
    buttons: rerun ? [buildButton({ title: 'Run again', act: rerun })] : [],
    more: savePicture ? [{ title: 'Save picture', act: () => savePicture(parts) }] : [],
  };
}

function listNotes(title: string, notes: readonly string[]): DrawerPage {
  return { title, note: `${notes.length}`, content: notes.map((text) => h('p', {}, ...sentence(text))) };
}
