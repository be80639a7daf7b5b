import { roundTo } from '../../../base/units.ts';

// The arithmetic of the time axis, independent of the DOM: the visible range, pixel positions and ticks.

/** The visible time range, in milliseconds of simulated time. */
export interface TimeView {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The shortest range that the user can zoom to. A microsecond is enough to separate the events of a fast network. */
const minSpanMs = 0.001;

/** Position in pixels of a moment on an axis of `width` pixels. */
export function xOf(view: TimeView, width: number, timeMs: number): number {
  return ((timeMs - view.fromMs) / (view.toMs - view.fromMs)) * width;
}

/** Moment at a position in pixels on an axis of `width` pixels. */
export function timeAt(view: TimeView, width: number, x: number): number {
  return view.fromMs + (x / width) * (view.toMs - view.fromMs);
}

/** Scales the view by `factor` (below 1 zooms in), keeping `aroundMs` in place and staying within the run. */
export function zoomed(view: TimeView, factor: number, aroundMs: number, durationMs: number): TimeView {
  const span = Math.min(durationMs, Math.max(minSpanMs, (view.toMs - view.fromMs) * factor));
  const share = (aroundMs - view.fromMs) / (view.toMs - view.fromMs);
  return clamped(aroundMs - share * span, span, durationMs);
}

/** Shifts the view by `byMs`, staying within the run. */
export function panned(view: TimeView, byMs: number, durationMs: number): TimeView {
  return clamped(view.fromMs + byMs, view.toMs - view.fromMs, durationMs);
}

/** Returns the view unchanged if it contains the time, and otherwise centers it on that time. */
export function revealing(view: TimeView, timeMs: number, durationMs: number): TimeView {
  if (timeMs >= view.fromMs && timeMs <= view.toMs) return view;
  const span = view.toMs - view.fromMs;
  return clamped(timeMs - span / 2, span, durationMs);
}

function clamped(fromMs: number, spanMs: number, durationMs: number): TimeView {
  const span = Math.min(spanMs, durationMs);
  const from = Math.min(Math.max(0, fromMs), durationMs - span);
  return { fromMs: from, toMs: from + span };
}

/** Round moments for the axis, at least `gapPx` pixels apart. */
export function ticks(view: TimeView, width: number, gapPx: number): readonly number[] {
  const step = roundStep(((view.toMs - view.fromMs) * gapPx) / Math.max(1, width));
  const first = Math.ceil(view.fromMs / step);
  const last = Math.floor(view.toMs / step);
  const moments: number[] = [];
  // Multiples, not a running sum: adding up a decimal step drifts away from round numbers.
  for (let count = first; count <= last; count += 1) moments.push(roundTo(count * step, 12));
  return moments;
}

/** The smallest of 1, 2, 5 times a power of ten that is not below `least`. */
function roundStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(least));
  for (const factor of [1, 2, 5]) if (factor * power >= least) return factor * power;
  return 10 * power;
}
