import { InvalidArgumentError } from 'commander';
import type { DesignRequest } from '../../analysis/design/request.ts';
import type { Schedule } from '../../language/model/builtins/schedules.ts';
import { parseSchedule } from '../../language/model/text/schedule-text.ts';
import type { Shard } from '../../stored/campaign/campaign-record.ts';

/* Parsers for the values of command-line options. Each rejects an invalid value with an example of a valid one. */

/** `1/100`: one in a hundred. */
export function fraction(text: string): number {
  const every = Number(/^1\/(\d+)$/.exec(text)?.[1] ?? 0);
  if (!(every >= 1 && Number.isSafeInteger(every))) throw new InvalidArgumentError('Use 1/100 to keep one message in 100.');
  return every;
}

export function svgFile(path: string): string {
  if (/\.(png|jpe?g|pdf|eps)$/i.test(path)) throw new InvalidArgumentError('Plots are SVG, so give the file the ending .svg.');
  return path;
}

/** `chrome=run.json`, `sarif=dsys.sarif`. */
export function formatAndFile<Name extends string>(formats: readonly Name[], example: string) {
  return (text: string, before: readonly { readonly format: Name; readonly path: string }[]) => {
    const at = text.indexOf('=');
    const format = formats.find((name) => name === text.slice(0, at));
    if (!format || at === text.length - 1) {
      throw new InvalidArgumentError(`Use FORMAT=FILE, such as ${example}. Formats: ${formats.join(', ')}.`);
    }
    return [...before, { format, path: text.slice(at + 1) }];
  };
}

/** Parses a duration such as `1.5s` to nanoseconds. */
export function time(text: string): number {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(ns|us|ms|s|min|h)$/.exec(text) ?? [];
  const units: Readonly<Record<string, number>> = { ns: 1, us: 1e3, ms: 1e6, s: 1e9, min: 60e9, h: 3600e9 };
  const value = Math.round(Number(number) * (units[unit] ?? Number.NaN));
  if (!Number.isSafeInteger(value)) throw new InvalidArgumentError('Use a number and a unit, such as 250ms or 1.5s.');
  return value;
}

/** Also rejects infinity, which is how a number with hundreds of digits is parsed. */
const isPositive = (value: number): boolean => value > 0 && Number.isFinite(value);

/** Operations per second. */
export function rate(text: string): number {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)\/(s|min|h)$/.exec(text) ?? [];
  const value = Number(number) / (unit === 's' ? 1 : unit === 'min' ? 60 : 3600);
  if (!isPositive(value)) throw new InvalidArgumentError('Use a number and a unit, such as 2000/s.');
  return value;
}

export function positive(text: string): number {
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  if (!isPositive(value)) throw new InvalidArgumentError('Use a number above 0, such as 2.5.');
  return value;
}

/** Parses `90%`, or weighted shares like `90%:3,50%:1`, where three in four operations occur while 90% are reads. */
export function readShares(text: string): DesignRequest['workload'] {
  const parts = text.split(',').map((part) => {
    const [, share, percent, weight = '1'] = /^(\d+(?:\.\d+)?)(%?)(?::(\d+(?:\.\d+)?))?$/.exec(part.trim()) ?? [];
    return { reads: Number(share) / (percent === '%' ? 100 : 1), weight: Number(weight) };
  });
  const total = parts.reduce((sum, { weight }) => sum + weight, 0);
  if (!parts.every(({ reads }) => reads >= 0 && reads <= 1) || !isPositive(total)) {
    throw new InvalidArgumentError('Use a share from 0% to 100%, such as 90%, or several shares with weights: 90%:3,50%:1.');
  }
  return parts.map(({ reads, weight }) => ({ reads, weight: weight / total }));
}

/** `Read,Write` */
export function twoNames(text: string): [string, string] {
  const [first = '', second = '', ...more] = text.split(',').map((name) => name.trim());
  if (first === '' || second === '' || more.length > 0) throw new InvalidArgumentError('Use two names, such as Read,Write.');
  return [first, second];
}

/** `2/8`: the second of eight. */
export function shard(text: string): Shard {
  const [, index = 0, of = 0] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (!(index >= 1 && of >= index && Number.isSafeInteger(of))) {
    throw new InvalidArgumentError('Use 2/8 for the second of eight shards.');
  }
  return { index, of };
}

export const scheduleHelp =
  'order of messages: latency, random, pct:<depth>, delay_bounded:<delays>, targeted or rewinding (default: set by the scenario)';

export function schedule(text: string): Schedule {
  const value = parseSchedule(text);
  // The `written` schedule needs a scenario that lists its deliveries, so it can't be chosen here.
  if (!value || value.kind === 'written') {
    throw new InvalidArgumentError(
      'Use latency, random, pct:<depth> (1 to 16), delay_bounded:<delays> (0 to 1000), targeted or rewinding.',
    );
  }
  return value;
}

/** A whole number that is not less than `least`. */
export function integer(least: number, most = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
    if (!Number.isSafeInteger(value) || value < least) throw new InvalidArgumentError(`Use a whole number, ${least} or more.`);
    if (value > most) throw new InvalidArgumentError(`Use a whole number from ${least} to ${most}.`);
    return value;
  };
}
