/** The roots and all that they lead to, the nearest first. */
export function findReachable<Item>(roots: Iterable<Item>, listNext: (item: Item) => Iterable<Item>): Set<Item> {
  const found = new Set(roots);
  for (const item of found) for (const next of listNext(item)) found.add(next);
  return found;
}
