// The parts into which faults split the working nodes.

import { Work } from '../../../base/work.ts';
import type { LinkView, TopologyView } from '../../../output/editor-api/view-model.ts';
import { makeGraph } from '../../../theory/graphs/graph.ts';
import { listViews, separateSides } from '../../../theory/paths/sides.ts';

type Ends = Pick<LinkView, 'from' | 'to' | 'copy'>;

/** Nodes that never reached the others are in no part. The direction of links doesn't count. */
export function findParts(
  { nodes, links: drawn, omitted }: TopologyView,
  isUp: (node: number) => boolean,
  isCut: (link: Ends) => boolean,
): number[][] {
  const links: Ends[] = [...drawn, ...(omitted?.from.map((from, at) => ({ from, to: omitted.to[at] as number })) ?? [])];
  const [members = []] = listParts(nodes, [...nodes.keys()], links);
  const whole = links.filter((link) => isUp(link.from) && isUp(link.to) && !isCut(link));
  return listParts(nodes, members.filter(isUp), whole);
}

/** The first has the most nodes that one of them reaches. */
function listParts(nodes: TopologyView['nodes'], among: readonly number[], links: readonly Ends[]): number[][] {
  const graph = makeGraph(
    nodes.length,
    links.flatMap(({ from, to }) => [[from, to] as const, [to, from] as const]),
  );
  const hosts = Uint8Array.from(nodes, ({ isHost }) => Number(isHost ?? false));
  const views = listViews({ ...graph, hosts }, new Uint8Array(nodes.length).fill(1), among, new Work(Infinity));
  return separateSides(views.map(({ reached }) => reached));
}
