// The columns and rows of the Served picture, and the texts that decide their widths.

import { counted, formatCount, formatTime, formatWholeShare } from '../../../../base/units.ts';
import { countSteps, type ServedRow } from '../../../../output/editor-api/call-counts.ts';
import { markSize } from '../fact-mark.tsx';
import { fonts } from '../figure/figure.tsx';
import { measure } from '../page.ts';
import { type Caller, readLatency } from './callers.ts';

export interface Columns {
  /** The time axis begins here, after the names. */
  readonly left: number;
  readonly plot: number;
  /** Where the bars of latencies begin, and the length of the longest. */
  readonly gauge: number;
  readonly gaugeLength: number;
  readonly right: number;
  /** The latency of that bar. */
  readonly slowest: number;
  /** Null if the rows show different ones. */
  readonly statistic: string | null;
}

export interface Rows {
  /** The height of one run's row. */
  readonly pitch: number;
  /** The room above a caller's rows, which in a comparison has its name. */
  readonly lead: number;
  /** The height of a caller. */
  readonly block: number;
}

const leastPitch = 40;
const mostPitch = 150;
const lonePitch = 240;
const gap = 16;

/** @param marks the most facts that one row has. */
export function placeColumns(
  callers: readonly Caller[],
  titles: readonly string[],
  width: number,
  leastLeft: number,
  marks: number,
): Columns {
  const rows = callers.flatMap((caller) => caller.rows.filter((row) => row !== undefined));
  const statistics = new Set(rows.map((row) => readLatency(row).statistic));
  const statistic = statistics.size === 1 ? ([...statistics][0] as string) : null;
  const widest = (texts: readonly string[], font?: string): number => Math.ceil(Math.max(0, ...texts.map((text) => measure(text, font))));
  const names = titles.length > 1 ? titles : callers.map(({ title }) => title);
  const notes = titles.length > 1 ? [] : [...callers.map(({ note }) => note), ...rows.map(writeTotal)];
  const left = Math.max(leastLeft, Math.min(Math.round(0.25 * width), Math.max(widest(names, fonts.strong), widest(notes)) + 10));
  const figures = rows.map((row) => writeLatency(row, statistic));
  const figure = widest(figures, fonts.strong) + 8;
  const harms = widest(rows.map(writeHarm), '600 12px') + marks * markSize + 4;
  const side = Math.max(Math.min(220, Math.round(0.21 * width)), figure + 40, harms, widest([writeHeading(statistic)]));
  const slowest = Math.max(1, ...rows.flatMap((row) => [readLatency(row).time ?? 0, row.goal?.limit ?? 0]));
  const plot = Math.max(60, width - left - gap - side);
  return { left, plot, gauge: left + plot + gap, gaugeLength: side - figure, right: left + plot + gap + side, slowest, statistic };
}

export function placeRows(callers: number, runs: number, room: number, zoom: number): Rows {
  const lead = runs > 1 ? 20 : 3;
  const least = runs > 1 ? leastPitch - 4 : leastPitch;
  const pitch = Math.floor(
    zoom * Math.max(least, Math.min(callers * runs > 1 ? mostPitch : lonePitch, (room / Math.max(1, callers) - lead - 3) / runs)),
  );
  return { pitch, lead, block: lead + runs * pitch + 3 };
}

export function writeHeading(statistic: string | null): string {
  return `${statistic ?? 'latency'} of the answered`;
}

export function writeTotal({ steps }: ServedRow): string {
  return counted(countSteps(steps).total, 'call');
}

/** It has more digits if rounding would move it onto its limit. */
export function writeLatency(row: ServedRow, shared: string | null): string {
  const { statistic, time } = readLatency(row);
  if (time === null) return '';
  const limit = row.goal?.limit ?? 0;
  const digits = [3, 4, 5].find((count) => time <= limit || formatTime(time, count) !== formatTime(limit, count)) ?? 6;
  return `${shared === null ? `${statistic} ` : ''}${formatTime(time, digits)}`;
}

/** Only all calls are 100%. */
export function writeHarm({ steps }: ServedRow): string {
  const { failed, total } = countSteps(steps);
  if (failed === 0) return '';
  const share = failed < total ? Math.min(0.99, failed / total) : 1;
  return `${formatCount(failed)} ${failed === 1 ? 'fails' : 'fail'} (${share < 0.001 ? '<0.1%' : formatWholeShare(share)})`;
}
