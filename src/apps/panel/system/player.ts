import type { PlayedRun } from '../../../output/editor-api/view-model.ts';
import { buildFrame } from '../frame/frame.ts';
import { listFacts, writeFact } from '../frame/words.ts';
import { button, h } from '../shared/dom.ts';
import { Film } from '../stage/film.ts';
import { findOpeningTime } from '../stage/opening.ts';
import { mountStage } from '../stage/stage.tsx';

/** The stage of a report's run. */
export function buildPlayer(run: PlayedRun): HTMLElement {
  const holder = h('div', { class: 'stage-holder' });
  const film = new Film(run);
  const switcher = h('span', { class: 'switch' });
  const words = listFacts(film.account.facts.map(({ fact }) => ({ content: writeFact(fact) })));
  mountStage(holder, film, findOpeningTime(film), { switcher });
  return buildFrame({ bar: { path: [], buttons: [switcher], more: [] }, words, picture: holder });
}

/** A button that makes way for it. */
export function playerView(run: PlayedRun): HTMLElement {
  const onclick = (): void => {
    const player = buildPlayer(run);
    offer.replaceWith(player);
    requestAnimationFrame(() => requestAnimationFrame(() => player.querySelector<HTMLElement>('.play')?.focus()));
  };
  const offer = h('p', { class: 'watch' }, button({ class: 'action', onclick }, 'Watch the run'));
  return offer;
}
