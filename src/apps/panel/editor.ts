// The page in the editor's panel: receives a run or the system view from the extension, shows it, and reports back.

import { noFailure } from '../../analysis/views/overview/system-overview.ts';
import {
  type FromPanelBody,
  fromPanel,
  isMessage,
  type Origin,
  type PanelSubject,
  protocolVersion,
  type Staleness,
  type ToPanel,
} from '../../output/editor-api/panel-messages.ts';
import { addDetails } from '../../output/editor-api/run-details.ts';
import type { RunningView } from '../../output/editor-api/running-view.ts';
import type { SystemsView } from '../../output/editor-api/system-view.ts';
import { type RunView, type SourcePlace, viewVersion } from '../../output/editor-api/view-model.ts';
import { type ShownRun, showRun } from './app.ts';
import { ComparisonPage } from './compare/in-editor.ts';
import { type Declared, Pointing } from './pointing.ts';
import { showProof } from './proof/proof.ts';
import { markInvalid, markStale, offerToSave, showOffer } from './run-notices.ts';
import { RunningPage } from './running/running.ts';
import { PreviousRuns } from './runs/kept-runs.ts';
import { button, h } from './shared/dom.ts';
import { pictureOf } from './shared/picture.ts';
import type { Choices } from './shared/store.ts';
import { showSteps } from './stepping/stepping.ts';
import { forgetClicks, newChoices, type SystemHost } from './system/host.ts';
import { choicesOf, findChosen, mountSystems } from './system/mount.ts';

interface VsCodeApi {
  postMessage(message: unknown): void;
  getState(): unknown;
  setState(state: PanelState | undefined): void;
}

declare function acquireVsCodeApi(): VsCodeApi;

/** The state that the editor preserves while the panel is hidden and across a reload of the window. */
interface PanelState {
  readonly version: typeof protocolVersion;
  readonly origin: Origin;
  /** Which run the choices belong to. */
  readonly run: string;
  readonly choices: Choices | undefined;
}

const vscode = acquireVsCodeApi();
const root = document.getElementById('app') as HTMLElement;
/** The playground shows this page too. */
const hasDebugger = root.dataset.host === 'vscode';
const post = (message: FromPanelBody): void => vscode.postMessage(fromPanel(message));

const savePicture = (parts: readonly Element[]): void => post({ type: 'picture', svg: pictureOf(parts) });

window.addEventListener('error', ({ message, filename, lineno }) => {
  // Not an error: the browser will deliver the sizes it had no time for in the next frame.
  if (message.startsWith('ResizeObserver loop')) return;
  post({ type: 'problem', message: `${message} (${filename}:${lineno})` });
});
window.addEventListener('unhandledrejection', (event) => post({ type: 'problem', message: String(event.reason) }));
window.addEventListener('keydown', ({ key, ctrlKey, metaKey, shiftKey }) => {
  if (systems && key === 'z' && (ctrlKey || metaKey) && !shiftKey) post({ type: 'undo' });
});
window.addEventListener('message', (event: MessageEvent<unknown>) => {
  if (!isMessage(event.data)) return;
  const message = event.data as ToPanel;
  if (message.type === 'show') show(message.subject, message.origin);
  else if (message.type === 'empty') showWaiting();
  else if (message.type === 'follow') current?.page.follow(message.timeMs, message.node, message.message);
  else if (message.type === 'details' || message.type === 'noDetails') receiveDetails(message);
  else if (message.type === 'stale') showStaleness(message.staleness, message.invalid);
  else if (message.type === 'offer') showOffer(root, { title: message.title, act: () => post(message.request) });
  else if (message.type === 'point') followCursor(message.place);
});

let current: { run: RunView; readonly page: ShownRun } | undefined;
let running: { origin: Origin; readonly page: RunningPage } | undefined;
/** The time at which the user has added a line, so that the next run opens there. */
let clickedMs: number | undefined;

const systemChoices = newChoices();
let systems: SystemsView | undefined;
let isStale = false;
/** Why the system view can't follow the text. */
let invalid: string | undefined;
let declared: Declared | undefined;
/** The fault model that the cursor of the text is in. */
let pointedModel: string | undefined;
const pointing = new Pointing(root, {
  mark: (range) => post({ type: 'mark', range }),
  reveal: (place) => post({ type: 'reveal', place, keepsFocus: false }),
});
const comparisons = new ComparisonPage(rerun, savePicture);
const previousRuns = new PreviousRuns();

