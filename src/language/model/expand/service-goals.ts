import { checked } from '../attributes.ts';
import { type Bounds, bounds } from '../bounds.ts';
import { metricTable } from '../builtins/metrics.ts';
import type { Expression } from '../code.ts';
import { type Calls, type Goal, isLatency } from '../service-goal.ts';
import type { Deployment } from '../system.ts';
import { chooseCallers } from './chosen-callers.ts';
import type { ExpandContext } from './context.ts';

/** By how much `<` and `>` exclude the limit: more than rounding errors, and less than anything that is printed. */
const strictMargins = { share: 1e-12, ns: 0.25 };

export function withGoals(context: ExpandContext, deployments: readonly Deployment[]): Deployment[] {
  return deployments.map((deployment) => {
    const stated = context.code.deploymentGoals?.find(({ run }) => run === deployment.index);
    return stated ? { ...deployment, goals: stated.goals.flatMap((goal) => expandGoal(context, goal) ?? []) } : deployment;
  });
}

export function expandGoal(context: ExpandContext, { calls, ...code }: Goal<Expression>): Goal | null {
  const { measure, limit: written } = code;
  const limit = context.number(written);
  if (limit === undefined || !checked(context, nameMetric(measure), limit, findBounds(code), written.span, written.type)) return null;
  const stated = measure === 'failures' ? 1 - limit : limit;
  const goal = { ...code, limit: code.isStrict ? excludeLimit(measure, stated) : stated };
  if (!calls) return goal;
  const chosen = chooseCallers(context, calls, []);
  return chosen?.kind === 'metric' ? { ...goal, calls: chosen.metric as Calls } : null;
}

function nameMetric(measure: Goal['measure']): string {
  if (isLatency(measure)) return 'latency';
  return measure === 'failures' ? 'success' : measure;
}

function findBounds({ measure, isStrict }: Goal<Expression>): Bounds {
  if (isLatency(measure)) return bounds.positive;
  if (metricTable.get(nameMetric(measure))?.unit !== 'ratio') return isStrict ? bounds.positive : bounds.nonNegative;
  if (!isStrict) return bounds.probability;
  if (measure === 'utilization') return bounds.share;
  return { allowed: 'at least 0% and below 100%', holds: (share) => share >= 0 && share < 1 };
}

function excludeLimit(measure: Goal['measure'], limit: number): number {
  if (measure === 'downtime' || isLatency(measure)) return limit - Math.max(strictMargins.ns, limit * Number.EPSILON);
  return measure === 'availability' ? limit + strictMargins.share : limit - strictMargins.share;
}
