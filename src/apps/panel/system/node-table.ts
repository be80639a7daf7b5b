// The nodes and links of a system for those who can't see its picture.

import type { TopologyView } from '../../../output/editor-api/view-model.ts';
import { tableBesideChart } from '../shared/dom.ts';

export function buildNodeTable(topology: TopologyView): HTMLElement {
  const links = topology.omitsLinks ? 'Some of its links' : 'Links to';
  return tableBesideChart('Nodes as a table', ['Node', 'Zone', links], () => listRows(topology)).element;
}

function listRows({ nodes, zones, links, complete }: TopologyView): string[][] {
  const peers = nodes.map(() => new Set<string | undefined>(complete ? ['every other node'] : []));
  for (const { from, to, directed } of links) {
    peers[from]?.add(nodes[to]?.name);
    if (!directed) peers[to]?.add(nodes[from]?.name);
  }
  return nodes.map(({ name, zone }, node) => [name, zones[zone]?.name ?? '', [...(peers[node] ?? [])].join(', ')]);
}
