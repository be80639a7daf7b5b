/**
 * Formatting of quantities for messages. The results are rounded, and are usually valid literals of the language too.
 * Edits should use `durationLiteral`, which is exact.
 */

const durations: readonly (readonly [unit: string, nanoseconds: number])[] = [
  ['d', 86_400e9],
  ['h', 3_600e9],
  ['min', 60e9],
  ['s', 1e9],
  ['ms', 1e6],
  ['us', 1e3],
  ['ns', 1],
];

/** Rounds to so many significant digits. */
export function roundTo(value: number, digits: number): number {
  return Number(value.toPrecision(digits));
}

/** `2.5ms`, `90s`, `1.5h`: the largest unit in which the value is short, at most four significant digits. */
export function formatDuration(nanoseconds: number): string {
  if (!Number.isFinite(nanoseconds)) return nanoseconds > 0 ? 'unbounded' : String(nanoseconds);
  if (nanoseconds === 0) return '0s';
  if (nanoseconds < 0) return `-${formatDuration(-nanoseconds)}`;
  for (const [unit, size] of durations) {
    const inUnit = nanoseconds / size;
    // 90s reads better than 1.5min, and 36h better than 1.5d, so units above seconds need a whole value or one of at
    // least 100.
    if (inUnit >= 1 && (size <= 1e9 || Number.isInteger(inUnit) || inUnit >= 100)) return `${formatNumber(inUnit)}${unit}`;
  }
  return `${formatNumber(nanoseconds)}ns`;
}

/** A time in an explanation, as a literal with three digits: `9.08s`, `90s`, `52.6min`. A day is `24h`, as people write their goals. */
export function formatTime(nanoseconds: number, digits: number = 3): string {
  if (!Number.isFinite(nanoseconds) || nanoseconds < 1) return formatDuration(Math.round(nanoseconds));
  const [unit, size] = durations.find(([name, length]) => {
    const inUnit = nanoseconds / length;
    if (name === 'd') return inUnit > 3;
    if (length <= 1e9) return inUnit >= 1;
    return inUnit >= 3 || Number.isInteger(inUnit);
  }) as (typeof durations)[number];
  return `${roundTo(nanoseconds / size, digits)}${unit}`;
}

/** A moment of a run, as all words, axes and lists of steps write it: `213.6ms`, `70min`, `3.073h`. */
export function formatInstant(nanoseconds: number): string {
  return formatTime(nanoseconds, 4);
}

/** For tables and cards, in up to two units: `2 h 27 min`, `57 min 25 s`, `315 ms`. */
export function formatSpacedTime(nanoseconds: number): string {
  if (nanoseconds !== 0 && nanoseconds < 1) return 'less than 1 ns';
  const rounded = Math.round(nanoseconds / 1e9) * 1e9;
  if (rounded < 60e9) return formatDuration(nanoseconds).replace(/([a-z]+)$/, ' $1');
  const at = durations.findIndex(([, size]) => rounded >= size);
  const [unit, size] = durations[at] as (typeof durations)[number];
  const [smaller, part] = durations[at + 1] as (typeof durations)[number];
  const whole = Math.round(rounded / part);
  const rest = whole % (size / part);
  const count = (whole - rest) / (size / part);
  return rest === 0 ? `${count} ${unit}` : `${count} ${unit} ${rest} ${smaller}`;
}

/** As `formatSpacedTime`, but a day is `24 h`, as people write their goals. */
export function formatSpacedHours(nanoseconds: number): string {
  const [hours, rest] = [Math.floor(nanoseconds / 3600e9), nanoseconds % 3600e9];
  if (hours === 0 || hours > 72) return formatSpacedTime(nanoseconds);
  return rest === 0 ? `${hours} h` : `${hours} h ${formatSpacedTime(rest)}`;
}

/** Rounds up to a tenth of a second, or from 10 s to a second. */
export function formatPause(nanoseconds: number): string {
  const step = nanoseconds < 10e9 ? 1e8 : 1e9;
  return formatSpacedTime(Math.ceil(nanoseconds / step) * step);
}

/** For tables and axes: `11.4 ms`. */
export function formatLatency(nanoseconds: number): string {
  if (nanoseconds === Infinity) return 'unbounded';
  if (nanoseconds === 0) return '0 ms';
  const [unit, size] = durations.find(([name, length]) => (name === 's' || name === 'ms') && nanoseconds >= length) ?? ['us', 1e3];
  return `${roundTo(nanoseconds / size, 3)} ${unit}`;
}

/** In the unit that suits the longest of several times, so that they can be compared at a glance. */
export function formatTimeAmong(nanoseconds: number, longest: number): string {
  const inUnit = (amount: number, unit: string): string =>
    `${amount < 0.05 ? '< 0.1' : formatCount(Number(amount.toFixed(amount < 10 ? 1 : 0)))} ${unit}`;
  if (longest < 120e9) return inUnit(nanoseconds / 1e9, 's');
  return longest < 24 * 3600e9 ? inUnit(nanoseconds / 60e9, 'min') : inUnit(nanoseconds / 3600e9, 'h');
}

