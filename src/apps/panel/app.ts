// Assembles the panel: lays out the page and subscribes its components to the store of user choices.

import type { ReplayFault } from '../../findings/replay.ts';
import { handlerOf } from '../../output/editor-api/handler-of.ts';
import { type DetailLevel, lacks } from '../../output/editor-api/run-details.ts';
import type { RunView, SourcePlace } from '../../output/editor-api/view-model.ts';
import { describeRule } from './cause/broken-rule.ts';
import { comparison } from './cause/compare.ts';
import { StoryFigure } from './cause/story-figure.ts';
import { wholeRun } from './cause/whole-run.ts';
import { DetailRequests } from './detail-requests.ts';
import { showExplored } from './explored.ts';
import { buildDrawer, type DrawerPage } from './frame/drawer.ts';
import { buildFrame } from './frame/frame.ts';
import { faultChooser } from './further-faults.ts';
import { Metrics } from './metrics.ts';
import type { UnsavedParts } from './run-notices.ts';
import { mountRunStage, readStates } from './run-stage.ts';
import { tellRun } from './runs/run-words.ts';
import { indexStates, type StateIndex } from './shared/at-cursor.ts';
import { h } from './shared/dom.ts';
import { type Choices, Store } from './shared/store.ts';
import { listSteps } from './shared/story-steps.ts';
import { onThemeChange, readTheme } from './shared/theme.ts';
import { hiddenAtFirst } from './space-time/lanes.ts';
import { at, indexMessages, type MessageIndex, openingView } from './space-time/messages-in-view.ts';
import { revealing, type TimeView } from './space-time/time-scale.ts';
import { Film } from './stage/film.ts';
import { findOpeningTime } from './stage/opening.ts';
import { unmountStage } from './stage/stage.tsx';
import { buildTracePages, type TracePages } from './trace-pages.ts';
import { buildBar, heldText, idleView, notCheckedView, notesView, problemView, verdictsView } from './verdicts.ts';

export interface Host {
  readonly reveal: (place: SourcePlace, keepsFocus?: boolean) => void;
  readonly cursorMoved: (timeMs: number, node: number) => void;
  readonly rerun: (seed: number | undefined, variant?: string) => void;
  readonly walk: (path: readonly string[]) => void;
  readonly addFault: (fault: ReplayFault) => void;
  readonly addLines: (lines: readonly string[], timeMs?: number) => void;
  readonly debug: ((node: number, timeMs: number) => void) | undefined;
  readonly exportRun: () => void;
  /** Asks for more of a light run. */
  readonly load: (level: DetailLevel) => void;
  /** Saves these parts of the page as a picture. */
  readonly savePicture: (parts: readonly Element[]) => void;
  /** Saves the user's choices, so that they survive while the panel is hidden. */
  readonly keep: (choices: Choices) => void;
}

/** Messages in the first view of a run: few enough to follow single arrows. */
const openingMessages = 220;

const tabs = {
  why: 'What happened',
  verdicts: 'Expectations',
  messages: 'Messages',
  cursor: 'Events',
  metrics: 'Metrics',
} as const;

export interface ShownRun {
  /** The number of arrows drawn. */
  readonly arrows: number;
  readonly follow: (timeMs: number, node: number, message: number) => void;
  /** Takes the same run with more details. */
  readonly fill: (run: RunView) => void;
  /** Says why they can't be loaded. */
  readonly fail: (reason: string) => void;
  readonly dispose: () => void;
}

export interface Opening {
  /** What the user chose when this run was last shown. */
  readonly choices: Choices | undefined;
  /** What the user chose for an earlier run of the same scenario. */
  readonly carried: Pick<Choices, 'picture' | 'drawer'>;
  readonly openingMs: number | undefined;
  readonly unsaved: UnsavedParts;
  readonly previous: RunView | undefined;
}

