// The steps of a story and the goals that it meets or misses, as a list.

import { toneSigns } from '../../../findings/tone.ts';
import { clockText, type Ending, type Story } from '../../../output/diagram/story.ts';
import { button, h, rich } from './dom.ts';
import { goalBar } from './goal-bar.ts';

/** @param goTo gets the time of a step that the user has clicked. */
export function listSteps({ steps, endings, end }: Story, goTo: (time: number) => void): HTMLElement[] {
  const item = (time: number, when: string, { tone, text, figure }: Ending, look: string): HTMLElement => {
    const parts = [h('span', { class: `when tone-${tone}` }, when), h('span', {}, ...rich(text)), ...(figure ? [goalBar(figure)] : [])];
    return h('li', { class: look }, button({ onclick: () => goTo(time) }, ...parts));
  };
  const items = [
    ...steps.map((step) => item(step.time, clockText(step.time), step, 'event')),
    ...endings.map((ending) => item(end, toneSigns[ending.tone][0], ending, `ending tone-${ending.tone}`)),
  ];
  return items.length === 0 ? [] : [h('ol', { class: 'walkthrough', 'aria-label': 'Steps' }, ...items)];
}
