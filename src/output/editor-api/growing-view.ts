import type { SystemViewParams, SystemViewResult } from './messages.ts';
import type { SystemsView } from './system-view.ts';

type Stage = SystemViewParams['upTo'];

/** Yields ever fuller versions of the system view, until one is complete. Whenever `ask` gives null, the text has changed. */
export async function* growView(first: Stage, ask: (upTo: Stage) => Promise<SystemViewResult>): AsyncGenerator<SystemsView> {
  for (let upTo = first; ;) {
    const view = await ask(upTo);
    if (view) yield view;
    if (view && !view.isPartial) return;
    upTo = !view || view.isChecking ? 'verdict' : undefined;
  }
}
