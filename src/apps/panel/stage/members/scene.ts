// What the parts of the picture of members share at one moment.

import { getOrInsert } from '../../../../base/get-or-insert.ts';
import { formatCount, formatShare } from '../../../../base/units.ts';
import { nameNodes } from '../../../../output/editor-api/band-words.ts';
import type { NumberedFact } from '../account.ts';
import { markSize } from '../fact-mark.tsx';
import { fonts } from '../figure/figure.tsx';
import type { Film } from '../film.ts';
import { measure } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import type { Caller } from './callers.ts';
import type { Column, Stack, Tile } from './layout.ts';
import { countingKinds } from './rank.ts';
import type { Roster } from './roster.ts';
import type { Side } from './sides.ts';

/** `node 3`, `column 1`, `caller app`, `side 0`, `chains`, `loss` or `key`. */
type Place = string;

export interface Scene extends Pick<PictureProps, 'film' | 'moment' | 'timeMs' | 'selected' | 'choose'> {
  readonly roster: Roster;
  readonly sides: readonly Side[];
  readonly columns: readonly Column[];
  readonly callers: readonly Caller[];
  /** Undefined if no threshold explains this moment. */
  readonly needed: number | undefined;
  readonly marks: ReadonlyMap<Place, readonly number[]>;
}

/** The mark of a fact about so few nodes can stand on the first. */
const maxActors = 3;

export function formatWeight({ noun, total }: Roster, weight: number): string {
  return noun ? formatShare(weight / total, 2) : formatCount(weight);
}

export function findSpan(columns: readonly Column[]): { readonly x: number; readonly width: number } {
  const x = Math.min(...columns.map((column) => column.x));
  return { x, width: Math.max(...columns.map((column) => column.x + column.width)) - x };
}

/** In a crowd, a few nodes that the words name have no room for their names in their tiles. A single letter would be no name. */
export function nameStack({ topology, account }: Film, { groups, nodes }: Roster, { group, members }: Stack): string {
  const own = members.map(({ node }) => node);
  const isNamed = nodes.length > 30 && own.every((node) => account.named.has(node));
  if (isNamed) return nameNodes(own, topology).replaceAll('`', '');
  if (group === null) return 'others';
  return groups.get(own[0] as number)?.target?.kind === 'zone' && group.length <= 2 ? `zone ${group}` : group;
}

export function placeMarks(scene: Omit<Scene, 'marks'>): Scene['marks'] {
  const marks = new Map<Place, number[]>();
  for (const fact of scene.film.account.facts) {
    const isOfBar = isTally(scene) && fact.fact.kind !== 'needs';
    const { place = isOfBar ? 'side 0' : 'key' } =
      listSpots(scene, fact).find((spot) => (marks.get(spot.place)?.length ?? 0) + 1 <= spot.room) ?? {};
    getOrInsert(marks, place, () => []).push(fact.number);
  }
  return marks;
}

/** Whether the bar says more than how many members are up, so that it can be a reason. */
export function isTally({ needed, sides, roster, moment, film }: Omit<Scene, 'marks'>): boolean {
  const lies = (node: number): boolean => moment.faults.conditionOf(node) === 'byzantine';
  const isCounted = film.account.facts.some(({ fact }) => countingKinds.includes(fact.kind));
  return needed !== undefined || sides.length > 1 || isCounted || roster.counted.keys().some(lies);
}

interface Spot {
  readonly place: Place;
  /** For how many numbers. */
  readonly room: number;
}

/** The best first. */
function listSpots(scene: Omit<Scene, 'marks'>, { fact, names, nodes }: NumberedFact): Spot[] {
  const { film, roster, sides, columns, callers, moment } = scene;
  const only = (place: Place): Spot[] => [{ place, room: Infinity }];
  if (fact.kind === 'difference' && moment.fork && sides.length > 1) return only('chains');
  // The chain of the losing side draws this one.
  if (fact.kind === 'undone' && moment.fork && sides.length > 1) return only('loss');
  if (fact.kind === 'too-few') {
    const side = sides.findLastIndex(({ weight }) => Math.abs(weight / roster.total - fact.left / fact.total) < 1e-6);
    return only(`side ${Math.max(0, side)}`);
  }
  const caller = callers.find(
    (each) => nodes.some((node) => each.nodes.includes(node) && !roster.counted.has(node)) || each.name === names[0],
  );
  if (caller) return only(`caller ${caller.name}`);
  const isTold = ({ members }: Pick<Stack, 'members'>): boolean =>
    members.length === nodes.length && members.every(({ node }) => nodes.includes(node));
  const column = columns.find(isTold) ?? columns.findLast(({ group }) => names.includes(group ?? ''));
  const spare = column?.group ? column.width - measure(nameStack(film, roster, column), fonts.strong) - 8 : 0;
  const head = { place: `column ${column && columns.indexOf(column)}`, room: spare / markSize };
  const isOfTile = nodes.length === 1 || (!column && nodes.length <= maxActors && (fact.kind === 'state' || !isTally(scene)));
  const tile = columns
    .flatMap(({ tiles }) => tiles)
    .find(({ members }) => isOfTile && members.length === 1 && members[0]?.node === nodes[0]);
  return tile && tile.height > 84 ? [head, { place: `node ${nodes[0]}`, room: measureCorner(tile) / markSize }] : [head];
}

/** The width that stays clear of a tile's texts. A tall one has its whole top. */
function measureCorner({ width, height }: Tile): number {
  return width - (height > 150 ? 10 : 60);
}
