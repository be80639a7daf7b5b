// Draws one lane of the timeline. The previous run is dashed behind it.

import type { VNode } from 'preact';
import { counted, formatCount, formatTime } from '../../../../base/units.ts';
import { isOut, type Status } from '../../../../output/diagram/story.ts';
import type { Tally } from '../../../../output/editor-api/scene.ts';
import type { Playback } from '../components/playback.ts';
import { Line } from '../figure/figure.tsx';
import { nameNode } from '../figure/members.tsx';
import type { Film } from '../film.ts';
import type { Size } from '../geometry.ts';
import { classes, isCompact, measure } from '../page.ts';
import { Bars, fitBars, withOpen } from '../served/bars.tsx';
import { drawSpan } from '../served/head.tsx';
import { fullShare, type Pool, sum } from '../workers/pool.ts';
import { findPrevious, type Lane, type LaneOf } from './lanes.ts';

export interface Track extends Size {
  readonly film: Film;
  readonly xOf: (timeMs: number) => number;
}

const rowHeight = 19;
const noteHeight = 15;

export function measureLane(lane: Lane, isAlone: boolean): number {
  if (lane.kind === 'leaders') return lane.rows.length * rowHeight;
  if (lane.kind === 'branch' || lane.kind === 'stale' || lane.kind === 'keys') return 24;
  if (isCompact()) return 34;
  if (lane.kind === 'count') return isAlone ? 72 : 56;
  return isAlone && lane.kind !== 'outages' ? 48 : 34;
}

export function drawLane(lane: Lane, track: Track): VNode | VNode[] {
  switch (lane.kind) {
    case 'calls':
      return drawCalls(lane, track);
    case 'latency':
      return drawLatency(lane, track);
    case 'count':
      return drawCount(lane, track);
    case 'leaders':
      return drawLeaders(lane, track);
    case 'workers':
      return drawWorkers(lane, track);
    case 'wave':
      return drawWave(lane, track);
    case 'outages':
      return drawOutages(lane.playback, track.film.run.durationMs, track);
    case 'branch':
      return drawBranch(lane, track);
    case 'stale':
      return drawStale(lane, track);
    case 'keys':
      return lane.spans.map((span) => drawSpan(span, 'outage', track.xOf(span.from / 1e6), track.xOf(span.to / 1e6)));
    case 'messages':
      return drawMessages(track);
  }
}

function drawCalls(lane: LaneOf<'calls'>, track: Track): VNode {
  const { film, width, height } = track;
  const old = findPrevious(film, lane);
  const oldWidth = measurePrevious(track);
  const before = old?.steps.length === lane.steps.length ? { steps: old.steps, length: oldWidth / width } : undefined;
  const open = sum(lane.openSteps ?? []);
  const lost = sum(lane.lostSteps ?? []);
  const note = [
    lost > 0 && `${formatCount(lost)} lost`,
    lane.failures > 0 && counted(lane.failures, 'fails', 'fail'),
    open > 0 && `${formatCount(open)} open`,
  ];
  const oldNote = old?.failures ? `previous run: ${counted(old.failures, 'fails', 'fail')}` : '';
  const text = [...note, oldNote].filter(Boolean).join(', ');
  const taken = [lane.failed, lane.openSteps ?? [], lane.lostSteps ?? []].flatMap((counts) => findExtent(counts, width));
  // Before the failures, it would seem to count the calls of the healthy time.
  const end = Math.max(...taken, ...findExtent(old?.failed ?? [], oldWidth)) + 6 + measure(text);
  const above = text !== '' && end > width ? noteHeight : 0;
  const { base, unit } = fitBars([withOpen(lane)], height - above, before, text === '' ? 0 : noteHeight - above);
  const wrongSteps = lane.lostSteps?.flatMap((count, at) => (count > 0 ? at : [])) ?? [];
  const ink = lane.failures + lost > 0 && 'bad';
  return (
    <>
      <Bars steps={lane.steps} openSteps={lane.openSteps} base={base + above} {...{ unit, width, before, wrongSteps }} />
      {text && <Line text={text} x={Math.min(end, width)} y={above > 0 ? 7 : height - 7} room={width} anchor="end" ink={ink} />}
    </>
  );
}

