import { formatApart, formatQuantity, formatTime } from '../../base/units.ts';
import type { Limit, MeasuredTime } from '../explanation/run-facts.ts';

const bounds = { '<': 'less than', '<=': 'at most', '>': 'more than', '>=': 'at least', '==': 'exactly' } as const;

/** `at most 15s` */
export function limitText({ operator, value, unit }: Limit): string {
  if (value === 0 && unit === 'number' && (operator === '==' || operator === '<=')) return 'none';
  return `${bounds[operator]} ${unit === 'duration' ? formatTime(value, 6) : formatQuantity(value, unit)}`;
}

export function phraseTime({ time, limit, isLeast }: MeasuredTime): string {
  return `${isLeast ? 'at least ' : ''}${formatApart(time, limit ?? time, formatTime)[0]}`;
}

export function phraseMeasured(value: number, limit: Limit): string {
  if (value === Infinity) return 'unbounded';
  return limit.unit === 'duration' ? phraseTime({ time: value, limit: limit.value }) : formatQuantity(value, limit.unit);
}