/** Replaces the page with the view of a run. */
export function showRun(
  root: HTMLElement,
  run: RunView,
  { choices: kept, carried, openingMs, unsaved, previous }: Opening,
  host: Host,
): ShownRun {
  if (run.explored && run.digest === '') {
    themed(undefined);
    showExplored(root, run, host);
    const ignore = (): void => undefined;
    return { arrows: 0, follow: ignore, dispose: ignore, fill: ignore, fail: ignore };
  }
  const { cause } = run;
  /** The run with all details that have been loaded. */
  let known = run;
  const index = indexMessages(run.messages);
  const states = indexStates(run.states, run.topology.nodes.length);
  const selectMessage = (message: number): void => {
    store.set(selecting(known, store.get(), message));
    showHandler(message);
  };
  /** Reveals the handler that processed a message, if there is one. */
  const showHandler = (message: number): void => {
    const handler = handlerOf(known, message);
    if (handler) host.reveal(handler.place, true);
  };
  const story = cause && new StoryFigure(run, cause, index, selectMessage);
  const before = filmOf(previous);
  const film = filmOf(run, before) ?? null;
  const store = new Store(
    kept ?? { ...openingChoices(run, index, story?.scale, openingMs ?? (film ? findOpeningTime(film) : (cause?.timeMs ?? 0))), ...carried },
  );
  const requests = new DetailRequests(run, host.load);
  const messagesPage = h('div', {}, h('p', { class: 'note' }, 'The messages are not loaded yet.'));
  const eventsPage = h('div', {}, h('p', { class: 'note' }, 'The events are not loaded yet.'));
  const showTables = (messages: MessageIndex, changes: StateIndex): TracePages => {
    const built = buildTracePages(known, messages, changes, store, showHandler);
    // A user who drags the overview wants to see the messages in that range.
    built.overview.element.addEventListener('pointerup', () => store.set({ drawer: tabs.messages }));
    messagesPage.replaceChildren(...(story ? [] : [built.overview.element]), ...built.messages);
    eventsPage.replaceChildren(built.events);
    return built;
  };
  let traced = lacks(run, 'tables') ? undefined : showTables(index, states);
  const metrics = new Metrics(run, store, readTheme());
  store.subscribe(host.keep);
  store.subscribe(({ drawer, picture }) => {
    const shown = film?.pictures.find((name) => name === picture) ?? film?.pictures[0];
    if (drawer === tabs.messages || drawer === tabs.cursor || shown === 'Network') requests.need('tables');
  });
  let told = '';
  store.subscribe(({ cursorMs, selectedNode }) => {
    // Most changes affect neither the cursor nor the selected node.
    if (told === `${cursorMs} ${selectedNode}`) return;
    told = `${cursorMs} ${selectedNode}`;
    host.cursorMoved(cursorMs, selectedNode);
  });

  const goTo = (timeMs: number): void => store.set({ cursorMs: timeMs, view: revealing(store.get().view, timeMs, run.durationMs) });
  const stage = h('div', { class: 'stage-holder' });
  const switcher = h('span', { class: 'switch' });
  const { words, figures, details } = tellRun(run, film, host);
  // The stage opens the decisions of a fork where they differ.
  const compared = cause ? [describeRule(cause, host.reveal), ...(film?.fork ? [] : comparison(run, cause, states))] : [];
  const saved = (): Element[] => [...words, ...figures, stage, ...compared, ...(story ? [story.picture] : details)];
  const bar = buildBar(run, host, () => host.savePicture(saved()));
  const why = [
    ...details,
    ...notesView(run),
    ...(story && traced ? [...compared, story.element, wholeRun(story.scale, run.durationMs, traced.overview.element)] : []),
    ...(run.playback ? listSteps(run.playback.story, (time) => goTo(time / 1e6)) : []),
    ...(run.further?.offers.length ? [faultChooser(run.further, () => Math.round(store.get().cursorMs * 1e6), host.addFault)] : []),
  ];
  const pages: DrawerPage[] = [
    { title: tabs.why, content: why },
    { title: tabs.verdicts, note: heldText(run), content: [verdictsView(run, { ...host, goTo }), ...notCheckedView(run)] },
    { title: tabs.messages, content: [messagesPage] },
    { title: tabs.cursor, content: [eventsPage] },
    { title: tabs.metrics, content: run.plots.length > 0 ? [metrics.element] : [] },
  ];
  const drawer = buildDrawer(pages, store.get().drawer, (title) => store.set({ drawer: title }));
  store.subscribe((choices) => drawer.open(choices.drawer));
  const notices = [...problemView(run, host.reveal), ...(run.deferred ? [requests.failure] : []), ...idleView(run, host.addLines)];
  const frame = buildFrame({
    bar: { path: [...unsaved.path, ...bar.path], buttons: [requests.status, switcher, ...unsaved.buttons, ...bar.buttons], more: bar.more },
    words: [...words, ...notices, ...unsaved.words, ...(film ? [] : figures)],
    picture: film ? stage : undefined,
  });
  if (film) stage.before(...figures);
  root.replaceChildren(frame, drawer.element);
  themed(() => {
    const changed = readTheme();
    for (const view of [traced?.diagram, traced?.overview, traced?.legend, metrics]) view?.setTheme(changed);
  });
  // The faults of an exploration's run are steps that it chose, not lines of a scenario.
  const addLines = run.explored || run.stored ? undefined : host.addLines;
  let readState = readStates(run, states);
  const stateAt: typeof readState = (node, timeMs) => {
    // The tables come at once, and have the beginnings of the values.
    requests.need('tables');
    if (!known.scene?.values) requests.need('everything');
    return readState(node, timeMs);
  };
  const replaceFilm = film && mountRunStage(stage, film, store, { ...host, switcher, addLines, stateAt });
  store.flush();
  return {
    get arrows() {
      return traced?.diagram.arrows ?? 0;
    },
    dispose: () => unmountStage(stage),
    follow(timeMs, node, message) {
      store.set({ selectedNode: node, selectedMessage: message });
      goTo(timeMs);
    },
    fill(fuller) {
      known = fuller;
      const changes = indexStates(known.states, known.topology.nodes.length);
      readState = readStates(known, changes);
      requests.update(known);
      if (!traced) {
        const messages = indexMessages(known.messages);
        const { view, hiddenNodes } = openingChoices(known, messages, undefined, store.get().cursorMs);
        store.set({ view, hiddenNodes });
        traced = showTables(messages, changes);
        store.flush();
      }
      const fullerFilm = filmOf(known, before);
      if (fullerFilm) replaceFilm?.(fullerFilm);
    },
    fail: (reason) => requests.fail(reason),
  };
}