post({ type: 'ready' });

function show(subject: PanelSubject, given: Origin): void {
  let origin = given;
  current?.page.dispose();
  current = undefined;
  systems = undefined;
  isStale = false;
  invalid = undefined;
  root.ariaBusy = null;
  pointAt(undefined, undefined);
  if (subject.kind === 'running') {
    showRunning(subject.running, origin);
    return;
  }
  running?.page.dispose();
  running = undefined;
  if (subject.kind === 'system') {
    keep(origin, '', undefined);
    if (!subject.isUpdate) systemChoices.system = null;
    systems = subject.view;
    drawSystems(systems);
    if (!subject.isUpdate) window.scrollTo(0, 0);
    post({ type: 'drawn', arrows: 0 });
    return;
  }
  if (subject.kind === 'comparison') {
    keep(origin, '', undefined);
    comparisons.show(root, subject.comparison, origin);
    post({ type: 'drawn', arrows: 0 });
    return;
  }
  if (subject.kind === 'proof') {
    vscode.setState(undefined);
    showProof(root, subject.proof, (place) => post({ type: 'reveal', place, keepsFocus: false }));
    post({ type: 'drawn', arrows: 0 });
    return;
  }
  if (subject.kind === 'steps') {
    keep(origin, '', undefined);
    showSteps(root, subject.steps, {
      reveal: (place, keepsFocus) => post({ type: 'reveal', place, keepsFocus }),
      walk: (path) => post({ type: 'walk', origin: { ...origin, path } }),
      explore: (path) => post({ type: 'exploreFrom', origin: { ...origin, path } }),
      addScenario: () => post({ type: 'addScenario' }),
    });
    post({ type: 'drawn', arrows: 0 });
    return;
  }
  const { run } = subject;
  if (run.version !== viewVersion) {
    root.replaceChildren(h('p', { class: 'problem' }, 'This run comes from another version of dsys. Run it again.'));
    post({ type: 'drawn', arrows: 0 });
    return;
  }
  const key = [origin.uri, run.topology.system, run.scenario, run.variant, run.seed, run.digest].join('\n');
  const kept = keptState();
  const choices = kept?.run === key ? kept.choices : undefined;
  const isRerun = kept?.origin.uri === origin.uri && kept.origin.scenario === origin.scenario;
  const carried = isRerun && kept.choices ? { picture: kept.choices.picture, drawer: kept.choices.drawer } : {};
  keep(origin, key, choices);
  const saved = (): void => {
    origin = { ...origin, isUnsaved: false, lines: undefined };
  };
  const unsaved = offerToSave(origin, post, saved);
  const previous = previousRuns.replace(origin, run);
  const shown = showRun(
    root,
    run,
    { choices, carried, unsaved, previous, openingMs: origin.lines?.length ? clickedMs : undefined },
    {
      addLines: (lines, timeMs) => {
        clickedMs = timeMs;
        rerun({ ...origin, lines: [...(origin.lines ?? []), ...lines] }, run.seed, origin.variant);
      },
      debug: hasDebugger ? (node, timeMs) => post({ type: 'debug', origin, timeMs, node }) : undefined,
      reveal: (place, keepsFocus = false) => post({ type: 'reveal', place, keepsFocus }),
      cursorMoved: (timeMs, node) => post({ type: 'cursor', timeMs, node }),
      rerun: (seed, variant = origin.variant) => rerun(origin, seed, variant),
      walk: (path) => post({ type: 'walk', origin: { ...origin, path, stopsBefore: true } }),
      addFault: (fault) => post({ type: 'addFault', fault }),
      exportRun: () => post({ type: 'export' }),
      load: (level) => post({ type: 'load', level }),
      savePicture,
      keep: (chosen) => keep(origin, key, chosen),
    },
  );
  pointAt(run.topology, run.declarations);
  comparisons.linkBack(root, origin);
  current = { run, page: shown };
  if (unsaved.buttons.length > 0) window.scrollTo(0, 0);
  // After the next frame the canvases have been given their size and drawn.
  requestAnimationFrame(() => requestAnimationFrame(() => post({ type: 'drawn', arrows: shown.arrows })));
}

