import type { Facts } from '../../facts/facts.ts';
import { type FaultSet, unresponsive } from '../../theory/quorums/fault-sets.ts';

/** How many fault sets count together. */
export interface Parts {
  /** So many sets of members that may be gone. */
  readonly gone: number;
  /** So many more of members that may lie. */
  readonly lying: number;
}

/**
 * Fault sets that take all members: as many with everything that makes members go as the bound says, and as many with liars
 * alone; null where none do.
 */
export function coverOf(facts: Facts, members: readonly number[], { gone, lying }: Parts): readonly FaultSet[] | null {
  const sets = facts.cover(members, gone + lying, unresponsive, ({ kind }) => (kind === 'byzantine' ? gone + lying : gone));
  return sets?.length === 0 ? null : sets;
}
