// The picture of a run: its network, or the diagram of its services. Both follow the cursor of the page.

import type { RunView } from '../../output/editor-api/view-model.ts';
import { type RunPlayerActions, runPlayer } from './playback/run-player.ts';
import { type StateIndex, variablesAt } from './shared/at-cursor.ts';
import { button, h } from './shared/dom.ts';
import type { Store } from './shared/store.ts';
import { revealing } from './space-time/time-scale.ts';
import type { Film } from './stage/film.ts';
import { mountStage, type StageHost, unmountStage } from './stage/stage.tsx';
import type { VariableState } from './stage/state/state-view.tsx';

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
    const host: StageHost = { ...actions, moved, variablesAt: (node, timeMs) => listVariables(run, states, node, timeMs) };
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

function listVariables(run: RunView, states: StateIndex, node: number, timeMs: number): VariableState[] {
  return variablesAt(states, node, timeMs).map(({ variable, value, sinceMs }) => {
    const earlier = variablesAt(states, node, sinceMs - 1e-7).find((each) => each.variable === variable);
    return { name: run.variables[variable] ?? '', value: run.texts[value] ?? '–', before: run.texts[earlier?.value ?? -1], sinceMs };
  });
}
