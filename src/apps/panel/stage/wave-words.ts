import { formatCount } from '../../../base/units.ts';
import { momentText } from '../shared/moment-text.ts';
import type { Wave } from './wave.ts';

/** How fast an item spreads, as a sentence. Its times count from the first node that has it. */
export function describeWave({ timesMs, audience }: Wave): string {
  const first = timesMs[0] as number;
  const after = (count: number): string => momentText((timesMs[count - 1] as number) - first, 1);
  const all = formatCount(audience);
  if (timesMs.length < audience)
    return `Only ${formatCount(timesMs.length)} of ${all} nodes ever heard, the last after ${after(timesMs.length)}.`;
  return `Half of the ${all} nodes had heard after ${after(Math.ceil(audience / 2))}, and all after ${after(audience)}.`;
}
