import type { Expression } from '../../../language/model/code.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import { walkExpression } from '../../../language/model/walk.ts';

/** The metrics of all lines of a scenario, in the order of the text. */
export function listAskedMetrics({ expectations }: Pick<Scenario, 'expectations'>): Metric[] {
  const found: Metric[] = [];
  const visit = (part: Expression): void => {
    if (part.kind === 'metric') found.push(part.metric);
  };
  for (const { expect } of expectations) if (expect.kind === 'metric') walkExpression(expect.condition, visit);
  return found;
}
