// The page in the editor of a trace file.

import type { FromTracePage, ToTracePage } from '../../output/editor-api/trace-editor-messages.ts';
import type { RunView } from '../../output/editor-api/view-model.ts';
import type { ShownRun } from './app.ts';
import { h, withCode } from './shared/dom.ts';
import { pictureOf } from './shared/picture.ts';
import type { Choices } from './shared/store.ts';
import { showStoredRun } from './stored-run.ts';

/** The editor preserves it while the page is hidden. */
interface PageState {
  readonly digest: string;
  readonly choices: Choices;
}

declare function acquireVsCodeApi(): {
  postMessage(message: FromTracePage): void;
  getState(): PageState | undefined;
  setState(state: PageState): void;
};

const vscode = acquireVsCodeApi();
const root = document.getElementById('app') as HTMLElement;
let shown: ShownRun | undefined;
/** Until then, the page chooses the moment and the picture, and may choose better once it has the whole run. */
let isTouched = false;

for (const type of ['pointerdown', 'keydown']) window.addEventListener(type, () => (isTouched = true), { capture: true, once: true });
window.addEventListener('message', ({ data }: MessageEvent<ToTracePage | undefined>) => {
  if (data?.type === 'run') show(data.run, data.hasSource);
  else if (data?.type === 'unreadable') showProblem(data.reason);
});
vscode.postMessage({ type: 'ready' });

function show(run: RunView, hasSource: boolean): void {
  const kept = vscode.getState();
  shown?.dispose();
  try {
    shown = showStoredRun(root, run, {
      choices: kept?.digest === run.digest ? kept.choices : undefined,
      keep: (choices) => isTouched && vscode.setState({ digest: run.digest, choices }),
      actions: hasSource ? [{ title: 'Run this seed again', act: () => vscode.postMessage({ type: 'runSource' }) }] : [],
      savePicture: (parts) => vscode.postMessage({ type: 'picture', svg: pictureOf(parts) }),
    });
  } catch (error) {
    showProblem("This trace can't be drawn.");
    vscode.postMessage({ type: 'problem', message: String(error) });
  }
}

function showProblem(reason: string): void {
  shown?.dispose();
  shown = undefined;
  root.replaceChildren(h('p', { class: 'problem', role: 'alert' }, ...withCode(reason)));
}
