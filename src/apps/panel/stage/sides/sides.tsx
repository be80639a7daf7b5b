// The picture of a partition: a box for each side, with its votes, its leader and its failed calls.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { counted, formatCount } from '../../../../base/units.ts';
import { nameNodes } from '../../../../output/editor-api/band-words.ts';
import type { NumberedFact } from '../account.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import { Arrow, Figure, findMiddle, fonts, Line, Slab } from '../figure/figure.tsx';
import { findQuorum, findVotes } from '../figure/footage.ts';
import {
  canVote,
  drawMember,
  fitPill,
  listShared,
  measureNames,
  nameNode,
  needNames,
  type Seat,
  seatInGrid,
  seatInRing,
} from '../figure/members.tsx';
import { type Box, centroid, type Size, straight, translate } from '../geometry.ts';
import { icons } from '../icons.tsx';
import { measure } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import { type Count, countVotes, Tally } from '../tally.tsx';
import { findPartition, listSides, listVoters, type Side } from './split.ts';

interface PlacedSide extends Side {
  readonly box: Box;
  readonly count: Count;
  readonly isCut: boolean;
  /** Of two sides, the direction of the other. Otherwise 0. */
  readonly facing: number;
}

const padding = 14;
const wideGap = 76;
/** More members are a grid without arrows. */
const maxInRing = 9;
const maxNamedInRing = 4;

export function Sides(props: PictureProps): VNode {
  const { film, timeMs, moment, size, view, selected, choose } = props;
  const band = findPartition(film, timeMs);
  const sides = useMemo(() => listSides(film, band), [film, band]);
  const isCut = moment.faults.bands.includes(band);
  const draw = ({ width, height }: Size): VNode[] => {
    const isPair = sides.length === 2;
    const gap = isPair ? wideGap : 20;
    const shares = sides.map(({ clients, members }) => (isPair && clients.length > 0 && members.length > 0 ? 1.3 : 1));
    const unit = (width - gap * (sides.length - 1)) / shares.reduce((sum, share) => sum + share, 0);
    return sides.map((side, at) => {
      const x = shares.slice(0, at).reduce((sum, share) => sum + share * unit + gap, 0);
      const box = { x, y: 0, width: (shares[at] as number) * unit, height };
      return (
        <g key={at}>
          {isCut && at < sides.length - 1 && <path class="thread is-dotted bad" d={`M${x + box.width + gap / 2} 4V${height}`} />}
          {drawSide(props, { ...side, box, count: countSide(props, side), isCut, facing: isPair ? 1 - 2 * at : 0 })}
        </g>
      );
    });
  };
  const least = { width: Math.max(560, 150 * sides.length), height: 290 };
  const lastCount = film.run.scene.votes?.findLast(({ time }) => time <= timeMs * 1e6);
  return useMemo(
    () => <Figure {...{ size, view, least, draw }} label={`The sides of the partition of ${film.topology.system}`} />,
    [moment, lastCount, size, view, selected, choose],
  );
}

/** Other faults may divide it, and without any it has the votes of all. */
function countSide(props: PictureProps, { nodes }: Side): Count {
  const { film, moment } = props;
  const votes = findVotes(film)!;
  const parts = moment.faults.parts.filter((part) => part.some((node) => nodes.includes(node)));
  const counts = (parts.length > 0 ? parts : [nodes]).map((part) =>
    countVotes(votes, (node) => part.includes(node) && canVote(props, node)),
  );
  return counts.find(({ isMet }) => isMet) ?? (counts[0] as Count);
}

