import type { Outcomes } from '../outcomes.ts';
import type { LoadFigure } from './load-facts.ts';

export type GoalName = 'rto' | 'rpo' | 'downtime' | 'availability' | 'network' | 'expectation' | LoadFigure;

/** What a check predicts for its subject. Times are in ns. */
export type CheckOutcome =
  /** `isCertain` is set if the trigger always stops the subject, and not only with bad luck. */
  | { readonly kind: 'harmed'; readonly outcomes: Outcomes; readonly isCertain?: boolean }
  /** It goes on, but not everything that it spreads arrives. */
  | { readonly kind: 'misses-members' }
  /** The estimate for the share of the members that an `expect` line of the scenario limits. */
  | { readonly kind: 'estimated-spread'; readonly scenario: string; readonly share: number; readonly time: number; readonly limit: number }
  /** A `time` of null lasts until a repair. */
  | { readonly kind: 'outage'; readonly time: number | null; readonly isBound?: boolean }
  /** An `amount` of null isn't known. */
  | { readonly kind: 'loss'; readonly store: string; readonly amount: number | null }
  /** Of several goals, each has a finding and a replay of its `own`. */
  | { readonly kind: 'missed-goal'; readonly goals: readonly GoalName[]; readonly own?: readonly GoalName[] }
  | { readonly kind: 'split' }
  /** Unless these groups forward, it stops or misses a goal. */
  | { readonly kind: 'needs-relays'; readonly names: readonly string[]; readonly stops: boolean }
  | { readonly kind: 'overloaded' }
  /** The link between the subject and `to`, or its own line. */
  | { readonly kind: 'saturated'; readonly line: 'link' | 'uplink' | 'downlink'; readonly to: string }
  /** Unless `isOverloaded`, some of them only miss a goal. */
  | { readonly kind: 'busy-links'; readonly line: 'link' | 'uplink' | 'downlink'; readonly count: number; readonly isOverloaded: boolean }
  | { readonly kind: 'unrouted' }
  | { readonly kind: 'retry-storm' }
  | { readonly kind: 'cold-start'; readonly caches: readonly string[] }
  | { readonly kind: 'timeouts' }
  | { readonly kind: 'unrouted-calls' }
  | { readonly kind: 'lost-requests'; readonly share: number }
  | { readonly kind: 'no-safe-order' }
  | { readonly kind: 'stranded'; readonly afterFullRestart?: boolean }
  | { readonly kind: 'unserved'; readonly side: readonly string[]; readonly from: readonly string[] };

export const certainStop: CheckOutcome = { kind: 'harmed', outcomes: ['stops'], isCertain: true };
