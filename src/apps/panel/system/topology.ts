// The figures of a network.

import type { TopologyOverview } from '../../../analysis/views/overview/system-overview.ts';
import { wordTopology } from '../../../analysis/views/overview/topology-words.ts';
import { h, rich } from '../shared/dom.ts';
import { heading } from './parts.ts';

export function topologyViews(topology: TopologyOverview | undefined): HTMLElement[] {
  if (!topology) return [];
  const { title, rows } = wordTopology(topology);
  const list = h('dl', {}, ...rows.flatMap(([label, text]) => [h('dt', {}, ...rich(label)), h('dd', {}, ...rich(text))]));
  return [h('section', { class: 'network-figures' }, heading('The network'), h('p', {}, title), list)];
}
