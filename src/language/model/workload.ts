import type { Span } from '../../base/source.ts';
import type { Type } from './types.ts';
import type { Distribution, Value } from './values.ts';

export interface Workload {
  readonly name: string;
  readonly span: Span;
  readonly clients: readonly number[];
  readonly calls: readonly WorkloadCall[];
}

export interface WorkloadCall {
  readonly span: Span;
  readonly operation: string;
  /** Index into System.deployments of the deployment that offers the operation. */
  readonly deployment: number;
  readonly arguments: readonly { readonly name: string; readonly generator: Generator }[];
  /** Each attempt goes to one of these nodes, picked at random. A fixed target is a list of one node. */
  readonly targets: readonly number[];
  /** Set if each client uses only the targets that are nearest to it. */
  readonly isNearest?: true;
  /** One call stands for all calls of a client in this many ns. Absent if that is less than one. */
  readonly bundle?: number;
  /** Calls per second and client; null for closed loop. */
  readonly rate: number | null;
  readonly arrival: 'constant' | 'poisson';
  /** Closed loop: pause between an answer and the next call, ns. */
  readonly think: Distribution | null;
  /** ns; null for none. */
  readonly timeout: number | null;
  readonly retries: number;
  /** The reply that the caller takes for an error, besides the one that the operation names. */
  readonly fails?: 'false' | 'none';
  /** The earliest time of the first call, ns. */
  readonly start: number;
  /** The maximum number of calls per client; null for no limit. */
  readonly limit: number | null;
}

export type Generator =
  | { readonly kind: 'constant'; readonly value: Value }
  /** A number or string never used before in the run. `payload(…)` has `bytes`. */
  | { readonly kind: 'unique'; readonly of: 'Int' | 'String'; readonly bytes?: number; readonly cpu?: number }
  | { readonly kind: 'zipf'; readonly keys: number; readonly s: number; readonly of: 'Int' | 'String' }
  | { readonly kind: 'uniform_key'; readonly keys: number; readonly of: 'Int' | 'String' }
  | { readonly kind: 'uniform_range'; readonly min: number; readonly max: number }
  /** Generates a value of `type` and wraps it in a Data. */
  | { readonly kind: 'data'; readonly type: Type; readonly of: Generator };
