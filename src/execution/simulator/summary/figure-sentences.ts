import { counted } from '../../../base/units.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Expectation } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import type { RunResult } from '../result.ts';
import { limitOf, roundedText } from './limit.ts';

/** What an expectation on one figure of a network or a spread says about a run, without a full stop. Null for other expectations. */
export function describeFigure(
  system: System,
  expectation: Expectation,
  outcome: RunResult['expectations'][number] | undefined,
): string | null {
  const { expect } = expectation;
  if (!outcome || outcome.gap === 'condition-error' || expect.kind !== 'metric') return null;
  if (expect.condition.kind === 'metric' && expect.condition.metric.kind === 'stays_connected')
    return outcome.held ? 'The network stayed connected' : 'The network split';
  const bounded = limitOf(system, expectation);
  if (!bounded || outcome.measured === null) return null;
  const { metric, limit } = bounded;
  return describeValue(metric, outcome.measured, roundedText(outcome.measured, limit.unit, limit.value));
}

function describeValue(metric: Metric, value: number, measured: string): string | null {
  switch (metric.kind) {
    case 'connected_share':
      return `${measured} of the working nodes stayed connected`;
    case 'worst_diameter':
    case 'worst_latency':
      if (value === Infinity) return 'The network split';
      return `The farthest nodes were ${metric.kind === 'worst_diameter' ? counted(value, 'hop') : measured} apart`;
    case 'time_to_reach':
      if (value === Infinity) return `${metric.event} didn't always reach ${metric.share} of the members`;
      return `${metric.event} took ${measured} (${metric.statistic}) to reach ${metric.share} of the members`;
    case 'repeats':
      return `${measured} of the ${metric.event} events repeated an earlier value`;
    default:
      return null;
  }
}
