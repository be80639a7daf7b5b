// One system: the verdict, the stage, the table of failures, the yearly downtime, and what all this rests on.

import type { ConcreteFailure } from '../../../analysis/views/overview/system-overview.ts';
import type { NamedRun, Preview, SystemView } from '../../../output/editor-api/system-view.ts';
import { buildDrawer, type DrawerPage } from '../frame/drawer.ts';
import { buildFrame } from '../frame/frame.ts';
import { buildServedFigure } from '../runs/served-figure.ts';
import { summaryView } from '../runs/summary-view.ts';
import { button, h } from '../shared/dom.ts';
import { isCramped } from '../stage/page.ts';
import { chooseCase, listCases, modelOf } from './cases.ts';
import { coalitionViews } from './coalitions.ts';
import { downtimeView } from './downtime.ts';
import { type CellActions, failureTable } from './failure-table.ts';
import { buildFixCard, buildPreviewCard } from './fix-card.ts';
import { goalTables } from './goals.ts';
import { type ChosenCell, forgetClicks, type Surroundings, type SystemChoices, type SystemHost } from './host.ts';
import { createLinkEditor } from './link-edits.ts';
import { NetworkView } from './network-view.ts';
import { buildNodeTable } from './node-table.ts';
import { fold, heading, mark, rich, toneOfVerdict } from './parts.ts';
import { buildPlayer, playerView } from './player.ts';
import { keepStage } from './prediction.ts';
import { premisesView } from './premises.ts';
import { buildPromises } from './promises.ts';
import { topologyViews } from './topology.ts';
import { changesView, othersView, tellVerdict, tellWholeCause } from './verdict.ts';
import { WhatIf } from './what-if.ts';

export interface Page {
  /** Names the system, or chooses another. */
  readonly name: HTMLElement;
  /** Whether nothing may be folded away, as on paper. */
  readonly isComplete: boolean;
  /** Draws the page again for new choices, and gives the focus to the element with this selector. */
  readonly redraw: (focus: string) => void;
  readonly preview?: Preview | undefined;
}

export function systemView(whole: SystemView, host: SystemHost, choices: SystemChoices, page: Page): HTMLElement {
  const { name, isComplete, redraw, preview } = page;
  const view = preview ? withoutFix(chooseCase(whole, choices)) : chooseCase(whole, choices);
  const { map, topology, overview } = view;
  const missesGoal = overview.rows.some(({ id, isGoal }) => isGoal && id === overview.headline.row);
  const hasMap = map !== null && map.rows.length > 0 && !missesGoal;
  const hasNodes = topology !== null && topology.nodes.length > 0;
  const switcher = h('span', { class: 'switch' });
  const actions = h('span', { class: 'actions' });
  const outcome = h('p', { class: 'outcome', role: 'status' });
  const showFix = (title: string): void => {
    choices.fix = title;
    redraw('.other-fix');
  };
  const footer = preview ? buildPreviewCard(preview, host) : buildFixCard(view, host, showFix);
  const save = (): void => host.savePicture?.([...frame.querySelectorAll('.frame-words > *, .stage-view')]);
  const table = offerPromises(whole, host, choices, page);
  // Neither could be read if they shared a cramped panel.
  const isTableBelow = host.reveal !== undefined && (hasMap || hasNodes) && isCramped();
  const frame: HTMLElement = buildFrame({
    bar: {
      path: [name, ...buildCaseChooser(whole, choices, redraw)],
      buttons: [switcher, actions],
      more: host.savePicture ? [{ title: 'Save picture…', act: save }] : [],
    },
    words: [...tellVerdict(view, host), outcome],
    table: isTableBelow ? undefined : table,
    picture: hasMap || hasNodes ? keepStage(choices) : undefined,
    footer,
  });
  holdHeight(frame);
  const around: Surroundings = {
    stage: { switcher, links: createLinkEditor(view, host, footer) },
    tell(buttons, told) {
      const isWhatIf = Boolean(hasMap ? choices.failed : choices.damage);
      const run = isWhatIf ? [] : offerRun(view, host);
      actions.replaceChildren(...(run.length > 0 ? run : buttons));
      outcome.replaceChildren(...told);
      frame.classList.toggle('is-what-if', isWhatIf);
    },
  };
  const whatIf = hasMap ? new WhatIf(view, map, choices, host, around, isComplete) : null;
  const network = hasNodes && !whatIf ? new NetworkView(view, topology, choices, host, around) : null;
  const pages = listPages(view, host, choices, isComplete, whatIf ?? network);
  if (table && isTableBelow) pages.unshift({ title: 'Promises', content: [table] });
  const keepOpen = (title: string | undefined): void => {
    choices.drawer = title;
  };
  // A report is read from top to bottom.
  const details = host.reveal ? [buildDrawer(pages, choices.drawer, keepOpen).element] : pages.flatMap(({ content }) => content);
  whatIf?.update();
  return h('article', { class: isComplete ? 'system on-paper' : 'system' }, frame, ...details);
}

