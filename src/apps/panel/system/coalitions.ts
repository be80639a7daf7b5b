import { coalitionLists } from '../../../analysis/views/overview/coalition-words.ts';
import type { SystemOverview } from '../../../analysis/views/overview/system-overview.ts';
import { h } from '../shared/dom.ts';
import { rich } from './parts.ts';

/** How few members and domains can halt or fork each ledger. */
export function coalitionViews(overview: Pick<SystemOverview, 'coalitions'>): HTMLElement[] {
  return coalitionLists(overview).map(({ title, items }) =>
    h('section', {}, h('h2', {}, ...rich(title)), h('ul', {}, ...items.map((item) => h('li', {}, ...rich(item))))),
  );
}
