/* Why a component lacks what it needs. In `names`, a group stands for all of its nodes. */

export type DownState = 'down' | 'unreachable' | 'silent' | 'faulty' | 'corrupted' | 'destroyed' | 'starting' | 'blocked';

export type ServiceFact =
  /** Each needs the next, and the last one needs `names`. */
  | { readonly kind: 'needs'; readonly chain: readonly string[]; readonly names: readonly string[] }
  | {
      readonly kind: 'alternatives';
      readonly name: string;
      readonly example: string;
      readonly left: number;
      readonly total: number;
      readonly needed: number;
    }
  | { readonly kind: 'down'; readonly names: readonly string[]; readonly state: DownState }
  | { readonly kind: 'unsatisfiable'; readonly name: string }
  /** `part` is set if it counts only those in one part of a split network. */
  | {
      readonly kind: 'too-few';
      readonly names: readonly string[];
      readonly left: number;
      readonly total: number;
      readonly needed: number;
      readonly unit: 'nodes' | 'weight';
      /** Those of `nodes`, which differ from the declared ones in a step of a change. */
      readonly weights?: readonly number[] | undefined;
      /** The protocol's word for the weight. */
      readonly weightName?: string | undefined;
      /** Set if some of the others are up, but Byzantine. */
      readonly areFaulty?: boolean | undefined;
      /** Set if the user has named it. */
      readonly quorum?: string | null;
      readonly part?: 'largest' | 'own' | undefined;
      /** What it calls a partition, if `needed` is that high because the missing nodes can hold copies of the same one. */
      readonly shard?: string | undefined;
    }
  /** Rates are per second. `usual` is the utilization without faults. */
  | {
      readonly kind: 'overload';
      readonly names: readonly string[];
      readonly offered: number;
      readonly capacity: number;
      readonly usual?: number | undefined;
      readonly isOfBusiest?: boolean | undefined;
    }
  /** The calls per second that `names` would have answered, as a cache or an alternative. */
  | { readonly kind: 'shifted-load'; readonly names: readonly string[]; readonly to: readonly string[]; readonly rate: number }
  /** Each waits for the next, and the last for the first. */
  | { readonly kind: 'cycle'; readonly names: readonly string[] };
