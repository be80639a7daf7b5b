// What the panel shows while a run goes on, and after the user has stopped it. Times are in ns.

import type { RunMoment } from '../../execution/simulator/run-moment.ts';

/** The state of a request. The server sends it at once, and then twice a second. */
export interface LiveProgress {
  /** The alternative that is running, in a comparison. */
  readonly protocol?: string | undefined;
  /** The value of `vary` that is running. */
  readonly variant?: string | null | undefined;
  readonly seed?: number | undefined;
  readonly seeds?: { readonly done: number; readonly total: number; readonly failing: number } | undefined;
  /** Set once all seeds have run, while some run again for the explanation. */
  readonly isRepeat?: boolean | undefined;
  /** Missing for an exploration, which has no time. */
  readonly moment?: RunMoment | undefined;
  /** How many an exploration has visited. */
  readonly states?: number | undefined;
}

export interface RunningView {
  readonly system: string;
  /** Missing if dsys has written the scenario, so that its name means nothing to the user. */
  readonly scenario: string | undefined;
  /** Missing until the server has begun. */
  readonly progress?: LiveProgress | undefined;
  readonly isStopped?: boolean;
}

/** A run that ends within this time replaces what the panel shows without a step in between. */
export const quickRunMs: number = 150;