function findExtent(counts: readonly number[], width: number): number[] {
  return counts.some(Boolean)
    ? [counts.findIndex(Boolean), counts.findLastIndex(Boolean) + 1].map((at) => (at * width) / counts.length)
    : [];
}

/** Where a text ends that is to the right or left of some places, or null. */
function placeBeside(taken: readonly number[], length: number, width: number): number | null {
  const ends = [Math.max(...taken) + 6 + length, Math.min(...taken) - 6];
  return ends.find((end) => length <= end && end <= width) ?? null;
}

/** The edit may have changed the length of the run. */
function measurePrevious({ film, width }: Track): number {
  return (width * (film.previous ?? film).run.durationMs) / film.run.durationMs;
}

function drawLatency(lane: LaneOf<'latency'>, track: Track): VNode {
  const { film, width, height } = track;
  const limit = lane.latencyLimit ?? 0;
  const times = lane.slowest.map((time) => time ?? 0);
  const old = findPrevious(film, lane)?.slowest.map((time) => time ?? 0) ?? [];
  const most = Math.max(limit, ...times, ...old) || 1;
  const yOf = (time: number): number => height * (1 - Math.sqrt(time / most));
  const draw = (isLate: boolean): string =>
    barsOf(
      times.map((time) => (time > (limit || most) === isLate ? time : 0)),
      most,
      width,
      height,
      -height,
    );
  return (
    <>
      {old.length > 0 && <path class="previous" d={outline(old.map(yOf), measurePrevious(track), width)} />}
      <path class="bars plain" d={draw(false)} />
      <path class="bars bad" d={draw(true)} />
      {limit > 0 && <path class="limit" d={`M0 ${yOf(limit)}H${width}`} />}
      {limit > 0 && <Line text={`limit: ${formatTime(limit)}`} x={2} y={Math.max(7, yOf(limit) - 8)} anchor="start" />}
    </>
  );
}

function drawCount(lane: LaneOf<'count'>, track: Track): VNode {
  const { film, width, height, xOf } = track;
  const { total, limit, fails, timesMs } = lane;
  const before = findPrevious(film, lane);
  const lastX = xOf(timesMs.at(-1) ?? 0);
  const isStuck = fails && lastX < 0.85 * width && (limit === null || total <= limit);
  const most = Math.max(1, (isStuck ? 1.6 : 1) * total, limit ?? 0, before?.total ?? 0);
  const yOf = (count: number): number => height - 1 - (count / most) * (height - 3);
  const findTextY = (count: number): number => yOf(count) + (yOf(count) > height - 18 ? -9 : 10);
  const text = `${before ? 'now: ' : ''}${isStuck ? 'stays at ' : ''}${formatCount(total)}`;
  const isCrowded = before && Math.abs(findTextY(before.total) - findTextY(total)) < 15;
  const oldX = width - 4 - (isCrowded ? 1.3 * measure(text) + 10 : 0);
  return (
    <>
      {limit !== null && <path class="limit" d={`M0 ${yOf(limit)}H${width}`} />}
      {limit !== null && (
        <Line text={`expected: ${formatCount(limit)}`} x={2} y={yOf(limit) + (yOf(limit) > 15 ? -8 : 10)} anchor="start" />
      )}
      {before && <path class="previous" d={climb(before, xOf, yOf, Math.min(width, measurePrevious(track)))} />}
      {before && <Line text={`previous run: ${formatCount(before.total)}`} x={oldX} y={findTextY(before.total)} anchor="end" />}
      <path class={`curve ${fails && !isStuck ? 'hue-0' : 'good'}`} d={climb(lane, xOf, yOf, isStuck ? lastX : width)} />
      {isStuck && <path class="curve bad" d={`M${lastX} ${yOf(total)}H${width}`} />}
      <Line
        text={text}
        x={width - 4}
        y={findTextY(total)}
        font="strong"
        anchor="end"
        ink={fails ? (isStuck || limit !== null) && 'bad' : 'good'}
      />
    </>
  );
}

