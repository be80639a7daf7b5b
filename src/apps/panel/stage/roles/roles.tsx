// The picture of a protocol with several roles: a column for each, and the messages from one to the next.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { nameNodes } from '../../../../output/editor-api/band-words.ts';
import type { RoleView } from '../../../../output/editor-api/scene.ts';
import type { DomainView } from '../../../../output/editor-api/view-model.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import { Arrow, bend, Figure, findMiddle, Line, Slab } from '../figure/figure.tsx';
import { findVotes } from '../figure/footage.ts';
import {
  canVote,
  drawMember,
  fitPill,
  listShared,
  measureNames,
  nameNode,
  needNames,
  type Pill,
  type Seat,
  seatInGrid,
} from '../figure/members.tsx';
import type { Film } from '../film.ts';
import { type Box, type Point, type Size, straight } from '../geometry.ts';
import type { PictureProps } from '../picture.ts';
import { type Count, countVotes, measureTally, Tally } from '../tally.tsx';

interface Column extends RoleView {
  readonly box: Box;
  readonly count: Count | undefined;
  readonly seats: readonly (Seat & { readonly pill?: Pill })[];
  /** Unless its nodes are above each other, lines end at its edge. */
  readonly isFile: boolean;
  /** The zone or domain that fails, around its nodes. */
  readonly domain: (DomainView & { readonly box: Box }) | undefined;
}

const minStep = 26;
const maxStep = 56;
const domainTitle = 24;
/** More lines between two columns are one. */
const maxLines = 30;

export function Roles(props: PictureProps): VNode {
  const { film, moment, size, view, selected, choose } = props;
  const { roles = [] } = film.run.scene;
  const draw = (room: Size): VNode[] => {
    const columns = placeColumns(props, roles, room);
    return [
      ...columns.map(({ box }) => <Slab {...box} />),
      ...columns.slice(1).map((column, at) => drawBundle(props, columns.slice(0, at + 1), column)),
      ...columns.map((column) => drawColumn(props, column)),
    ];
  };
  return useMemo(
    () => (
      <Figure {...{ size, view, draw }} least={{ width: 150 * roles.length, height: 290 }} label={`The roles of ${film.topology.system}`} />
    ),
    [moment, size, view, selected, choose],
  );
}

/** The quorum that the words are about, or were before the last edit, if all of its voters have this role. */
function countRole(props: PictureProps, { nodes }: RoleView): Count | undefined {
  const { film } = props;
  if (![film, film.previous].some((each) => each?.account.numbersOf('too-few').length)) return undefined;
  const votes = findVotes(film);
  const isCounted = votes?.voters.every((node) => nodes.includes(node)) && props.moment.faults.cutSinceMs === null;
  return votes && isCounted ? countVotes(votes, (node) => canVote(props, node)) : undefined;
}

function placeColumns(props: PictureProps, roles: readonly RoleView[], { width, height }: Size): Column[] {
  const counts = roles.map((role) => countRole(props, role));
  const gap = Math.max(56, (0.3 * width) / (roles.length - 1));
  const wishes = roles.map(({ nodes }) => Math.min(170, Math.max(66, measureNames(props.film, nodes) + 30)));
  const least = counts.map((count, at) =>
    count ? 10 * Math.ceil(measureTally(count).width / 10) + 12 : Math.min(90, wishes[at] as number),
  );
  const extras = wishes.map((wish, at) => Math.max(8, wish - (least[at] as number)));
  const spare = width - gap * (roles.length - 1) - least.reduce((sum, each) => sum + each);
  const widths = extras.map((extra, at) => (least[at] as number) + (spare * extra) / extras.reduce((sum, each) => sum + each));
  return roles.map((role, at) => {
    const box = { x: widths.slice(0, at).reduce((sum, each) => sum + each + gap, 0), y: 0, width: widths[at] as number, height };
    const count = counts[at];
    const top = count ? 78 : 38;
    return {
      ...role,
      box,
      count,
      ...seatRole(props.film, role, { x: box.x + 6, y: top, width: box.width - 12, height: height - top - 30 }),
    };
  });
}

/** A scenario may also fail a domain node by node. */
function listFailingDomains({ run, topology, account }: Film): DomainView[] {
  const named = account.explanation?.trigger.faults.flatMap(({ names }) => names) ?? [];
  const outages = run.bands.flatMap(({ domain, nodes }) => (domain === undefined ? [] : { name: domain, nodes }));
  return [...(topology.domains?.filter(({ name }) => named.includes(name)) ?? []), ...outages];
}

