// The stage in the page of a run. It follows the cursor of the page, and moves it.

import type { RunView } from '../../output/editor-api/view-model.ts';
import { type StateIndex, variablesAt } from './shared/at-cursor.ts';
import type { Store } from './shared/store.ts';
import { revealing } from './space-time/time-scale.ts';
import type { Film } from './stage/film.ts';
import type { StageHost } from './stage/host.ts';
import { mountStage } from './stage/stage.tsx';
import { NodeHistory, type NodeState } from './stage/state/node-history.ts';

/** Returns a function that gives the stage a film with more details, and leaves it where it is. */
export function mountRunStage(holder: HTMLElement, first: Film, store: Store, host: StageHost): (film: Film) => void {
  let shownMs = store.get().cursorMs;
  const whole: StageHost = {
    ...host,
    picture: store.get().picture,
    switched: (picture) => store.set({ picture }),
    moved: (cursorMs, node) => {
      shownMs = cursorMs;
      store.set({ cursorMs, view: revealing(store.get().view, cursorMs, first.run.durationMs), ...(node >= 0 && { selectedNode: node }) });
    },
  };
  let stage = mountStage(holder, first, shownMs, whole);
  store.subscribe(({ cursorMs }) => {
    if (cursorMs === shownMs) return;
    shownMs = cursorMs;
    stage.seek(cursorMs);
  });
  return (film) => {
    stage = mountStage(holder, film, shownMs, whole);
  };
}

/** An exploration's run has no whole values, only the beginnings of their texts. */
export function readStates(run: RunView, states: StateIndex): (node: number, timeMs: number) => NodeState {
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
