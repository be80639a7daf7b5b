import type { Replay } from '../../../findings/replay.ts';
import { metrics } from '../../../language/model/builtins/metrics.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import type { Estimate } from './estimate.ts';

/** The user's own scenario shows a missed spread. */
export function spreadReplay({ spread, scenario, expectation, figures }: Estimate): Replay {
  return {
    faults: [],
    faultModel: null,
    measure: {
      kind: 'spread',
      subject: { kind: 'deployment', name: spread.deployment.called },
      scenario: scenario.name,
      expectation: expectation.text,
      estimates: figures.map(({ metric, value }) => ({ text: metricText(metric), value, unit: metrics[metric.kind].unit })),
    },
  };
}
