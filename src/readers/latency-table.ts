import { failAtRow, isBlank, numberWith, type Row, readCsv, TableError, withoutGaps } from '../base/csv.ts';
import { listed } from '../base/units.ts';
import { looseName } from '../language/model/regions/regions.ts';

/*
 * Reads measured latencies from CSV, as a matrix or as one pair on each row. The names of the zones show where the table is, so
 * titles, totals and empty rows around it do no harm. Whatever could be read in two ways is an error.
 */

export interface MeasuredPair {
  /** Loose names. */
  readonly from: string;
  readonly to: string;
  /** In ns, as measured. */
  readonly time: number;
}

export interface LatencyTable {
  readonly pairs: readonly MeasuredPair[];
  /** Whether a heading says that the times are one-way. Otherwise they are round trips. */
  readonly isOneWay: boolean;
  /** The names, as written, that are paired with a zone but aren't one. */
  readonly ignored: readonly string[];
}

interface Cell {
  readonly row: number;
  readonly from: string;
  readonly to: string;
  readonly text: string;
}

/** The cells with times, and the texts that describe them, the most specific first. */
interface Layout {
  readonly cells: readonly Cell[];
  readonly headings: readonly string[];
}

type IsKnown = (name: string) => boolean;

/** @param known the loose names of the zones and their regions. Throws TableError. */
export function readLatencyTable(text: string, known: ReadonlySet<string>): LatencyTable {
  const isKnown: IsKnown = (name) => known.has(looseName(name));
  const { rows: all, delimiter } = readCsv(text);
  const rows = all.filter(({ cells }) => !cells[0]?.startsWith('#'));
  const isPair = ({ cells }: Row): boolean => cells.filter(isKnown).length >= 2 && cells.some(isTime);
  const first = rows.findIndex(isPair);
  const { cells, headings } = first >= 0 ? listLayout(rows, first, isKnown) : matrixLayout(rows, isKnown);
  const filled = cells.filter((cell) => !isBlank(cell.text));
  const unit = headings.map(unitIn).find((found) => found !== undefined) ?? nanoseconds.ms;
  const marks = decimalMarks(filled, delimiter, unit);
  const pairs = new Map<string, MeasuredPair & Cell>();
  for (const cell of filled.filter(({ from, to }) => isKnown(from) && isKnown(to))) {
    const [from, to, time] = [looseName(cell.from), looseName(cell.to), timeOf(cell, marks, unit)];
    // The diagonal of a matrix is often filled with zeros.
    if (time === 0 && from === to) continue;
    if (time === 0)
      failAtRow(cell.row, `has a time of 0 between \`${cell.from}\` and \`${cell.to}\`. Leave the cell empty if it wasn't measured`);
    const earlier = pairs.get(`${from} ${to}`);
    if (earlier && earlier.time !== time)
      failAtRow(cell.row, `has a different time from \`${cell.from}\` to \`${cell.to}\` than row ${earlier.row}. Keep one`);
    pairs.set(`${from} ${to}`, { ...cell, from, to, time });
  }
  const others = filled.flatMap(({ from, to }) => (isKnown(from) === isKnown(to) ? [] : isKnown(from) ? [to] : [from]));
  return {
    pairs: [...pairs.values()].map(({ from, to, time }) => ({ from, to, time })),
    isOneWay: headings.some((heading) => /one[\s_-]?way/i.test(heading)),
    ignored: [...new Set(others)].filter((name) => name !== '' && !/^(total|sum|average|mean)$/i.test(name)),
  };
}

