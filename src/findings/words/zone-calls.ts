import { counted, formatCount, formatTime } from '../../base/units.ts';
import type { ZoneCalls } from '../explanation/run-facts.ts';
import { agree } from './grammar.ts';

/** The cells of a row: the callers, their failures, and their latency. */
export function listZoneCells({ name, zone, calls, failed, median }: ZoneCalls): [string, string, string] {
  const failures = `${formatCount(failed)} of ${counted(calls, 'call')} ${agree(failed, 'fails', 'fail')}`;
  return [`${name} on ${zone}`, failures, median === null ? 'no good answer' : `median answer in ${formatTime(median)}`];
}
