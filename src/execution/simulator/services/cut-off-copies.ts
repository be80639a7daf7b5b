import { listCopyNodes, listStoreNodes } from '../../../analysis/services/copy-ends.ts';
import type { Copy, ServiceGraph } from '../../../analysis/services/graph.ts';
import { copiesAlong, type Route } from '../../../analysis/services/stores.ts';
import type { NodeStates } from './node-states.ts';

/** For how long a split has kept all writes from the end of a route until `time`, in ns. */
export function measureCutOff(graph: ServiceGraph, earlier: readonly NodeStates[], time: number, route: Route): number {
  const copies = copiesAlong(route);
  const lastFlow = earlier.findLastIndex(({ sides }) => !copies.some((copy) => isCutOff(graph, sides ?? [], copy)));
  return time - (earlier[lastFlow + 1]?.time ?? time);
}

/** Writes flow while most working nodes of the original reach the copy. Where one end has no nodes, any split may lie between them. */
function isCutOff(graph: ServiceGraph, sides: readonly (readonly number[])[], copy: Copy): boolean {
  if (sides.length < 2 || copy.kind === 'rebuild') return false;
  const ends = [listStoreNodes(graph, copy.original), listCopyNodes(graph, copy)];
  if (ends.some(({ length }) => length === 0)) return true;
  const [from = [], to = []] = ends.map((nodes) => nodes.filter((node) => sides.some((side) => side.includes(node))));
  const connects = (side: readonly number[]): boolean =>
    2 * from.filter((node) => side.includes(node)).length > from.length && to.some((node) => side.includes(node));
  return from.length > 0 && to.length > 0 && !sides.some(connects);
}
