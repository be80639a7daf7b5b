import { getOrInsert } from '../../../base/get-or-insert.ts';
import { identifyLink, linkAt } from '../network/link-id.ts';
import type { MapCode } from '../network/map.ts';
import type { Network, NodeGroup } from '../system.ts';
import type { ExpandContext } from './context.ts';

/**
 * Adds the links of a map to its ducts. A `link` line without a name replaces links of the map, so it takes over their ducts.
 * @param mapRow for the links that come from maps, their row there.
 */
export function fillDucts(
  context: ExpandContext,
  network: Network,
  { first, size }: NodeGroup,
  map: MapCode,
  mapRow: readonly number[],
): void {
  const { ducts } = map;
  if (!ducts) return;
  const byPair = new Map<string, Set<string>>();
  for (const [row, names] of ducts.entries()) {
    const ofPair = getOrInsert(byPair, `${identifyLink(first + map.from[row]!, first + map.to[row]!)}`, () => new Set<string>());
    for (const name of names) ofPair.add(name);
  }
  for (const [row, from] of network.from.entries()) {
    const isNamed = network.lines?.[network.line?.[row] ?? -1]?.name !== undefined;
    if (from < first || from >= first + size || isNamed) continue;
    const names = ducts[mapRow[row] ?? -1] ?? byPair.get(`${identifyLink(from, network.to[row]!)}`) ?? [];
    for (const name of names) getOrInsert(context.mapDucts, name, () => []).push(linkAt(network, row));
  }
}
