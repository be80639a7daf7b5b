/* What links carry. Rates are in bits per second. */

export type LinkLoadFact =
  /** What the busiest link gains. `via` is empty if it is parallel to the failed links. */
  | { readonly kind: 'detour'; readonly failed: readonly string[]; readonly rate: number; readonly via: readonly string[] }
  /** The busiest links, or the nodes of the busiest uplinks or downlinks. They all have these figures. */
  | {
      readonly kind: 'link-load';
      readonly line: 'link' | 'uplink' | 'downlink';
      readonly names: readonly string[];
      readonly offered: number;
      readonly capacity: number;
      readonly limit: number | null;
    }
  /** The largest demand without a route, and the `total` of all. */
  | { readonly kind: 'no-route'; readonly from: string; readonly to: string; readonly rate: number; readonly total: number }
  /** A lower bound in ns. With `copies`, the sender's uplink decides it, and otherwise the paths. */
  | {
      readonly kind: 'slow-transfer';
      readonly sender: string;
      readonly bytes: number;
      readonly time: number;
      readonly copies: number | null;
      readonly uplink: number;
    }
  /** What waits for it takes `backlog` ns to send. */
  | { readonly kind: 'full-uplink'; readonly name: string; readonly capacity: number; readonly backlog: number }
  | { readonly kind: 'load-met'; readonly name: string; readonly utilization: number }
  /** The other faults of which each alone misses the goal. */
  | { readonly kind: 'other-misses'; readonly count: number; readonly noun: 'crash' | 'cut' | 'failure' };
