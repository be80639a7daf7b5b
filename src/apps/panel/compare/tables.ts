import { toneOfStatus } from '../../../analysis/views/overview/signs.ts';
import { counted } from '../../../base/units.ts';
import { toPlainText } from '../../../findings/words/grammar.ts';
import type { ComparedFailure, ComparedProtocol, ComparisonView } from '../../../output/editor-api/comparison-view.ts';
import { series } from '../charts/charts.ts';
import { button, h } from '../shared/dom.ts';
import { mark, toneOfVerdict } from '../system/parts.ts';
import { type Ranked, sortFailures, survives } from './ranking.ts';

/** Opens the run that decides for the protocol with this title. */
export type OpenRun = (title: string) => void;

export interface TableControls {
  readonly chosen: ComparedFailure | undefined;
  readonly choose: (failure: ComparedFailure | undefined) => void;
  readonly open: OpenRun;
}

/** A row for each protocol, and a column for each failure. */
export function buildSurvivals(view: ComparisonView, ranked: readonly Ranked[], { chosen, choose, open }: TableControls): HTMLElement {
  const { measure, scenario } = view;
  const failures = sortFailures(view);
  const buildHead = (text: string, title: string, failure?: ComparedFailure): HTMLElement =>
    button({ class: 'compare-choice', title, 'aria-pressed': `${failure === chosen}`, onclick: () => choose(failure) }, text);
  const heads = failures.map((failure) => {
    const { title, alike } = failure;
    const text = alike.length === 0 ? title : `${title} or ${counted(alike.length, 'other')}`;
    return buildHead(toPlainText(text), toPlainText(`Rank those that survive ${[title, ...alike].join(', or ')}`), failure);
  });
  const rows = ranked.map((protocol) => [
    h('th', { scope: 'row' }, buildName(protocol.title, protocol.index, open)),
    buildFigure(view, protocol),
    ...failures.map(({ cells }) => buildCell(cells[protocol.index]!)),
  ]);
  return buildTable(
    'What each survives',
    ['protocol', buildHead(measure === 'load' ? 'holds up to' : scenario, 'Rank all'), ...heads],
    rows,
  );
}

/** The table of `dsys run`. */
export function buildResults({ table, protocols, scenario }: ComparisonView, open: OpenRun): HTMLElement {
  const rows = table
    .slice(1)
    .map(([label = '', ...cells]) => [h('th', { scope: 'row' }, label), ...cells.map((text) => h('td', {}, text))]);
  return buildTable(
    'Results',
    [scenario, ...table[0]!.slice(1, -protocols.length), ...protocols.map(({ title }, index) => buildName(title, index, open))],
    rows,
  );
}

function buildName(title: string, index: number, open: OpenRun): HTMLElement {
  const name = button({ class: 'link compare-name', title: 'Show its run', onclick: () => open(title) }, title);
  name.style.setProperty('--series', series[index % series.length]!);
  return name;
}

function buildFigure({ measure }: ComparisonView, { result, figure, onlyRan }: ComparedProtocol): HTMLElement {
  if (onlyRan) return h('td', {}, 'ran');
  if (measure === 'load' && result === 'holds' && figure) return h('td', {}, h('b', {}, figure.text));
  const text = { holds: 'passes', breaks: 'fails', 'not-checked': 'not checked' }[result];
  const limit = measure === 'load' && result === 'breaks' && figure ? `${figure.text}, then ` : '';
  return h('td', { class: result === 'breaks' && 'is-harmed' }, mark(toneOfVerdict[result]), ` ${limit}${text}`);
}

function buildCell({ status, text }: ComparedFailure['cells'][number]): HTMLElement {
  const isHarmed = !survives({ status }) && status !== 'not-checked';
  const sign = mark(status === 'pauses' ? 'ok' : toneOfStatus[status]);
  return h('td', { class: isHarmed && 'is-harmed', title: text }, sign, ' ', status === 'stops' ? 'stops' : toPlainText(text));
}

function buildTable(label: string, heads: readonly (HTMLElement | string)[], rows: readonly HTMLElement[][]): HTMLElement {
  const head = h('thead', {}, h('tr', {}, ...heads.map((each) => h('th', { scope: 'col' }, each))));
  const body = h('tbody', {}, ...rows.map((cells) => h('tr', {}, ...cells)));
  return h('div', { class: 'compare-table' }, h('table', { 'aria-label': label }, head, body));
}
