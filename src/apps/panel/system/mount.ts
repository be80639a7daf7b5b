// The entry point of the system view, for the panel, the HTML report and any other page. Its styles are in system.css.

import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { SystemsView, SystemView } from '../../../output/editor-api/system-view.ts';
import { summaryView } from '../runs/summary-view.ts';
import { button, h } from '../shared/dom.ts';
import { newChoices, type PageChoices, type SystemChoices, type SystemHost } from './host.ts';
import { mark, rich, toneOfVerdict } from './parts.ts';
import { systemView } from './system.ts';

export interface MountOptions {
  readonly host?: SystemHost;
  /** Pass the same object for each new version of the view, so that the user's clicks survive edits. */
  readonly choices?: PageChoices;
  /** Whether to show every system and every row at once, as on paper. */
  readonly isComplete?: boolean;
}

/** Replaces the content of `root` with the view. */
export function mountSystems(root: HTMLElement, view: SystemsView, options: MountOptions = {}): void {
  const { host = {}, choices = newChoices(), isComplete = false } = options;
  const { systems, summaries = [], notice, footer } = view;
  const keyOf = ({ overview: { system, span } }: SystemView): string => `${span.uri} ${system}`;
  const chosen =
    systems.find((each) => keyOf(each) === choices.system) ?? systems.find(({ overview }) => overview.system === view.chosen) ?? systems[0];
  const choicesOf = (system: SystemView): SystemChoices => getOrInsert(choices.bySystem, keyOf(system), () => ({ failed: null, open: {} }));
  const draw = (system: SystemView): HTMLElement[] => [
    ...(systems.length > 1 && !isComplete ? [] : [h('p', { class: 'system-name note' }, system.overview.system)]),
    systemView(system, host, isComplete ? { failed: choicesOf(system).failed, open: {} } : choicesOf(system), isComplete),
  ];
  const tabs = systems.map((system) => {
    const { headline, system: name, span } = system.overview;
    const onclick = (): void => {
      choices.system = keyOf(system);
      mountSystems(root, view, { host, choices });
      root.querySelector<HTMLElement>('[aria-current]')?.focus();
    };
    const isShared = systems.some((other) => other !== system && other.overview.system === name);
    const attributes = { class: 'toggle', 'aria-current': system === chosen && 'page', title: headline.text.replaceAll('`', ''), onclick };
    return button(attributes, mark(toneOfVerdict[headline.verdict]), ` ${name}${isShared ? ` (${span.uri.split('/').at(-1)})` : ''}`);
  });
  // An element that leaves the page forgets how far it was scrolled.
  const sheets = [...root.querySelectorAll('.sheet')].map((sheet) => ({ sheet, left: sheet.scrollLeft, top: sheet.scrollTop }));
  root.replaceChildren(
    h(
      'div',
      { class: 'systems' },
      ...(notice === undefined ? [] : [h('p', { class: 'notice', role: 'status' }, mark('unknown'), ' ', ...rich(notice))]),
      ...(systems.length > 1 && !isComplete ? [h('nav', { class: 'chips', 'aria-label': 'Systems, worst result first' }, ...tabs)] : []),
      ...(isComplete ? systems : chosen ? [chosen] : []).flatMap(draw),
      ...summaries.flatMap(({ title, summary }) => [h('p', { class: 'system-name note' }, title), summaryView(summary)]),
      ...(footer === undefined ? [] : [h('footer', { class: 'note' }, footer)]),
    ),
  );
  for (const { sheet, left, top } of sheets) sheet.scrollTo(left, top);
}
