import type { Network } from '../system.ts';
import type { LinkId } from './link-id.ts';
import { endsOf, filterLinks, listParallel } from './link-id.ts';

/** Links as `disconnect` names them: all from one set of nodes to another, or only one `copy` of each pair. */
export interface LinkEnds {
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly copy: number | null;
}

/** Null unless the link has parallel ones. */
export function findCopy(network: Network, link: LinkId): number | null {
  return listParallel(network, link).length > 1 ? (link[2] ?? 0) : null;
}

/** Covers exactly these links, with few pairs of sets. */
export function groupLinks(network: Network, links: readonly LinkId[]): LinkEnds[] {
  const byPair = (some: readonly LinkId[]): Map<string, LinkId[]> => Map.groupBy(some, (link) => `${endsOf(link)}`);
  const all = byPair(network.copy ? filterLinks(network, () => true) : links);
  const single = [...byPair(links)].flatMap(([pair, own]) => {
    const [a, b] = own[0]!;
    const copies = own.length === all.get(pair)?.length ? [null] : own.map(([, , copy = 0]) => copy);
    return copies.map((copy) => ({ a, b, copy }));
  });
  const ascending = single.sort((one, other) => one.a - other.a || one.b - other.b);
  const stars = [...Map.groupBy(ascending, ({ a, copy }) => `${a} ${copy}`).values()].map((own) => ({
    ...own[0]!,
    to: own.map(({ b }) => b),
  }));
  const blocks = [...Map.groupBy(stars, ({ to, copy }) => `${to} ${copy}`).values()];
  return blocks.map((own) => ({ from: own.map(({ a }) => a), to: own[0]!.to, copy: own[0]!.copy }));
}
