// When the members explain a harm best.

import type { Fact } from '../../../../findings/explanation/explanation.ts';
import { bandsAt } from '../faults.ts';
import { type Footage, hasOnePart, isAboutLinks, type Rank } from '../figure/footage.ts';
import { agreesWithFacts } from './sides.ts';

export const countingKinds: readonly Fact['kind'][] = ['too-few', 'overlap', 'quorum-lost', 'quorum-split', 'wrong-side', 'targets'];

export function rankMembers(film: Footage): Rank {
  const { topology, account, fork, run } = film;
  const { subject, outcome, trigger, facts = [] } = account.explanation ?? {};
  if (topology.nodes.length === 0) return null;
  if (outcome?.kind === 'turns-done' && outcome.done < outcome.due) return 'leads';
  if (isAboutLinks(film) || trigger?.run?.isHarmless || !agreesWithFacts(film)) return 'follows';
  if (trigger?.phase || subject?.kind === 'caller') return 'leads';
  if (fork && isForkedByPartition(film, run.cause?.timeMs ?? 0)) return 'leads';
  // Cards tell a chain of needs better.
  const isOfChain = facts.some(({ kind }) => kind === 'needs') && !hasOnePart(film);
  return !isOfChain && facts.some(({ kind }) => countingKinds.includes(kind)) ? 'leads' : 'follows';
}

function isForkedByPartition({ run }: Footage, timeMs: number): boolean {
  const bands = bandsAt(run, timeMs);
  return bands.some(({ reach }) => reach?.kind === 'sides') && bands.every(({ kind }) => kind !== 'byzantine');
}