function filmOf(run: RunView | undefined, previous?: Film): Film | undefined {
  return run?.scene && new Film({ ...run, scene: run.scene }, 0, { previous });
}

function openingChoices(run: RunView, index: MessageIndex, story: TimeView | undefined, openingMs: number): Choices {
  const { cause } = run;
  const moment = cause?.timeMs ?? openingMs;
  const view = story
    ? { fromMs: story.fromMs, toMs: Math.min(run.durationMs, story.toMs) }
    : openingView(index, moment, run.durationMs, openingMessages);
  const faulty = run.bands.flatMap(({ kind, nodes }) => (kind === 'partition' || kind === 'outage' ? [] : nodes));
  const [side] = cause?.sides ?? [];
  return {
    cursorMs: openingMs,
    view: revealing(view, moment, run.durationMs),
    hiddenNodes: hiddenAtFirst(run.topology.nodes.length, [...(side ? [side.node] : []), ...faulty], run.messages.from, run.messages.to),
    hiddenTypes: [],
    selectedNode: side?.node ?? (run.bands[0]?.kind === 'crash' ? (run.bands[0].nodes[0] ?? 0) : 0),
    selectedMessage: -1,
    logOfNodeOnly: false,
    drawer: run.scene ? undefined : tabs.verdicts,
  };
}

/** The choices that select a message and move to the time and node of its arrival. */
function selecting(run: RunView, { view }: Choices, message: number): Partial<Choices> {
  const cursorMs = at(run.messages.endMs, message);
  return {
    selectedMessage: message,
    selectedNode: at(run.messages.to, message),
    cursorMs,
    view: revealing(view, cursorMs, run.durationMs),
  };
}

let themeListener: (() => void) | undefined;

/** Replaces the theme listener, so that only the current view is notified. */
function themed(listener: (() => void) | undefined): void {
  if (themeListener === undefined) onThemeChange(() => themeListener?.());
  themeListener = listener ?? (() => undefined);
}