function showRunning(view: RunningView, origin: Origin): void {
  if (!running) {
    const kept = keptState()?.origin;
    // The choices for an earlier run of the scenario carry over to this one.
    if (kept?.uri !== origin.uri || kept.scenario !== origin.scenario) keep(origin, '', undefined);
    const again = (): void => post({ type: 'rerun', origin: running?.origin ?? origin });
    running = { origin, page: new RunningPage(root, { stop: () => post({ type: 'stop' }), rerun: again }) };
  }
  running.origin = origin;
  running.page.update(view);
}

function receiveDetails(message: Extract<ToPanel, { type: 'details' | 'noDetails' }>): void {
  if (!current || current.run.deferred?.key !== message.key) return;
  if (message.type === 'noDetails') {
    current.page.fail(message.reason);
    return;
  }
  current.run = addDetails(current.run, message.level, message.details);
  current.page.fill(current.run);
}

function drawSystems(view: SystemsView): void {
  const isManifest = view.systems.some(({ topology, map }) => topology === null && map !== null);
  const host: SystemHost = {
    reveal: (place) => post({ type: 'reveal', place, keepsFocus: false }),
    applyFix: (fix) => {
      // The next view should show what the fix has done.
      for (const choices of systemChoices.bySystem.values()) forgetClicks(choices);
      post({ type: 'applyFix', fix });
    },
    savePicture,
    runScenario: (uri, system, scenario) => rerun({ uri, system, scenario, seed: undefined }),
    runWitness: (uri, system, shrunk) => post({ type: 'showShrunk', params: { uri, system, failure: noFailure, row: null, shrunk } }),
    drawn: ({ topology, source }) => {
      pointAt(topology, source?.declarations);
      markInvalid(root, invalid, isStale);
    },
    ...(!isManifest && { simulate: (system, failure, row) => post({ type: 'simulate', system, failure, row }) }),
  };
  mountSystems(root, view, { host, choices: systemChoices });
}

function pointAt(topology: Declared['topology'] | null | undefined, declarations: Declared['declarations'] | undefined): void {
  declared = topology && declarations ? { topology, declarations } : undefined;
  pointing.show(isStale ? undefined : declared);
}

/** An edit moves the declarations, so nothing points at them meanwhile. */
function showStaleness(staleness: Staleness | null, why: string | undefined): void {
  invalid = why;
  isStale = staleness !== null;
  if (systems) markInvalid(root, invalid, isStale);
  else markStale(root, running && staleness === 'running' ? null : staleness);
  pointing.show(isStale ? undefined : declared);
}

/** In a `faults` block, the system view shows that worst case. */
function followCursor(place: SourcePlace): void {
  const found = pointing.follow(place);
  const model = found?.kind === 'faults' ? found.name : undefined;
  const system = systems && findChosen(systems, systemChoices);
  if (!systems || !system || model === pointedModel || isStale) return;
  pointedModel = model;
  const choices = choicesOf(system, systemChoices);
  choices.faultModel = model;
  forgetClicks(choices);
  drawSystems(systems);
  pointing.follow(place);
}

/** Without a seed, all seeds run. After an edit, the seed that is shown may pass while others fail. */
function rerun(origin: Origin, seed?: number, variant?: string): void {
  post({ type: 'rerun', origin: { ...origin, seed, ...(seed === undefined ? { variant: undefined, schedule: undefined } : { variant }) } });
}

/** Offers to run again. After a reload of the window, the extension no longer has the run. */
function showWaiting(): void {
  const origin = keptState()?.origin;
  if (!origin) return;
  if (origin.isSystemView) {
    post({ type: 'showSystem', origin, isRestore: true });
    return;
  }
  const name = origin.isUnsaved ? origin.system : (origin.scenario ?? origin.system);
  root.replaceChildren(
    h(
      'p',
      { class: 'waiting' },
      `The run of ${name} was lost when the window reloaded. `,
      button({ class: 'action', onclick: () => (origin.path ? post({ type: 'walk', origin }) : rerun(origin)) }, 'Run again'),
    ),
  );
}

function keep(origin: Origin, run: string, choices: Choices | undefined): void {
  vscode.setState({ version: protocolVersion, origin, run, choices });
}

function keptState(): PanelState | undefined {
  const state = vscode.getState();
  return isMessageVersion(state) ? (state as PanelState) : undefined;
}

function isMessageVersion(state: unknown): boolean {
  return typeof state === 'object' && state !== null && 'version' in state && state.version === protocolVersion;
}
