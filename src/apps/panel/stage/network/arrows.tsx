// The nodes at which the members point, as arrows.

import type { VNode } from 'preact';
import { Arrow } from '../figure/figure.tsx';
import { along, between, centroid, distance, type Point, straight } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import type { PictureProps } from '../picture.ts';
import type { NetworkLayout } from './layout.ts';

interface Pointing {
  readonly node: number;
  readonly target: number;
  readonly ink: 'plain' | 'good' | 'warn';
}

export function drawArrows(props: PictureProps, { points, radius }: Pick<NetworkLayout, 'points' | 'radius'>): VNode[] {
  const center = centroid(points);
  return listPointings(props).map(({ node, target, ink }) => {
    const line = straight(points[node] as Point, points[target] as Point);
    const length = distance(line.from, line.to);
    // One that passes other nodes bends inward.
    const passes = points.some((point, other) => other !== node && other !== target && distance(point, line.control) < 0.4 * length);
    const inward = between(line.control, center, Math.min(1, (0.4 * length) / (distance(line.control, center) || 1)));
    const curve = { ...line, control: passes ? inward : along(line, 0.5, 4) };
    return <Arrow key={node} curve={curve} ink={ink} gaps={[radius + 1, radius + 2]} width={ink === 'plain' ? 1.6 : 2.4} />;
  });
}

export function listArrowKeys(props: PictureProps): VNode[] {
  const { pointers } = props.film;
  if (!pointers) return [];
  const texts = { plain: `${pointers.name}${pointers.isList ? '[0]' : ''}`, good: 'changed', warn: 'to a crashed node' };
  const inks = new Set(['plain' as const, ...listPointings(props).map(({ ink }) => ink)]);
  return Array.from(inks, (ink) => <Key path={icons.arrow} look={ink} text={texts[ink]} />);
}

function listPointings({ film: { pointers }, moment: { faults }, timeMs }: PictureProps): Pointing[] {
  if (!pointers) return [];
  return pointers.listTargets(timeMs).flatMap((target, node): Pointing | [] => {
    if (target < 0 || target === node || faults.conditionOf(node) === 'crash') return [];
    if (faults.conditionOf(target) === 'crash') return { node, target, ink: 'warn' };
    return { node, target, ink: timeMs > pointers.usualMs && target !== pointers.usual[node] ? 'good' : 'plain' };
  });
}
