// What stands above the rows of calls, on their time axis: who leads, what is down, and the faults. Times are in ns.

import type { VNode } from 'preact';
import type { FaultPeriod, Period } from '../../../../output/editor-api/call-counts.ts';
import { Line, shorten } from '../figure/figure.tsx';
import { measure } from '../page.ts';
import { drawMark, markHeight } from '../timeline/axis.tsx';
import { type Mark, type PlacedMark, placeInRows } from '../timeline/marks.ts';

export interface Course {
  readonly faults?: readonly FaultPeriod[] | undefined;
  /** Violations and other moments. */
  readonly marks?: readonly Mark[];
  readonly lanes?: readonly SpanLane[];
}

/** The reigns of leaders, or the outages of a service. Its spans don't overlap. */
export interface SpanLane {
  readonly name: string;
  readonly kind: 'reign' | 'outage';
  readonly spans: readonly Span[];
}

export interface Span extends Period {
  /** It shows the first that fits. */
  readonly texts: readonly string[];
  /** The attributes that make it a button. */
  readonly button?: Record<string, unknown>;
}

interface Head {
  readonly marks: readonly PlacedMark[][];
  /** Where the marks begin. */
  readonly top: number;
  readonly height: number;
}

type XOf = (timeMs: number) => number;

const laneHeight = 23;
const maxNamedFaults = 40;

/** Texts that need more than the width of the axis may take the `whole` one. The headings then get a row of their own. */
export function placeHead({ faults = [], marks = [], lanes = [] }: Course, xOf: XOf, width: number, whole: number): Head {
  const onsets = faults.slice(0, maxNamedFaults).map(({ from, to, label }): Mark => {
    const x = xOf(from / 1e6);
    return { kind: 'fault', timeMs: from / 1e6, untilMs: to / 1e6, text: shorten(label.replaceAll('`', ''), Math.max(x, whole - x) - 28) };
  });
  const all = [...marks.filter(({ kind }) => kind === 'violation'), ...onsets, ...marks.filter(({ kind }) => kind !== 'violation')];
  const place = (room: number): PlacedMark[][] => placeInRows(all, xOf, room).filter((row) => row.length > 0);
  const countTold = (rows: readonly PlacedMark[][]): number =>
    rows.flat().filter(({ kind, textX }) => kind !== 'event' && textX !== null).length;
  const [narrow, wide] = [place(width), place(whole)];
  const isWide = countTold(wide) > countTold(narrow);
  const top = lanes.length * laneHeight;
  return { marks: isWide ? wide : narrow, top, height: top + Math.max(1, isWide ? wide.length + 1 : narrow.length) * markHeight + 4 };
}

export function drawHead(course: Course, { marks, top, height }: Head, left: number, xOf: XOf): VNode {
  return (
    <>
      {course.lanes?.map(({ name, kind, spans }, at) => (
        <g transform={`translate(0 ${at * laneHeight})`}>
          <Line text={name} x={0} y={10} room={left - 8} anchor="start" />
          {spans.map((span) => drawSpan(span, kind, left + xOf(span.from / 1e6), left + xOf(span.to / 1e6)))}
        </g>
      ))}
      <g transform={`translate(${left} 0)`}>
        {drawBands(course, xOf, top, height, 0.07)}
        {marks.length > 0 && drawBands(course, xOf, top, top + markHeight, 0.18)}
        {marks.map((row, at) => (
          <g transform={`translate(0 ${top + at * markHeight})`}>{row.map(drawMark)}</g>
        ))}
      </g>
    </>
  );
}

export function drawSpan({ texts, button }: Span, kind: SpanLane['kind'], from: number, to: number): VNode {
  const text = texts.find((each) => measure(each) + 14 <= to - from);
  return (
    <g class={kind} {...button}>
      <title>{texts[0]}</title>
      <rect x={from} y="1" width={Math.max(2, to - from)} height="18" rx={kind === 'reign' ? 9 : 3} />
      {text && <Line text={text} x={from + 8} y={10} anchor="start" />}
    </g>
  );
}

/** All faults are one shape, so that many of them get no darker. */
export function drawBands({ faults = [] }: Course, xOf: XOf, top: number, bottom: number, opacity: number): VNode {
  const bands = faults.map(({ from, to }) => `M${xOf(from / 1e6)} ${top}H${xOf(to / 1e6)}V${bottom}H${xOf(from / 1e6)}Z`);
  return <path class="fault-band bad" opacity={opacity} d={bands.join('')} />;
}
