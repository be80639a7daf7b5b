/** The number of decimal places to which times are compared. */
const decimals = 20;

const pattern = /^(-?\d{1,40})(?:\.(\d+))?(?:[eE]([+-]?\d{1,2}))?$/;
/** RFC 3339, and ISO 8601 as most loggers write it; without an offset, summer time would make it ambiguous. */
const date = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d+))?(Z|[+-]\d\d:?\d\d)$/i;

/** A date as seconds since 1970, with all of its digits; any other text as it is. */
function inSeconds(text: string): string {
  const [, day, time, fraction = '0', offset = ''] = date.exec(text) ?? [];
  if (day === undefined) return text;
  const seconds = Date.parse(`${day}T${time}${offset.replace(/^(...)(\d\d)$/, '$1:$2')}`) / 1_000;
  return Number.isNaN(seconds) ? text : `${seconds}.${fraction}`;
}

/** Ranks timestamps of any unit exactly. They are stored as bigints, because nanoseconds since 1970 don't fit in a double. */
export class Timestamps {
  private readonly times: bigint[] = [];
  private ranks: ReadonlyMap<bigint, number> | null = null;
  private readonly forms = new Set<'date' | 'number'>();

  /** Whether dates and plain numbers are mixed, in which case they can't be ordered. */
  get isMixed(): boolean {
    return this.forms.size > 1;
  }

  static isTime(text: string): boolean {
    return pattern.test(inSeconds(text));
  }

  /** Adds a time, and returns its index for `rank`. */
  add(text: string): number {
    this.forms.add(date.test(text) ? 'date' : 'number');
    const [, whole = '0', fraction = '', exponent = '0'] = pattern.exec(inSeconds(text)) ?? [];
    const places = decimals + Number(exponent);
    const shifted = fraction.slice(0, Math.max(0, places)).padEnd(Math.max(0, places), '0');
    const value = places >= 0 ? BigInt(whole + shifted) : BigInt(whole) / 10n ** BigInt(-places);
    return this.times.push(value) - 1;
  }

  /** The rank of a time among all that were added. Equal times have equal ranks. */
  rank(index: number): number {
    this.ranks ??= new Map([...new Set(this.times)].sort((a, b) => (a < b ? -1 : 1)).map((time, rank) => [time, rank]));
    return this.ranks.get(this.times[index] as bigint) as number;
  }
}
