// What each zone and each copy of a part holds.

import type { CopyView, TopologyView } from '../../../../output/editor-api/view-model.ts';

/** A zone, or what one copy has in a zone. */
export interface Holder {
  readonly groups: readonly { readonly name: string; readonly nodes: readonly number[] }[];
  readonly copies: readonly (Holder & { readonly copy: CopyView })[];
  readonly stacks: readonly { readonly array: string; readonly copies: readonly CopyView[] }[];
}

/** An array with more copies is drawn as a stack. */
export const maxOpenCopies = 6;

/**
 * The zones that have nodes, in declared order. The nodes without one come last, as zone -1.
 * @param staysOpen whether a copy is drawn even if its array is large.
 */
export function listContents(
  { nodes, copies = [] }: TopologyView,
  staysOpen: (copy: CopyView) => boolean,
): (Holder & { readonly zone: number })[] {
  const sizes = Map.groupBy(copies, ({ array }) => array);
  // Outer copies come first, so each node gets its copies from the outside in.
  const paths = nodes.map((): CopyView[] => []);
  for (const copy of copies) for (const node of copy.nodes) paths[node]?.push(copy);

  const gather = (held: readonly number[], outer: CopyView | undefined, depth: number): Holder => {
    const byCopy = Map.groupBy(held, (node) => paths[node]![depth]);
    const byGroup = Map.groupBy(byCopy.get(undefined) ?? [], (node) => nameWithin(outer, nodes[node]!.group));
    const inner = [...byCopy.keys()].filter((copy) => copy !== undefined);
    const foldable = inner.filter((copy) => sizes.get(copy.array)!.length > maxOpenCopies && !staysOpen(copy));
    const stacks = [...Map.groupBy(foldable, ({ array }) => array)].filter(([, alike]) => alike.length > 1);
    const folded = new Set(stacks.flatMap(([, alike]) => alike));
    return {
      groups: Array.from(byGroup, ([name, own]) => ({ name, nodes: own })),
      copies: inner.filter((copy) => !folded.has(copy)).map((copy) => ({ ...gather(byCopy.get(copy)!, copy, depth + 1), copy })),
      stacks: stacks.map(([array, alike]) => ({ array, copies: alike })),
    };
  };
  const byZone = [...Map.groupBy([...nodes.keys()], (node) => nodes[node]!.zone)];
  const rankOf = (zone: number): number => (zone < 0 ? Infinity : zone);
  return byZone.sort(([a], [b]) => rankOf(a) - rankOf(b)).map(([zone, held]) => ({ ...gather(held, undefined, 0), zone }));
}

/** Inside `site[0]`, the name `site[0].signer` is just `signer`. */
export function nameWithin(outer: CopyView | undefined, name: string): string {
  return outer && name.startsWith(`${outer.name}.`) ? name.slice(outer.name.length + 1) : name;
}
