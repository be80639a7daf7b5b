// Squarified treemaps (Bruls, Huizing and van Wijk, 2000).

import type { Box } from '../geometry.ts';

export interface Weighted {
  readonly weight: number;
}

export function sumWeights(items: readonly Weighted[]): number {
  return items.reduce((total, { weight }) => total + weight, 0);
}

/** The weights are positive, and the heaviest comes first. */
export function squarify<Item extends Weighted>(items: readonly Item[], whole: Box): (Item & Box)[] {
  const areaPerWeight = (whole.width * whole.height) / sumWeights(items);
  const areas = items.map(({ weight }) => weight * areaPerWeight);
  const tiles: (Item & Box)[] = [];
  let { x, y, width, height } = whole;
  while (tiles.length < items.length) {
    const isLevel = width <= height;
    const { count, depth } = fillRow(areas, tiles.length, Math.min(width, height));
    let along = 0;
    for (const item of items.slice(tiles.length, tiles.length + count)) {
      const length = (item.weight * areaPerWeight) / depth;
      const box = isLevel ? { x: x + along, y, width: length, height: depth } : { x, y: y + along, width: depth, height: length };
      tiles.push({ ...item, ...box });
      along += length;
    }
    if (isLevel) [y, height] = [y + depth, height - depth];
    else [x, width] = [x + depth, width - depth];
  }
  return tiles;
}

/** A row grows while that makes its tiles squarer. */
function fillRow(areas: readonly number[], first: number, side: number): { readonly count: number; readonly depth: number } {
  let best = { count: 0, depth: 0, ratio: Infinity };
  for (let next = first; next < areas.length; next++) {
    const depth = best.depth + (areas[next] as number) / side;
    const ratio = Math.max((areas[first] as number) / depth ** 2, depth ** 2 / (areas[next] as number));
    if (ratio > best.ratio) break;
    best = { count: best.count + 1, depth, ratio };
  }
  return best;
}
