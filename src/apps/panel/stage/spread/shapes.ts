// The paths of a spread. Their length depends on the pixels, and not on the number of nodes.

import { countUpTo } from '../sorted.ts';
import type { Layout, Stack } from './layout.ts';
import type { Curve, Plot } from './plot.ts';

export function traceCurve({ timesMs, audience }: Curve, { left, right, timeAt, yOf }: Layout): string {
  let path = `M${left} ${yOf(0)}`;
  let drawn = 0;
  for (let x = left; x <= right; x += 0.5) {
    const count = countUpTo(timesMs, timeAt(x + 0.25));
    if (count > drawn) path += `H${x}V${yOf(count / audience).toFixed(1)}`;
    drawn = count;
  }
  return `${path}H${right}`;
}

/** Each strip of the picture has paths of its own, so that a frame repaints only where the time is. */
const stripWidth = 32;

export const dotLooks = ['pending', 'heard', 'warn', 'bad', 'faulty'] as const;
export type DotLook = (typeof dotLooks)[number];

/** Neighbors in a stack that look alike. */
export interface Streak extends Omit<Stack, 'members'> {
  readonly look: DotLook;
}

export function listStreaks({ lateMs }: Plot, { bands, rise }: Layout): Streak[] {
  return bands.flatMap(({ stacks }) =>
    stacks.flatMap(({ x, y, members }) => {
      // Among overlapping dots, a faulty one that has heard would not be seen.
      const looks = members.map(({ timeMs, fault }): DotLook => {
        if (fault && (timeMs === Infinity || rise >= 4)) return 'faulty';
        if (timeMs === Infinity) return 'bad';
        return timeMs > lateMs ? 'warn' : 'heard';
      });
      const starts = [...looks.keys()].filter((level) => looks[level] !== looks[level - 1]);
      return starts.map((level, at) => {
        const timesMs = members.slice(level, starts[at + 1]).map(({ timeMs }) => timeMs);
        return { x, y: y - level * rise, timesMs, look: looks[level] as DotLook };
      });
    }),
  );
}

/** For each look, paths whose round caps are the dots. Those that hear after the time are pending. */
export function traceDots(
  streaks: readonly Streak[],
  { rise, dot }: Layout,
  timeMs: number,
): Map<DotLook, [strip: number, path: string][]> {
  const trace = ({ x, y }: Streak, from: number, to: number): string => {
    const start = (level: number): string => `M${x.toFixed(1)} ${(y - level * rise).toFixed(1)}`;
    if (from >= to) return '';
    if (rise < 0.75 * dot) return `${start(from)}v${(-(to - 1 - from) * rise).toFixed(1)}`;
    return Array.from({ length: to - from }, (_, at) => `${start(from + at)}v0`).join('');
  };
  const parts = streaks.flatMap((streak) => {
    const { timesMs, look, x } = streak;
    const count = timesMs[0] === Infinity ? timesMs.length : countUpTo(timesMs, timeMs);
    const strip = Math.floor(x / stripWidth);
    return [
      { look, strip, path: trace(streak, 0, count) },
      { look: 'pending' as const, strip, path: trace(streak, count, timesMs.length) },
    ];
  });
  const join = (own: typeof parts): [number, string][] =>
    Array.from(
      Map.groupBy(own, ({ strip }) => strip),
      ([strip, same]) => [strip, same.map(({ path }) => path).join('')],
    );
  return new Map(
    Array.from(
      Map.groupBy(parts, ({ look }) => look),
      ([look, own]) => [look, join(own)],
    ),
  );
}

/** The crosses on the dots of faulty nodes, if these are large enough. */
export function traceCrosses({ members }: Plot, { points, dot }: Layout): string {
  const arm = dot / 6;
  const crossed = dot < 9 ? [] : members.flatMap(({ node, fault }) => (fault && points.get(node)) || []);
  return crossed.map(({ x, y }) => `M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`).join('');
}
