// Records whose votes the members count: the sets that they pass to `met`.

import { nodesOfMask } from '../../../compiler/runtime/node-set.ts';
import type { CountedVotes } from './annex.ts';

/** A member has at most one row in each of this many parts of the run. */
const parts = 100;

export class VoteRecorder {
  private readonly rows = new Map<number, CountedVotes>();

  constructor(private readonly clock: { readonly now: number; readonly end: number }) {}

  add(node: number, mask: number): void {
    const { now, end } = this.clock;
    const key = node * (parts + 1) + Math.floor((parts * now) / (end || 1));
    const voters = nodesOfMask(mask).filter((voter) => voter !== node);
    if (voters.length > (this.rows.get(key)?.voters.length ?? 0)) this.rows.set(key, { time: now, node, voters });
  }

  finish(): CountedVotes[] {
    return [...this.rows.values()].sort((a, b) => a.time - b.time);
  }
}
