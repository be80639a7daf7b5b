import type { Fact } from './explanation.ts';
import type { Fault } from './trigger.ts';

/** A row of the timeline of a replay. `at` is in ns, and missing if the row has no moment of its own. */
export type ReplayEvent = { readonly at?: number | undefined } & (
  | { readonly kind: 'faults'; readonly faults: readonly Fault[] }
  /** A line of the scenario. */
  | { readonly kind: 'action'; readonly text: string }
  | { readonly kind: 'chaos'; readonly model: string }
  | { readonly kind: 'handover'; readonly absent: readonly string[]; readonly among: readonly string[] }
  /** The Byzantine nodes have one story for these nodes, and another for the rest. */
  | { readonly kind: 'two-faced'; readonly deceived: readonly string[] }
  | { readonly kind: 'late'; readonly sides: readonly [readonly string[], readonly string[]]; readonly lasts: number }
  | { readonly kind: 'more'; readonly count: number }
  | { readonly kind: 'fact'; readonly fact: Fact }
  | { readonly kind: 'down' | 'back' | 'still-down' | 'violation'; readonly name: string }
);
