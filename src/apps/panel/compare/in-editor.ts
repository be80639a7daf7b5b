import type { ComparisonView } from '../../../output/editor-api/comparison-view.ts';
import type { Origin } from '../../../output/editor-api/panel-messages.ts';
import { buildButton } from '../frame/frame.ts';
import { buildComparison, type ComparisonHost } from './compare.ts';

/** Leads from a comparison to its runs, and back. */
export class ComparisonPage {
  private last: { readonly view: ComparisonView; readonly origin: Origin } | undefined;

  constructor(
    private readonly run: (origin: Origin, seed?: number, variant?: string) => void,
    private readonly savePicture: ComparisonHost['savePicture'],
  ) {}

  show(root: HTMLElement, view: ComparisonView, origin: Origin): void {
    const { run, savePicture } = this;
    const open: ComparisonHost['open'] = (system, { seed, variant, schedule }) =>
      run({ ...origin, system, schedule, compares: false }, seed, variant);
    this.last = { view, origin };
    root.replaceChildren(buildComparison(view, { open, rerun: () => run(origin), savePicture }));
  }

  linkBack(root: HTMLElement, { uri, system, scenario }: Origin): void {
    if (!this.last) return;
    const { view, origin } = this.last;
    if (origin.uri !== uri || origin.scenario !== scenario || !view.protocols.some((each) => each.system === system)) return;
    root.querySelector('.frame-path')?.prepend(buildButton({ title: '‹ Comparison', act: () => this.run(origin) }));
  }
}
