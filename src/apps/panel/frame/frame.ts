// The first screen of every page: one line of buttons, the headline with its facts, the picture, and what to do.

import { button, h } from '../shared/dom.ts';

export interface Action {
  readonly title: string;
  readonly act: () => void;
}

export interface Bar {
  /** What the page shows, from the general to the particular. */
  readonly path: readonly HTMLElement[];
  readonly buttons: readonly HTMLElement[];
  /** These are in a menu. */
  readonly more: readonly Action[];
}

export interface Frame {
  readonly bar: Bar;
  readonly words: readonly HTMLElement[];
  /** What the user can choose to see in the words and the picture. */
  readonly table?: HTMLElement | undefined;
  readonly picture: HTMLElement | undefined;
  readonly footer?: HTMLElement;
}

export function buildFrame({ bar, words, table, picture, footer }: Frame): HTMLElement {
  return h(
    'div',
    { class: picture ? 'first-screen has-picture' : 'first-screen' },
    h('div', { class: 'frame-bar' }, h('span', { class: 'frame-path' }, ...bar.path), ...bar.buttons, ...buildMenu(bar.more)),
    h('div', { class: 'frame-words' }, ...words),
    ...(table ? [h('div', { class: 'frame-table' }, table)] : []),
    ...(picture ? [h('div', { class: 'frame-picture' }, picture)] : []),
    ...(footer ? [footer] : []),
  );
}

export function buildButton({ title, act }: Action): HTMLButtonElement {
  return button({ class: 'link', onclick: act }, title);
}

function buildMenu(actions: readonly Action[]): HTMLElement[] {
  if (actions.length === 0) return [];
  const menu: HTMLElement = h(
    'div',
    { class: 'frame-menu', popover: 'auto', onclick: () => menu.hidePopover() },
    ...actions.map(buildButton),
  );
  const opener = button({ class: 'frame-more', 'aria-label': 'More actions', title: 'More actions' }, '···');
  opener.popoverTargetElement = menu;
  return [opener, menu];
}