function seatRole(film: Film, { name, nodes }: RoleView, room: Box): Pick<Column, 'seats' | 'isFile' | 'domain'> {
  const domain = listFailingDomains(film).find((each) => each.nodes.some((node) => nodes.includes(node)));
  const inside = nodes.filter((node) => domain?.nodes.includes(node));
  const outside = nodes.filter((node) => !inside.includes(node));
  const title = domain ? domainTitle : 0;
  const step = Math.min(maxStep, (room.height - title - 6) / nodes.length);
  const isFile = step >= minStep;
  const hasPills = nodes.length === 1 || needNames(film, nodes) || film.topology.nodes[nodes[0] as number]?.group !== name;
  const seat = (own: readonly number[], y: number): Column['seats'] => {
    if (!isFile) return seatInGrid(own, { ...room, y, height: own.length * step });
    return own.map((node, at) => ({
      node,
      x: findMiddle(room).x,
      y: y + (at + 0.5) * step,
      radius: Math.min(20, step / 2 - 2),
      room: 0,
      ...(hasPills && { pill: fitPill(nameNode(film, node), room.width - (domain ? 8 : 0), false) }),
    }));
  };
  const box = { ...room, y: findMiddle(room).y - (nodes.length * step + title + 6) / 2, height: title + inside.length * step + 3 };
  const seats = [...seat(inside, box.y + title), ...seat(outside, box.y + box.height + 3)];
  return { seats, isFile, domain: domain && { name: domain.name, nodes: inside, box } };
}

function drawColumn(props: PictureProps, { name, nodes, box, count, seats, isFile, domain }: Column): VNode {
  const { film, moment } = props;
  const { x } = findMiddle(box);
  const isAbout = (named: string): boolean => nodes.some((node) => film.topology.nodes[node]?.group === named);
  const facts = film.account.facts.filter((fact) => fact.names.some(isAbout) || nodes.includes(fact.nodes[0] ?? -1));
  const numbers = facts.map(({ number }) => number);
  const ink = domain?.nodes.every((node) => !canVote(props, node)) && 'bad';
  const hurt = film.run.scene.events?.find(({ fails }) => fails && moment.faults.bands.length > 0)?.node;
  const bottom = Math.max(...seats.map(({ y, radius }) => y + radius));
  const group = isFile ? [] : [nameNodes(nodes, film.topology).replaceAll('`', '')];
  const labels = [...group, ...listShared(props, nodes)];
  return (
    <g class="role" {...ofFacts(numbers)}>
      <Line text={name} x={x} y={19} room={box.width - 8} font="strong" />
      {count && <Tally count={count} x={x - measureTally(count).width / 2} y={33} />}
      {domain && <Slab {...domain.box} ink={ink} />}
      {domain && <Line text={domain.name} x={x} y={domain.box.y + 13} room={domain.box.width - 8} font="strong" ink={ink} />}
      {seats.map((seat) => drawMember(props, seat, seat.pill && { ...seat.pill, isHurt: seat.node === hurt }))}
      {labels.slice(0, Math.floor((box.height - bottom - 10) / 16)).map((text, at) => (
        <Line text={text} x={x} y={bottom + 18 + 16 * at} room={box.width - 4} />
      ))}
      <FactMarks numbers={numbers} x={box.x > 0 ? box.x + 7 - markSize * numbers.length : box.width + 13} y={count ? 43 : 19} />
    </g>
  );
}

/** The messages between a column and the nearest one before it that it talks to. If that isn't its neighbor, they pass below the nodes. */
function drawBundle(props: PictureProps, before: readonly Column[], column: Column): VNode {
  const listSends = (from: Column, to: Column): RoleView['sends'] => from.sends.filter((send) => to.nodes.includes(send.to));
  const left = before.at(-1) as Column;
  const partner = before.findLast((other) => listSends(other, column).length + listSends(column, other).length > 0) ?? left;
  const isOnward = listSends(partner, column).length > 0;
  const [source, target] = isOnward ? [partner, column] : [column, partner];
  const sends = listSends(source, target);
  const direction = isOnward ? 1 : -1;
  const findEnd = ({ seats, box, isFile }: Column, node: number, side: number): Point => {
    const { x, y, radius, pill } = seats.find((seat) => seat.node === node) as Column['seats'][number];
    if (isFile && partner === left && sends.length <= maxLines) return { x: x + side * ((pill ? pill.width / 2 : radius) + 2), y };
    return { x: findMiddle(box).x + (side * box.width) / 2, y: partner === left ? box.height / 2 : box.height - 8 };
  };
  const { faults } = props.moment;
  const lines = sends.map(({ from, to }) => {
    const end = findEnd(target, to, -direction);
    const neck = { x: end.x - 9 * direction, y: end.y };
    const isDead = [from, to].some((node) => faults.conditionOf(node) === 'crash') || faults.stateOfLink(from, to) === 'cut';
    const start = findEnd(source, from, direction);
    return {
      path: bend(start, neck),
      head: straight(neck, end),
      isDead,
      ink: faults.conditionOf(from) === 'byzantine' ? 'byzantine' : 'hue-0',
      bottom: Math.max(start.y, end.y),
    };
  });
  const distinct = new Map(lines.sort((a, b) => Number(b.isDead) - Number(a.isDead)).map((line) => [line.path, line]));
  const gap = column.box.x - left.box.x - left.box.width;
  const y = Math.min(column.box.height - 22, Math.max(0, ...lines.map(({ bottom }) => bottom)) + 14);
  return (
    <g class="bundle">
      {Array.from(distinct.values(), ({ path, head, isDead, ink }) => (
        <>
          <path class={isDead ? 'thread is-dotted plain' : `thread ${ink}`} d={path} />
          {!isDead && <Arrow curve={head} ink="hue-0" />}
        </>
      ))}
      <Line text={sends[0]?.message ?? ''} x={column.box.x - gap / 2} y={y} room={gap + 4} ink="hue-0" />
    </g>
  );
}
