/* What only a run can tell. */

export type RunOutcome = { readonly kind: 'recovers' };

export type RunFact =
  | { readonly kind: 'unanswered'; readonly name: string; readonly operation: string }
  | { readonly kind: 'pile-up'; readonly names: readonly string[] }
  | { readonly kind: 'timing-out'; readonly names: readonly string[] }
  | { readonly kind: 'awaits-start'; readonly name: string }
  | { readonly kind: 'weak-standby'; readonly name: string };
