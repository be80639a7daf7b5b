// The messages on the links of a network.

import type { VNode } from 'preact';
import { lossType } from '../../../../output/editor-api/scene.ts';
import { type Flight, maxDrawn } from '../flights.ts';
import { along, distance, type Point, pathOf, translate } from '../geometry.ts';
import { icons, lookOfKind } from '../icons.tsx';
import type { NetworkLayout } from './layout.ts';

/** Traffic keeps to the right, and moves outward if its lane is taken. */
const lanes: readonly number[] = [6, 18, 30];

/** Messages of one kind at one spot are drawn once. */
export function mergeFlights(flights: readonly Flight[], isStill: boolean): Flight[] {
  const nodeCount = 1 + flights.reduce((most, { from, to }) => Math.max(most, from, to), 0);
  const merged = new Map<number, Flight>();
  for (const flight of flights) {
    const progress = isStill ? 0.5 : flight.progress;
    const step = flight.type === lossType ? 0 : Math.round(progress * 9);
    const key = ((flight.type * nodeCount + flight.from) * nodeCount + flight.to) * 10 + step;
    if (!merged.has(key)) merged.set(key, { ...flight, progress });
  }
  return [...merged.values()];
}

/** @param types the types of messages, in the order in which they get their looks. */
export function drawMessages(flights: readonly Flight[], types: readonly number[], layout: NetworkLayout, isStill: boolean): VNode[] {
  const size = Math.max(0.55, Math.min(1.1, layout.radius / 14));
  const taken: Point[] = [];
  return flights.slice(0, maxDrawn).map(({ type, from, to, progress }) => {
    const curve = layout.curveOf(from, to);
    const edge = layout.trimOf(curve, 8 * size);
    if (type === lossType)
      return <path class="loss" d={icons.cross} opacity={1 - progress / 2} transform={`${translate(along(curve, edge))} scale(${size})`} />;
    const share = edge + progress * (1 - 2 * edge);
    const isFree = (lane: number): boolean => taken.every((other) => distance(other, along(curve, share, lane)) > 12);
    const lane = layout.radius < 9 ? 0 : (lanes.find(isFree) ?? (lanes[0] as number));
    const point = along(curve, share, lane);
    taken.push(point);
    const { shape, hue } = lookOfKind(types.indexOf(type));
    const tail = Math.max(0.7 * edge, share - (24 * size) / distance(curve.from, curve.to));
    return (
      <g class={`message ${hue}`}>
        {!isStill && <path class="tail" d={pathOf(curve, tail, share, lane)} />}
        <path d={shape} transform={`${translate(point)} scale(${size})`} />
      </g>
    );
  });
}
