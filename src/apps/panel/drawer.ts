// The tabs below the stage. At most one is open.

import { button, h } from './shared/dom.ts';
import type { Store } from './shared/store.ts';

export interface DrawerPage {
  readonly title: string;
  /** What is worth knowing without opening it. */
  readonly note?: string;
  /** A page without content has no tab. */
  readonly content: readonly HTMLElement[];
}

export function buildDrawer(store: Store, pages: readonly DrawerPage[]): HTMLElement {
  const entries = pages
    .filter(({ content }) => content.length > 0)
    .map(({ title, note, content }) => {
      const onclick = (): void => store.set({ drawer: store.get().drawer === title ? undefined : title });
      const tab = button({ class: 'tab', onclick }, title, ...(note ? [' ', h('small', {}, note)] : []));
      return { title, tab, page: h('div', { class: 'drawer-page' }, ...content) };
    });
  const show = (): void => {
    for (const { title, tab, page } of entries) {
      page.hidden = title !== store.get().drawer;
      tab.setAttribute('aria-expanded', String(!page.hidden));
    }
  };
  show();
  store.subscribe(show);
  const tabs = h('div', { class: 'drawer-tabs', role: 'group', 'aria-label': 'Details of the run' }, ...entries.map(({ tab }) => tab));
  return h('div', { class: 'drawer' }, tabs, ...entries.map(({ page }) => page));
}
