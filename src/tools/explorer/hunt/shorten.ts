import { labelsOf, type Run, type Runs, runFrom } from './runs.ts';

/** Shortening ends after this many steps have been replayed. */
const maxReplayedSteps = 100_000;

/**
 * Leaves out steps of a run for as long as it still has the violation with this key. The steps that depend on an omitted one drop out
 * with it. The result is a real run, but not always a shortest one.
 */
export function shortened(runs: Runs, found: Run, key: number | string): Run {
  const { cache } = runs.model;
  const { action, faultEvents } = cache.outcomes;
  // After an omission, a node is in another state, so the same action has another outcome.
  const isAlike = (a: number, b: number): boolean =>
    action[a >>> 1] === action[b >>> 1] &&
    (a & 1) === (b & 1) &&
    cache.nodeOf(a >>> 1) === cache.nodeOf(b >>> 1) &&
    JSON.stringify(faultEvents.get(a >>> 1)) === JSON.stringify(faultEvents.get(b >>> 1));
  let left = maxReplayedSteps;
  const replayed = (labels: readonly number[]): Run | null => {
    let run = runFrom(found.origin);
    for (const label of labels) {
      left -= 1;
      const alike = runs.successorsOf(run, (other) => isAlike(label, other));
      run = alike.find(({ trail }) => trail?.label === label) ?? alike[0] ?? run;
      if (runs.violationsOf(run).some((violation) => violation.key === key)) return run;
    }
    return null;
  };
  let best = found;
  for (let before: Run | null = null; best !== before;) {
    before = best;
    for (let at = labelsOf(best).length - 1; at >= 0 && left > 0; at--) {
      const labels = labelsOf(best);
      if (at < labels.length) best = replayed(labels.toSpliced(at, 1)) ?? best;
    }
  }
  return best;
}
