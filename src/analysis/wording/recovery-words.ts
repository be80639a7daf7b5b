import { formatPause, formatSpacedHours, formatSpacedTime, listed } from '../../base/units.ts';
import type { Proviso } from '../../findings/recovery-row.ts';
import { phraseFact } from '../../findings/words/facts.ts';
import type { Condition, ServiceGraph } from '../services/graph.ts';
import { openEnded } from '../services/timeline/incident.ts';
import { explainStep, nameCondition } from '../services/timeline/step-facts.ts';
import { criticalPath, type RecoveryAction, type Wait } from '../services/timeline/steps.ts';

/** "`Queue` fails over within 4 h" */
export function provisoText(figure: 'failover' | 'lag', { names, limit }: Proviso): string {
  const verbs = { failover: ['fails over within', 'each fail over within'], lag: ['lags by at most', 'each lag by at most'] } as const;
  return `${listed(names)} ${verbs[figure][names.length === 1 ? 0 : 1]} ${limitText(limit)}`;
}

/** As `formatSpacedHours`, but never rounded up, because it is the most that something may take. */
function limitText(time: number): string {
  const unit = [3600e9, 60e9, 1e9, 1e6].find((size) => time >= (size === 3600e9 ? 24 : 60) * size) ?? 1e6;
  const rounded = time < 60e9 && time >= 1e9 ? Math.floor(time / 1e8) * 1e8 : Math.floor(time / unit) * unit;
  return formatSpacedHours(rounded);
}

/** "for 15 min", to follow "down". */
export function downText(time: number): string {
  if (time === Infinity) return 'for good';
  return time >= openEnded ? 'until a repair' : `for ${formatSpacedTime(time)}`;
}

/** "`orders_us` takes over" */
export function stepText(graph: ServiceGraph, step: RecoveryAction): string {
  return phraseFact(explainStep(graph, step));
}

export function conditionText(graph: ServiceGraph, condition: Condition): string {
  return listed(nameCondition(graph, condition));
}

/** "the last 5 s", to follow "loses". An amount that isn't a time is unknown. */
export function amountText({ amount }: { readonly amount: unknown }): string {
  if (typeof amount !== 'number') return 'some writes';
  return amount === Infinity ? 'all' : `the last ${formatSpacedHours(amount)}`;
}

/** "`vault` is restored from `keys`, and then `orders` is restored from `nightly`" */
export function pathText(graph: ServiceGraph, wait: Wait): string {
  return criticalPath(wait)
    .map((step) => stepText(graph, step))
    .join(', and then ');
}

/** Ends a sentence about a brief stop, because the failover that a short fault starts can outlast it. Times are in ns. */
export function longerFailover(longestPause: number, stop: number): string {
  return longestPause > stop ? ', or longer if that starts a failover' : '';
}

/** "pauses 42 s", rounded up. */
export function pauseText(pause: number): string {
  return `pauses ${formatPause(pause)}`;
}
