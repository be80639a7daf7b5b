// The turns that a member misses, as strips that span the run along the bottom of its tile.

import type { VNode } from 'preact';
import { formatCount } from '../../../../base/units.ts';
import type { MemberTurns } from '../../../../findings/explanation/turn-facts.ts';
import { countMissed } from '../../../../findings/words/turns.ts';
import { listMissedTurns } from '../account.ts';
import type { Film } from '../film.ts';
import type { Box } from '../geometry.ts';
import { measure } from '../page.ts';
import { asOverlay } from '../picture.ts';
import type { Scene } from './scene.ts';

export interface Misses extends MemberTurns {
  readonly event: string;
}

export const stripHeight: number = 6;
const barHeight = 4;
const leastMissWidth = 2;

export function findMisses({ account, topology }: Film, node: number): Misses[] {
  return listMissedTurns(account.explanation).flatMap(({ event, members }) => {
    const own = members.find(({ name }) => name === topology.nodes[node]?.name);
    return own ? { ...own, event } : [];
  });
}

export function describeMisses(misses: Misses): string {
  return `misses ${countMissed(misses)} ${misses.event}`;
}

export function fitMisses(misses: Misses, width: number): string {
  const whole = describeMisses(misses);
  return measure(whole) < width ? whole : `misses ${formatCount(misses.due - misses.done)}`;
}

export function drawMisses({ film }: Scene, tile: Box, all: readonly Misses[]): VNode[] {
  const inset = Math.min(7, tile.width / 6);
  const width = tile.width - 2 * inset;
  const fitting = all.slice(0, Math.floor(tile.height / 3 / stripHeight));
  const place = (time: number): number => Math.min(1, time / 1e6 / film.run.durationMs) * (width - leastMissWidth);
  return fitting.map(({ missed }, row) => (
    <g {...asOverlay} transform={`translate(${tile.x + inset} ${tile.y + tile.height - 3 - (fitting.length - row) * stripHeight})`}>
      <rect class="turns" width={width} height={barHeight} />
      {missed.map(({ from, to }) => (
        <rect class="missed" x={place(from)} width={place(to) - place(from) + leastMissWidth} height={barHeight} />
      ))}
    </g>
  ));
}