function offerPromises({ overview }: SystemView, host: SystemHost, choices: SystemChoices, page: Page): HTMLElement | undefined {
  if (!overview.promises) return undefined;
  const choose = (cell: ChosenCell): void => {
    const { scrollTop } = table.parentElement!;
    const isChosen = choices.cell?.row === cell.row && choices.cell.column === cell.column;
    const at = [...table.querySelectorAll('.cell')].indexOf(document.activeElement!);
    choices.cell = isChosen ? undefined : cell;
    choices.faultModel = undefined;
    forgetClicks(choices);
    page.redraw('.promises [aria-pressed=true]');
    document.querySelector('.frame-table')?.scrollTo(0, scrollTop);
    document.querySelectorAll<HTMLElement>('.promises .cell')[at]?.focus();
  };
  const table: HTMLElement = buildPromises(overview.promises, host, { chosen: choices.cell, choose: page.isComplete ? undefined : choose });
  return table;
}

/** A generated run is shown as it was, and an estimate asks for a run of its scenario. */
function offerRun({ overview: { system, span, headline } }: SystemView, { runScenario, runWitness }: SystemHost): HTMLElement[] {
  const { run } = headline;
  if (run && runWitness)
    return [
      button({ class: 'link', title: `Run ${run.scenario.name}`, onclick: () => runWitness(span.uri, system, run.scenario) }, 'Simulate'),
    ];
  const { outcome, subject, arrivals } = headline.explanation ?? {};
  const scenario = outcome?.kind === 'estimated-spread' ? outcome.scenario : subject?.name;
  if (!runScenario || !arrivals || !scenario) return [];
  return [button({ class: 'link', title: `Run ${scenario}`, onclick: () => runScenario(span.uri, system, scenario) }, 'Simulate')];
}

/** The picture must not draw another fix than the card has. */
function withoutFix(view: SystemView): SystemView {
  return { ...view, overview: { ...view.overview, headline: { ...view.overview.headline, fix: null, otherFixes: [] } } };
}

/** A click can bring a timeline, which must not move the nodes under the pointer. */
function holdHeight(frame: HTMLElement): void {
  const hold = (): void =>
    frame.style.setProperty('--held', `${frame.querySelector('.stage-middle')?.getBoundingClientRect().height ?? 0}px`);
  frame.addEventListener('click', hold, true);
}

function buildCaseChooser({ overview }: SystemView, choices: SystemChoices, redraw: Page['redraw']): HTMLElement[] {
  const own = modelOf(overview.headline);
  const others = [...listCases(overview).keys()].filter((model) => model !== own);
  // The table of promises offers the same cases.
  if (overview.promises) return [];
  if (others.length === 0)
    return own ? [h('span', { class: 'facts', title: `worst case of ${own}` }, h('span', {}, `worst case of ${own}`))] : [];
  const options = [own, ...others].map((model) =>
    h(
      'option',
      { value: model === own ? '' : model, selected: model === choices.faultModel },
      model ? `worst case of ${model}` : 'overall result',
    ),
  );
  const onchange = ({ target }: Event): void => {
    choices.faultModel = (target as HTMLSelectElement).value || undefined;
    forgetClicks(choices);
    redraw('.cases');
  };
  return [h('select', { class: 'cases', 'aria-label': 'Case', onchange }, ...options)];
}

