// The page of a run that goes on, or that the user has stopped. It changes in place, so that Stop keeps the focus.

import { render } from 'preact';
import type { RunningView } from '../../../output/editor-api/running-view.ts';
import { buildButton, buildFrame } from '../frame/frame.ts';
import { h, withCode } from '../shared/dom.ts';
import { mountServed } from '../stage/served/mount.tsx';
import { roundNow, writePath, writeSentences, writeTitle } from './running-words.ts';

export interface RunningHost {
  readonly stop: () => void;
  readonly rerun: () => void;
}

export class RunningPage {
  private readonly state = h('span', { class: 'running-state', role: 'status' });
  private readonly name = h('b');
  private readonly path = h('span', { class: 'facts' });
  private readonly title = h('h1', { class: 'frame-headline' });
  private readonly sentences = h('p', { class: 'running-words' });
  private readonly chart = h('div', { class: 'stage-holder' });
  private readonly button = buildButton({ title: '', act: () => (this.isStopped ? this.host.rerun() : this.host.stop()) });
  private isStopped = false;

  constructor(
    root: HTMLElement,
    private readonly host: RunningHost,
  ) {
    const bar = { path: [this.state, this.name, this.path], buttons: [this.button], more: [] };
    const frame = buildFrame({ bar, words: [this.title, this.sentences], picture: this.chart });
    frame.classList.add('running');
    // The button that has started the run is gone.
    const hadFocus = document.hasFocus();
    root.replaceChildren(frame);
    if (hadFocus) this.button.focus();
    window.addEventListener('keydown', this.stopOnEscape);
  }

  update(view: RunningView): void {
    const moment = view.progress?.moment;
    this.isStopped = view.isStopped === true;
    this.state.textContent = this.isStopped ? 'Stopped' : '';
    this.name.textContent = view.scenario ?? '';
    this.path.textContent = writePath(view);
    this.title.textContent = writeTitle(view);
    this.sentences.replaceChildren(...withCode(writeSentences(view)));
    this.button.textContent = this.isStopped ? 'Run again' : 'Stop';
    this.button.title = this.isStopped ? '' : 'Stop the run (Escape)';
    if (!moment) return;
    const { duration, faults, served = { duration, from: 0, rows: [] } } = moment;
    mountServed(this.chart, { runs: [{ served }], faults, now: roundNow(moment) });
  }

  dispose(): void {
    window.removeEventListener('keydown', this.stopOnEscape);
    render(null, this.chart);
  }

  private readonly stopOnEscape = ({ key }: KeyboardEvent): void => {
    if (key === 'Escape' && !this.isStopped) this.host.stop();
  };
}
