import { isNetworkMetric, isTurnMetric, type Metric } from './metric.ts';
import { covers } from './service-goal.ts';
import type { System } from './system.ts';
import type { MeasuredGoal, ScenarioCode, SystemCode } from './system-code.ts';
import { walkExpression } from './walk.ts';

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

/** These grow with the length of a run. */
const totals: readonly Metric['kind'][] = ['count', 'messages', 'bytes', 'upload'];

/** Why only a scenario of the user's can judge a goal: it limits a `total`, or it measures what only `calls` can cause. */
export function findGoalObstacle(system: System, { expect }: MeasuredGoal): 'total' | 'calls' | null {
  const calls = system.workloads.flatMap((workload) => workload.calls);
  if (expect.kind !== 'metric') return calls.length > 0 ? null : 'calls';
  const metrics: Metric[] = [];
  walkExpression(expect.condition, (part) => {
    if (part.kind === 'metric') metrics.push(part.metric);
  });
  if (metrics.some(({ kind }) => totals.includes(kind))) return 'total';
  const lacksCalls = (metric: Metric): boolean => {
    if (isNetworkMetric(metric) || isTurnMetric(metric) || !('deployment' in metric)) return false;
    if ('operation' in metric)
      return !calls.some(({ deployment, operation }) => deployment === metric.deployment && operation === metric.operation);
    return calls.length === 0 && system.protocols[system.deployments[metric.deployment]!.protocol]!.operations.length > 0;
  };
  return metrics.some(lacksCalls) ? 'calls' : null;
}
