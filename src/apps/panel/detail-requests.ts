// Asks for the details of a light run, and says that they are on their way.

import { type DetailLevel, lacks } from '../../output/editor-api/run-details.ts';
import type { RunView } from '../../output/editor-api/view-model.ts';
import { buildButton } from './frame/frame.ts';
import { h } from './shared/dom.ts';

const waiting: Readonly<Record<DetailLevel, string>> = { tables: 'Loading the trace…', everything: 'Recording whole values…' };

export class DetailRequests {
  /** Belongs in the bar. */
  readonly status: HTMLElement = h('span', { class: 'detail-status', role: 'status' });
  /** Belongs among the words. */
  readonly failure: HTMLElement = h('p', { class: 'problem', role: 'alert', hidden: true });
  private readonly asked = new Set<DetailLevel>();

  constructor(
    private run: RunView,
    private readonly load: (level: DetailLevel) => void,
  ) {}

  need(level: DetailLevel): void {
    if (!lacks(this.run, level) || this.asked.has(level)) return;
    this.asked.add(level);
    this.load(level);
    this.update(this.run);
  }

  update(run: RunView): void {
    this.run = run;
    const open = this.failure.hidden ? [...this.asked].find((level) => lacks(run, level)) : undefined;
    this.status.textContent = open ? waiting[open] : '';
    this.status.setAttribute('aria-busy', String(open !== undefined));
  }

  fail(reason: string): void {
    const retry = (): void => {
      const levels = [...this.asked];
      this.failure.hidden = true;
      this.asked.clear();
      for (const level of levels) this.need(level);
    };
    this.failure.replaceChildren(`Couldn't load the trace: ${reason}. `, buildButton({ title: 'Try again', act: retry }));
    this.failure.hidden = false;
    this.update(this.run);
  }
}
