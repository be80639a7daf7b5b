// The names of the nodes that the words name, and the numbers of the facts, among the dots of a swarm.

import type { VNode } from 'preact';
import { nodeLabel } from '../../../../base/node-label.ts';
import type { CaptionRoom } from '../captions.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import type { Film } from '../film.ts';
import { coordinates, type Point, translate } from '../geometry.ts';
import { measure } from '../page.ts';
import type { SwarmLayout } from './discs.ts';

/** Each lies outside the discs if it can, with a line to its dot. A fact about many nodes points at the last of them. */
export function drawCallouts({ account: { named, facts }, topology }: Film, { points, spacing }: SwarmLayout, room: CaptionRoom): VNode[] {
  const anchors = facts.map(({ nodes }) => nodes.find((node) => named.has(node)) ?? nodes.at(-1));
  const radius = Math.max(4, spacing);
  return [...new Set([...named, ...anchors.flatMap((node) => node ?? [])])].flatMap((node) => {
    const point = points[node] as Point;
    const numbers = facts.filter((_, at) => anchors[at] === node).map(({ number }) => number);
    const text = named.has(node) ? nodeLabel(topology.nodes[node]?.name ?? '') : '';
    const indent = numbers.length * markSize;
    const size = { width: indent + measure(text, '600 12px') + 2, height: markSize };
    const box = room.placeNear(point, size) ?? room.insist({ beside: { ...point, radius }, direction: 0, sizes: [size] });
    if (!box) return [];
    const end = { x: Math.max(box.x, Math.min(point.x, box.x + box.width)), y: Math.max(box.y, Math.min(point.y, box.y + box.height)) };
    return (
      <g class="caption" {...ofFacts(numbers)}>
        <circle class="chosen-dot" transform={translate(point)} r={radius} />
        <path stroke="var(--stage-strong)" d={`M${coordinates(point)}L${coordinates(end)}`} />
        <FactMarks numbers={numbers} x={box.x + markSize / 2} y={box.y + markSize / 2} />
        <text class="title" x={box.x + indent + 1} y={box.y + markSize / 2}>
          {text}
        </text>
      </g>
    );
  });
}
