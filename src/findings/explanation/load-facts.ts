/* What requests do to nodes and links. Rates are per second, and times in ns. */

/** Nodes that share calls. With `isOfBusiest`, the figures are those of one of them. */
export interface Servers {
  readonly names: readonly string[];
  readonly isOfBusiest?: boolean | undefined;
}

export type LoadFigure = 'mean' | 'p50' | 'p90' | 'p99' | 'p999' | 'max' | 'utilization' | 'failures';

export type LoadFact =
  | ({
      readonly kind: 'busy';
      readonly utilization: number;
      readonly usual?: number | undefined;
      readonly limit?: number;
      readonly precision?: 'least' | 'estimate';
    } & Servers)
  | ({ readonly kind: 'backlog'; readonly utilization: number } & Servers)
  /** `needed` is null if the answers never come. */
  | ({ readonly kind: 'workers'; readonly workers: number; readonly awaited: readonly string[]; readonly needed: number | null } & Servers)
  | { readonly kind: 'retries'; readonly rate: number; readonly tries: number }
  | ({ readonly kind: 'storm'; readonly utilization: number; readonly recoversBelow: number | null } & Servers)
  | ({ readonly kind: 'cold-cache'; readonly utilization: number } & Servers)
  | { readonly kind: 'cache-misses' }
  | { readonly kind: 'bursts'; readonly timeout: number }
  /** A `share` of null stands for most. Without a `timeout`, limits reject calls too. */
  | { readonly kind: 'timeouts'; readonly name: string; readonly share: number | null; readonly timeout: number | null }
  /** The median, and the least time that the servers need between them, in ns. */
  | { readonly kind: 'round-trip'; readonly from: string; readonly to: string; readonly time: number; readonly inside: number }
  /** In ns. `queueing` is 0 if it hardly matters. */
  | { readonly kind: 'answer-time'; readonly time: number; readonly queueing: number }
  /** A parameter or timer that the calls wait for. */
  | { readonly kind: 'long-timer'; readonly name: string; readonly time: number }
  | { readonly kind: 'slow-needs' }
  /** The mean time of a request, in ns. */
  | { readonly kind: 'slow-detour'; readonly time: number }
  | {
      readonly kind: 'load-goal';
      readonly figure: LoadFigure;
      readonly value: number;
      readonly limit: number;
      readonly isEstimate: boolean;
      /** Set if it may be worse. */
      readonly isBound?: true;
    }
  /** The calls of an operation bring a node so many messages each, which take `cpu` each. */
  | {
      readonly kind: 'work';
      readonly operation: string;
      readonly rate: number;
      readonly messages: number;
      readonly cpu: number;
      readonly workers?: number;
    }
  | { readonly kind: 'visits'; readonly operation: string; readonly rate: number; readonly capacity: number }
  | { readonly kind: 'service-share'; readonly utilization: number }
  | {
      readonly kind: 'ceiling';
      readonly reader: string | null;
      readonly offered: number;
      readonly capacity: number;
      readonly isEstimate: boolean;
    }
  /** In bits per second. */
  | { readonly kind: 'line-load'; readonly offered: number; readonly capacity: number };
