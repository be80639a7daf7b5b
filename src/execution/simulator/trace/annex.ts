import type { Span } from '../../../base/source.ts';
import type { ValueTree } from '../../../base/value-tree.ts';

/** The data of a trace that doesn't fit into its rows. Tables are columns of equal length in order of time, which is in ns. */
export interface TraceAnnex {
  readonly faults: readonly FaultReach[];
  readonly hops: HopTable;
  readonly waits?: WaitTable | undefined;
  readonly shown?: ShownTable | undefined;
  readonly values?: ValueTable | undefined;
  readonly requests?: RequestTable | undefined;
  readonly code?: CodeTable | undefined;
  /** Only programs that trace their lines tell them, and only in systems of up to `maxMaskNodes` nodes. */
  readonly votes?: readonly CountedVotes[] | undefined;
  /** Likewise, but for any number of nodes. */
  readonly disputed?: readonly DisputedValue[] | undefined;
  readonly failures?: readonly FailedCalls[] | undefined;
  readonly pools?: readonly WorkerPool[] | undefined;
}

/** What the requests to services add to a trace. */
export type RequestTables = Pick<TraceAnnex, 'requests' | 'pools'>;

/** The most other nodes that a member has passed to `met` around some time. */
export interface CountedVotes {
  readonly time: number;
  readonly node: number;
  readonly voters: readonly number[];
}

/** A decision that has a rival, and that is either this hash or its content. */
export interface DisputedValue {
  /** An index into `ShownTable.values`. */
  readonly value: number;
  readonly hash: string;
  readonly content: ValueTree;
}

/** Calls that their client has given up. The last attempt went to `target`. */
export interface FailedCalls {
  readonly client: number;
  readonly target: number;
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

/** A group whose nodes have so many `workers` each. Its series divide the run into bins of equal length, and have the mean of each. */
export interface WorkerPool {
  readonly name: string;
  readonly nodes: readonly number[];
  readonly workers: number;
  readonly callers: readonly PoolCaller[];
}

/** The requests to one service. */
export interface PoolCaller {
  readonly name: string;
  /** How many reach the pool per second, over the whole run. */
  readonly rate: number;
  readonly queued: readonly number[];
  /** For each node, the workers that they hold. */
  readonly held: readonly (readonly number[])[];
  readonly needs: readonly PoolNeed[];
}

export interface PoolNeed {
  readonly name: string;
  /** The workers that wait for it. */
  readonly open: readonly number[];
  /** How long the calls take that begin in a bin, or null without any. */
  readonly times: readonly (number | null)[];
}

/** One row for each row of the trace after which code ran. */
export interface CodeTable {
  /** The distinct sets of statements and functions that ran between two rows. */
  readonly sets: readonly (readonly Span[])[];
  readonly row: readonly number[];
  readonly set: readonly number[];
}

/** One row for each message that reaches its node while that is busy or paused. */
export interface WaitTable {
  readonly message: readonly number[];
  readonly node: readonly number[];
  readonly time: readonly number[];
}

/** A request is `open` if it has no timeout, and still waits for its service at the end of the run. */
export const requestOutcomes = ['answered', 'timeout', 'open'] as const;
export type RequestOutcome = (typeof requestOutcomes)[number];

export interface RequestSource {
  readonly workload: string;
  readonly service: string;
}

/** One row for each request of a workload to a service, including its retries. The rows aren't sorted, and may end after the run. */
export interface RequestTable {
  readonly sources: readonly RequestSource[];
  readonly source: Int32Array;
  /** A node, or -1 for a client that is nowhere. */
  readonly client: Int32Array;
  readonly start: Float64Array;
  readonly end: Float64Array;
  /** An index into `requestOutcomes`. */
  readonly outcome: Uint8Array;
}

/** What the fault of a `partition` or `links` row affects. */
export type FaultReach = {
  /** The `link` of its row. */
  readonly id: number;
} & (
  | { readonly kind: 'sides' /** Nodes in none of them form one more side. */; readonly sides: readonly (readonly number[])[] }
  | {
      readonly kind: 'links';
      readonly from: readonly number[];
      readonly to: readonly number[];
      readonly isOneWay: boolean;
      /** Set if only one of the parallel links is affected. */
      readonly copy?: number;
    }
  | { readonly kind: 'nodes'; readonly nodes: readonly number[] }
);

/** One row for each link that a relayed message sets out on. A lost message got as far as the end of its last hop. */
export interface HopTable {
  /** The `link` of the message's rows. */
  readonly message: readonly number[];
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly start: readonly number[];
  readonly end: readonly number[];
}

/** Something that a deployment's protocol shows of each member. */
export interface ShownLine {
  readonly deployment: number;
  readonly kind: 'label' | 'leader' | 'decided' | 'spread' | 'keeps';
  /** A label's name, or what is decided or spreads. */
  readonly name: string;
  /** Set if a label's value is a node, or a list whose first item is one. */
  readonly points?: 'value' | 'first';
}

/**
 * One row for each change of a line at a node.
 *
 * | kind | `index` | `value` |
 * |---|---|---|
 * | `label` | 0 | the new value |
 * | `leader` | 1 while it leads, else 0 | -1 |
 * | `decided` | a position, from 0; the decisions from there on are replaced | the decision, or -1 if they end there |
 * | `keeps` | 1 if it has got the key, and 0 if it has dropped it | the key |
 * | `spread` | 0 | the item that it has heard of for the first time |
 */
export interface ShownTable {
  readonly lines: readonly ShownLine[];
  /** Equal values have the same index. */
  readonly values: readonly ValueTree[];
  readonly time: readonly number[];
  readonly node: readonly number[];
  readonly line: readonly number[];
  readonly index: readonly number[];
  readonly value: readonly number[];
  /** The time from which changes are missing, because the table was full. */
  readonly fullAt?: number;
}

/**
 * One row for each change to a state variable. With an `index` of -1, `value` is its new value. Otherwise the variable is a
 * collection, in which `removed` items from that index on give way to one item, or to none if `value` is -1.
 */
export interface ValueTable {
  readonly variables: readonly string[];
  readonly values: readonly ValueTree[];
  readonly time: readonly number[];
  readonly node: readonly number[];
  readonly variable: readonly number[];
  readonly index: readonly number[];
  readonly removed: readonly number[];
  /** In a map, the key of the new item. Like `value`, it is an index into `values`, or -1. */
  readonly key: readonly number[];
  readonly value: readonly number[];
  /** The time from which changes are missing, because the table was full. */
  readonly fullAt?: number;
}
