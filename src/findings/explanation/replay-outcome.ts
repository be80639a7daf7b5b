/** What the runs of a worst case show, if it is no outcome of a check or a single run. */
export type ReplayOutcome = {
  readonly kind: 'replayed';
  readonly result: 'stays-safe' | 'meets-goal' | 'misses-goal' | 'overloaded' | 'no-harm' | 'unmeasured';
};
