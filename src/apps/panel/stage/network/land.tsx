// The land behind a network with coordinates.

import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { once } from '../../../../base/once.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { Point, Size } from '../geometry.ts';
import { loadScript } from '../page.ts';
import { findMeridian, fitProjection } from './geography.ts';

declare global {
  /** The SVG path of the land in a room. land.js sets it, which a report has in its page. */
  var traceLand: ((meridian: number, scale: number, origin: Point, room: Size) => string) | undefined;
}

interface LandProps extends Size {
  readonly topology: TopologyView;
  /** Where its nodes are drawn. */
  readonly points: readonly Point[];
}

/** Pixels per radian. On the map of a city, the coast would be too far off. */
const maxScale = 60_000;

const loadLand = once(() => loadScript('land.js'));

export function Land({ topology, points, width, height }: LandProps): VNode {
  const [isLoading, setLoading] = useState(!globalThis.traceLand);
  useLayoutEffect(() => {
    if (isLoading) void loadLand().finally(() => setLoading(false));
  }, []);
  return useMemo(() => {
    const { origin, scale } = fitProjection(topology, points);
    const stretch = scale.y / scale.x;
    if (!globalThis.traceLand || !(stretch > 0 && scale.x < maxScale)) return <g aria-busy={isLoading} />;
    const path = globalThis.traceLand(
      findMeridian(topology),
      scale.x,
      { ...origin, y: origin.y / stretch },
      { width, height: height / stretch },
    );
    return <path class="land" transform={`scale(1 ${stretch})`} d={path} />;
  }, [points, width, height, isLoading]);
}
