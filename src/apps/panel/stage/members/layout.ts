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
}

export const sideGap = 36;
const columnGap = 8;
const minTileArea = 150;
/** More columns wouldn't have room for their names. */
const maxNamedColumns = 5;

export function layOutColumns(members: readonly Member[], options: ColumnOptions): Column[] {
  const { width, height, measureTitle } = options;
  const stacks = listStacks(members, options);
  const gaps = [0, ...stacks.slice(1).map(({ side }, at) => (side === stacks[at]?.side ? columnGap : sideGap))];
  const free = gaps.reduce((rest, gap) => rest - gap, width);
  const least = stacks.map((stack) => Math.min(measureTitle(stack), free / stacks.length));
  const widths = shareOut(stacks, least, free);
  let right = 0;
  return stacks.map((stack, at) => {
    const box = { x: right + (gaps[at] as number), y: 0, width: widths[at] as number, height };
    right = box.x + box.width;
    return { ...stack, x: box.x, width: box.width, tiles: layOutTiles(stack, box) };
  });
}

function listStacks(members: readonly Member[], { named, width, measureTitle }: ColumnOptions): Stack[] {
  const total = sumWeights(members);
  const whole = Array.from(Map.groupBy(members, ({ side, rank, group }) => `${side} ${rank} ${group}`).values(), toStack);
  const kept = whole.filter(({ group }) => named.has(group ?? '')).sort((a, b) => b.weight - a.weight);
  const isWide = (stack: Stack): boolean => stack.group !== null && (stack.weight / total) * width >= measureTitle(stack) + columnGap;
  const own = new Set([...kept.slice(0, maxNamedColumns), ...whole.filter(isWide)]);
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