function drawWave(lane: LaneOf<'wave'>, { film, width, height, xOf }: Track): VNode {
  const before = findPrevious(film, lane);
  const draw = ({ wave: { timesMs, audience } }: LaneOf<'wave'>): string =>
    climb({ timesMs, weight: 1 / audience }, xOf, (share) => height - share * (height - 2), width);
  return (
    <>
      {before && <path class="previous" d={draw(before)} />}
      <path class="area" d={`${draw(lane)}V${height}Z`} />
      <path class="curve hue-0" d={draw(lane)} />
    </>
  );
}

function climb({ timesMs, weight }: Tally, xOf: Track['xOf'], yOf: (count: number) => number, end: number): string {
  const stride = Math.ceil(timesMs.length / 300);
  const corners = timesMs.flatMap((time, at) => {
    if (at % stride !== 0 && at < timesMs.length - 1) return [];
    return `H${xOf(time).toFixed(1)}V${yOf((at + 1) * weight).toFixed(1)}`;
  });
  return `M0 ${yOf(0)}${corners.join('')}H${end}`;
}

/** The steps of bins that take this width together. */
function outline(ys: readonly number[], width: number, end: number = width): string {
  const step = width / ys.length;
  const steps = ys.slice(0, Math.round(end / step)).map((y, at) => `V${y.toFixed(1)}H${((at + 1) * step).toFixed(1)}`);
  return `M0 ${ys[0] ?? 0}${steps.join('')}`;
}

function drawLeaders({ rows }: LaneOf<'leaders'>, { film, xOf }: Track): VNode[] {
  return rows.flatMap((reigns, row) =>
    reigns.map(({ node, fromMs, toMs }) => (
      <g class="reign" transform={`translate(${xOf(fromMs)} ${row * rowHeight})`}>
        <title>{`${nameNode(film, node)} leads`}</title>
        <rect y="1" width={xOf(toMs) - xOf(fromMs)} height={rowHeight - 3} rx="8" />
        <Line text={nameNode(film, node)} x={7} y={rowHeight / 2 - 0.5} room={xOf(toMs) - xOf(fromMs) - 12} anchor="start" />
      </g>
    )),
  );
}

function drawWorkers(lane: LaneOf<'workers'>, track: Track): VNode {
  const { film, width, height } = track;
  const { pool } = lane;
  const before = findPrevious(film, lane)?.pool;
  const listYs = ({ total }: Pool, counts: readonly number[]): number[] => counts.map((count) => height * (1 - count / total));
  const fill = (counts: readonly number[]): string => `${outline(listYs(pool, counts), width)}V${height}H0Z`;
  const high = findExtent(
    pool.taken.map((count) => Number(count > pool.total / 2)),
    width,
  );
  const most = formatCount(Math.round(Math.max(...pool.taken)));
  const isFull = Math.max(...pool.taken) >= fullShare * pool.total;
  const text = isFull ? `all ${formatCount(pool.total)} are held` : `up to ${most} of ${formatCount(pool.total)}`;
  return (
    <>
      {before && <path class="previous" d={outline(listYs(before, before.taken), measurePrevious(track), width)} />}
      <path class="level hue-0" d={fill(pool.taken)} />
      <path class="level warn" d={fill(pool.stuck)} />
      <Line text={text} x={placeBeside(high, measure(text), width) ?? width - 4} y={8} anchor="end" ink={isFull && 'warn'} />
    </>
  );
}

