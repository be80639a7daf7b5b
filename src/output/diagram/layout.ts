import type { Box, Diagram, NodeGroup, ReadingKind } from './diagram.ts';
import { type Point, type Rectangle, type RoutedArrow, type Row, routesOf } from './routes.ts';
import { fittedLines, textWidth } from './shapes.ts';

/*
 * Where everything is, in pixels. Boxes stand in rows: first those of no single region, each below its users, then the regions side
 * by side, and then what the regions need. It doesn't depend on what has failed, so neither a click nor the slider moves a box.
 */

/** The nodes of a box in one zone, relative to the box. If there are too many for dots, they are only counted. */
export interface NodeRun extends Point, NodeGroup {
  readonly dots: readonly (Point & { readonly node: number })[];
}

export interface PlacedBox extends Box, Rectangle {
  /** The lines of its name, and the note that fits beside the last of them. */
  readonly title: readonly string[];
  readonly remark: string;
  readonly runs: readonly NodeRun[];
  /** The baselines of its detail, its readings and its status, and the top of its stake bar. */
  readonly detailAt: Point;
  readonly readingYs: readonly number[];
  readonly statusY: number;
  readonly statusLines: number;
  readonly stakeY: number;
}

export interface Layout {
  readonly diagram: Diagram;
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly PlacedBox[];
  readonly arrows: readonly RoutedArrow[];
  readonly places: readonly (Rectangle & { readonly domain: number; readonly title: string })[];
}

/** `column` fits a panel of 600 pixels with its margins and scroll bar. */
export const sizes = { column: 548, padding: 8, line: 16, dot: 14, baseline: 18, stake: 78, bar: 8 } as const;

const [gutter, channel, regionGap, regionEdge, maxDots, maxAcross] = [22, 20, 8, 6, 6, 3];

export function layoutOf(diagram: Diagram): Layout {
  const depthOf = depthsOf(diagram);
  const regions = [...new Set(diagram.boxes.map(({ place }) => place))].filter((place) => place >= 0).sort((a, b) => a - b);
  const across = regions.length === 4 ? 2 : Math.min(maxAcross, regions.length);
  const { column } = sizes;
  // A frame around a single region would separate it from its needs, so its boxes name it instead.
  const unframed = (box: Box): Box => ({
    ...box,
    place: -1,
    detail: [box.detail ?? [], `in ${diagram.domainNames[box.place]}`].flat().join(', '),
  });
  const byDepth = diagram.boxes
    .map((box) => (regions.length === 1 && box.place >= 0 ? unframed(box) : box))
    .sort((a, b) => depthOf(a) - depthOf(b));
  const rows: Row[] = [];
  const boxes: PlacedBox[] = [];
  const places: Layout['places'][number][] = [];
  let y = 2;
  const addRow = (slots: readonly Slot[]): void => {
    const row = slots.map(sized);
    const height = Math.max(...row.map((box) => box.height));
    const placed = row.map((box) => ({ ...box, y, height }));
    boxes.push(...placed);
    rows.push({ top: y, bottom: y + height, obstacles: placed, ids: row.map(({ id }) => id) });
    y += height + channel;
  };
  const addTiers = (unplaced: readonly Box[]): void => {
    for (const tier of Map.groupBy(unplaced, depthOf).values()) {
      const plain = tier.filter(({ stake }) => !stake);
      for (const row of chunked(plain, maxAcross)) addRow(spread(row, column));
      for (const box of tier) if (box.stake) addRow([{ box, x: gutter, width: column - gutter - regionEdge }]);
    }
  };
  const addRegions = (band: readonly number[], across: number): void => {
    const width = (column - 2 - (across - 1) * regionGap) / across;
    const leftOf = (place: number): number => 1 + band.indexOf(place) * (width + regionGap);
    const top = y;
    const titled = band.map((domain) => {
      const [title = ''] = fittedLines(diagram.domainNames[domain] ?? '', width - 2 * gutter, 1, true);
      return { domain, title, x: leftOf(domain), y: top, width };
    });
    const obstacles = titled.map(({ x, title }) => ({ x: x + gutter, y, width: textWidth(`✗ ${title}`, true), height: sizes.line }));
    rows.push({ top: y, bottom: y + sizes.line + 2, obstacles, ids: [] });
    y += sizes.line + channel;
    for (const row of paired(byDepth.filter(({ place }) => band.includes(place))))
      addRow(row.map((box) => ({ box, x: leftOf(box.place) + gutter, width: width - gutter - regionEdge })));
    places.push(...titled.map((place) => ({ ...place, height: y - top - 4 })));
    y += channel / 2;
  };
  const below = new Set(byDepth.flatMap(({ id, place }) => (place >= 0 ? id : [])));
  const outgoing = Map.groupBy(diagram.arrows, ({ from }) => from);
  for (const id of below) for (const { to } of outgoing.get(id) ?? []) below.add(to);
  addTiers(byDepth.filter(({ id }) => !below.has(id)));
  if (across > 1) for (const band of chunked(regions, across)) addRegions(band, across);
  addTiers(byDepth.filter(({ id, place }) => place < 0 && below.has(id)));
  return { diagram, width: column, height: y, boxes, arrows: routesOf(diagram.arrows, rows), places };
}

