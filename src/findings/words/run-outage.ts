import { formatDuration } from '../../base/units.ts';
import type { MeasuredOutage } from '../explanation/measured-outage.ts';
import { phraseFacts } from './facts.ts';

/** To follow the length of an outage. */
export function phraseOutage({ from, facts, extent, later }: MeasuredOutage): string {
  const first = `from ${formatDuration(from)}, ${extent ? `${extent} ` : ''}because ${phraseFacts(facts)}`;
  return later ? `${first}; from ${formatDuration(later.from)}, ${phraseFacts(later.facts)}` : first;
}
