// One line for each two nodes that have talked lately.

import type { VNode } from 'preact';
import type { Talk } from '../flights.ts';
import { coordinates } from '../geometry.ts';
import { classes } from '../page.ts';
import type { PlacesLayout, Tile } from './layout.ts';

/** More lines would hide the nodes. */
const maxTalks = 60;

export function drawTalks(talks: readonly Talk[], { rows }: PlacesLayout): VNode[] {
  const byRow = rows.map(({ cells }) => new Map(cells.flatMap(({ tiles }) => tiles.map((tile) => [tile.node, tile]))));
  return talks.slice(0, maxTalks).flatMap(({ ends, isLost }) => {
    // A node that runs several components has a tile in each of their rows.
    const shared = byRow.find((tiles) => ends.every((node) => tiles.has(node)));
    const [a, b] = ends.map((node) => (shared ?? byRow.find((tiles) => tiles.has(node)))?.get(node));
    if (!a || !b) return [];
    const isBlocked = [...(shared?.values() ?? [])].some(({ x, y }) => y === a.y && (x - a.x) * (x - b.x) < 0);
    return <path key={ends.join()} class={classes('talk', isLost ? 'bad dashed' : 'hue-0')} d={connect(a, b, isBlocked)} />;
  });
}

function connect(a: Tile, b: Tile, isBlocked: boolean): string {
  if (a.y === b.y && !isBlocked) return `M${coordinates(a)}H${b.x}`;
  const bendY = a.y === b.y ? a.y - a.size - 8 : (a.y + b.y) / 2;
  return `M${coordinates(a)}C${a.x} ${bendY} ${b.x} ${bendY} ${coordinates(b)}`;
}
