import { formatDuration, roundTo } from '../../../base/units.ts';
import { inBoth } from '../../../base/versions.ts';
import { ifDecided } from '../../../base/work.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { crashesOf, worstPause } from '../../facts/worst-pause.ts';
import { type Comparison, leastDifference } from '../../scorecard/compare.ts';
import type { GoalChange } from '../../scorecard/goal-kind.ts';
import type { Figure, MeasuredComponent, Scorecard } from '../../scorecard/scorecard.ts';
import { SingleFailures } from '../../scorecard/single-failures.ts';

/** How the pauses after failures differ, with or without a goal. */
export function describePauseChanges(comparison: Comparison<MeasuredComponent>): GoalChange[] {
  const changes = comparison.compareFigures(measurePauses);
  const change = changes.find(({ trend }) => trend === 'worse') ?? changes.find(({ now }) => now.faults === null);
  // A pause also goes away if it turns into an outage.
  if (change === undefined || (change.trend === 'better' && comparison.survival === 'worse')) return [];
  const { old, now } = inBoth(change, ({ value }) => formatDuration(roundTo(value, 3)));
  const predicate =
    change.now.value === 0
      ? `no longer pause(s) after a failure (previously for up to ${old})`
      : `now pause(s) for up to ${now} after a failure, instead of ${old}`;
  return [{ effect: change.trend, kind: 'pause', predicate }];
}

/** The longest pause after any single failure, and that of a deployment under each fault model. */
function measurePauses(card: Scorecard, subject: MeasuredComponent): Figure[] {
  const { system, engine } = card;
  const { deployment, component } = subject;
  const singles = card.use(SingleFailures);
  const states = singles.listFor(subject).map((failures) => singles.findState(subject, failures));
  const rerouted = system.faultModels.filter((faults) => engine.rerouteOf(component, faults) > 0);
  const measureUnder = (faults: FaultModel): number => engine.assess(component, faults).pause.least;
  const longest = states.reduce((most, { pause }) => Math.max(most, pause), Math.max(0, ...rerouted.map(measureUnder)));
  // A failover is no loss where there was an outage, and an outage is no gain where there was a failover.
  if (longest === 0 && states.some(({ state }) => state === 'down')) return [];
  const common = { part: '', noise: leastDifference.pause };
  const underModels = system.faultModels.flatMap((faults) => {
    if (rerouted.includes(faults)) return { ...common, faults, value: measureUnder(faults) };
    const value = deployment && ifDecided(() => worstPause(system, [deployment], crashesOf(faults)).time);
    return value ? { ...common, faults, value } : [];
  });
  return [{ ...common, faults: null, value: longest }, ...underModels];
}
