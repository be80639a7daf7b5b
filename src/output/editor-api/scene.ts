// What the panel needs to play a run on its nodes and links. Its size is bounded, however many messages the run has.

import type {
  DisputedValue,
  PoolCaller,
  PoolNeed,
  ShownLine,
  ShownTable,
  ValueTable,
  WorkerPool,
} from '../../execution/simulator/trace/annex.ts';
import type { Votes } from '../diagram/diagram.ts';
import type { CallCounts } from './call-counts.ts';

export type { PoolCaller, PoolNeed, ShownLine, ShownTable, ValueTable, WorkerPool };

export interface Scene {
  /** The trace has no events after this time. It is the end of the run, unless the trace was cut short. */
  readonly knownMs: number;
  readonly flights: FlightTable;
  /** For each of some equal parts of the run, the share of its messages that `flights` has. */
  readonly keptShares: readonly number[];
  readonly sent: Tally;
  readonly inboxes: readonly Inbox[];
  readonly events?: readonly CountedEvent[];
  /** By service. */
  readonly requests: readonly CallCounts[];
  /** The times of these three are in ns. */
  readonly shown: ShownTable | null;
  readonly values: ValueTable | null;
  readonly pools?: readonly WorkerPool[] | undefined;
  readonly disputed?: readonly BackedValue[];
  /** The votes of the only deployment, if they are a plain count. The panel reads those of the diagram. */
  readonly quorum?: Votes | null;
  /** By deployment. */
  readonly members: readonly (readonly number[])[];
}

/** One row for each link that a message crosses, and one for each loss, in order of their start. */
export interface FlightTable {
  /** Index into `RunView.messageTypes`, or `lossType`. */
  readonly type: readonly number[];
  /** A loss happens at `from`, on its link to `to`. */
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly startMs: readonly number[];
  readonly endMs: readonly number[];
  /** A hash of the message's id. A crowded picture draws the lowest ranks, so that no message flickers. */
  readonly rank: readonly number[];
}

export const lossType = -1;

/** Counts events over time: each of the ascending times stands for `weight` of them. */
export interface Tally {
  readonly timesMs: readonly number[];
  readonly weight: number;
}

export interface BackedValue extends DisputedValue {
  readonly voters: readonly number[];
}

/** An event that an expectation counts. */
export interface CountedEvent extends Tally {
  readonly name: string;
  readonly total: number;
  /** Set if only this node emits it. */
  readonly node?: number | undefined;
  readonly limit: number | null;
  readonly fails: boolean;
}

/** How many messages wait at a node, at equal steps from the start of the run to its end. */
export interface Inbox {
  readonly node: number;
  readonly lengths: readonly number[];
  readonly longest: number;
}
