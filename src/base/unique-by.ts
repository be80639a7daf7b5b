/** The first item with each key. */
export function uniqueBy<Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): Item[] {
  return Array.from(Map.groupBy(items, (item) => keyOf(item)).values(), ([first]) => first as Item);
}
