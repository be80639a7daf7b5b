// When the roles of a protocol explain a run.

import { type Footage, hasOnePart, type Rank } from '../figure/footage.ts';
import { isGroupedByZone } from '../network/shape.ts';

const maxColumns = 5;
/** A longer column has no room for names. */
const maxNamed = 9;

/** The picture has neither links nor sides, so it leads only if a role lacks nodes. */
export function rankRoles(film: Footage): Rank {
  const { run, topology, account } = film;
  const { roles = [] } = run.scene;
  if (roles.length === 0 || roles.length > maxColumns) return null;
  if (roles.some(({ nodes }) => nodes.length > maxNamed && nodes.some((node) => account.named.has(node)))) return 'follows';
  const isOfNodes = isGroupedByZone(topology) && hasOnePart(film) && run.bands.every(({ reach }) => !reach);
  const lacksNodes = account.numbersOf('too-few', 'down', 'faulty-members', 'faulty-target').length > 0;
  return isOfNodes && lacksNodes ? 'leads' : 'follows';
}
