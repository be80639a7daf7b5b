import { covers } from './service-goal.ts';
import type { MeasuredGoal, ScenarioCode, SystemCode } from './system-code.ts';

type Goals = Pick<SystemCode, 'measuredGoals' | 'faultModels'>;

/** Where a system has fault models, faults without `under` are an experiment, to which no goal applies. */
export function listGoalsOf({ faults, actions }: ScenarioCode, { measuredGoals = [], faultModels }: Goals): readonly MeasuredGoal[] {
  if (faults !== null) return measuredGoals.filter((goal) => covers(goal, faults));
  return faultModels.length === 0 || actions.length === 0 ? measuredGoals : [];
}

/** The system for a scenario that dsys has written, which measures one thing. */
export function withoutGoals({ measuredGoals: _, ...code }: SystemCode): SystemCode {
  return { ...code, skipsGoals: true };
}
