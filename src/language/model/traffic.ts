import type { Span } from '../../base/source.ts';
import type { Caller } from '../../base/traffic.ts';
import type { Statistic } from './builtins/metrics.ts';

export interface TrafficSource extends Caller {
  /** The protocol of a deployment answers its calls, so they only load its dependencies. */
  readonly callee: { readonly kind: 'service'; readonly service: number } | { readonly kind: 'deployment'; readonly deployment: number };
}

/** `requires p99(latency) <= …` or `requires utilization <= …`. */
export interface LoadGoal<Limit> {
  readonly measure: Statistic | 'utilization';
  readonly limit: Limit;
  readonly span: Span;
}