/** A box with its horizontal position. */
interface Slot {
  readonly box: Box;
  readonly x: number;
  readonly width: number;
}

/** The length of the longest chain of users above a box. An arrow that closes a cycle doesn't count, and a copy is beside its original. */
function depthsOf({ arrows, boxes }: Diagram): (box: Box) => number {
  const outgoing = Map.groupBy(arrows, ({ from }) => from);
  const [seen, finished] = [new Set<string>(), [] as string[]];
  const visit = (id: string): void => {
    if (seen.has(id)) return;
    seen.add(id);
    for (const { to } of outgoing.get(id) ?? []) visit(to);
    finished.push(id);
  };
  for (const { id } of boxes) visit(id);
  const [depths, done] = [new Map<string, number>(), new Set<string>()];
  for (const id of finished.reverse()) {
    done.add(id);
    for (const { to, kind } of outgoing.get(id) ?? [])
      if (!done.has(to)) depths.set(to, Math.max(depths.get(to) ?? 0, (depths.get(id) ?? 0) + Number(kind !== 'copy')));
  }
  return ({ id }) => depths.get(id) ?? 0;
}

/** Rows with at most one box of each region. A standby is opposite its primary, and other boxes fill the first free row. */
function paired(boxes: readonly Box[]): Box[][] {
  const rows: Box[][] = [];
  const isFree = (row: readonly Box[], { place }: Box): boolean => !row.some((other) => other.place === place);
  const isFollower = (box: Box): boolean => boxes.some(({ id, replaces }) => id === box.replaces && replaces === undefined);
  for (const box of boxes.filter((each) => !isFollower(each))) {
    const [group, extra]: [Box[], Box[]] = [[box], []];
    for (const follower of boxes.filter((each) => each.replaces === box.id && isFollower(each)))
      (isFree(group, follower) ? group : extra).push(follower);
    for (const together of [group, ...extra.map((each) => [each])]) {
      const row = rows.find((each) => together.every((member) => isFree(each, member)));
      if (row) row.push(...together);
      else rows.push(together);
    }
  }
  return rows.map((row) => row.sort((a, b) => a.place - b.place));
}

function spread(row: readonly Box[], column: number): Slot[] {
  const width = Math.min(240, (column - gutter - regionEdge - (row.length - 1) * gutter) / row.length);
  const left = Math.max(gutter, (column - row.length * (width + gutter) + gutter) / 2);
  return row.map((box, at) => ({ box, x: left + at * (width + gutter), width }));
}

function sized({ box, x, width }: Slot): PlacedBox {
  const { padding, line, dot, baseline } = sizes;
  const inner = width - 2 * padding;
  const title = fittedLines(box.name, inner, 3, true);
  const remark = textWidth(title.at(-1) ?? '', true) + textWidth(` ${box.note}`) <= inner ? box.note : '';
  let [left, y] = [Infinity, baseline + (title.length - 1) * line];
  const next = (length: number): Point => {
    if (left + length > width - padding) [left, y] = [padding, y + line];
    const point = { x: left, y };
    left += length + 8;
    return point;
  };
  const runs = (box.stake ? [] : box.zones).map(({ label, nodes }): NodeRun => {
    const hasDots = nodes.length <= maxDots && textWidth(label) + nodes.length * dot + 2 <= inner;
    const length = textWidth(label) + (hasDots ? nodes.length * dot + 2 : textWidth(` ${nodes.length}/${nodes.length}`));
    const start = next(length);
    const dots = (hasDots ? nodes : []).map((node, at) => ({
      node,
      x: Math.round(start.x + textWidth(label) + (at + 0.6) * dot),
      y: start.y - 4,
    }));
    return { label, nodes, dots, ...start };
  });
  const [detail] = box.detail === undefined ? [] : fittedLines(box.detail, inner, 1);
  const detailAt = detail === undefined ? { x: 0, y: 0 } : next(textWidth(detail));
  const stakeY = y + padding;
  if (box.stake) y += sizes.stake;
  const readingYs = box.readings.map((kind) => {
    y += heightOf(kind);
    return y + line - heightOf(kind);
  });
  const statusY = y + line;
  const hasReason = !box.stake && box.component >= 0;
  const statusLines = 1 + Number(hasReason) + Number(width < 200 && box.component >= 0 && box.isService);
  const height = statusY + (statusLines - 1) * line + padding;
  return { ...box, x, y: 0, width, height, title, remark, runs, detail, detailAt, readingYs, statusY, statusLines, stakeY };
}

function heightOf(kind: ReadingKind): number {
  return sizes.line + (kind === 'leader' ? 0 : sizes.bar);
}

function chunked<Item>(items: readonly Item[], size: number): Item[][] {
  return [...Map.groupBy([...items.entries()], ([at]) => Math.floor(at / size)).values()].map((chunk) => chunk.map(([, item]) => item));
}
