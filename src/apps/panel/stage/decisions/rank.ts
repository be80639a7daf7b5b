// When the decisions of the members explain a run.

import type { Footage, Rank } from '../figure/footage.ts';

/** The words may be about another property, or about an outage. */
export function rankDecisions({ fork, account }: Footage): Rank {
  if (!fork) return null;
  return account.numbersOf('difference', 'equivocation', 'double-vote').length > 0 ? 'leads' : 'follows';
}
