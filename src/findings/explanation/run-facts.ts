/* What only a run can tell. Times are in ns. */

import type { Unit } from '../../base/units.ts';
import type { Hop, HopPart } from './hops.ts';
import type { Fault } from './trigger.ts';
import type { TurnFact, TurnOutcome } from './turn-facts.ts';
import type { ViolationFact, ViolationOutcome } from './violation-facts.ts';

/** The bound that an expectation such as `p99(latency(Put)) <= 20ms` sets for its only metric. */
export interface Limit {
  readonly value: number;
  readonly unit: Unit;
  readonly operator: '<' | '<=' | '>' | '>=' | '==';
}

/** A measured time, which is never rounded onto its `limit`. With `isLeast`, the true one may be longer. */
export interface MeasuredTime {
  readonly time: number;
  readonly limit: number | null;
  readonly isLeast?: boolean;
}

/** The calls of the subject, the requests to it, or the calls of all operations. */
export interface CountedCalls {
  readonly of: 'operation' | 'service' | 'all';
  readonly total: number;
}

/** The calls that the nodes of one zone have made to an operation or a service, since `measure_from`. */
export interface ZoneCalls {
  /** The operation or service. */
  readonly name: string;
  readonly zone: string;
  readonly calls: number;
  readonly failed: number;
  /** The latency of the good calls. Null if there is none. */
  readonly median: number | null;
}

/** The subject is the client whose result no order of the calls explains. An earlier `client` is null if it is the same one. */
export type HistoryOutcome =
  | {
      readonly kind: 'stale-read';
      readonly value: string;
      readonly client: string | null;
      readonly missed: string;
      readonly isWrite: boolean;
    }
  | { readonly kind: 'wrong-result'; readonly call: string; readonly value: string }
  | { readonly kind: 'no-order'; readonly count: number }
  /** The checker of the criterion has its own words. */
  | { readonly kind: 'anomaly'; readonly sentence: string };

export type HistoryFact =
  | { readonly kind: 'earlier-call'; readonly client: string | null; readonly call: string; readonly value: string | null }
  | { readonly kind: 'rival-call'; readonly client: string; readonly call: string; readonly value: string }
  /** It breaks a consistency criterion, `alone` or as one of two rivals, while the headline is about a property. `at` is its start. */
  | {
      readonly kind: 'wrong-answer';
      readonly client: string;
      readonly call: string;
      readonly value: string;
      readonly as: 'alone' | 'first' | 'second';
    }
  | { readonly kind: 'conflicting-calls'; readonly count: number }
  | { readonly kind: 'active-fault'; readonly fault: Fault }
  | { readonly kind: 'no-culprit' }
  | { readonly kind: 'divergent-reads' }
  | { readonly kind: 'call-target'; readonly name: string };

/** For the values of a `vary` constant that were tried. */
type SweepOutcome =
  /** The subject is an expectation or, with a `limit`, its metric. */
  | {
      readonly kind: 'crossing';
      readonly constant: string;
      readonly good: readonly string[];
      readonly bad: readonly string[];
      readonly limit: Limit | null;
    }
  | { readonly kind: 'carries'; readonly constant: string; readonly rate: number; readonly limitedBy: readonly string[] | null }
  | {
      readonly kind: 'swept';
      readonly constant: string;
      readonly values: readonly string[];
      readonly result: 'breaks' | 'not-checked' | 'holds' | 'partly-checked' | 'ran';
    };

export type RunOutcome =
  | ViolationOutcome
  | HistoryOutcome
  | SweepOutcome
  | TurnOutcome
  | { readonly kind: 'recovers' }
  | ({ readonly kind: 'down-for'; readonly caller?: string | undefined } & MeasuredTime)
  /** It is down only if Byzantine nodes withhold their work. */
  | { readonly kind: 'may-stop' }
  | { readonly kind: 'stays-up'; readonly isCertain: boolean }
  /** The subject is an operation or, with `isOfWrites`, its deployment. */
  | ({ readonly kind: 'stalls'; readonly isOfWrites: boolean } & MeasuredTime)
  | ({ readonly kind: 'calls-fail'; readonly count: number } & CountedCalls)
  /** `count` calls are still open, and aren't among the `total`. */
  | ({ readonly kind: 'calls-overdue'; readonly count: number } & CountedCalls)
  | ({ readonly kind: 'calls-answered'; readonly slowest: number } & CountedCalls)
  | ({ readonly kind: 'latency'; readonly statistic: string } & MeasuredTime)
  | { readonly kind: 'loses-writes'; readonly count: number }
  /** The time is infinite if nothing is left of `store`. */
  | ({ readonly kind: 'loses-data'; readonly store: string | null } & MeasuredTime)
  /** `from` is when a single item sets out. */
  | { readonly kind: 'reaches'; readonly count: number; readonly total: number; readonly by: number; readonly from?: number }
  /** `share` is source text. */
  | ({ readonly kind: 'spreads'; readonly share: string; readonly statistic: string } & MeasuredTime)
  | { readonly kind: 'repeats'; readonly share: number }
  | { readonly kind: 'happens'; readonly count: number }
  | { readonly kind: 'messages-per-call'; readonly count: number }
  | { readonly kind: 'connected'; readonly share: number }
  | { readonly kind: 'busiest-link'; readonly share: number; readonly limit: number }
  | { readonly kind: 'diameter'; readonly value: number; readonly limit: Limit }
  /** The subject is the text of a metric. */
  | { readonly kind: 'figure'; readonly value: number; readonly limit: Limit }
  | { readonly kind: 'unbroken'; readonly isOnlyAfterFaults: boolean };

