import { covers, type Goal } from '../../language/model/service-goal.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { callsText } from '../../language/model/text/metric-text.ts';
import type { Figure } from '../scorecard/scorecard.ts';

export interface GoalLimit<Measure extends Goal['measure'] = Goal['measure']> extends Figure {
  readonly part: Measure;
  /** Whether a fault model only repeats the limit of the goal without `under`. */
  readonly isInherited: boolean;
}

/** For each metric, the limit without `under`, and then the tightest one under each fault model. So `diff` sees through a moved `under`. */
export function listGoalLimits<Measure extends Goal['measure']>(
  { faultModels }: System,
  goals: readonly (Goal & { readonly measure: Measure })[],
): GoalLimit<Measure>[] {
  return [...Map.groupBy(goals, ({ measure }) => measure)].flatMap(([part, same]) => {
    const findLimit = (model: FaultModel | null): number =>
      Math.min(...same.flatMap((goal) => (covers(goal, model?.name) ? goal.limit : [])));
    return [null, ...faultModels].flatMap((faults) => {
      const value = findLimit(faults);
      return value === Infinity ? [] : { faults, part, value, isInherited: faults !== null && value === findLimit(null) };
    });
  });
}

/** " for `users on eu`". Empty for a goal about a whole service or deployment. */
export function describeCalls({ calls }: Pick<Goal, 'calls'>): string {
  return calls ? ` for \`${callsText(calls)}\`` : '';
}

export function describeFaults({ faults }: Figure): string {
  return faults ? ` under \`${faults.name}\`` : '';
}
