import type { SystemCode } from '../../../language/model/system-code.ts';
import { literalOf, type Value } from '../../fixes/values.ts';
import type { GoalDecision } from '../../scorecard/goal-kind.ts';

const mostRetries = 16;

export function listRetryDecisions({ serviceCalls = [] }: SystemCode): GoalDecision[] {
  return serviceCalls.flatMap(({ workload, attributes }): GoalDecision[] => {
    const written = literalOf(attributes, 'retries');
    if (typeof written?.value !== 'number') return [];
    const { value, span } = written;
    const lowerTo = (retries: number): Value => ({
      title: `Lower the \`retries\` of \`${workload}\` from ${value} to ${retries} (callers then see more errors)`,
      edits: [{ span, text: String(retries) }],
      cost: 1,
      needsError: retries === 0,
    });
    return [() => Array.from({ length: Math.min(value, mostRetries) }, (_, retries) => lowerTo(retries)).reverse()];
  });
}
