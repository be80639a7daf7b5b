// Nodes in a picture that doesn't show their links.

import type { VNode } from 'preact';
import { nodeLabel } from '../../../../base/node-label.ts';
import type { Film } from '../film.ts';
import { type Box, type Point, translate } from '../geometry.ts';
import { lookOfCamp } from '../icons.tsx';
import { describeNode, drawBody, maxTabStops } from '../network/nodes.tsx';
import { classes, measure } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { fonts, Line } from './figure.tsx';

export interface Seat extends Point {
  readonly node: number;
  readonly radius: number;
  /** The width that a name below it may take, or 0. */
  readonly room: number;
}

const maxRadius = 22;
const captionHeight = 18;

export function nameNode({ topology }: Film, node: number): string {
  return nodeLabel(topology.nodes[node]?.name ?? '');
}

/** The grid with the largest nodes. They get room for names of this width, unless that leaves them tiny. */
export function seatInGrid(nodes: readonly number[], box: Box, nameWidth: number = 0): Seat[] {
  const below = nameWidth > 0 ? captionHeight : 0;
  const grids = nodes.map((_, at) => {
    const rows = Math.ceil(nodes.length / (at + 1));
    const width = box.width / (at + 1);
    const height = Math.min(box.height / rows, 3 * maxRadius + below);
    return { columns: at + 1, rows, width, height, radius: Math.min(maxRadius, 0.42 * width, 0.42 * (height - below)) };
  });
  const [best] = grids.filter(({ columns, width }) => columns === 1 || width >= nameWidth + 4).sort((a, b) => b.radius - a.radius);
  if (!best) return [];
  const { columns, rows, width, height, radius } = best;
  if (below > 0 && radius < 8) return seatInGrid(nodes, box);
  const top = box.y + (box.height - rows * height - below) / 2;
  return nodes.map((node, at) => ({
    node,
    radius,
    room: below && width - 4,
    x: box.x + ((at % columns) + 0.5) * width,
    y: top + (Math.floor(at / columns) + 0.5) * height,
  }));
}

export function measureNames(film: Film, nodes: readonly number[]): number {
  return Math.max(0, ...nodes.map((node) => measure(nameNode(film, node), fonts.strong)));
}

export function drawMember({ film, moment, timeMs, selected, choose }: PictureProps, seat: Seat): VNode {
  const { node, radius, room, x, y } = seat;
  const { nodes } = film.topology;
  const condition = moment.faults.conditionOf(node);
  const isSilent = condition === 'crash' || condition === 'byzantine';
  const leads = !isSilent && moment.shown.leads(node);
  const camp = moment.camps.get(node) ?? -1;
  const state = { condition, leads, camp, isStranded: false, labels: isSilent ? [] : film.listLabels(node, timeMs) };
  const label = describeNode(nodes[node]?.name ?? '', state);
  const look = classes(condition, leads && 'leader', camp >= 0 && lookOfCamp(camp).hue);
  const [index = ''] = /\[\d+\]$/.exec(nameNode(film, node)) ?? [];
  const hasIndex = radius > 3.5 * index.length && condition !== 'crash' && !(isSilent && room > 0);
  const badges = { ...state, camp: -1 };
  return (
    <g key={node} class={classes('stage-node', look, node === selected && 'selected')}>
      <g
        transform={translate(seat)}
        {...asButton(label, { kind: 'node', node }, choose)}
        tabindex={nodes.length <= maxTabStops || node === Math.max(0, selected) ? 0 : -1}
      >
        {drawBody(hasIndex ? index : '', badges, radius)}
        <title>{label}</title>
      </g>
      {room > 0 && <Line text={nameNode(film, node)} x={x} y={y + radius + 11} room={room} font="strong" ink={condition} />}
    </g>
  );
}

/** The labels on which all of these nodes that work agree: "term 2". */
export function listShared({ moment: { faults, shown } }: Pick<PictureProps, 'moment'>, nodes: readonly number[]): string[] {
  const working = nodes.filter((node) => faults.conditionOf(node) !== 'crash' && faults.conditionOf(node) !== 'byzantine');
  const [first = [], ...others] = working.map((node) => shown.labelsOf(node).map(({ name, text }) => `${name} ${text}`));
  return first.filter((label) => others.every((own) => own.includes(label)));
}
