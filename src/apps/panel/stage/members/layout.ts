// A column for each group, as wide as its weight, so that the bar above the columns is their sum.

import type { Box, Size } from '../geometry.ts';
import { squarify, sumWeights } from './treemap.ts';

export interface Member {
  readonly node: number;
  /** It is positive. */
  readonly weight: number;
  /** Null if it is in none. */
  readonly group: string | null;
  readonly side: number;
  /** Lower ranks stand further left on their side. */
  readonly rank: number;
}

/** Several members share one if each would be too small. */
export interface Tile extends Box {
  readonly members: readonly Member[];
  readonly weight: number;
}

export interface Stack {
  /** Null if it has the groups that are too narrow for their names. */
  readonly group: string | null;
  readonly members: readonly Member[];
  readonly side: number;
  readonly rank: number;
  readonly weight: number;
}

export interface Column extends Stack {
  readonly x: number;
  readonly width: number;
  readonly tiles: readonly Tile[];
}

export interface ColumnOptions extends Size {
  /** These groups keep their columns, however light they are. */
  readonly named: ReadonlySet<string>;
  readonly measureTitle: (stack: Stack) => number;
  /** Such a stack has one tile, which fills its column. */
  readonly isLone?: (stack: Stack) => boolean;
}

export const sideGap = 36;
const columnGap = 8;
const minTileArea = 150;
/** Names are wider than tall. */
const tileAspect = 1.5;
/** More columns wouldn't have room for their names. */
const maxNamedColumns = 5;

export function layOutColumns(members: readonly Member[], options: ColumnOptions): Column[] {
  const { width, height, measureTitle, isLone } = options;
  const stacks = listStacks(members, options);
  const gaps = [0, ...stacks.slice(1).map(({ side }, at) => (side === stacks[at]?.side ? columnGap : sideGap))];
  const free = gaps.reduce((rest, gap) => rest - gap, width);
  const least = stacks.map((stack) => Math.min(measureTitle(stack), free / stacks.length));
  const widths = shareOut(stacks, least, free);
  let right = 0;
  const placed = stacks.map((stack, at) => {
    const x = right + (gaps[at] as number);
    right = x + (widths[at] as number);
    return { ...stack, x, width: right - x };
  });
  const cells = new Map([...Map.groupBy(placed, findEqualWeight)].map(([weight, alike]) => [weight, weight && fitCell(alike, height)]));
  return placed.map((column) => {
    const cell = !isLone?.(column) && cells.get(findEqualWeight(column));
    return { ...column, tiles: cell ? layOutGrid(column, cell) : layOutTiles(column, { x: column.x, y: 0, width: column.width, height }) };
  });
}

type Placed = Omit<Column, 'tiles'>;

/** The weight that each member has, or 0 if they differ. */
function findEqualWeight({ members }: Stack): number {
  const { weight } = members[0] as Member;
  return members.every((member) => member.weight === weight) ? weight : 0;
}

/** The one size for the equal members of all these columns. Null if that would be too small. */
function fitCell(columns: readonly Placed[], height: number): Size | null {
  const most = Math.max(...columns.map(({ members }) => members.length));
  const cells = Array.from({ length: Math.min(most, Math.floor(height / 4)) }, (_, at) => ({
    width: Math.min(...columns.map(({ width, members }) => width / Math.ceil(members.length / (at + 1)))),
    height: height / (at + 1),
  }));
  const rate = (cell: Size): number => Math.min(cell.width / tileAspect, cell.height) * (cell.width * cell.height) ** 2;
  const [best] = cells.sort((a, b) => rate(b) - rate(a));
  return best && best.width * best.height >= minTileArea ? best : null;
}

function layOutGrid({ members, x, width }: Placed, cell: Size): Tile[] {
  const across = Math.min(members.length, Math.floor(width / cell.width + 1e-9));
  const left = x + (width - across * cell.width) / 2;
  return members.map((member, at) => ({
    ...cell,
    x: left + (at % across) * cell.width,
    y: Math.floor(at / across) * cell.height,
    members: [member],
    weight: member.weight,
  }));
}

function listStacks(members: readonly Member[], { named, width, measureTitle }: ColumnOptions): Stack[] {
  const total = sumWeights(members);
  const whole = Array.from(Map.groupBy(members, ({ side, rank, group }) => `${side} ${rank} ${group}`).values(), toStack);
  const kept = whole.filter(({ group }) => named.has(group ?? '')).sort((a, b) => b.weight - a.weight);
  const isWide = (stack: Stack): boolean => stack.group !== null && (stack.weight / total) * width >= measureTitle(stack) + columnGap;
  // A group keeps its name when a fault divides it.
  const wideGroups = Array.from(Map.groupBy(members, ({ group }) => group).values(), toStack).filter(isWide);
  const divided = whole.filter((stack) => !isWide(stack) && wideGroups.some(({ group }) => group === stack.group));
  const own = new Set(
    [...new Set([...kept, ...divided.sort((a, b) => b.weight - a.weight)])].slice(0, maxNamedColumns).concat(whole.filter(isWide)),
  );
  const narrow = whole.flatMap((stack) => (own.has(stack) ? [] : stack.members));
  const merged = Array.from(Map.groupBy(narrow, ({ side, rank }) => `${side} ${rank}`).values(), toStack);
  return [...own, ...merged].sort(
    (a, b) => a.side - b.side || a.rank - b.rank || Number(a.group === null) - Number(b.group === null) || b.weight - a.weight,
  );
}

function toStack(members: readonly Member[]): Stack {
  const { group, side, rank } = members[0] as Member;
  return { group: members.every((member) => member.group === group) ? group : null, members, side, rank, weight: sumWeights(members) };
}

/** Only a column that would be narrower than its title is too wide for its weight. */
function shareOut(stacks: readonly Stack[], least: readonly number[], room: number): number[] {
  let scale = room / sumWeights(stacks);
  for (const _ of stacks) {
    const isNarrow = ({ weight }: Stack, at: number): boolean => weight * scale < (least[at] as number);
    const fixed = stacks.reduce((sum, stack, at) => sum + (isNarrow(stack, at) ? (least[at] as number) : 0), 0);
    scale = (room - fixed) / (sumWeights(stacks.filter((stack, at) => !isNarrow(stack, at))) || Infinity);
  }
  return stacks.map(({ weight }, at) => Math.max(weight * scale, least[at] as number));
}

function layOutTiles({ members, weight }: Stack, box: Box): Tile[] {
  const minWeight = (minTileArea * weight) / (box.width * box.height);
  const tiny = members.filter((member) => member.weight < minWeight);
  const shares = [...members.filter((member) => member.weight >= minWeight).map((member) => [member]), ...(tiny.length > 0 ? [tiny] : [])];
  const items = shares.map((own) => ({ members: own, weight: sumWeights(own) }));
  return squarify(
    items.sort((a, b) => b.weight - a.weight),
    box,
  );
}