function drawSide(props: PictureProps, side: PlacedSide): VNode {
  const { film } = props;
  const { box, count, members, clients, isCut, facing } = side;
  const left = box.x + padding;
  const inner = box.width - 2 * padding;
  const numbers = listNumbers(props, side);
  const indent = numbers.length * markSize + (numbers.length && 6);
  const [ofMembers, ofClients] = divideRoom(side, measure(nameClients(props, clients), fonts.strong) + 18);
  const hasNames = needNames(film, findQuorum(film)?.nodes ?? []);
  const maxNamed = measureNames(film, members) < 0.4 * ofMembers.width ? maxNamedInRing : 2;
  const isRing = members.length <= (hasNames ? maxNamed : maxInRing);
  const seats = isRing
    ? seatInRing(members, ofMembers, hasNames)
    : seatInGrid(members, ofMembers, hasNames ? measureNames(film, members) : 0);
  const leaders = members.filter((node) => canVote(props, node) && props.moment.shown.leads(node));
  const name = nameSide(props, side, inner - indent);
  const verdict = count.isMet ? 'has a quorum' : 'has no quorum';
  const hasVerdict = isCut && inner > indent + measure(name, fonts.heading) + measure(verdict) + 8;
  return (
    <g class="side" {...ofFacts(numbers)}>
      <Slab {...box} ink={isCut && count.isMet && 'good'} />
      <FactMarks numbers={numbers} x={left + 9} y={24} />
      <Line text={name} x={left + indent} y={24} room={inner - indent} font="heading" anchor="start" />
      <Tally count={count} x={left} y={42} />
      {hasVerdict && <Line text={verdict} x={left + inner} y={25} anchor="end" />}
      <Line text={describeLeaders(props, leaders, count)} x={left} y={98} room={inner} font="strong" anchor="start" ink="warn" />
      {isRing && drawVotes(props, side, seats, leaders[0] ?? members[0])}
      {seats.map((seat) => drawMember(props, seat))}
      {clients.length > 0 && drawClients(props, side, ofClients, facing === 0 ? [] : seats)}
      <Line text={listShared(props, members).join(', ')} x={findMiddle(box).x} y={box.height - 17} room={inner} />
    </g>
  );
}

function nameSide({ film: { topology } }: PictureProps, { nodes, members }: Side, room: number): string {
  const zones = new Set(nodes.map((node) => topology.nodes[node]?.zone ?? -1));
  const isWhole = !zones.has(-1) && topology.nodes.filter(({ zone }) => zones.has(zone)).length === nodes.length;
  if (isWhole) return Array.from(zones, (zone) => topology.zones[zone]?.name).join(', ');
  const named = members.length > 0 ? members : nodes;
  const names = nameNodes(named, topology).replaceAll('`', '');
  return measure(names, fonts.heading) <= room ? names : counted(named.length, 'node');
}

/** A fact about a client belongs to its side, and one about votes to the sides that lack them. */
function listNumbers({ film: { account } }: PictureProps, { nodes, count, isCut }: PlacedSide): number[] {
  const client = account.facts.find(({ fact }) => fact.kind === 'wrong-side')?.nodes[0];
  if (!isCut || (client === undefined ? count.isMet : !nodes.includes(client))) return [];
  const isOwn = ({ fact, nodes: named }: NumberedFact): boolean => {
    if (fact.kind === 'too-few') return fact.unit !== 'nodes' || fact.left === count.present.length;
    return named.length === 0 || named.some((node) => nodes.includes(node));
  };
  return account.facts.filter(isOwn).map(({ number }) => number);
}

/** Clients are next to the cut, or else below the members. */
function divideRoom({ box, members, clients, facing }: PlacedSide, pillWidth: number): [members: Box, clients: Box] {
  const body = { x: box.x + 8, y: 114, width: box.width - 16, height: box.height - 148 };
  if (clients.length === 0 || members.length === 0) return [body, body];
  if (facing === 0) {
    const height = body.height - 64;
    return [
      { ...body, height },
      { ...body, y: body.y + height, height: 50 },
    ];
  }
  const width = Math.min(0.5 * body.width, Math.max(0.38 * body.width, pillWidth));
  const rest = body.width - width - 22;
  return [
    { ...body, x: facing > 0 ? body.x : body.x + body.width - rest, width: rest },
    { ...body, x: facing > 0 ? body.x + body.width - width : body.x, width },
  ];
}

