// The Served picture of one run or several, from plain data. It needs neither a film nor a trace. Times are in ns.

import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatInstant, formatTime } from '../../../../base/units.ts';
import { countSteps, type ServedRow } from '../../../../output/editor-api/call-counts.ts';
import { Line } from '../figure/figure.tsx';
import type { Size } from '../geometry.ts';
import { classes, measure } from '../page.ts';
import { axisHeight, drawControls, gutter, listTicks } from '../timeline/axis.tsx';
import type { Player } from '../timeline/player.ts';
import { type Caller, listCallers, type ServedRun, sortByHarm } from './callers.ts';
import { type Course, drawBands, drawHead, placeHead } from './head.tsx';
import { type Columns, placeColumns, placeRows, type Rows, writeHeading } from './layout.ts';
import { CallerRows, type RowExtras } from './rows.tsx';

/** It is drawn again only if one of these is another object, so keep it while only the cursor moves. */
export interface ServedScene extends Course, RowExtras {
  /** One, or one for each protocol. */
  readonly runs: readonly ServedRun[];
  /** How far a run has got that goes on. Its rows keep the order of the file. */
  readonly now?: number | undefined;
  /** The operation or service whose rows come first. */
  readonly subject?: string | undefined;
  /** The deployment that answers the calls, if no row has its name. */
  readonly callee?: string | undefined;
}

export interface ChartProps {
  readonly scene: ServedScene;
  /** Rows that need more than this height scroll. */
  readonly size: Size;
  /** Makes the rows taller. */
  readonly zoom?: number;
  readonly cursor?: { readonly timeMs: number; readonly player: Player } | undefined;
}

const keyHeight = 22;
const scrollbar = 16;
/** In a narrower frame, the picture scrolls sideways. */
const leastWidth = 380;

/** It must be inside of a `.stage`. */
export function ServedChart({ scene, size, zoom = 1, cursor }: ChartProps): VNode {
  const hasPlayer = cursor !== undefined;
  const still = useMemo(() => drawStill(scene, size, zoom, hasPlayer), [scene, size.width, size.height, zoom, hasPlayer]);
  const { columns, durationMs, xOf, height, room, head, body, ticks, goal, keys } = still;
  const { left, plot, right } = columns;
  const timeMs = cursor?.timeMs ?? (scene.now === undefined ? undefined : scene.now / 1e6);
  const clock = timeMs === undefined ? '' : formatInstant(timeMs * 1e6);
  const half = measure(clock, '600 12px') / 2 + 8;
  const clockX = Math.max(half, Math.min(plot - half, xOf(timeMs ?? 0)));
  const drag = (event: PointerEvent): void => {
    if (event.buttons !== 1) return;
    const area = event.currentTarget as Element;
    area.setPointerCapture(event.pointerId);
    area.closest('.served')?.querySelector<HTMLElement>('.slider')?.focus({ preventScroll: true });
    cursor?.player.seek(((event.clientX - area.getBoundingClientRect().left) / plot) * durationMs);
  };
  const seeks = cursor && { onPointerDown: drag, onPointerMove: drag };
  const slider = cursor && {
    class: 'slider',
    role: 'slider' as const,
    tabIndex: 0,
    'aria-label': 'Time',
    'aria-valuemin': 0,
    'aria-valuemax': durationMs,
    'aria-valuenow': timeMs,
    'aria-valuetext': clock,
  };
  return (
    <div class="served" role="group" aria-label="Calls over time">
      {head}
      <div
        class="served-rows"
        style={{ maxHeight: `${room}px`, width: `${right + (height > room ? scrollbar : 0)}px` }}
        tabIndex={height > room ? 0 : undefined}
      >
        <svg width={right} height={height} role="group" aria-label="Callers">
          {body}
          {timeMs !== undefined && <path class="cursor" d={`M${left + xOf(timeMs)} 0V${height}`} />}
          {seeks && <rect class="served-seek" x={left} width={plot} height={height} {...seeks} />}
        </svg>
      </div>
      <div class="served-axis" style={{ width: `${right}px` }}>
        <div style={{ width: `${left}px` }}>{cursor && drawControls(cursor.player)}</div>
        <div {...slider} {...seeks}>
          <svg width={plot} height={axisHeight} aria-hidden="true">
            {ticks
              .filter((tick) => clock === '' || Math.abs(tick.x - clockX) > half + tick.half + 2)
              .map(({ x, text }) => (
                <text key={text} class="tick" x={x} y={14}>
                  {text}
                </text>
              ))}
            {timeMs !== undefined && <path class="cursor" d={`M${xOf(timeMs)} 0V8`} />}
          </svg>
          {clock && (
            <span class="now" style={{ left: `${clockX - half}px`, top: '5px', width: `${2 * half}px` }}>
              {clock}
            </span>
          )}
        </div>
        {goal}
      </div>
      {keys}
    </div>
  );
}

interface Still {
  readonly columns: Columns;
  readonly durationMs: number;
  readonly xOf: (timeMs: number) => number;
  /** The height of all rows, and of the room for them. */
  readonly height: number;
  readonly room: number;
  readonly ticks: ReturnType<typeof listTicks>;
  readonly head: VNode;
  readonly body: VNode;
  readonly goal: VNode | undefined;
  readonly keys: VNode;
}

