// The figures of a network, and what is left of it as more and more nodes fail.

import type { TopologyOverview } from '../../../analysis/views/overview/system-overview.ts';
import { wordTopology } from '../../../analysis/views/overview/topology-words.ts';
import { h, rich, svg } from '../shared/dom.ts';
import { heading } from './parts.ts';

/** With fewer nodes, the curves are only a few steps. */
const minPlottedNodes = 10;

export function topologyViews(topology: TopologyOverview | undefined): HTMLElement[] {
  if (!topology) return [];
  const { title, rows } = wordTopology(topology);
  const list = h('dl', {}, ...rows.flatMap(([label, text]) => [h('dt', {}, ...rich(label)), h('dd', {}, ...rich(text))]));
  const plot = topology.nodes >= minPlottedNodes ? [plotPercolation(topology)] : [];
  return [h('section', { class: 'network-figures' }, heading('The network'), h('p', {}, title), h('div', {}, list, ...plot))];
}

const xOf = (percent: number): number => 38 + 3.2 * percent;
const yOf = (share: number): number => 128 - 120 * share;

/** Among the last survivors, even a single node is a large share. */
const mostLost = 80;

function plotPercolation({ percolation }: TopologyOverview): HTMLElement {
  const label = (x: number, y: number, anchor: string, text: string): SVGElement => svg('text', { x, y, 'text-anchor': anchor }, text);
  const levels = [0, 0.5, 1].flatMap((share) => [
    svg('path', { class: 'level', d: `M${xOf(0)} ${yOf(share)}H${xOf(mostLost)}` }),
    label(xOf(0) - 5, yOf(share) + 4, 'end', `${100 * share}%`),
  ]);
  const ticks = [0, 20, 40, 60, 80].map((percent) => label(xOf(percent), yOf(0) + 16, 'middle', `${percent}%`));
  const curves = (['random', 'hubs'] as const).map((kind) => {
    const points = percolation[kind].slice(0, mostLost + 1).map((share, percent) => `${xOf(percent).toFixed(1)} ${yOf(share).toFixed(1)}`);
    return svg('path', { class: kind, d: `M${points.join('L')}` });
  });
  const title = 'Survivors in the largest part, by the share of nodes that fail';
  return h(
    'figure',
    {},
    svg('svg', { width: 310, height: 150, role: 'img', 'aria-label': title }, ...levels, ...ticks, ...curves),
    h(
      'figcaption',
      { class: 'note' },
      `${title}: `,
      h('span', { class: 'random' }, 'at random'),
      ' ',
      h('span', { class: 'hubs' }, 'hubs first'),
    ),
  );
}
