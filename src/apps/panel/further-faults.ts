// Adds a fault to a replay. Unlike a line of its scenario, this also lets operators use other copies.

import type { ReplayFault } from '../../findings/replay.ts';
import type { FurtherFaults } from '../../output/editor-api/view-model.ts';
import { button, h } from './shared/dom.ts';

/** The fault comes just after the slider's time, so that what the stage shows still happens, but never before the first fault. */
export function faultChooser({ start, offers }: FurtherFaults, timeNow: () => number, addFault: (fault: ReplayFault) => void): HTMLElement {
  const chooser = h('select', {}, ...offers.map(({ label }) => h('option', {}, label)));
  const onclick = (): void => {
    const offer = offers[chooser.selectedIndex];
    const elapsed = timeNow() - start;
    const unit = elapsed < 10e9 ? 1e7 : 1e9;
    if (offer) addFault({ ...offer.fault, at: Math.max(0, unit * (Math.floor(elapsed / unit) + 1)), lasts: null });
  };
  return h(
    'p',
    { class: 'further-faults' },
    h('label', {}, 'Also fail ', chooser, ' after this time'),
    button({ class: 'action', onclick }, 'Run with it'),
  );
}
