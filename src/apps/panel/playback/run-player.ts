import { focusedOn, openingFocus } from '../../../output/diagram/diagram.ts';
import type { ClickTarget } from '../../../output/diagram/shapes.ts';
import type { PlaybackView, SourcePlace } from '../../../output/editor-api/view-model.ts';
import { button } from '../shared/dom.ts';
import { Player } from './player.ts';

interface Actions {
  readonly reveal: (place: SourcePlace) => void;
  readonly goTo: (timeMs: number) => void;
}

/** The diagram of a run. A click on a box goes to its line. */
export function runPlayer({ diagram, story, subject, places }: PlaybackView, { reveal, goTo }: Actions): HTMLElement {
  const components = new Map(diagram.boxes.map(({ id, component }) => [id, component]));
  const actionOf = ({ box = '' }: ClickTarget): (() => void) | null => {
    const place = places[components.get(box) ?? -1];
    return place ? () => reveal(place) : null;
  };
  const focus = openingFocus(diagram, subject);
  const onFocus = (box: string | null): void => player.show(focusedOn(diagram, box), story);
  const links = [button({ class: 'link', onclick: () => goTo(player.clock.time / 1e6) }, 'Messages at this time')];
  const player: Player = new Player({ whole: diagram, focus, onFocus, actionOf, isEditable: false, links });
  onFocus(focus);
  return player.element;
}
