import { formatMoment, formatSeconds, formatTime } from '../../../base/units.ts';

const minuteMs = 60_000;

/** Formats a time as the words do, such as `340ms`, `1.25s` or `70min`, with enough digits to distinguish steps of `stepMs`. */
export function momentText(timeMs: number, stepMs?: number): string {
  // Only seconds can tell the single steps of a long run apart.
  if (timeMs < minuteMs || (stepMs ?? Infinity) < timeMs / 1e5) return formatMoment(timeMs * 1e6, (stepMs ?? 0.001) * 1e6);
  return formatTime(timeMs * 1e6, Math.max(4, Math.ceil(Math.log10(timeMs / (stepMs ?? timeMs))) + 1));
}

/** `16.6899s`, for columns. */
export function columnText(timeMs: number): string {
  return formatSeconds(timeMs * 1e6, 4);
}
