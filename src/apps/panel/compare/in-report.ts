import type { SystemsView } from '../../../output/editor-api/system-view.ts';
import { buildButton } from '../frame/frame.ts';
import { h } from '../shared/dom.ts';
import type { PageChoices } from '../system/host.ts';
import { mountSystems } from '../system/mount.ts';
import { buildComparison } from './compare.ts';

/** Returns the element for the systems. They come first if one has a problem, so that a winner never hides why a test has failed. */
export function mountComparisons(root: HTMLElement, view: SystemsView, choices: PageChoices): HTMLElement {
  const { comparisons = [], systems, notice } = view;
  if (comparisons.length === 0) return root;
  const rest = h('div', { tabindex: -1 });
  const open = (chosen: string): void => {
    choices.system = null;
    mountSystems(rest, { ...view, chosen }, { choices });
    rest.focus();
    (rest.querySelector('.runs') ?? rest).scrollIntoView();
  };
  const pages = comparisons.map((comparison) => buildComparison(comparison, { open }));
  const hasProblem = notice !== undefined || systems.some(({ overview }) => overview.headline.verdict === 'breaks');
  const jump = buildButton({ title: 'Compare the protocols ↓', act: () => pages[0]!.scrollIntoView() });
  root.replaceChildren(...(hasProblem ? [jump, rest, ...pages] : [...pages, rest]));
  return rest;
}
