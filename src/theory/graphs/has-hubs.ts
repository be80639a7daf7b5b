/** Where no node has twice the usual neighbors, only their order would decide which count as hubs. */
export function hasHubs(neighbors: { readonly most: number; readonly median: number }): boolean {
  return neighbors.most >= 2 * neighbors.median;
}