function describeLeaders({ film }: PictureProps, leaders: readonly number[], { isMet }: Count): string {
  const [first] = leaders;
  if (first === undefined) return '';
  return leaders.length > 1 ? `${leaders.length} members lead` : `${nameNode(film, first)} ${isMet ? 'leads' : 'still leads'}`;
}

function drawVotes(props: PictureProps, { count, facing }: PlacedSide, seats: readonly Seat[], counter: number = -1): VNode | null {
  const head = seats.find(({ node }) => node === counter);
  const latest = listVoters(props.film, counter, props.timeMs);
  const voters = seats.filter(({ node }) => latest.includes(node) && canVote(props, node));
  if (!head || voters.length === 0 || !canVote(props, counter)) return null;
  const { x, y } = centroid(seats);
  const gap = head.radius + 3;
  return (
    <g class="counted-votes">
      {voters.map((seat) => (
        <Arrow
          key={seat.node}
          curve={straight(seat, head)}
          gaps={[gap, head.room > 0 ? gap + 20 : gap]}
          ink={count.isMet ? 'good' : 'plain'}
        />
      ))}
      {head.room === 0 && <Line text="votes" x={seats.length % 2 === 0 ? x - 21 * (facing || 1) : x} y={y} ink={count.isMet && 'good'} />}
    </g>
  );
}

function drawClients(props: PictureProps, side: PlacedSide, room: Box, seats: readonly Seat[]): VNode {
  const { clients, failedHere, failedAcross, facing, isCut } = side;
  const [node = 0] = clients;
  const failed = isCut ? failedHere + failedAcross : 0;
  const pill = fitPill(nameClients(props, clients), room.width, failed > 0);
  const { x } = findMiddle(room);
  // The lost calls of the two sides pass each other.
  const y = findMiddle(room).y + (facing < 0 ? 26 : 0);
  const from = { x: x - (facing * pill.width) / 2, y };
  const hasArrows = isCut && failedHere > 0 && seats.length > 0;
  const edge = { x: x - facing * (room.width / 2 + 24), y, radius: 0 };
  const ends = seats.length > 2 ? [edge] : seats.filter((seat) => side.targets.has(seat.node));
  return (
    <>
      {hasArrows && ends.map((end) => <Arrow curve={straight(from, end)} gaps={[2, end.radius + 3]} ink="bad" />)}
      {hasArrows && <Line text={`${formatCount(failedHere)} fail here`} x={x} y={y - 33} room={room.width} ink="bad" />}
      {isCut && failedAcross > 0 && facing !== 0 && drawLost(side, x, y)}
      {drawMember(props, { node, x, y, radius: 19, room: 0 }, pill)}
      {failed > 0 && (
        <Line text={counted(failed, 'call fails', 'calls fail')} x={x} y={y + 33} room={room.width + 12} font="strong" ink="bad" />
      )}
    </>
  );
}

function nameClients({ film }: PictureProps, [first = 0, ...others]: readonly number[]): string {
  if (others.length === 0) return nameNode(film, first);
  return film.account.named.has(first) ? `${nameNode(film, first)} +${others.length}` : `${others.length + 1} others`;
}

function drawLost({ box, facing, failedAcross }: PlacedSide, clientX: number, y: number): VNode {
  const x = findMiddle(box).x + (facing * (box.width + wideGap)) / 2;
  const top = facing > 0 ? -50 : 12;
  return (
    <g class="lost-calls bad" transform={translate({ x, y })}>
      <rect x="-4" y={top} width="8" height="38" />
      <path class="thread" d={`M0 0H${clientX - x}`} />
      <circle r="10" />
      <path class="cross" d={icons.cross} />
      <Line text={formatCount(failedAcross)} x={0} y={top + 10} font="heading" ink="bad" />
      <Line text={failedAcross === 1 ? 'is lost' : 'are lost'} x={0} y={top + 28} ink="bad" />
    </g>
  );
}
