// When the copies of parts show a system best.

import type { Footage, Rank } from '../figure/footage.ts';

/** They show how a design is put together, but other pictures explain a harm better. */
export function rankCopies({ topology, isPredicted, account }: Footage): Rank {
  if (!topology.copies) return null;
  const hasStructure = topology.nodes.some(({ group }) => group !== topology.nodes[0]?.group);
  return hasStructure && isPredicted && account.facts.length === 0 ? 'leads' : 'follows';
}
