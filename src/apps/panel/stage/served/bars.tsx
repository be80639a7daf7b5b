// One row of calls. Answered calls stand on a line, and failed and open ones hang from it. The timeline's lane is the same.

import type { VNode } from 'preact';
import type { ServedRow } from '../../../../output/editor-api/call-counts.ts';

type Steps = ServedRow['steps'];

/** The calls of the run before the last edit. Its length is a multiple of this run's. */
export interface Before {
  readonly steps: Steps;
  readonly length: number;
}

export interface Scale {
  /** Where the line is, from the top of the row. */
  readonly base: number;
  /** The height of one call. */
  readonly unit: number;
}

/** A single call must be visible among thousands. */
const leastBar = 1.5;
/** The share of a row that calls on one side of the line take at most. */
const tallestShare = 0.85;

/** One scale for some rows of this height. At least `below` of it stays under the line. */
export function fitBars(all: readonly Steps[], height: number, before?: Before, below: number = 0): Scale {
  const steps = [...all.flat(), ...(before ? rescale(before) : [])];
  const up = Math.max(0, ...steps.map(([good, late]) => good + late));
  const down = Math.max(0, ...steps.map(([, , failed]) => failed));
  if (up + down === 0) return { unit: 0, base: height / 2 };
  const room = height - 3 * leastBar - 1;
  const unit = Math.min(room / (up + down), (room - below) / up, (tallestShare * room) / Math.max(up, down));
  return { unit, base: Math.min(height - below, (height + (up - down) * unit + leastBar) / 2) };
}

/** For `fitBars`: open calls take the room of failed ones. */
export function withOpen({ steps, openSteps }: Pick<ServedRow, 'steps' | 'openSteps'>): Steps {
  return openSteps ? steps.map(([good, late, failed], at) => [good, late, failed + (openSteps[at] ?? 0)]) : steps;
}

/** The steps of a longer run hold more calls at the same rate. */
function rescale({ steps, length }: Before): Steps {
  return steps.map(([good, late, failed]) => [good / length, late / length, failed / length]);
}

interface BarsProps extends Scale {
  readonly steps: Steps;
  readonly openSteps?: ServedRow['openSteps'];
  /** The steps with an answer that is wrong. */
  readonly wrongSteps?: readonly number[];
  readonly width: number;
  readonly before?: Before | undefined;
}

export function Bars({ steps, openSteps, wrongSteps = [], width, base, unit, before }: BarsProps): VNode {
  const pitch = width / steps.length;
  const gap = Math.min(2, pitch / 5);
  const sizeOf = (count: number): number => (count > 0 ? Math.max(leastBar, count * unit) : 0);
  const trace = (at: number, top: number, size: number): string =>
    size === 0 ? '' : `M${round(at * pitch + gap / 2)} ${round(top)}h${round(pitch - gap)}v${round(size)}h${-round(pitch - gap)}z`;
  const draw = (kind: 0 | 1 | 2, isWrong: boolean = false): string => {
    const bars = steps.map((step, at) => {
      if (kind < 2 && wrongSteps.includes(at) !== isWrong) return '';
      const size = sizeOf(step[kind]);
      return trace(at, kind === 2 ? base + 0.5 : base - 0.5 - size - (kind === 1 ? sizeOf(step[0]) : 0), size);
    });
    return bars.join('');
  };
  const open = openSteps?.map((count, at) => trace(at, base + 0.5 + sizeOf(steps[at]?.[2] ?? 0), sizeOf(count)));
  return (
    <>
      <path class="base" d={`M0 ${round(base)}H${width}`} />
      {before && <path class="previous" d={outlineBefore(before, width, base, sizeOf)} />}
      <path class="calls good" d={draw(0)} />
      <path class="calls warn" d={draw(1)} />
      <path class="calls bad" d={draw(2)} />
      {wrongSteps.length > 0 && <path class="calls byzantine" d={draw(0, true) + draw(1, true)} />}
      {open && <path class="calls is-open" d={open.join('')} />}
    </>
  );
}

/** The outline of its failures, and of its answers where some were late. */
function outlineBefore(before: Before, width: number, base: number, sizeOf: (count: number) => number): string {
  const xOf = (at: number): number => round(Math.min(1, (at * before.length) / before.steps.length) * width);
  const outline = (heights: readonly number[]): string[] =>
    heights.map((height, at) => {
      if (height === 0 || xOf(at) >= width) return '';
      const isLast = !heights[at + 1] || xOf(at + 1) >= width;
      return `${heights[at - 1] ? '' : `M${xOf(at)} ${round(base)}`}V${round(base + height)}H${xOf(at + 1)}${isLast ? `V${round(base)}` : ''}`;
    });
  const steps = rescale(before);
  const [below, above] = [steps.map(([, , failed]) => sizeOf(failed)), steps.map(([good, late]) => (late > 0 ? -sizeOf(good + late) : 0))];
  return [...outline(below), ...outline(above)].join('');
}

function round(value: number): number {
  return Math.round(10 * value) / 10;
}
