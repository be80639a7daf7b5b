// A light view of a run leaves out its heavy parts. The panel, the debugger and exports load them when they need them.

import type { RunView } from './view-model.ts';

/**
 * `tables` are the messages, events, states and steps, and all flights. `everything` adds the whole values of variables and the lines
 * that each step ran, for which the seed runs again.
 */
export type DetailLevel = 'tables' | 'everything';

/** These replace the fields of a light view. */
export type RunDetails = Pick<RunView, 'messages' | 'events' | 'states' | 'steps' | 'code' | 'texts' | 'omitted' | 'scene'>;

export function lacks({ deferred }: RunView, level: DetailLevel): boolean {
  return deferred !== undefined && (level === 'everything' || !deferred.hasTables);
}

/** Answers may come in any order, so a view keeps what it has already. */
export function addDetails(run: RunView, level: DetailLevel, details: RunDetails): RunView {
  const { deferred, ...rest } = run;
  if (!deferred || !lacks(run, level)) return run;
  return { ...rest, ...details, ...(level === 'tables' && { deferred: { ...deferred, hasTables: true } }) };
}