function drawStill(scene: ServedScene, size: Size, zoom: number, hasPlayer: boolean): Still {
  const listed = listCallers(scene.runs);
  const callers = scene.now === undefined ? sortByHarm(listed, scene.subject) : listed;
  const all = callers.flatMap(({ rows }) => rows.filter((row) => row !== undefined));
  const durationMs = Math.max(...scene.runs.map(({ served }) => served.duration)) / 1e6;
  const runs = scene.runs.map((run) => ({ ...run, share: run.served.duration / 1e6 / durationMs }));
  const titles = runs.map(({ title }) => title ?? '');
  const marks = Math.max(0, ...callers.flatMap(({ rows }) => rows.map((row, run) => (row && scene.listFacts?.(row, run).length) ?? 0)));
  const keys = listKeys(scene, all);
  const called = callers.length > 1 && all.every(({ name }) => name === all[0]?.name) ? (all[0]?.name ?? '') : '';
  const place = (width: number): Pick<Still, 'columns' | 'xOf' | 'room'> & { head: ReturnType<typeof placeHead>; rows: Rows } => {
    const columns = placeColumns(callers, titles, Math.max(leastWidth, width), hasPlayer ? gutter : 64, marks);
    const xOf = (timeMs: number): number => Math.max(0, Math.min(1, timeMs / durationMs)) * columns.plot;
    const head = placeHead(scene, xOf, columns.plot, columns.right - columns.left);
    const keyLines = Math.ceil(keys.reduce((sum, { text }) => sum + measure(text) + 32, 0) / (columns.right - columns.left));
    const room = Math.max(92, size.height - head.height - axisHeight - 2 - keyLines * keyHeight);
    return { columns, xOf, head, room, rows: placeRows(callers.length, runs.length, room, zoom) };
  };
  const roomy = place(size.width);
  const { columns, xOf, head, room, rows } = roomy.rows.block * callers.length > roomy.room ? place(size.width - scrollbar) : roomy;
  const height = rows.block * callers.length;
  const drawCaller = (caller: Caller, at: number): VNode => (
    <g key={caller.key} transform={`translate(0 ${at * rows.block})`}>
      <CallerRows {...{ caller, runs, columns, rows }} extras={scene} />
    </g>
  );
  return {
    ...{ columns, durationMs, xOf, height, room },
    ticks: listTicks(0, 0, durationMs, columns.plot, 52),
    head: (
      <svg width={columns.right} height={head.height} role="group" aria-label="Leaders and faults">
        {drawHead(scene, head, columns.left, xOf)}
        {called !== '' && <Line text={called} x={0} y={head.height - 12} room={columns.left - 8} anchor="start" />}
        {all.length > 0 && <Line text={writeHeading(columns.statistic)} x={columns.right} y={head.height - 12} anchor="end" />}
      </svg>
    ),
    body: (
      <>
        <g transform={`translate(${columns.left} 0)`}>{drawBands(scene, xOf, 0, height, 0.07)}</g>
        {callers.map(drawCaller)}
      </>
    ),
    goal: drawGoal(all, columns),
    keys: (
      <p class="served-keys" style={{ marginLeft: `${columns.left}px` }}>
        {keys.map(({ text, look }) => (
          <span class={classes('key', look)}>{text}</span>
        ))}
      </p>
    ),
  };
}

/** The limit that all rows with a goal share. */
function findLimit(rows: readonly ServedRow[]): number | undefined {
  const limits = new Set(rows.flatMap(({ goal }) => goal?.limit ?? []));
  return limits.size === 1 ? [...limits][0] : undefined;
}

function drawGoal(rows: readonly ServedRow[], { left, plot, gauge, gaugeLength, slowest, right }: Columns): VNode | undefined {
  const limit = findLimit(rows);
  if (limit === undefined) return undefined;
  const text = `goal: ${formatTime(limit)}`;
  const half = measure(text) / 2;
  const x = Math.max(gauge - 6 + half, Math.min(right - half, gauge + (limit / slowest) * gaugeLength));
  return (
    <svg width={right - left - plot} height={axisHeight} role="img" aria-label={text}>
      <Line text={text} x={x - left - plot} y={14} />
    </svg>
  );
}

function listKeys(
  { runs, findBefore, callee, listWrongSteps }: ServedScene,
  rows: readonly ServedRow[],
): { readonly text: string; readonly look: string }[] {
  const counts = countSteps(rows.flatMap(({ steps }) => steps));
  const limit = rows.every(({ goal }) => goal) ? findLimit(rows) : undefined;
  const lateOnes = rows.filter(({ steps }) => countSteps(steps).late > 0);
  const causes = new Set(lateOnes.map(({ goal }) => (goal ? 'over the goal' : 'after a timeout')));
  const olds = rows.map((row) => countSteps(findBefore?.(row)?.steps ?? []));
  const from = runs[0]?.served.from ?? 0;
  const since = from > 0 ? `, from ${formatTime(from)}` : '';
  const keys = [
    counts.good > 0 && { look: 'good', text: limit === undefined ? 'answered' : `within ${formatTime(limit)}` },
    counts.late > 0 && { look: 'warn', text: limit === undefined ? [...causes].join(' or ') : 'later' },
    counts.failed > 0 && { look: 'bad', text: 'failed' },
    rows.some((row) => listWrongSteps?.(row).length) && { look: 'byzantine', text: 'with a conflicting answer' },
    rows.some(({ openSteps }) => openSteps) && { look: 'is-open', text: 'still open' },
    olds.some(({ late, failed }) => late + failed > 0) && { look: 'is-before', text: 'previous run' },
    rows.length > 0 && { look: 'is-note', text: `${callee ? `calls to ${callee}, ` : ''}counted at their start${since}` },
  ];
  return keys.filter((key) => key !== false);
}
