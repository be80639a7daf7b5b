// The one timeline of a run, with its faults, lanes and controls.

import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { formatInstant } from '../../../../base/units.ts';
import { groupBands } from '../../../../output/editor-api/band-words.ts';
import type { Film } from '../film.ts';
import { countUpTo } from '../sorted.ts';
import { axisHeight, drawControls, drawMark, gutter, listTicks, markHeight } from './axis.tsx';
import { drawLane, measureLane, type Track } from './draw-lane.tsx';
import { type Lane, listLanes } from './lanes.ts';
import { type Mark, placeInRows } from './marks.ts';
import type { Player } from './player.ts';

const laneGap = 4;
const maxBands = 200;

interface TimelineProps {
  readonly film: Film;
  readonly marks: readonly Mark[];
  readonly timeMs: number;
  readonly width: number;
  readonly player: Player;
}

/** A part of the run that takes the whole width. */
interface Focus {
  readonly fromMs: number;
  readonly toMs: number;
  readonly name: string;
}

export function Timeline({ film, marks, timeMs, width: whole, player }: TimelineProps): VNode {
  const { durationMs } = film.run;
  const width = Math.max(60, whole - gutter);
  const [wantsAll, setWantsAll] = useState(false);
  const lanes = useMemo(() => listLanes(film), [film]);
  const focus = useMemo(() => findFocus(film, lanes, marks), [lanes, marks]);
  const isInFocus = focus !== null && focus.fromMs <= timeMs && timeMs <= focus.toMs;
  const isFocused = isInFocus && !wantsAll;
  const { fromMs, toMs } = isFocused ? focus : { fromMs: 0, toMs: durationMs };
  const xOf = (time: number): number => Math.max(0, Math.min(1, (time - fromMs) / (toMs - fromMs))) * width;
  const isVisible = (mark: Mark): boolean => mark.timeMs <= toMs && (mark.untilMs ?? mark.timeMs) >= fromMs;
  const rows = useMemo(() => placeInRows(marks.filter(isVisible), xOf, width), [marks, isFocused, width]);
  const top = rows.length * markHeight;
  const heights = lanes.map((lane) => measureLane(lane, lanes.length === 1));
  const findBottom = (count: number): number => heights.slice(0, count).reduce((y, height) => y + laneGap + height, top);
  const height = findBottom(lanes.length);
  const tracks = useMemo(
    () =>
      lanes.map((lane, at) => (
        <g class={`track of-${lane.kind}`} transform={`translate(0 ${findBottom(at) + laneGap})`}>
          {drawLane(lane, { film, xOf, width, height: heights[at] as number })}
        </g>
      )),
    [lanes, marks, isFocused, width],
  );
  const still = useMemo(
    () => (
      <>
        {drawBands({ film, xOf, width, height })}
        {tracks.filter((_, at) => lanes[at]?.kind !== 'calls')}
        <path class="base" d={`M0 ${height}H${width}`} />
        {rows.map((row, at) => (
          <g transform={`translate(0 ${at * markHeight})`}>{row.map(drawMark)}</g>
        ))}
      </>
    ),
    [tracks],
  );
  const ticks = useMemo(() => listTicks(film.zeroMs, fromMs, toMs, width), [still]);
  const drag = (event: PointerEvent): void => {
    if (event.buttons !== 1) return;
    const slider = event.currentTarget as Element;
    // The scale must not change under the pointer.
    setWantsAll(!isFocused);
    slider.setPointerCapture(event.pointerId);
    const share = (event.clientX - slider.getBoundingClientRect().left) / width;
    player.seek(Math.min(toMs, fromMs + Math.max(0, share) * (toMs - fromMs)));
  };
  const clock = timeMs < film.zeroMs ? 'before' : formatInstant((timeMs - film.zeroMs) * 1e6);
  const half = 4 * clock.length + 8;
  const clockX = Math.max(half, Math.min(width - half, xOf(timeMs)));
  return (
    <div class="stage-timeline">
      <div class="track-names" style={{ width: `${gutter}px` }}>
        <p style={{ height: `${top}px` }}>
          {film.isPredicted && 'predicted'}
          {isInFocus && (
            <button type="button" class="link" onClick={() => setWantsAll(!wantsAll)}>
              {wantsAll ? `Only the ${focus.name}` : 'Whole run'}
            </button>
          )}
        </p>
        {lanes.map((lane, at) => (
          <p class="track-name" title={lane.name} style={{ lineHeight: `${(heights[at] as number) + laneGap}px` }}>
            {lane.kind === 'wave' && <b>{`${Math.floor((100 * countUpTo(lane.wave.timesMs, timeMs)) / lane.wave.audience)}% `}</b>}
            {lane.name}
          </p>
        ))}
        {drawControls(player)}
      </div>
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
        <svg width={width} height={height + axisHeight} aria-hidden="true">
          {still}
          {ticks
            .filter((tick) => Math.abs(tick.x - clockX) > half + tick.half)
            .map(({ x, text }) => (
              <text key={text} class="tick" x={x} y={height + 14}>
                {text}
              </text>
            ))}
          <path class="cursor" d={`M${xOf(timeMs)} ${lanes[0]?.kind === 'branch' ? height - 2 : top}V${height + 8}`} />
          {/* The cursor passes behind the counts of calls. */}
          {tracks.filter((_, at) => lanes[at]?.kind === 'calls')}
        </svg>
        <span class="now" style={{ left: `${clockX - half}px`, top: `${height + 5}px`, width: `${2 * half}px` }}>
          {clock}
        </span>
      </div>
    </div>
  );
}

/** A wave that is soon over, or the decisions around a fork. */
function findFocus({ wave, run, violationMs }: Film, lanes: readonly Lane[], marks: readonly Mark[]): Focus | null {
  const decided = lanes.flatMap((lane) => (lane.kind === 'branch' ? [...lane.branch.shared, ...lane.branch.own] : []));
  if (violationMs && decided.length > 0) {
    const lengthMs = Math.max(10, ...decided.map(({ timeMs }) => violationMs - timeMs));
    return {
      fromMs: Math.max(0, violationMs - 1.3 * lengthMs),
      toMs: Math.min(run.durationMs, violationMs + 0.2 * lengthMs),
      name: 'fork',
    };
  }
  const toMs = 1.5 * (wave?.timesMs.at(-1) ?? 0);
  const isBrief = toMs > 0 && toMs < run.durationMs / 3 && marks.every((mark) => mark.kind === 'event' || mark.timeMs <= toMs);
  return isBrief ? { fromMs: 0, toMs, name: 'wave' } : null;
}

/** Faults of one kind are one shape, so that many of them get no darker. */
function drawBands({ film, xOf, height }: Track): VNode[] {
  const bands = groupBands(film.run.bands).flatMap((same) => same.slice(0, 1));
  return Array.from(
    Map.groupBy(bands.slice(0, maxBands), ({ kind }) => kind),
    ([kind, own]) => {
      const draw = (bottom: number): string =>
        own.map(({ fromMs, toMs }) => `M${xOf(fromMs)} 0H${xOf(toMs)}V${bottom}H${xOf(fromMs)}Z`).join('');
      return (
        <g class={`fault-band ${kind}`}>
          <path opacity="0.07" d={draw(height)} />
          <path opacity="0.18" d={draw(markHeight)} />
        </g>
      );
    },
  );
}
