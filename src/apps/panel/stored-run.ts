// The page of a run from a trace file, in the editor and in a report. Without its source, it can't be changed or debugged.

import type { RunView } from '../../output/editor-api/view-model.ts';
import { type Host, type ShownRun, showRun } from './app.ts';
import { type Action, buildButton } from './frame/frame.ts';
import { h, withCode } from './shared/dom.ts';
import type { Choices } from './shared/store.ts';

export interface StoredRunOptions extends Pick<Host, 'savePicture'> {
  readonly choices?: Choices | undefined;
  readonly keep?: Host['keep'];
  readonly actions?: readonly Action[];
}

const ignore = (): void => undefined;

export function showStoredRun(root: HTMLElement, run: RunView, options: StoredRunOptions): ShownRun {
  const { choices, savePicture, keep = ignore, actions = [] } = options;
  const isBroken = run.stored?.ending === 'damaged' || run.stored?.ending === 'incomplete';
  const notes = (run.stored?.notes ?? []).map((note, at) =>
    h('p', { class: `stored-note ${isBroken && at === 0 ? 'problem' : 'note'}`, role: 'status' }, ...withCode(note)),
  );
  const unsaved = { path: [], buttons: actions.map(buildButton), words: notes };
  const ofSource = { reveal: ignore, cursorMoved: ignore, rerun: ignore, walk: ignore, addFault: ignore, addLines: ignore };
  return showRun(
    root,
    run,
    { choices, carried: {}, openingMs: undefined, unsaved, previous: undefined },
    { ...ofSource, debug: undefined, exportRun: ignore, load: ignore, savePicture, keep },
  );
}
