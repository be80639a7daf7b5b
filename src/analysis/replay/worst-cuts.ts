import { uniqueBy } from '../../base/unique-by.ts';
import { canCut, linksAmong } from '../../language/model/cut-links.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { Gap } from '../engine/index.ts';

/**
 * Spends each `cut` budget, first on the links within one of `groups`, in their order. The links of a group's first member come first,
 * because that is usually its first leader.
 */
export function linksToCut(system: System, { cuts = [] }: FaultModel, groups: readonly (readonly number[])[]): LinkId[] {
  const chosen = new Map<string, LinkId>();
  for (const budget of cuts) {
    const { count, nodes } = budget;
    const allowed = new Set(nodes);
    const links = [...groups, nodes].flatMap((group) => {
      const ends = group.filter((node) => allowed.has(node));
      // A full mesh has too many links to list, and those of its first nodes are enough.
      return linksAmong(system, system.network.complete ? ends.slice(0, chosen.size + count + 1) : ends);
    });
    const unused = uniqueBy(links.filter(canCut(budget)), String).filter((link) => !chosen.has(`${link}`));
    for (const link of unused.slice(0, count)) chosen.set(`${link}`, link);
  }
  return [...chosen.values()];
}

export function isAboutCuts(gap: Gap): boolean {
  return gap.kind === 'cut-links' || gap.kind === 'cut-calls' || (gap.kind === 'work-limit' && gap.search === 'cuts');
}
