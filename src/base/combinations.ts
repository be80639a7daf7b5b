/** Every way to choose `size` of the items, in their order. */
export function* combinations<Item>(items: readonly Item[], size: number, from: number = 0): Generator<readonly Item[]> {
  if (size === 0) yield [];
  for (let at = from; size > 0 && at + size <= items.length; at++) {
    for (const rest of combinations(items, size - 1, at + 1)) yield [items[at] as Item, ...rest];
  }
}
