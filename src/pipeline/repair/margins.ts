import { Engine } from '../../analysis/engine/index.ts';
import type { Steps } from '../../analysis/fixes/search-step.ts';
import { isLoss } from '../../findings/outcomes.ts';
import type { Decision, Option } from './decision.ts';
import { isAsGood, type Search } from './search.ts';
import { suspectsOf } from './suspects.ts';
import type { Trial } from './trials.ts';

/* The smallest repair that passes is rarely the one to merge. These steps go a little further. */

/** A margin is sought among this many larger values. */
const mostMarginSteps = 12;

/** Goes on to the next values of each group that would need nearly all of its capacity. */
export function* addMargins(search: Search, repair: Trial): Steps<Trial> {
  let best = repair;
  for (const [decision, chosen] of repair.choice) {
    const { reserve = [] } = decision;
    if (reserve.length === 0 || chosen.added?.nodes === 0) continue;
    const alike = decision
      .options()
      .filter(({ distance, zones, added }) => distance >= chosen.distance && (added?.nodes ?? 1) > 0 && isSamePlace(zones, chosen.zones));
    for (const option of alike.slice(0, mostMarginSteps)) {
      const strained = yield* search.try(new Map([...best.choice, [decision, { ...option, edits: [...option.edits, ...reserve] }]]));
      // A goal for utilization or latency is a margin already.
      if (
        strained === null ||
        strained.risks.length > best.risks.length ||
        strained.errors.some(({ replay }) => replay?.measure.kind !== 'load')
      )
        continue;
      const trial = yield* search.try(new Map([...best.choice, [decision, option]]));
      if (trial && isAsGood(trial, best)) best = trial;
      break;
    }
  }
  return best;
}

/** Whether a placement has all zones of the chosen one. Undefined stands for the written placement. */
export function isSamePlace(zones: Option['zones'], chosen: Option['zones']): boolean {
  return zones && chosen ? chosen.every((zone) => zones.includes(zone)) : zones === chosen;
}

/** An error about data can turn into a mere risk of the same harm. This takes one more step of a setting if that ends the risk too. */
export function* removeRisks(search: Search, start: Trial, decisions: readonly Decision[], repair: Trial): Steps<Trial> {
  const errors = start.errors.filter(({ deployment, outcomes = [] }) => deployment !== undefined && outcomes.some(isLoss));
  const countRisks = ({ system }: Trial): number => {
    const harmed = system.deployments.filter(({ called }) => errors.some(({ deployment }) => deployment === called));
    const risks = harmed.flatMap((each) => system.faultModels.flatMap((model) => Engine.of(system).rulesOf(each, model).risks));
    return risks.filter(({ outcomes }) => outcomes.some(isLoss)).length;
  };
  if (countRisks(repair) === 0) return repair;
  const suspects = suspectsOf(
    repair,
    errors.flatMap(({ requirementIndex: _, ...error }) => repair.system.faultModels.map(({ name }) => ({ ...error, faultModel: name }))),
  );
  for (const decision of decisions.filter((each) => !repair.choice.has(each) && each.delayFor(suspects) === 0)) {
    for (const option of decision.options().filter(({ round, added }) => round === 0 && !added)) {
      const trial = yield* search.try(new Map([...repair.choice, [decision, option]]));
      if (trial && countRisks(trial) < countRisks(repair) && isAsGood(trial, repair)) return trial;
    }
  }
  return repair;
}
