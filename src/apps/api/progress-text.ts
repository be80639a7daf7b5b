import { counted, formatNumber } from '../../base/units.ts';
import type { RunMoment } from '../../execution/simulator/run-moment.ts';
import { describeBounds } from '../../findings/words/load-search.ts';
import type { RunProgress } from '../../pipeline/api.ts';

/** A line like `Bank.Chaos: 312 of 10000 seeds, 2 failing, 104 runs/s, 1 min 33 s left`. Unknown parts are omitted. */
export function progressText(title: string, progress: RunProgress, milliseconds: number, laterAlternatives: number = 0): string {
  const { variant, shrinking, bounds, grid } = progress;
  const { done, total, failing } = grid ?? progress;
  const name = `${title}${variant === null ? '' : ` [${variant}]`}`;
  if (shrinking !== undefined) return `${name}: shrinking: ${shrinking}`;
  if (bounds) return `${name}: ${describeBounds(bounds)}`;
  const parts = [`${name}: ${done} of ${total} ${grid ? 'runs' : 'seeds'}`];
  if (failing > 0) parts.push(`${failing} failing`);
  const perSecond = (done / milliseconds) * 1e3;
  if (done > 0 && perSecond > 0 && Number.isFinite(perSecond)) {
    parts.push(`${formatNumber(perSecond)} runs/s`);
    if (done < total) parts.push(`${timeLeft((total - done) / perSecond)} left`);
  }
  if (grid && laterAlternatives > 0) parts.push(`then ${counted(laterAlternatives, 'more alternative')}`);
  return parts.join(', ');
}

/** How far a long seed has come: `seed 3 at 40%`. */
export function momentText(seed: number, { now, duration }: RunMoment, isRepeat: boolean): string {
  return `${isRepeat ? 'repeating ' : ''}seed ${seed} at ${Math.floor((100 * now) / Math.max(1, duration))}%`;
}

/** Formats seconds with at most two whole units: `45 s`, `2 min 5 s`, `3 h 20 min`. */
export function timeLeft(seconds: number): string {
  const whole = Math.max(1, Math.ceil(seconds));
  if (whole < 60) return `${whole} s`;
  const minutes = Math.floor(whole / 60);
  if (minutes < 60) return `${minutes} min ${whole % 60} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
