// The picture of a run: its network, or the diagram of its services. Both follow the cursor of the page.

import type { RunView } from '../../output/editor-api/view-model.ts';
import { type RunPlayerActions, runPlayer } from './playback/run-player.ts';
import { type StateIndex, variablesAt } from './shared/at-cursor.ts';
import { button, h } from './shared/dom.ts';
import type { Store } from './shared/store.ts';
import { revealing } from './space-time/time-scale.ts';
import type { Film } from './stage/film.ts';
import { mountStage, type StageHost, unmountStage } from './stage/stage.tsx';
import { NodeHistory, type NodeState } from './stage/state/node-history.ts';

export interface RunPictures {
  readonly elements: readonly HTMLElement[];
  /** The buttons that switch between the pictures. */
  readonly tabs: readonly HTMLElement[];
  /** Call it once the elements are in the page. */
  mount(): void;
  unmount(): void;
}

type Actions = Omit<RunPlayerActions, 'moved'> & Pick<StageHost, 'addLine' | 'debug'>;

export function runPictures(run: RunView, film: Film | null, states: StateIndex, store: Store, actions: Actions): RunPictures {
  const holder = h('div', { class: 'stage-holder' });
  /** The time that the pictures have. */
  let shownMs = store.get().cursorMs;
  const moved = (cursorMs: number, node = -1): void => {
    shownMs = cursorMs;
    store.set({ cursorMs, view: revealing(store.get().view, cursorMs, run.durationMs), ...(node >= 0 && { selectedNode: node }) });
  };
  const player = run.playback && runPlayer(run.playback, run.further, { ...actions, moved });
  const hasServices = run.playback?.diagram.boxes.some(({ isService }) => isService) ?? false;
  const pictures = [
    ...(film ? [{ title: 'Network', element: holder }] : []),
    ...(player ? [{ title: hasServices ? 'Services' : 'Components', element: player.element }] : []),
  ];
  if (hasServices) pictures.reverse();
  let seekStage: ((timeMs: number) => void) | undefined;
  const seek = (timeMs: number): void => {
    shownMs = timeMs;
    seekStage?.(timeMs);
    player?.seek(timeMs);
  };
  const tabs = pictures.map(({ title }) => {
    const onclick = (): void => {
      store.set({ picture: title });
      seek(shownMs);
    };
    return button({ class: 'picture-tab', onclick }, title);
  });
  const show = (): void => {
    const chosen = Math.max(
      0,
      pictures.findIndex(({ title }) => title === store.get().picture),
    );
    for (const [at, { element }] of pictures.entries()) {
      element.hidden = at !== chosen;
      tabs[at]?.setAttribute('aria-pressed', String(at === chosen));
    }
  };
  const mount = (): void => {
    show();
    const host: StageHost = { ...actions, moved, stateAt: readStates(run, states) };
    const stage = film && mountStage(holder, film, shownMs, host);
    seekStage = (timeMs) => stage?.seek(timeMs);
    if (hasServices && player && store.get().picture === undefined) moved(player.timeMs());
    else player?.seek(shownMs);
    store.subscribe(({ cursorMs }) => {
      show();
      if (cursorMs !== shownMs) seek(cursorMs);
    });
  };
  return {
    elements: pictures.map(({ element }) => element),
    tabs: tabs.length > 1 ? tabs : [],
    mount,
    unmount: () => unmountStage(holder),
  };
}

/** An exploration's run has no whole values, only the beginnings of their texts. */
function readStates(run: RunView, states: StateIndex): (node: number, timeMs: number) => NodeState {
  const table = run.scene?.values;
  let history: NodeHistory | undefined;
  return (node, timeMs) => {
    if (!table) return readTexts(run, states, node, timeMs);
    if (history?.node !== node) history = new NodeHistory(table, node);
    return history.at(timeMs);
  };
}

function readTexts(run: RunView, states: StateIndex, node: number, timeMs: number): NodeState {
  const now = variablesAt(states, node, timeMs);
  const changedMs = Math.max(0, ...now.map(({ sinceMs }) => sinceMs));
  const earlier = variablesAt(states, node, changedMs - 1e-7);
  const variables = now.map(({ variable, value }, at) => {
    const text = run.texts[value] ?? '–';
    return { name: run.variables[variable] ?? '', value: text, before: run.texts[earlier[at]?.value ?? -1] ?? text };
  });
  return { variables, changedMs };
}