/** An estimated share or utilization: `62.5%`, `240%`. */
export function formatShare(share: number, digits: number = 2 + Number(share >= 0.1) + Number(share >= 10)): string {
  return share > 1e4 ? 'far over 100%' : `${roundTo(100 * share, digits)}%`;
}

/** Without decimals from 10% up, to avoid false precision. */
export function formatWholeShare(share: number): string {
  if (!Number.isFinite(share)) return 'over 100%';
  return share >= 0.1 ? `${Math.round(share * 100)}%` : formatRatio(roundTo(share, 2));
}

/** If the availability would round to 100%, the shortfall is written out. */
export function formatUptime({ up, down }: { readonly up: number; readonly down: number }): string {
  return down > 0 && down < 1e-13 ? `100% less ${down.toExponential(1)}` : formatRatio(up);
}

/** Rounds down, so that a share never seems to meet a goal that it misses. */
export function formatShareDown(share: number): string {
  const steps = share > 0.99 || share < 0.01 ? 100 : 10;
  return `${Math.floor(100 * steps * share + 1e-9) / steps}%`;
}

/** An availability, whose digits are counted in its distance to 100%: `99.9899%`. */
export function formatNines(share: number, digits: number = 3): string {
  return `${roundTo(100 - roundTo(100 * (1 - share), digits), 14)}%`;
}

export function formatHops(hops: number): string {
  return Number.isInteger(hops) ? counted(hops, 'hop') : `${formatNumber(hops)} hops`;
}

/** A value and the limit that it misses, with up to twice the usual digits if it takes them to tell the two apart. */
export function formatApart(value: number, limit: number, format: (value: number, digits: number) => string): [string, string] {
  const digits = [3, 4, 5, 6].find((each) => format(value, each) !== format(limit, each)) ?? 3;
  return [format(value, digits), format(limit, digits)];
}

/** The duration as an exact literal: whole units, the largest that divides it. */
export function durationLiteral(nanoseconds: number): string {
  const whole = Math.ceil(nanoseconds);
  for (const [unit, size] of durations) if (whole >= size && whole % size === 0) return `${whole / size}${unit}`;
  return `${whole}ns`;
}

/** The duration as an exact literal that reads well: `412.567891ms`, `-20us`, `0s`. Whole nanoseconds. */
export function exactDuration(nanoseconds: number): string {
  const whole = Math.round(Math.abs(nanoseconds));
  const sign = nanoseconds < 0 && whole > 0 ? '-' : '';
  if (whole === 0) return '0s';
  const [unit, size] = durations.find(([, length]) => length <= 1e9 && whole >= length) as (typeof durations)[number];
  const rest = whole % size;
  const fraction = rest === 0 ? '' : `.${String(rest).padStart(Math.log10(size), '0').replace(/0+$/, '')}`;
  return `${sign}${Math.floor(whole / size)}${fraction}${unit}`;
}

/** A point in time, rounded to the precision of `step`: `1.25s`, `340ms`. */
export function formatMoment(nanoseconds: number, step = 1_000): string {
  const [, unit] = durations.find(([, length]) => length <= 1e9 && Math.abs(nanoseconds) >= length) ?? ['ns', 1];
  const digit = Math.max(1, Math.min(unit, 10 ** Math.floor(Math.log10(step) + 1e-9)));
  return exactDuration(Math.round(nanoseconds / digit) * digit);
}

/** A moment in seconds with a fixed number of digits, so that columns line up: `16.689900s`. */
export function formatSeconds(nanoseconds: number, digits = 6): string {
  return `${(nanoseconds / 1e9).toFixed(digits)}s`;
}

/** A ratio as an exact percentage literal, or null if it has no exact one. */
export function exactRatio(ratio: number): string | null {
  const digits = String(roundTo(ratio * 100, 15));
  return !digits.includes('e') && Number(`${digits}e-2`) === ratio ? `${digits}%` : null;
}

/** `99.9%`; tiny shares keep their first digits: `0.0012%`, `1e-9` below a millionth of a percent. */
export function formatRatio(ratio: number): string {
  const percent = ratio * 100;
  if (percent !== 0 && Math.abs(percent) < 1e-6) return ratio.toExponential(1);
  // Availabilities differ in their last nines, so digits are counted from the distance to 100 %.
  const gap = Math.abs(100 - percent);
  const digits = gap > 0 && gap < 1 ? Math.min(12, Math.ceil(-Math.log10(gap)) + 2) : 0;
  const text = digits > 0 ? percent.toFixed(digits).replace(/\.?0+$/, '') : formatNumber(percent);
  return `${text}%`;
}

