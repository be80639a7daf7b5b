// Nodes in a picture that doesn't show their links.

import type { VNode } from 'preact';
import { nodeLabel } from '../../../../base/node-label.ts';
import type { Film } from '../film.ts';
import { type Box, type Point, rotate, translate } from '../geometry.ts';
import { icons, lookOfCamp } from '../icons.tsx';
import { describeNode, drawBadges, drawBody, maxTabStops } from '../network/nodes.tsx';
import { classes, measure } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { silent } from '../standings.ts';
import { findMiddle, fonts, Line, shorten } from './figure.tsx';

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

/** Whether their indexes don't tell them apart, or the words name one of them. */
export function needNames(film: Film, nodes: readonly number[]): boolean {
  const groups = new Set(nodes.map((node) => film.topology.nodes[node]?.group));
  return groups.size > 1 || nodes.some((node) => film.account.named.has(node) || !nameNode(film, node).endsWith(']'));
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

/** The first is on top. No line between two of them crosses a third. */
export function seatInRing(nodes: readonly number[], box: Box, hasNames: boolean): Seat[] {
  const { length } = nodes;
  const middle = findMiddle(box);
  const radius = Math.min(maxRadius, (0.75 * Math.min(box.width, box.height)) / Math.max(3, length) + 3);
  const across = Math.min(90, box.width / 2 - radius - 4);
  const down = length === 1 ? 0 : Math.min(80, box.height / 2 - radius - (hasNames ? captionHeight : 4));
  return nodes.map((node, at) => {
    const { x, y } = rotate({ x: 0, y: -1 }, (-2 * Math.PI * at) / length);
    const shift = x * (hasNames ? box.width / 3.5 : across);
    const room = Math.abs(shift) < 1 ? box.width : 2 * Math.min(Math.abs(shift), box.width / 2 - Math.abs(shift)) - 4;
    return { node, radius, room: hasNames ? room : 0, x: middle.x + shift, y: middle.y + y * down };
  });
}

export function measureNames(film: Film, nodes: readonly number[]): number {
  return Math.max(0, ...nodes.map((node) => measure(nameNode(film, node), fonts.strong)));
}

/** A pill has its text inside. */
export interface Pill {
  readonly text: string;
  readonly width: number;
  readonly isHurt: boolean;
}

export function fitPill(text: string, room: number, isHurt: boolean): Pill {
  const short = shorten(text, room - 16, fonts.strong);
  return { text: short, width: Math.min(room, Math.max(56, measure(short, fonts.strong) + 20)), isHurt };
}

export function drawMember({ film, moment, timeMs, selected, choose }: PictureProps, seat: Seat, pill?: Pill): VNode {
  const { node, radius, room, x, y } = seat;
  const { nodes } = film.topology;
  const condition = moment.faults.conditionOf(node);
  const isSilent = condition === 'crash' || condition === 'byzantine';
  const leads = !isSilent && moment.shown.leads(node);
  const camp = moment.camps.get(node) ?? -1;
  const state = { condition, leads, camp, isStranded: false, labels: isSilent ? [] : film.listLabels(node, timeMs) };
  const label = describeNode(nodes[node]?.name ?? '', state);
  const look = classes(condition, leads && 'leader', camp >= 0 && lookOfCamp(camp).hue, pill?.isHurt && 'is-hurt');
  const [index = ''] = /\[\d+\]$/.exec(nameNode(film, node)) ?? [];
  const hasIndex = radius > 3.5 * index.length && condition !== 'crash' && !(isSilent && room > 0);
  const badges = { ...state, camp: -1 };
  const badgeX = pill ? (pill.width / 2 - radius) * (condition ? -1 : 1) : 0;
  return (
    <g key={node} class={classes('stage-node', look, node === selected && 'selected')}>
      <g
        transform={translate(seat)}
        {...asButton(label, { kind: 'node', node }, choose)}
        tabindex={nodes.length <= maxTabStops || node === Math.max(0, selected) ? 0 : -1}
      >
        {pill ? drawPill(pill, radius) : drawBody(hasIndex ? index : '', badges, radius)}
        {pill && <g transform={`translate(${badgeX})`}>{drawBadges(badges, radius)}</g>}
        {pill && condition === 'byzantine' && (
          <path class="mask" d={icons.mask} transform={`translate(${-pill.width / 2} ${3 - radius}) scale(.8)`} />
        )}
        <title>{label}</title>
      </g>
      {room > 0 && <Line text={nameNode(film, node)} x={x} y={y + radius + 11} room={room} font="strong" ink={condition} />}
    </g>
  );
}

function drawPill({ text, width }: Pill, radius: number): VNode {
  return (
    <>
      <rect class="halo" x={-width / 2 - 4} y={-radius - 4} width={width + 8} height={2 * radius + 8} rx="14" />
      <rect class="body" x={-width / 2} y={-radius} width={width} height={2 * radius} rx="10" />
      <Line text={text} x={0} y={0} font="strong" />
    </>
  );
}

/** The labels on which all of these nodes that work agree: "term 2". */
export function listShared({ moment: { faults, shown } }: PictureProps, nodes: readonly number[]): string[] {
  const working = nodes.filter((node) => faults.conditionOf(node) !== 'crash' && faults.conditionOf(node) !== 'byzantine');
  const [first = [], ...others] = working.map((node) => shown.labelsOf(node).map(({ name, text }) => `${name} ${text}`));
  return first.filter((label) => others.every((own) => own.includes(label)));
}

export function canVote({ moment: { faults } }: PictureProps, node: number): boolean {
  const condition = faults.conditionOf(node);
  return condition !== 'crash' && !silent.includes(condition);
}
