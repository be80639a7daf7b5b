import type { ReplayFault } from '../../../base/replay.ts';
import { focusedOn, openingFocus } from '../../../output/diagram/diagram.ts';
import type { ClickTarget } from '../../../output/diagram/shapes.ts';
import type { FurtherFaults, PlaybackView, SourcePlace } from '../../../output/editor-api/view-model.ts';
import { button, h } from '../shared/dom.ts';
import { Player } from './player.ts';

export interface RunPlayer {
  readonly element: HTMLElement;
  timeMs(): number;
  /** Follows another view to a time. */
  seek(timeMs: number): void;
}

export interface RunPlayerActions {
  readonly moved: (timeMs: number) => void;
  readonly reveal: (place: SourcePlace) => void;
  readonly goTo: (timeMs: number) => void;
  readonly showState: (node: number, timeMs: number) => void;
  readonly addFault: (fault: ReplayFault) => void;
}

/** The diagram of a run. A click on a box goes to its line, and one on a node shows its state. */
export function runPlayer(
  { diagram, story, subject, places }: PlaybackView,
  further: FurtherFaults | undefined,
  { reveal, goTo, showState, addFault, moved }: RunPlayerActions,
): RunPlayer {
  const components = new Map(diagram.boxes.map(({ id, component }) => [id, component]));
  const actionOf = ({ box, kind, indices: [node = 0] }: ClickTarget): (() => void) | null => {
    if (box === undefined) return kind === 'nodes' ? () => showState(node, player.clock.time / 1e6) : null;
    const place = places[components.get(box) ?? -1];
    return place ? () => reveal(place) : null;
  };
  const focus = openingFocus(diagram, subject);
  const onFocus = (box: string | null): void => player.show(focusedOn(diagram, box), story);
  const links = [button({ class: 'link', onclick: () => goTo(player.clock.time / 1e6) }, 'Messages at this time')];
  const footer = further?.offers.length ? [faultChooser(further, () => player.clock.time, addFault)] : [];
  const player: Player = new Player({ whole: diagram, focus, onFocus, actionOf, isEditable: false, links, footer });
  onFocus(focus);
  const { clock, element } = player;
  const timeMs = (): number => clock.time / 1e6;
  const tell = (): void => moved(timeMs());
  clock.onMove = tell;
  const seek = (time: number): void => {
    clock.onMove = () => undefined;
    clock.goTo(Math.round(time * 1e6));
    clock.onMove = tell;
  };
  return { element, timeMs, seek };
}

/** The fault comes just after the slider's time, so that what the diagram shows still happens, but never before the first fault. */
function faultChooser({ start, offers }: FurtherFaults, timeNow: () => number, addFault: RunPlayerActions['addFault']): HTMLElement {
  const chooser = h('select', {}, ...offers.map(({ label }) => h('option', {}, label)));
  const onclick = (): void => {
    const offer = offers[chooser.selectedIndex];
    const elapsed = timeNow() - start;
    const unit = elapsed < 10e9 ? 1e7 : 1e9;
    if (offer) addFault({ ...offer.fault, at: Math.max(0, unit * (Math.floor(elapsed / unit) + 1)), lasts: null });
  };
  return h(
    'p',
    { class: 'diagram-tools' },
    h('label', {}, 'Also fail ', chooser, ' after this time'),
    button({ class: 'action', onclick }, 'Run with it'),
  );
}
