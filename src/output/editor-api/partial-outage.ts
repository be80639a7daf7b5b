// What to call a time in which most calls to a component fail, but it still answers some.

import { listed } from '../../base/units.ts';
import { countSteps, type Served, stepCount } from '../../findings/served-rows.ts';
import type { Period } from './call-counts.ts';

/** Callers with a smaller share of answers count as unserved. */
const leastServed = 0.1;

/** The zones whose callers get no answers in a period, in words, provided that those of another zone do. */
export function nameUnserved(served: Served | undefined, names: readonly string[], { from, to }: Period): string | null {
  if (!served) return null;
  const [first, end] = [Math.ceil((from * stepCount) / served.duration), Math.floor((to * stepCount) / served.duration)];
  const rows = served.rows.filter(({ name }) => names.includes(name));
  const zones = [...Map.groupBy(rows, ({ zone }) => zone)].flatMap(([zone, own]) => {
    const { failed, total } = countSteps(own.flatMap(({ steps }) => steps.slice(first, end)));
    return total > 0 ? { zone, isServed: total - failed >= leastServed * total } : [];
  });
  const unserved = zones.flatMap(({ zone, isServed }) => (isServed ? [] : (zone ?? [])));
  return unserved.length > 0 && zones.some(({ isServed }) => isServed) ? listed(unserved, 3) : null;
}
