/* When each member gets one value: the witness of an outcome about a spread. Nodes are indices of the system's, and times are in ns. */
import type { Limit } from './run-facts.ts';

export interface Arrivals {
  /** The members that get it, in the order of time. */
  readonly nodes: readonly number[];
  /** Since the start of the run, or in an estimate since the value sets out. */
  readonly times: readonly number[];
  /** The other members. */
  readonly missed: readonly number[];
  /** The members that are down, and those that are Byzantine, at the end of the run. */
  readonly down: readonly number[];
  readonly byzantine: readonly number[];
  /** Other missed members that were down at some time between the first arrival and the last. */
  readonly away?: readonly number[];
  /** Set if the time to this share is measured. Faulty members then don't count. Otherwise the share itself is measured. */
  readonly share: number | null;
  /** Of how many values this is the one that decides. */
  readonly values: number;
  /** In bits per second, for the node groups whose members all have the same. */
  readonly uplinks: readonly (readonly [group: string, uplink: number])[];
  /** On what is measured. */
  readonly limit?: Limit | undefined;
  /** Absent if that is open. */
  readonly isMet?: boolean | undefined;
  /** The time to the share, and its margin. The arrivals are those of the sampled wave that is nearest to it. */
  readonly estimate?: { readonly time: number; readonly low: number; readonly high: number };
}
