// The columns of the picture of places: zones, in the frames of their regions.

import { groupBy } from '../../../../base/group-by.ts';
import type { Diagram } from '../../../../output/diagram/diagram.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import { measure } from '../page.ts';

export interface Column {
  /** -1 for the nodes outside all zones. */
  readonly zone: number;
  readonly title: string;
  /** Whether it lies in the frame of a region. */
  readonly isInner: boolean;
  readonly x: number;
  readonly width: number;
}

export interface Columns {
  readonly columns: readonly Column[];
  readonly columnOf: (node: number) => Column;
  /** Where the titles end, and the last column. */
  readonly top: number;
  readonly right: number;
}

export const titleHeight = 30;
const gap = 8;
const inset = 4;
const minWidth = 46;
const maxWidth = 260;

/** If the zones don't fit side by side, only their regions get columns. */
export function layOutColumns({ boxes, domainNames }: Diagram, topology: TopologyView, left: number, right: number): Columns {
  const { nodes, zones } = topology;
  const regionOf = (zone: number): number => listEnclosing(topology, zone).at(-1) ?? -1;
  const zoneOf = (node: number): number => nodes[node]?.zone ?? -1;
  const withNodes = boxes.flatMap((box) => box.nodes.map(zoneOf));
  const sites = boxes.filter(({ place }) => place >= 0).map(({ place }) => zones.findIndex(({ name }) => name === domainNames[place]));
  const regions = new Set(withNodes.map(regionOf));
  const used = [...withNodes, ...sites.filter((zone) => zone >= 0 && !regions.has(zone))];
  const arrange = (placeOf: (zone: number) => number): Columns => {
    const places = [...new Set(used.map(placeOf))].sort((a, b) => a - b);
    const columns = placeColumns(groupBy(places, regionOf), topology, left, right);
    const byZone = new Map(columns.map((column) => [column.zone, column]));
    const levels = columns.some(({ isInner }) => isInner) ? 2 : Number(places.some((zone) => zone >= 0));
    return {
      columns,
      columnOf: (node) => byZone.get(placeOf(zoneOf(node))) as Column,
      top: 6 + levels * titleHeight,
      right: Math.max(left, ...columns.map(({ x, width }) => x + width)),
    };
  };
  const fine = arrange((zone) => zone);
  return fine.right <= right + 1 || regions.size === 1 ? fine : arrange(regionOf);
}

/** A zone and those around it, from the inside out. */
export function listEnclosing({ zones }: TopologyView, zone: number): number[] {
  const found: number[] = [];
  for (let at = zone; at >= 0; at = zones[at]?.parent ?? -1) found.push(at);
  return found;
}

function placeColumns(byRegion: ReadonlyMap<number, readonly number[]>, { zones }: TopologyView, left: number, right: number): Column[] {
  const nameOf = (zone: number): string => zones[zone]?.name ?? '';
  const widthOf = (title: string): number => Math.max(minWidth, measure(title, '600 12px') + 34);
  const groups = [...byRegion].map(([region, own]) => {
    const isFramed = own.some((zone) => zone !== region);
    // Inside `east`, the zone `east_a` is just `a`.
    const prefix = `${nameOf(region)}_`;
    const titles = own.map(nameOf).map((name) => (isFramed && `${name}_`.startsWith(prefix) ? name.slice(prefix.length) : name));
    const widths = titles.map((title) => Math.max(widthOf(title), widthOf(nameOf(region)) / own.length));
    return { region, own, titles, widths, padding: isFramed ? inset : 0 };
  });
  const least = groups.flatMap(({ widths }) => widths);
  const between = groups.reduce((sum, { own, padding }) => sum + (own.length + 1) * padding + gap, -gap);
  const spare = right - left - between - least.reduce((sum, width) => sum + width, 0);
  const extra = Math.max(0, Math.min(least.length === 1 ? 2 * maxWidth : maxWidth, spare / least.length));
  let x = left;
  return groups.flatMap(({ region, own, titles, widths, padding }) => {
    const start = x;
    const inner = own.map((zone, at): Column => {
      const column = { zone, title: titles[at] as string, isInner: padding > 0, x: x + padding, width: (widths[at] as number) + extra };
      x = column.x + column.width;
      return column;
    });
    const frame = { zone: region, title: nameOf(region), isInner: false, x: start, width: x + padding - start };
    x += padding + gap;
    return padding > 0 ? [frame, ...inner] : inner;
  });
}