const isTime = (text: string): boolean => /^[-+]?[\d.,]*\d[\d.,\s'’]*(e[-+]?\d+)?\s*\p{L}{0,4}$/iu.test(text);

/** @param first the first row that has two zones and a time. */
function listLayout(rows: readonly Row[], first: number, isKnown: IsKnown): Layout {
  const sample = rows[first] as Row;
  const above = rows.slice(0, first).filter(({ cells }) => !cells.some(isTime) && !cells.some(isKnown));
  const header = above.findLast(({ cells }) => cells.filter((cell) => cell !== '').length >= 3)?.cells ?? [];
  const [left = 0, right = 0] = sample.cells.flatMap((cell, column) => (isKnown(cell) ? [column] : []));
  const isTarget = (column: number): boolean => /^(to|dst|dest\w*|target)(?![a-z])/i.test(header[column] ?? '');
  const [from, to] = isTarget(left) && !isTarget(right) ? [right, left] : [left, right];
  const body = rows.filter(({ cells }) => isKnown(cells[from] ?? '') || isKnown(cells[to] ?? ''));
  const numeric = [...new Set(body.flatMap(({ cells }) => cells.flatMap((cell, column) => (isTime(cell) ? [column] : []))))].filter(
    (column) => column !== from && column !== to,
  );
  const unnamed = numeric.find((column) => column > right && !header[column]);
  const named = [/avg|average|mean|median|p50/i, /rtt|round|latenc|ping|delay|one.?way|(?<![a-z])ms(?![a-z])/i]
    .map((pattern) => numeric.filter((column) => pattern.test(header[column] ?? '')))
    .find((columns) => columns.length > 0);
  const [column, ...rivals] = numeric.length > 1 && unnamed === undefined && named ? named : numeric;
  if (column === undefined || rivals.length > 0) {
    const titles = numeric.map((each) => header[each] || `column ${each + 1}`);
    throw new TableError(
      `there are times in ${listed(titles)}. Keep one column, or call it \`rtt\`, and quote numbers with a decimal comma`,
    );
  }
  return {
    cells: body.map(({ number, cells }) => ({ row: number, from: cells[from] ?? '', to: cells[to] ?? '', text: cells[column] ?? '' })),
    headings: [header[column] ?? '', ...above.filter(({ cells }) => cells !== header).map(({ cells }) => cells.join(' '))],
  };
}

/** Rows are senders, and columns are receivers. */
function matrixLayout(rows: readonly Row[], isKnown: IsKnown): Layout {
  const top = rows.findIndex(({ cells }) => cells.slice(1).some(isKnown) && !cells.some(isTime));
  const header = rows[top]?.cells ?? [];
  const body = top < 0 ? [] : rows.slice(top + 1).filter(({ cells }) => cells.join() !== header.join());
  const names = body.map(({ cells }) => cells.findIndex(isKnown)).find((column) => column >= 0) ?? 0;
  const cells = body.flatMap(({ number: row, cells: own }) => {
    if (own.slice(header.length).some((cell) => cell !== '') && isKnown(own[names] ?? '')) {
      failAtRow(row, 'has more cells than the row of names. Quote numbers with a decimal comma, and begin the names with an empty cell');
    }
    return header.flatMap((to, column) => (column > names ? [{ row, from: own[names] ?? '', to, text: own[column] ?? '' }] : []));
  });
  return { cells, headings: [header[names] ?? '', ...rows.slice(0, Math.max(0, top)).map((row) => row.cells.join(' '))] };
}

const nanoseconds = { ns: 1, us: 1e3, ms: 1e6, s: 1e9 } as const;

export function unitOf(word: string): number | undefined {
  const [, prefix] = /^(n|nano|[u\u00b5\u03bc]|micro|m|milli|)(?:s|secs?|seconds?)$/.exec(word.toLowerCase()) ?? [];
  if (prefix === undefined) return undefined;
  return prefix === '' ? nanoseconds.s : prefix[0] === 'n' ? nanoseconds.ns : /^(m|milli)$/.test(prefix) ? nanoseconds.ms : nanoseconds.us;
}

/** "us" and "s" only count in brackets or as a suffix, so that "Latency from the US" has no unit. */
function unitIn(heading: string): number | undefined {
  const [, marked] = /(?:[([_/]\s?|\bin )(us|s)(?![\p{L}\d_-])/u.exec(heading) ?? [];
  const words = heading.match(/\p{L}+/gu)?.filter((word) => !/^u?s$/i.test(word)) ?? [];
  return [marked ?? '', ...words].map(unitOf).find((unit) => unit !== undefined);
}

/** A number such as 1,234, in which the mark may also separate thousands. */
const ambiguous = /^\+?[1-9]\d{0,2}[.,]\d{3}$/;
const digitsOf = (text: string): string => withoutGaps(text.replace(/\s*\p{L}+$/u, ''));

/** The decimal marks that the other numbers show, or else the usual one for the delimiter. Small units have none, since 1,234 µs is common. */
function decimalMarks(cells: readonly Cell[], delimiter: string, unit: number): ReadonlySet<string> {
  const shown = cells
    .map(({ text }) => digitsOf(text))
    .flatMap((digits) => (ambiguous.test(digits) ? [] : (/^\d*([.,])\d+$/.exec(digits)?.[1] ?? [])));
  return new Set(shown.length > 0 || unit < nanoseconds.ms ? shown : [delimiter === ';' ? ',' : '.']);
}

function timeOf(cell: Cell, marks: ReadonlySet<string>, defaultUnit: number): number {
  const { text } = cell;
  const suffix = /\p{L}+$/u.exec(text)?.[0];
  const unit = suffix === undefined ? defaultUnit : unitOf(suffix);
  const digits = digitsOf(text);
  if (ambiguous.test(digits) && (marks.size !== 1 || !marks.has(digits.at(-4) ?? ''))) {
    const [whole, part] = digits.split(/[.,]/);
    failAtRow(
      cell.row,
      `has \`${text}\`, which can mean ${whole}${part} or about ${whole}. Write it without a separator, or with another number of decimals`,
    );
  }
  const number = numberWith(digits.lastIndexOf(',') > digits.lastIndexOf('.') ? ',' : '.', digits);
  const time = (number ?? Number.NaN) * (unit ?? Number.NaN);
  if (!(time <= maxTime))
    failAtRow(cell.row, `has \`${text.slice(0, 40)}\` between \`${cell.from}\` and \`${cell.to}\`, which isn't a time from 0 to 1 hour`);
  return Math.round(time);
}

const maxTime = 3600e9;