export type RunFact = RunCause | RunCourse | RunJudgement | ViolationFact | HistoryFact | TurnFact;

/** Through what the faults do their harm. */
type RunCause =
  | { readonly kind: 'unanswered'; readonly name: string; readonly operation: string }
  /** The connections of `layer` join only `largest` of the members of `name`. The members in `names` work, but are outside. */
  | {
      readonly kind: 'split-layer';
      readonly layer: string;
      readonly name: string;
      readonly largest: number;
      readonly total: number;
      readonly names: readonly string[];
      readonly from: number;
      readonly to: number;
      readonly isUnfinished: boolean;
    }
  | { readonly kind: 'empty-cache'; readonly name: string }
  | { readonly kind: 'queue-wait'; readonly name: string; readonly time: number }
  | { readonly kind: 'pile-up'; readonly names: readonly string[] }
  | { readonly kind: 'held-workers'; readonly names: readonly string[]; readonly workers: number; readonly awaited: readonly string[] }
  /** The subject doesn't need what the services in `names` wait for. */
  | { readonly kind: 'shared-workers'; readonly name: string; readonly names: readonly string[]; readonly awaited: readonly string[] }
  | { readonly kind: 'retried'; readonly requests: number; readonly retries: number }
  | { readonly kind: 'timing-out'; readonly names: readonly string[] }
  | { readonly kind: 'awaits-switch'; readonly name: string; readonly names: readonly string[] }
  | { readonly kind: 'awaits-start'; readonly name: string }
  | { readonly kind: 'weak-takeover'; readonly name: string }
  | { readonly kind: 'wrong-side'; readonly client: string; readonly name: string }
  | { readonly kind: 'faulty-target'; readonly names: readonly string[]; readonly count: number; readonly failed: number }
  | { readonly kind: 'failover-setting'; readonly name: string; readonly value: number }
  /** The members that never emit an event. Some of them may be `down` or `byzantine` at the end of the run, or `away` while it spread. */
  | {
      readonly kind: 'unreached';
      readonly names: readonly string[];
      readonly down?: readonly string[];
      readonly byzantine?: readonly string[];
      readonly away?: readonly string[];
    }
  /** The node that completes the share of a spread, and how long the fastest path to it is. */
  | {
      readonly kind: 'last-reached';
      readonly name: string;
      readonly origin: string;
      readonly distance: number | null;
      /** The last node of all that get the value, and its way from the origin. That has no hops if it isn't known. */
      readonly last?: { readonly name: string; readonly time: number; readonly hops: readonly Hop[] };
    }
  /** For `time` of its wait, faults keep the last node from the origin. Its copy waits for their end for `held`. */
  | {
      readonly kind: 'held-up';
      readonly name: string;
      readonly origin: string;
      readonly time: number;
      readonly how: 'cut off' | 'down' | 'paused';
      readonly held: number;
    }
  /** The part that takes longest on the way to that last node. */
  | { readonly kind: 'way-time'; readonly part: HopPart; readonly time: number }
  /** For each value, on average over the members that send anything. */
  | { readonly kind: 'uplink-time'; readonly time: number; readonly name?: string };

/** What happens when. */
type RunCourse =
  | { readonly kind: 'injected'; readonly fault: Fault }
  | { readonly kind: 'outage-period'; readonly from: number; readonly to: number; readonly isUnfinished: boolean }
  | { readonly kind: 'no-answers'; readonly from: number; readonly to: number; readonly isUnfinished: boolean; readonly isOfChosen?: true }
  | { readonly kind: 'fails-at-end' }
  | { readonly kind: 'other-causes'; readonly from: number | null }
  | { readonly kind: 'failure-period'; readonly from: number; readonly to: number }
  | { readonly kind: 'slow-calls'; readonly count: number; readonly total: number; readonly limit: number; readonly from: number }
  | { readonly kind: 'failed-requests'; readonly count: number; readonly total: number }
  /** Without an event, the fault has ended. */
  | { readonly kind: 'resumes'; readonly event: { readonly name: string; readonly node: string } | null }
  | { readonly kind: 'lost-writes'; readonly count: number }
  /** They count as good calls. */
  | {
      readonly kind: 'empty-answers';
      readonly name: string;
      readonly reply: 'false' | 'none';
      readonly count: number;
      readonly total: number;
    }
  | { readonly kind: 'usual-latency'; readonly median: number }
  | { readonly kind: 'activity'; readonly calls: number; readonly answered: number; readonly messages: number; readonly duration: number };

/** What the scenario makes of it. */
type RunJudgement =
  | { readonly kind: 'expected'; readonly value: number; readonly limit: Limit; readonly isMet: boolean }
  /** Failed calls make a latency infinite. `name` and `on` are as its line writes them. */
  | { readonly kind: 'never-answered'; readonly name: string; readonly on?: string | undefined; readonly limit: Limit }
  | { readonly kind: 'missed-deadline'; readonly property: string; readonly due: number; readonly isExpected: boolean }
  | { readonly kind: 'failing-seeds'; readonly count: number; readonly total: number; readonly seed: number }
  | { readonly kind: 'worst-run'; readonly seed: number; readonly value: number; readonly limit: Limit }
  | { readonly kind: 'allowed-outage'; readonly names: readonly string[]; readonly model: string }
  | { readonly kind: 'beyond-models' };
