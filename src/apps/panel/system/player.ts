import type { PlayedRun } from '../../../output/editor-api/view-model.ts';
import { button, h } from '../shared/dom.ts';
import { Film } from '../stage/film.ts';
import { findOpeningTime } from '../stage/opening.ts';
import { mountStage } from '../stage/stage.tsx';

/** A button that makes way for the stage of a report's run. */
export function playerView(run: PlayedRun): HTMLElement {
  const onclick = (): void => {
    const holder = h('div', { class: 'stage-holder' });
    const film = new Film(run);
    offer.replaceWith(holder);
    mountStage(holder, film, findOpeningTime(film), {});
    requestAnimationFrame(() => holder.querySelector<HTMLElement>('.play')?.focus());
  };
  const offer = h('p', { class: 'watch' }, button({ class: 'action', onclick }, 'Watch the run'));
  return offer;
}
