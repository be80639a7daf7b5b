// The one timeline of a run, with its marks and controls.

import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { clockText } from '../../../../output/diagram/story.ts';
import { groupBands } from '../../../../output/editor-api/band-words.ts';
import { momentText } from '../../shared/moment-text.ts';
import type { Film } from '../film.ts';
import { translate } from '../geometry.ts';
import { Icon, icons } from '../icons.tsx';
import { measure } from '../page.ts';
import { countUpTo } from '../sorted.ts';
import { type Mark, type PlacedMark, placeMarks } from './marks.ts';
import { type Player, speeds } from './player.ts';
import { drawStrip } from './strip.tsx';

const top = 22;
const height = 40;
const maxBands = 200;
/** The usual steps of a time axis, in ms. */
const tickSteps: readonly number[] = [
  ...[0.01, 0.1, 1, 10, 100, 1000].flatMap((unit) => [unit, 2 * unit, 5 * unit]),
  ...[1_000, 60_000].flatMap((unit) => [10 * unit, 30 * unit, 60 * unit, 120 * unit, 300 * unit]),
  ...[12, 24, 120, 720, 8_760].map((hours) => hours * 3_600_000),
].sort((a, b) => a - b);

interface TimelineProps {
  readonly film: Film;
  readonly marks: readonly Mark[];
  readonly timeMs: number;
  readonly width: number;
  readonly player: Player;
}

export function Timeline({ film, marks, timeMs, width, player }: TimelineProps): VNode {
  const { wave } = film;
  const { durationMs } = film.run;
  const [wantsAll, setWantsAll] = useState(false);
  // A wave that is soon over gets the whole width, until the time passes it.
  const waveMs = 1.5 * (wave?.timesMs.at(-1) ?? 0);
  const isBrief = waveMs > 0 && waveMs < durationMs / 3 && marks.every((mark) => mark.kind === 'event' || mark.timeMs <= waveMs);
  const spanMs = isBrief && !wantsAll && timeMs <= waveMs ? waveMs : durationMs;
  const xOf = (time: number): number => Math.min(1, time / spanMs) * width;
  const strip = useMemo(() => drawStrip(film, spanMs, { width, height }), [film, spanMs, width]);
  const still = useMemo(
    () => (
      <>
        <g transform={`translate(0 ${top})`}>
          <rect class="track" width={width} height={height} rx="3" />
          {drawBands(film, xOf)}
          {strip.shapes}
        </g>
        {placeMarks(
          marks.filter((mark) => mark.timeMs <= spanMs),
          xOf,
          width,
          (text) => measure(text, '600 12px'),
        ).map(drawMark)}
        {drawTicks(film.zeroMs, spanMs, width)}
      </>
    ),
    [strip, marks],
  );
  const drag = (event: PointerEvent): void => {
    if (event.buttons !== 1) return;
    const slider = event.currentTarget as Element;
    // The scale must not change under the pointer.
    setWantsAll(spanMs === durationMs);
    slider.setPointerCapture(event.pointerId);
    player.seek(Math.min(1, (event.clientX - slider.getBoundingClientRect().left) / width) * spanMs);
  };
  const clock = timeMs < film.zeroMs ? 'before' : writeTime(timeMs - film.zeroMs, 1, durationMs);
  return (
    <div class="stage-timeline">
      <div
        class="slider"
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={0}
        aria-valuemax={durationMs}
        aria-valuenow={timeMs}
        aria-valuetext={clock}
        onPointerDown={drag}
        onPointerMove={drag}
      >
        <svg width={width} height={top + height + 20} aria-hidden="true">
          {still}
          <g class="cursor" transform={translate({ x: xOf(timeMs), y: top })}>
            <path d={`M0 -3V${height + 2}`} />
            <circle cy={height} r="4" />
          </g>
        </svg>
      </div>
      <div class="controls">
        <button type="button" aria-label="Step back" title="Step back (←)" onClick={() => player.step(-1, false)}>
          <Icon path={icons.back} look="solid" />
        </button>
        <button
          type="button"
          class="play"
          aria-label={player.isPlaying ? 'Pause' : 'Play'}
          title="Play or pause (Space)"
          onClick={player.toggle}
        >
          <Icon path={player.isPlaying ? icons.stop : icons.play} look="solid" />
        </button>
        <button type="button" aria-label="Step forward" title="Step forward (→)" onClick={() => player.step(1, false)}>
          <Icon path={icons.forward} look="solid" />
        </button>
        <span class="now">{clock}</span>
        <select aria-label="Speed" value={player.speed} onChange={(event) => player.setSpeed(Number(event.currentTarget.value))}>
          {speeds.map((speed) => (
            <option key={speed} value={speed}>{`${speed}×`}</option>
          ))}
        </select>
        <span class="keys">
          {isBrief && timeMs <= waveMs && (
            <button type="button" class="link" onClick={() => setWantsAll(!wantsAll)}>
              {wantsAll ? 'Only the wave' : 'Whole run'}
            </button>
          )}
          {wave && <b>{`${Math.floor((100 * countUpTo(wave.timesMs, timeMs)) / wave.audience)}%`}</b>}
          {strip.keys}
          {film.isPredicted && 'predicted'}
        </span>
      </div>
    </div>
  );
}

function drawBands({ run }: Film, xOf: (timeMs: number) => number): VNode[] {
  const bands = groupBands(run.bands).flatMap((same) => same.slice(0, 1));
  return bands.slice(0, maxBands).map(({ kind, fromMs, toMs }) => (
    <g class={`fault-band ${kind}`}>
      {toMs - fromMs < run.durationMs / 2 && <rect x={xOf(fromMs)} width={xOf(toMs) - xOf(fromMs)} height={height} />}
      <path d={`M${xOf(fromMs)} 0H${xOf(toMs)}`} />
    </g>
  ));
}

function drawMark({ kind, text, x, textX }: PlacedMark): VNode {
  return (
    <g class={`time-mark ${kind}`} transform={translate({ x, y: 10 })}>
      <title>{text}</title>
      {kind === 'violation' && <circle r="7" />}
      <path d={{ violation: icons.cross, fault: icons.bolt, event: icons.diamond }[kind]} />
      {textX !== null && <text x={textX}>{text}</text>}
    </g>
  );
}

/** Minutes and hours read best as on a clock. */
function writeTime(timeMs: number, stepMs: number, durationMs: number): string {
  return durationMs > 120_000 ? clockText(timeMs * 1e6) : momentText(timeMs, stepMs);
}

function drawTicks(zeroMs: number, durationMs: number, width: number): VNode[] {
  const step = tickSteps.find((each) => (each / durationMs) * width > 80) ?? durationMs;
  return Array.from({ length: Math.floor((durationMs - zeroMs) / step + 1e-9) + 1 }, (_, at) => {
    const text = writeTime(at * step, Math.min(step, 1000), durationMs);
    const half = measure(text) / 2;
    return (
      <text class="tick" x={Math.max(half, Math.min(width - half, ((zeroMs + at * step) / durationMs) * width))} y={top + height + 13}>
        {text}
      </text>
    );
  });
}