/** Decisions that come together line up before their time, as far as there is room. */
function drawBranch({ branch: { shared, own, hue } }: LaneOf<'branch'>, { width, height, xOf }: Track): VNode {
  const all = [...shared, ...own];
  const step = measure(own[0].name, '600 13px') + 14;
  const findX = (at: number): number => {
    const latest = all.slice(at).map(({ timeMs }, later) => Math.min(width - step / 2, xOf(timeMs)) - later * step);
    return Math.max((at + 0.5) * step, Math.min(...latest));
  };
  return (
    <>
      <path class="base" d={`M0 ${height / 2}H${width}`} />
      {all.map(({ name }, at) => (
        <g
          class={classes('decision', at < shared.length ? 'plain' : hue, at === shared.length && 'is-first')}
          transform={`translate(${findX(at)} ${height / 2})`}
        >
          <rect x={2 - step / 2} y="-9" width={step - 4} height="18" rx="4" />
          <Line text={name} x={0} y={0} font="strong" />
        </g>
      ))}
    </>
  );
}

function drawStale({ counts }: LaneOf<'stale'>, { film, width, height }: Track): VNode {
  const most = Math.max(...counts);
  const time = (1e6 * film.run.durationMs * counts.filter(Boolean).length) / counts.length;
  const text = `to a crashed node for about ${formatTime(time, 2)}`;
  return (
    <>
      <path
        class="level warn"
        d={`${outline(
          counts.map((count) => height * (1 - count / most)),
          width,
        )}V${height}H0Z`}
      />
      <Line
        text={text}
        x={placeBeside(findExtent(counts, width), measure(text), width) ?? width - 4}
        y={height / 2}
        room={width - 4}
        anchor="end"
      />
    </>
  );
}

function drawMessages({ film: { run }, width, height }: Track): VNode {
  const counts = new Array<number>(Math.ceil(width / 6)).fill(0);
  for (const time of run.scene.sent.timesMs) counts[Math.min(counts.length - 1, Math.floor((time / run.durationMs) * counts.length))]!++;
  return <path class="bars plain" d={barsOf(counts, Math.max(...counts), width, height, 4 - height)} />;
}

function drawOutages(playback: Playback, durationMs: number, { width, height }: Size): VNode {
  const { diagram, story, hasServices } = playback;
  const boxes = diagram.boxes.filter(({ isService }) => isService === hasServices);
  const bins = Math.ceil(width / 6);
  const binOf = (time: number): number => Math.min(bins, Math.max(0, (playback.toMs(time) / durationMs) * bins));
  const sum = (counts: (status: Status) => boolean): number[] => {
    const sums = new Array<number>(bins).fill(0);
    for (const track of boxes.map(({ id }) => story.tracks[id] ?? [])) {
      const isCounted = new Array<boolean>(bins).fill(false);
      for (const [at, change] of track.entries())
        if (counts(change)) isCounted.fill(true, Math.floor(binOf(change.time)), Math.ceil(binOf(track[at + 1]?.time ?? Infinity)));
      for (const [bin, each] of isCounted.entries()) sums[bin]! += Number(each);
    }
    return sums;
  };
  const out = sum(isOut);
  const down = sum((status) => isOut(status) && status.tone === 'stops');
  const paused = out.map((count, bin) => count - (down[bin] as number));
  const [from = 0, to = 0] = findExtent(paused, width);
  const hasPauses = to > from;
  const end = Math.min(width, Math.max(to, from + measure('paused')));
  const top = hasPauses ? 16 : 4;
  const draw = (sums: readonly number[]): string => barsOf(sums, boxes.length, width, height, top - height);
  return (
    <>
      {hasPauses && <path class="bars warn" d={draw(out)} />}
      <path class="bars bad" d={draw(down)} />
      {hasPauses && <Line text="paused" x={end} y={8} anchor="end" ink="warn" />}
    </>
  );
}

/** Heights grow with the square root, so that one burst doesn't flatten the rest. `reach` is the height for `most`. */
function barsOf(counts: readonly number[], most: number, width: number, base: number, reach: number): string {
  const step = width / counts.length;
  const bar = (count: number, at: number): string =>
    `M${(at * step + 0.6).toFixed(1)} ${base}h${(step - 1.2).toFixed(1)}v${(reach * Math.sqrt(count / most)).toFixed(1)}H${(at * step + 0.6).toFixed(1)}Z`;
  return counts.map((count, at) => (count > 0 ? bar(count, at) : '')).join('');
}
