// Spreads layers over the panel, and joins their boxes with smooth arrows. In here, layers run from left to right.

import type { Route } from '../components/arrows.tsx';
import { type Box, coordinates, type Point, type Size } from '../geometry.ts';
import type { Graph, Layers } from './elk.ts';

export interface Spread extends Size {
  readonly points: readonly Point[];
  readonly routes: readonly Route[];
}

interface Layer {
  readonly from: number;
  to: number;
}

/** An arrow from its left end to its right end, with its height in each layer. */
interface Way {
  readonly ends: readonly [number, number];
  readonly isReversed: boolean;
  readonly heights: number[];
}

/** The numbers of facts stand on the upper edge of a card. */
const margin = 12;
const minGap = 26;
const maxGap = 110;
const maxStretch = 1.5;
const headLength = 8;

export function spreadLayers(given: Layers, arrows: Graph['arrows'], panel: Size): Spread {
  const turn = ({ x, y }: Point): Point => (given.isAcross ? { x, y } : { x: y, y: x });
  const turnSize = ({ width, height }: Size): Size => (given.isAcross ? { width, height } : { width: height, height: width });
  const room = turnSize(panel);
  const tight = given.boxes.map((box) => ({ ...turn(box), ...turnSize(box) }));
  const found = findLayers(tight);
  const layerOf = tight.map(({ x }) => found.findIndex(({ to }) => x < to));
  const layers = spaceLayers(found, room.width);
  const stretch = Math.max(1, Math.min(maxStretch, room.height / turnSize(given).height));
  const boxes = tight.map((box, at) => {
    const { from, to } = layers[layerOf[at] as number] as Layer;
    return { ...box, x: (from + to - box.width) / 2, y: middleOf(box) * stretch - box.height / 2 };
  });
  const ways = arrows.map(([from, to], at): Way => {
    const isReversed = (layerOf[from] as number) > (layerOf[to] as number);
    const [left, right] = isReversed ? [to, from] : [from, to];
    const lane = (given.lanes[at] ?? []).map(turn).sort((a, b) => a.x - b.x);
    const passed = found.slice((layerOf[left] as number) + 1, layerOf[right]).map((layer) => stretch * findHeight(lane, layer));
    return { ends: [left, right], isReversed, heights: [middleOf(boxes[left] as Box), ...passed, middleOf(boxes[right] as Box)] };
  });
  assignPorts(ways, boxes);
  const routes = ways.map((way): Route => {
    const [left, right] = way.ends.map((end) => boxes[end]) as [Box, Box];
    const start = { x: left.x + left.width, y: way.heights[0] as number };
    const end = { x: right.x, y: way.heights.at(-1) as number };
    const curves = listCurves(way, layers.slice(layerOf[way.ends[0]])).map((curve) => curve.map((point) => coordinates(turn(point))));
    const middle = curves.map(([first, ...controls]) => `L${first}C${controls.join(' ')}`).join('');
    return {
      path: `M${coordinates(turn(start))}${middle}L${coordinates(turn(end))}`,
      tip: turn(way.isReversed ? start : end),
      degrees: (given.isAcross ? 0 : 90) + (way.isReversed ? 180 : 0),
    };
  });
  const size = { width: Math.floor((layers.at(-1)?.to ?? 0) + margin), height: Math.floor(turnSize(given).height * stretch) };
  return { ...turnSize(size), points: boxes.map(turn), routes };
}

function middleOf({ y, height }: Box): number {
  return y + height / 2;
}

function findLayers(boxes: readonly Box[]): Layer[] {
  const layers: Layer[] = [];
  for (const { x, width } of boxes.toSorted((a, b) => a.x - b.x)) {
    const last = layers.at(-1);
    if (last && x < last.to) last.to = Math.max(last.to, x + width);
    else layers.push({ from: x, to: x + width });
  }
  return layers;
}

function spaceLayers(layers: readonly Layer[], room: number): Layer[] {
  const free = room - 2 * margin - layers.reduce((sum, { from, to }) => sum + to - from, 0);
  const gap = Math.max(minGap, Math.min(maxGap, free / Math.max(1, layers.length - 1)));
  let next = margin;
  return layers.map(({ from, to }) => {
    const spaced = { from: next, to: next + to - from };
    next = spaced.to + gap;
    return spaced;
  });
}

/** Where a lane crosses the middle of a layer. */
function findHeight(lane: readonly Point[], { from, to }: Layer): number {
  const x = (from + to) / 2;
  const before = lane.findLast((point) => point.x <= x) as Point;
  const after = lane.find((point) => point.x > x) ?? before;
  return before.y + ((after.y - before.y) * (x - before.x)) / (after.x - before.x || 1);
}

/** Gives each arrow its own place on the sides of its boxes, in an order in which they don't cross there. */
function assignPorts(ways: readonly Way[], boxes: readonly Box[]): void {
  for (const side of [0, 1] as const) {
    const nextHeight = ({ heights }: Way): number => heights.at(side === 0 ? 1 : -2) as number;
    for (const [index, own] of Map.groupBy(ways, ({ ends }) => ends[side])) {
      const box = boxes[index] as Box;
      const pitch = Math.min(12, (box.height - 10) / own.length);
      for (const [at, { heights }] of own.toSorted((a, b) => nextHeight(a) - nextHeight(b)).entries())
        heights[side * (heights.length - 1)] = middleOf(box) + (at - (own.length - 1) / 2) * pitch;
    }
  }
}

/** A cubic Bézier curve for each gap between two layers. */
function listCurves({ heights, isReversed }: Way, layers: readonly Layer[]): Point[][] {
  return heights.slice(1).map((next, at) => {
    const from = (layers[at] as Layer).to + (isReversed && at === 0 ? headLength : 0);
    const to = (layers[at + 1] as Layer).from - (!isReversed && at === heights.length - 2 ? headLength : 0);
    const y = heights[at] as number;
    const x = (from + to) / 2;
    return [
      { x: from, y },
      { x, y },
      { x, y: next },
      { x: to, y: next },
    ];
  });
}
