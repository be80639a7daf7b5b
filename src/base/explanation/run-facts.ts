/* What only a run can tell. */

export type RunOutcome = { readonly kind: 'recovers' };

export type RunFact = { readonly kind: 'unanswered'; readonly name: string; readonly operation: string };
