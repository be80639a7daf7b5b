// The time slider and Play. Each gap between two moments gets the same room and the same time, which skips quiet periods.

import { clockText } from '../../../output/diagram/story.ts';
import { button, h } from '../shared/dom.ts';

const notches = 10;
/** Playing spends this long on a gap, unless the whole story would then take longer than `longestPlayMs`. */
const [gapMs, longestPlayMs] = [1200, 15_000];

export class Clock {
  private readonly slider = h('input', { type: 'range', min: 0, 'aria-label': 'Time', oninput: () => this.pause() });
  private readonly play = button({ class: 'action play', onclick: () => (this.timer === undefined ? this.start() : this.pause()) }, 'Play');
  private readonly label = h('span', { class: 'clock' });
  readonly element = h('p', { class: 'transport' }, this.play, this.slider, this.label);
  private moments: readonly number[] = [0];
  private timer: number | undefined;

  /** Called when the slider has moved. */
  onMove: () => void = () => undefined;

  /** @param changed gets the latest moment that has been reached. */
  constructor(private readonly changed: (moment: number) => void) {}

  get time(): number {
    const position = this.slider.valueAsNumber / notches;
    const [from = 0, to = from] = this.moments.slice(Math.floor(position));
    const time = from + (to - from) * (position % 1);
    return to - from > 30e9 && time > from ? Math.round(time / 1e9) * 1e9 : time;
  }

  show(moments: readonly number[], time: number): void {
    this.moments = moments;
    this.slider.max = `${(moments.length - 1) * notches}`;
    for (const control of [this.slider, this.play]) control.disabled = moments.length < 2;
    this.goTo(time);
  }

  goTo(time: number): void {
    this.slider.valueAsNumber =
      notches *
      Math.max(
        0,
        this.moments.findLastIndex((moment) => moment <= time),
      );
    this.pause();
  }

  private start(): void {
    const { slider } = this;
    if (slider.value === slider.max || slider.valueAsNumber <= notches) slider.valueAsNumber = 0;
    const stride = matchMedia('(prefers-reduced-motion: reduce)').matches ? notches : 1;
    const tick = (): void => {
      slider.valueAsNumber = stride * (Math.floor(slider.valueAsNumber / stride) + 1);
      if (slider.value === slider.max || !slider.isConnected) this.pause();
      else this.moved();
    };
    this.timer = window.setInterval(tick, (Math.min(gapMs, longestPlayMs / this.moments.length) * stride) / notches);
    this.play.textContent = 'Pause';
    this.moved();
  }

  private pause(): void {
    window.clearInterval(this.timer);
    this.timer = undefined;
    this.play.textContent = 'Play';
    this.moved();
  }

  private moved(): void {
    this.label.textContent = clockText(this.time);
    this.slider.setAttribute('aria-valuetext', clockText(this.time));
    this.changed(this.moments[Math.floor(this.slider.valueAsNumber / notches)] ?? 0);
    this.onMove();
  }
}