/** `50/s`, `2/min`, `1.5/h`. */
export function formatRate(perSecond: number): string {
  if (perSecond === 0 || perSecond >= 1) return `${formatNumber(perSecond)}/s`;
  if (perSecond * 60 >= 1) return `${formatNumber(perSecond * 60)}/min`;
  if (perSecond * 3_600 >= 1) return `${formatNumber(perSecond * 3_600)}/h`;
  return `${formatNumber(perSecond * 86_400)}/d`;
}

export function formatRoundedRate(perSecond: number, digits: number = 3): string {
  return formatRate(roundTo(perSecond, digits));
}

/** `512B`, `64KiB`, `4.4MB`. A size that is round only in powers of ten was written that way. */
export function formatSize(bytes: number): string {
  const isRound = (step: number): boolean => {
    const value = bytes / step ** Math.floor(Math.log(bytes) / Math.log(step) + 1e-9);
    return roundTo(value, 3) === value;
  };
  if (bytes >= 1_000 && isRound(1_000) && !(bytes >= 1_024 && isRound(1_024))) return inUnits(bytes, 1_000, ['B', 'KB', 'MB', 'GB', 'TB']);
  return formatBinarySize(bytes);
}

/** What `text(…)` returns, on which runs can depend. */
export function formatBinarySize(bytes: number): string {
  return inUnits(bytes, 1_024, ['B', 'KiB', 'MiB', 'GiB', 'TiB']);
}

/** `64kbps`, `1Gbps`. */
export function formatBandwidth(bitsPerSecond: number): string {
  return inUnits(bitsPerSecond, 1_000, ['bps', 'kbps', 'Mbps', 'Gbps', 'Tbps']);
}

function inUnits(amount: number, step: number, units: readonly string[]): string {
  let value = amount;
  let unit = 0;
  while (Math.abs(value) >= step && unit < units.length - 1) {
    value /= step;
    unit++;
  }
  return `${formatNumber(value)}${units[unit]}`;
}

/** What a measured number counts: nanoseconds, per second, bytes, bits per second, a share from 0 to 1, or anything else. */
export type Unit = 'duration' | 'rate' | 'size' | 'bandwidth' | 'ratio' | 'number';

export function formatQuantity(value: number, unit: Unit): string {
  return formatters[unit](value);
}

/** At most four significant digits, without trailing zeros. Integers are written in full, and infinity as ∞. */
export function formatNumber(value: number): string {
  if (!Number.isFinite(value) && !Number.isNaN(value)) return value > 0 ? '∞' : '-∞';
  if (Number.isInteger(value) && Math.abs(value) < 1e15) return String(value);
  return String(roundTo(value, 4));
}

/** An integer with thousands separators: `12,345`. It avoids `Intl`, which takes longer to load than most checks take to run. */
export function formatCount(count: number): string {
  return String(count).replace(/(?<=\d)(?=(\d{3})+$)/g, ',');
}

/** For a noun that the user has chosen. */
export function pluralOf(noun: string): string {
  if (/[^aeiou]y$/.test(noun)) return `${noun.slice(0, -1)}ies`;
  return /(s|x|ch|sh)$/.test(noun) ? `${noun}es` : `${noun}s`;
}

/** `1 node`, `3 nodes`; the plural may be given. */
export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${formatCount(count)} ${count === 1 ? noun : plural}`;
}

/** `a`, `a and b`, `a, b and c`; beyond `most` names: `a, b, c and 7 more`. Names are set in backticks. */
export function listed(names: readonly string[], most = 5): string {
  return enumerated(
    names.map((name) => `\`${name}\``),
    most,
  );
}

/** The same for phrases, which get no backticks. */
export function enumerated(phrases: readonly string[], most = 5): string {
  if (phrases.length > most) return `${phrases.slice(0, most).join(', ')} and ${formatCount(phrases.length - most)} more`;
  if (phrases.length <= 1) return phrases[0] ?? 'none';
  return `${phrases.slice(0, -1).join(', ')} and ${phrases[phrases.length - 1]}`;
}

/** Distinct integers in ascending order, with consecutive ones joined: `1 to 3`, `7`. */
export function integerRanges(sorted: readonly number[], between = ' to '): string[] {
  return sorted.flatMap((from, at) => {
    if (sorted[at - 1] === from - 1) return [];
    const to = sorted.findLast((later, index) => later - from === index - at);
    return [to === from ? `${from}` : `${from}${between}${to}`];
  });
}

const formatters: Readonly<Record<Unit, (value: number) => string>> = {
  duration: formatDuration,
  rate: formatRate,
  size: formatSize,
  bandwidth: formatBandwidth,
  ratio: formatRatio,
  number: formatNumber,
};
