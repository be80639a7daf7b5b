// The strip of the timeline answers the question of the run: the share reached, the calls, the outages, or else the messages.

import type { VNode } from 'preact';
import { isOut, type Status } from '../../../../output/diagram/story.ts';
import type { CallCounts } from '../../../../output/editor-api/call-counts.ts';
import type { Playback } from '../components/playback.ts';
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

/** @param spanMs how much of the run it covers. Only a wave has less than all. */
export function drawStrip(film: Film, spanMs: number, size: Size): DrawnStrip {
  const { wave, run, playback } = film;
  if (playback && film.isPredicted) return drawOutages(playback, run.durationMs, size);
  if (wave) return drawWave(wave, spanMs, size);
  const strips = run.summary?.picture?.kind === 'timeline' ? run.summary.picture.strips : [];
  const calls = run.scene.requests.length > 0 ? run.scene.requests : strips.filter(({ shows }) => shows === 'calls');
  if (calls.flatMap(({ answered, failed }) => [...answered, ...failed]).reduce((sum, count) => sum + count, 0) >= minCalls)
    return drawCalls(calls, size);
  const hasOutage = Object.values(playback?.story.tracks ?? {}).some((track) => track.some(isOut));
  if (playback?.hasServices && hasOutage) return drawOutages(playback, run.durationMs, size);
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

function drawCalls(strips: readonly CallCounts[], { width, height }: Size): DrawnStrip {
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

function drawOutages(playback: Playback, durationMs: number, { width, height }: Size): DrawnStrip {
  const { diagram, story, hasServices } = playback;
  const boxes = diagram.boxes.filter(({ isService }) => isService === hasServices);
  const bins = Math.ceil(width / 6);
  const binOf = (time: number): number => Math.min(bins, Math.max(0, (playback.toMs(time) / durationMs) * bins));
  const draw = (counts: (status: Status) => boolean): string => {
    const sums = new Array<number>(bins).fill(0);
    for (const track of boxes.map(({ id }) => story.tracks[id] ?? [])) {
      const isCounted = new Array<boolean>(bins).fill(false);
      for (const [at, change] of track.entries())
        if (counts(change)) isCounted.fill(true, Math.floor(binOf(change.time)), Math.ceil(binOf(track[at + 1]?.time ?? Infinity)));
      for (const [bin, each] of isCounted.entries()) sums[bin]! += Number(each);
    }
    return barsOf(sums, boxes.length, width, height, 4 - height);
  };
  const out = draw(isOut);
  const down = draw((status) => isOut(status) && status.tone === 'stops');
  const noun = hasServices ? 'services ' : '';
  return {
    shapes: (
      <>
        {out !== down && <path class="bars plain" d={out} />}
        <path class="bars bad" d={down} />
      </>
    ),
    keys: (
      <>
        {down && <Key path={icons.bar} look="fill bad" text={`${noun}down`} />}
        {out !== down && <Key path={icons.bar} look="fill plain" text={`${noun}paused`} />}
      </>
    ),
  };
}

/** Heights grow with the square root, so that one burst doesn't flatten the rest. `reach` is the height for `most`. */
function barsOf(counts: readonly number[], most: number, width: number, base: number, reach: number): string {
  const step = width / counts.length;
  const bar = (count: number, at: number): string =>
    `M${(at * step + 0.6).toFixed(1)} ${base}h${(step - 1.2).toFixed(1)}v${(reach * Math.sqrt(count / most)).toFixed(1)}H${(at * step + 0.6).toFixed(1)}Z`;
  return counts.map((count, at) => (count > 0 ? bar(count, at) : '')).join('');
}
