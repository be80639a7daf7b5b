// The tabs below the first screen. At most one is open.

import { button, h } from '../shared/dom.ts';

export interface DrawerPage {
  readonly title: string;
  /** What is worth knowing without opening it. */
  readonly note?: string | undefined;
  /** A page without content has no tab. */
  readonly content: readonly HTMLElement[];
}

export interface Drawer {
  readonly element: HTMLElement;
  readonly open: (title: string | undefined) => void;
}

export function buildDrawer(pages: readonly DrawerPage[], first: string | undefined, chosen: Drawer['open']): Drawer {
  const entries = pages
    .filter(({ content }) => content.length > 0)
    .map(({ title, note, content }) => {
      const page = h('div', { class: 'drawer-page' }, ...content);
      const onclick = (): void => {
        const next = page.hidden ? title : undefined;
        open(next);
        chosen(next);
      };
      return { title, page, tab: button({ class: 'tab', onclick }, title, ...(note ? [' ', h('small', {}, note)] : [])) };
    });
  const open: Drawer['open'] = (wanted) => {
    for (const { title, tab, page } of entries) {
      page.hidden = title !== wanted;
      tab.setAttribute('aria-expanded', String(!page.hidden));
    }
  };
  open(first);
  const tabs = h('div', { class: 'drawer-tabs', role: 'group', 'aria-label': 'Details' }, ...entries.map(({ tab }) => tab));
  return { element: h('div', { class: 'drawer' }, tabs, ...entries.map(({ page }) => page)), open };
}
