// What isn't saved, and why the page may be out of date.

import type { FromPanelBody, Origin, Staleness } from '../../output/editor-api/panel-messages.ts';
import { type Action, buildButton } from './frame/frame.ts';
import { button, h } from './shared/dom.ts';

const reasons: Readonly<Record<Staleness, string>> = {
  edited: 'The file has changed since this run.',
  running: 'This is the previous run. Simulating again…',
};

/** Marks the page as out of date, or with null as current. */
export function markStale(root: HTMLElement, staleness: Staleness | null): void {
  root.querySelector('.first-screen, .run-head')?.classList.toggle('stale', staleness !== null);
  showNotice(root, staleness === null ? undefined : reasons[staleness]);
}

/** Marks the system view as that of an earlier text, and says why if it can't follow. Its fixes then no longer fit. */
export function markInvalid(root: HTMLElement, why: string | undefined, isStale: boolean): void {
  // While the user types, the view only fades, so that nothing moves.
  root.ariaBusy = String(isStale && why === undefined);
  root.querySelector('.first-screen')?.classList.toggle('stale', why !== undefined);
  for (const apply of root.querySelectorAll<HTMLButtonElement>('button.apply')) apply.disabled = why !== undefined;
  showNotice(root, why);
}

function showNotice(root: HTMLElement, text: string | undefined): void {
  const shown = root.querySelector('.stale-notice');
  if (shown?.textContent === text) return;
  shown?.remove();
  if (text) root.querySelector('.frame-path, .run-head, .proof')?.prepend(h('span', { class: 'stale-notice', role: 'status' }, text));
}

export function showOffer(root: HTMLElement, action: Action): void {
  root.querySelector('.offer')?.remove();
  root.querySelector('.frame-path')?.after(h('span', { class: 'offer' }, buildButton(action)));
}

export type UnsavedParts = Readonly<Record<'path' | 'buttons' | 'words', readonly HTMLElement[]>>;

/** Offers to save a scenario that dsys has written, or the lines that clicks have added. */
export function offerToSave(origin: Origin, post: (message: FromPanelBody) => void, saved: () => void): UnsavedParts {
  const { lines = [], isUnsaved } = origin;
  if (!isUnsaved && lines.length === 0) return { path: [], buttons: [], words: [] };
  const added = lines.flatMap((line, at) => [at === 0 ? 'Added: ' : ', ', h('code', {}, line)]);
  const undo = buildButton({ title: 'Undo', act: () => post({ type: 'rerun', origin: { ...origin, lines: lines.slice(0, -1) } }) });
  const notice = h('p', { class: 'unsaved' }, h('span', { role: 'status' }, ...added), undo);
  const title = 'Back to the system';
  const back = button({ class: 'link', title, 'aria-label': title, onclick: () => post({ type: 'showSystem', origin }) }, '‹ System');
  const act = (): void => {
    post({ type: 'saveScenario', origin });
    saved();
    save.replaceWith(h('span', { role: 'status' }, 'Saved.'));
    notice.remove();
    back.focus();
  };
  const save = buildButton({ title: isUnsaved ? 'Save the scenario' : 'Save in the scenario', act });
  return { path: isUnsaved ? [back] : [], buttons: [save], words: lines.length > 0 ? [notice] : [] };
}
