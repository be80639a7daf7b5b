import { readNumber, splitUnit } from '../table.ts';
import { fieldKey, fieldNames } from './fields.ts';
import { failAtLine } from './map-error.ts';

/* Numbers whose unit is in their cell or in their heading. */

const prefixes: readonly string[] = ['', 'k', 'm', 'g', 't'];

/** The bits per second of `Mbps`, `Gbit/s`, `MB/s` or the `G` of `10G`. NaN for any other text, such as the size `GB`. */
export function readRateUnit(text: string): number {
  const [, prefix, rest = ''] = /^(?=.)([kmgt]?)(bps|(?:b|bits?|bytes?)_(?:per_)?s(?:ec|econd)?|bit|be|)$/.exec(fieldKey(text)) ?? [];
  if (prefix === undefined || (prefix === '' && !rest.includes('s'))) return Number.NaN;
  return 1000 ** prefixes.indexOf(prefix) * (rest.startsWith('byte') ? 8 : 1);
}

/** The same, but also as in the names of Ethernet: `GE`, `Gig` and `GigE`. */
export const readBandwidthUnit = (text: string): number => readRateUnit(text.replace(/^g(e|ige?)$/i, 'G'));

/** The bits per second of `100G`, `10GE`, or a bundle such as `2x10G`, `10G*2` or `4xGE`. `usual` is the unit of a bare number. */
export function readBandwidth(text: string, usual: number): number {
  if (/^\d{1,15}$/.test(text)) return Math.round(Number(text) * usual);
  const [, before, own = '', after] = /^(?:([1-9]\d{0,3}) ?[x\u00d7*] ?)?(.*?)(?: ?[x\u00d7*] ?([1-9]\d{0,3}))?$/is.exec(text) ?? [];
  if (before && after) return Number.NaN;
  const [digits, unit] = splitUnit(own.replace(/^(?=g(e|be|ige)$)/i, '1'));
  return Math.round(Number(before ?? after ?? 1) * readNumber(digits) * (unit ? readBandwidthUnit(unit) : usual));
}

/** Also reads the units in Shadow's `shadow_config_overview.md`, such as `100 Mbits`, `977 Kibit` or `10 kilobits`. */
export function readAccessRate(text: string): number {
  const [digits, unit] = splitUnit(text);
  const [, prefix] = /^([kmgt]i?|kibi|mebi|gibi|tebi|kilo|mega|giga|tera|)bits?$/.exec(unit.toLowerCase()) ?? [];
  if (prefix === undefined) return readBandwidth(text, 1);
  return Math.round(readNumber(digits) * (prefix.endsWith('i') ? 1024 : 1000) ** prefixes.indexOf(prefix.charAt(0)));
}

export function refuseMark(line: number, cell: string): never {
  return failAtLine(
    line,
    `has \`${splitUnit(cell)[0]}\`, whose mark may separate thousands`,
    'Write it without one, or with another number of decimals.',
  );
}

/** The unit that a field's name gives its bandwidths, NaN if it gives none, and undefined if the field isn't a bandwidth. */
export function findBandwidthUnit(key: string): number | undefined {
  const word = fieldNames.bandwidth.find((each) => key.startsWith(each));
  if (word === undefined) return undefined;
  const unit = readRateUnit(key.slice(word.length).replace(/^_(in_)?/, ''));
  return unit > 0 || fieldNames.bandwidth.includes(key) ? unit : undefined;
}
