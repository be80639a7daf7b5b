import type { Caller } from '../../base/traffic.ts';

export interface TrafficSource extends Caller {
  /** The protocol of a deployment answers its calls, so they only load its dependencies. */
  readonly callee: { readonly kind: 'service'; readonly service: number } | { readonly kind: 'deployment'; readonly deployment: number };
}
