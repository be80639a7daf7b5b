import type { Expression } from '../../../language/model/code.ts';
import type { Figure } from '../../../language/model/figure.ts';
import { isNetworkMetric, type Metric } from '../../../language/model/metric.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import { someExpression, walkExpression } from '../../../language/model/walk.ts';

type Lines = Pick<Scenario, 'expectations' | 'measures' | 'takesAllMeasures' | 'deployments'>;

/** The metrics that a run of a scenario must measure. */
export function listAskedMetrics(scenario: Lines): Metric[] {
  const found: Metric[] = [];
  const visit = (part: Expression): void => {
    if (part.kind === 'metric') found.push(part.metric);
  };
  for (const code of listAskedCode(scenario)) walkExpression(code, visit);
  return found;
}

/** The expectations come last, so that their value counts where a `measure` has the same metric. */
export function listAskedCode(scenario: Lines): Expression[] {
  const { expectations, measures = [] } = scenario;
  return [
    ...measures.filter((figure) => !isMeasuredApart(scenario, figure)).map(({ value }) => value),
    ...expectations.flatMap(({ expect }) => (expect.kind === 'metric' ? expect.condition : [])),
  ];
}

/** Whether a `measure` needs a run of its own, because it takes probes, a monitor, or deployments that the scenario doesn't start. */
export function isMeasuredApart({ takesAllMeasures, deployments }: Lines, { value }: Figure): boolean {
  if (takesAllMeasures) return false;
  const isIntrusive = (part: Expression): boolean => part.kind === 'metric' && ('service' in part.metric || isNetworkMetric(part.metric));
  return deployments === 'affected' || someExpression(value, isIntrusive);
}