function listPages(
  view: SystemView,
  host: SystemHost,
  choices: SystemChoices,
  isComplete: boolean,
  picture: WhatIf | NetworkView | null,
): DrawerPage[] {
  const { topology, overview, changes } = view;
  const { simulate } = host;
  const showOnMap = (failure: ConcreteFailure): (() => void) | null => picture?.offer(failure) ?? null;
  const actions: CellActions = {
    hint: simulate ? 'Click a cell to simulate it.' : picture ? 'Click a cell to see it on the map.' : '',
    actionOf: (failure, row) => (simulate ? () => simulate(overview.system, failure, row) : showOnMap(failure)),
  };
  const problems = overview.others.filter(({ verdict }) => verdict === 'breaks' || verdict === 'at-risk');
  const count = ({ length }: readonly unknown[], words: string): string | undefined =>
    length > 0 ? `${length} ${words}`.trim() : undefined;
  return [
    { title: 'Scenarios', content: listRuns(view, choices, isComplete) },
    { title: 'What if', content: [...tellWholeCause(view, host), ...(picture instanceof WhatIf ? [picture.element] : [])] },
    {
      title: 'All failures',
      note: count(problems, 'more'),
      content: [
        ...goalTables(view, showOnMap),
        ...othersView(view, host, choices, isComplete),
        ...failureTable(view, choices, actions, isComplete),
        ...coalitionViews(overview),
        ...overview.downtime.map(downtimeView),
      ],
    },
    { title: 'Changes', note: count(changes?.items ?? [], ''), content: changesView(view) },
    {
      title: 'The network',
      content: [...topologyViews(overview.topology), ...(topology?.nodes.length && !isComplete ? [buildNodeTable(topology)] : [])],
    },
    { title: 'Assumptions', note: count(overview.notChecked, 'not checked'), content: premisesView(view, host, choices, isComplete) },
  ];
}

function listRuns({ runs = [] }: SystemView, choices: SystemChoices, isComplete: boolean): HTMLElement[] {
  const failed = runs.filter(({ summary }) => summary.result === 'breaks');
  const open = runs.filter(({ summary }) => summary.result === 'not-checked');
  const others = runs.filter(({ summary }) => summary.result === 'holds');
  const opened = isComplete ? runs.length : Number(failed.length === 0);
  return [
    ...runsView('Scenarios that fail', failed, choices, Math.max(1, opened)),
    ...runsView('Open scenarios', open, choices, opened),
    ...runsView(others.length < runs.length ? 'Other scenarios' : 'Scenarios', others, choices, opened),
  ];
}

/** The calls of a run that breaks a property may all be answered, so only its stage shows what is wrong. */
function drawRun(summary: NamedRun['summary'], played: NamedRun['played']): HTMLElement[] {
  if (played && summary.explanation?.outcome.kind === 'violated') return [buildPlayer(played)];
  return [...buildServedFigure(summary), ...(played ? [playerView(played)] : [])];
}

/** The first `opened` runs show their picture. The others are folded, with their sentence beside the name. */
function runsView(name: string, runs: readonly NamedRun[], choices: SystemChoices, opened: number): HTMLElement[] {
  if (runs.length === 0) return [];
  const folds = runs.map(({ title, summary, repeat, played }, at) =>
    fold(
      choices,
      `run ${title}`,
      [h('b', {}, title), ' ', h('span', { class: 'when-closed' }, mark(toneOfVerdict[summary.result]), ' ', ...rich(summary.sentence))],
      () => [
        summaryView(summary, { heading: 'h3' }),
        ...drawRun(summary, played),
        ...(repeat === undefined ? [] : [h('p', { class: 'note' }, 'To repeat it, run ', h('code', {}, repeat), '.')]),
      ],
      at < opened,
    ),
  );
  return [h('section', { class: 'runs' }, heading(name), ...folds)];
}
