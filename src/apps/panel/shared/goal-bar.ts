import type { Ending } from '../../../output/diagram/story.ts';
import { svg } from './dom.ts';

const [half, height] = [40, 14];

/** A figure against its goal, which is a tick. The fault is in the middle: lost writes lie before it, and downtime after it. */
export function goalBar({ kind, value, limit }: NonNullable<Ending['figure']>): SVGElement {
  const xOf = (time: number): number => half + ((kind === 'downtime' ? 1 : -1) * (half - 1) * time) / Math.max(value, limit);
  const stretch = (look: string, from: number, to: number): SVGElement =>
    svg('path', { class: look, d: `M${xOf(from)} ${height / 2}H${xOf(to)}` });
  return svg(
    'svg',
    { class: 'goal-bar', width: 2 * half, height, 'aria-hidden': 'true' },
    svg('title', {}, `${kind === 'downtime' ? 'Downtime after' : 'Writes lost before'} the fault. The short line is the goal.`),
    svg('path', { class: 'axis', d: `M0 ${height / 2}h${2 * half}` }),
    stretch('within', 0, Math.min(value, limit)),
    ...(value > limit ? [stretch('beyond', limit, value)] : []),
    svg('path', { class: 'tick', d: `M${half} 0v${height}M${xOf(limit)} 2v${height - 4}` }),
  );
}
