// The strip of the timeline answers the question of the run: the share reached, or else the calls, or else the messages.

import type { VNode } from 'preact';
import type { Strip } from '../../../../execution/simulator/summary/summary.ts';
import type { Film } from '../film.ts';
import type { Size } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import type { Wave } from '../wave.ts';

export interface DrawnStrip {
  readonly shapes: VNode;
  readonly keys: VNode;
}

/** Fewer calls say less than the messages do. */
const minCalls = 20;

export function drawStrip(film: Film, size: Size): DrawnStrip {
  const { wave, run } = film;
  if (wave) return drawWave(wave, run.durationMs, size);
  const strips = run.summary?.picture?.kind === 'timeline' ? run.summary.picture.strips : [];
  const calls = strips.filter(({ shows }) => shows === 'calls');
  if (calls.flatMap(({ answered, failed }) => [...answered, ...failed]).reduce((sum, count) => sum + count, 0) >= minCalls)
    return drawCalls(calls, size);
  const services = strips.filter(({ shows }) => shows === 'service');
  if (services.length > 0) return drawOutages(services, run.durationMs, size);
  const counts = new Array<number>(Math.ceil(size.width / 6)).fill(0);
  for (const time of run.scene.sent.timesMs) counts[Math.min(counts.length - 1, Math.floor((time / run.durationMs) * counts.length))]!++;
  const path = barsOf(counts, Math.max(...counts), size.width, size.height, 4 - size.height);
  return { shapes: <path class="bars plain" d={path} />, keys: <Key path={icons.bar} look="fill plain" text="messages" /> };
}

function drawWave({ timesMs, audience }: Wave, durationMs: number, { width, height }: Size): DrawnStrip {
  const stride = Math.ceil(timesMs.length / 300);
  const corners = timesMs.flatMap((time, at) => {
    if (at % stride !== 0 && at < timesMs.length - 1) return [];
    return `H${((time / durationMs) * width).toFixed(1)}V${(height - ((at + 1) / audience) * (height - 5)).toFixed(1)}`;
  });
  const curve = `M0 ${height}${corners.join('')}H${width}`;
  return {
    shapes: (
      <>
        <path class="area" d={`${curve}V${height}Z`} />
        <path class="curve" d={curve} />
      </>
    ),
    keys: <Key path={icons.curve} look="hue-0" text="share that has heard" />,
  };
}

function drawCalls(strips: readonly Strip[], { width, height }: Size): DrawnStrip {
  const bins = Math.min(Math.floor(width / 5), ...strips.map(({ answered }) => answered.length));
  const sumOf = (series: 'answered' | 'failed'): number[] => {
    const sums = new Array<number>(bins).fill(0);
    for (const counts of strips.map((strip) => strip[series])) {
      for (const [at, count] of counts.entries()) sums[Math.floor(((at + 0.5) / counts.length) * bins)]! += count;
    }
    return sums;
  };
  const answered = sumOf('answered');
  const failed = sumOf('failed');
  const most = Math.max(...answered, ...failed);
  const base = Math.round(height * 0.58);
  return {
    shapes: (
      <>
        <path class="bars good" d={barsOf(answered, most, width, base, 3 - base)} />
        <path class="bars bad" d={barsOf(failed, most, width, base + 1, height - base - 2)} />
      </>
    ),
    keys: (
      <>
        <Key path={icons.bar} look="fill good" text="answered" />
        <Key path="M-2 0h4v7h-4Z" look="fill bad" text="failed" />
      </>
    ),
  };
}

function drawOutages(services: readonly Strip[], durationMs: number, { width, height }: Size): DrawnStrip {
  const bins = Math.ceil(width / 6);
  const binNs = (durationMs * 1e6) / bins;
  const counts = Array.from(
    { length: bins },
    (_, at) => services.filter(({ outages }) => outages.some(({ from, to }) => from < (at + 1) * binNs && to > at * binNs)).length,
  );
  const path = barsOf(counts, services.length, width, height, 4 - height);
  return { shapes: <path class="bars bad" d={path} />, keys: <Key path={icons.bar} look="fill bad" text="services down" /> };
}

/** Heights grow with the square root, so that one burst doesn't flatten the rest. `reach` is the height for `most`. */
function barsOf(counts: readonly number[], most: number, width: number, base: number, reach: number): string {
  const step = width / counts.length;
  const bar = (count: number, at: number): string =>
    `M${(at * step + 0.6).toFixed(1)} ${base}h${(step - 1.2).toFixed(1)}v${(reach * Math.sqrt(count / most)).toFixed(1)}H${(at * step + 0.6).toFixed(1)}Z`;
  return counts.map((count, at) => (count > 0 ? bar(count, at) : '')).join('');
}
