import { type DecimalMark, isBlank, numberWith, type Row } from '../base/csv.ts';
import { getOrInsert } from '../base/get-or-insert.ts';
import type { Unread } from '../findings/unread.ts';
import { isTotal } from '../language/model/totals.ts';
import { isHarmless } from './headings.ts';

/*
 * Finds the data in a table that people wrote: below its titles and headings, without totals, and with either decimal mark. The readers
 * of links, traffic and validators only say which headings they know.
 */

export interface RowSource {
  readonly rows: () => Iterable<Row>;
  readonly delimiter: string;
}

export interface Layout {
  /** Absent if the table has none. */
  readonly heading?: Row;
  /** Without headings, the number of the first row that is no title. */
  readonly start?: number;
  /** The columns that say what a row is about, from 0. A total has its label there, or leaves one empty. */
  readonly names: readonly number[];
  /** The columns by which headings are recognized if they come again. Without it, all. */
  readonly keys?: readonly number[];
}

/** How many titles and notes may come before the headings. */
export const maxRowsAbove = 20;

export interface LayoutRules<Own extends Layout> {
  /** The layout, if this row has the headings. `top` has all rows that may. */
  readonly recognize: (row: Row, top: readonly Row[]) => Own | undefined;
  /** The layout of a table without known headings. It may throw. */
  readonly guess: (top: readonly Row[]) => Own;
  readonly maxTitles?: number;
}

export class Table<Own extends Layout = Layout> {
  readonly layout: Own;
  readonly titles: readonly Row[];
  private readonly start: number;
  private readonly marks = new Map<number | undefined, readonly DecimalMark[]>();

  constructor(
    private readonly source: RowSource,
    { recognize, guess, maxTitles = maxRowsAbove }: LayoutRules<Own>,
  ) {
    const top: Row[] = [];
    for (const row of source.rows()) if (top.push(row) > maxTitles) break;
    this.layout = top.reduce<Own | undefined>((found, row) => found ?? recognize(row, top), undefined) ?? guess(top);
    this.start = this.layout.heading?.number ?? this.layout.start ?? 0;
    this.titles = top.filter(({ number }) => number < this.start);
  }

  /** The rows with data. */
  *rows(): Iterable<Row> {
    for (const row of this.rowsWithTotals()) if (!this.isTotal(row)) yield row;
  }

  *rowsWithTotals(): Iterable<Row> {
    const { heading, keys = [...(heading?.cells.keys() ?? [])] } = this.layout;
    for (const row of this.source.rows()) {
      const isHeading = heading && keys.every((column) => (row.cells[column] ?? '') === heading.cells[column]);
      if (row.number >= this.start && !isHeading) yield row;
    }
  }

  isTotal({ cells }: Row): boolean {
    const { names } = this.layout;
    if (names.every((column) => cells[column])) return names.length === 1 && isTotal(cells[names[0] as number] as string);
    return [...names.map((column) => cells[column] ?? ''), cells.find((cell) => /\p{L}/u.test(cell)) ?? ''].some(isTotal);
  }

  /** The marks that numbers such as `2.5` show to be decimal, in one column or else in all that have no names. */
  listMarks(column?: number): readonly DecimalMark[] {
    return getOrInsert(this.marks, column, () => {
      const { names } = this.layout;
      const marks = new Set<DecimalMark | undefined>();
      for (const { cells } of this.rowsWithTotals()) {
        const figures = column === undefined ? cells.filter((_, at) => !names.includes(at)) : [cells[column] ?? ''];
        for (const cell of figures) if (/[.,]/.test(cell) && !isAmbiguous(cell)) marks.add(findMark(splitUnit(cell)[0]));
      }
      return [...marks].filter((mark) => mark !== undefined);
    });
  }

  /**
   * Rewrites a number such as `1,234` for `readNumber`. The usual mark for the delimiter is decimal, unless other numbers of the column
   * contradict that. The other mark means what they show. Null if that leaves it open.
   */
  settleMark(cell: string, column?: number): string | null {
    if (!/[.,]\d{3}(?!\d)/.test(cell)) return cell;
    const [digits, unit] = splitUnit(cell);
    if (!isAmbiguous(digits)) return cell;
    const [shown, rival] = this.listMarks(column);
    const usual = this.source.delimiter === ';' ? ',' : '.';
    const isOpen = digits.includes(usual) ? shown !== undefined && shown !== usual : shown === undefined;
    if (rival || isOpen) return null;
    return digits.replace(/[.,]/, (mark) => (mark === (shown ?? usual) ? '.' : '')) + unit;
  }

  /** The columns besides these that have a value, except for names, comments and coordinates. */
  listOtherColumns(read: readonly number[]): number[] {
    const headings = this.layout.heading?.cells ?? [];
    // Pandas writes its index without a heading.
    const mayMatter = (heading: string, column: number): boolean => (heading === '' ? column > 0 : !isHarmless(heading));
    const others = [...headings.keys()].filter((column) => !read.includes(column) && mayMatter(headings[column] as string, column));
    const empty = new Set(others);
    for (const { cells } of others.length > 0 ? this.rows() : []) {
      for (const column of empty) if (!isBlank(cells[column] ?? '')) empty.delete(column);
      if (empty.size === 0) break;
    }
    return others.filter((column) => !empty.has(column));
  }

  /** Its heading, or else its number from 1. */
  nameColumn(column: number): string {
    return this.layout.heading?.cells[column] || `${column + 1}`;
  }

  /** Sorting a sheet moves data above its headings. A title doesn't fill every column. */
  listRowsAbove(): Unread[] {
    const columns = this.layout.heading?.cells.flatMap((cell, column) => (cell === '' || isHarmless(cell) ? [] : column)) ?? [];
    const needed = new Set([...columns, ...this.layout.names.filter((column) => column >= 0)]);
    const row = needed.size > 1 && this.titles.find(({ cells }) => [...needed].every((column) => cells[column]));
    return row ? [{ kind: 'above-headings', line: row.number, isData: this.sharesName(row) }] : [];
  }

  private sharesName(row: Row): boolean {
    const { names } = this.layout;
    const own = new Set(names.map((column) => row.cells[column]));
    for (const { cells } of this.rows()) if (names.some((column) => own.has(cells[column]))) return true;
    return false;
  }
}

/** `10 Gbps` is `10` and `Gbps`. */
export function splitUnit(text: string): [digits: string, unit: string] {
  if (/^[\d.]*$/.test(text)) return [text, ''];
  const at = text.search(/(?!e[-+\d])\p{L}|%/iu);
  return at < 0 ? [text, ''] : [text.slice(0, at).trimEnd(), text.slice(at)];
}

/** The mark in `1,234` may also separate thousands. */
const isAmbiguous = (digits: string): boolean => /^\+?[1-9]\d{0,2}[.,]\d{3}$/.test(digits);

function findMark(digits: string): DecimalMark | undefined {
  if (digits.length > 100) return undefined;
  if (/^\d+\.\d+$/.test(digits) && !isAmbiguous(digits)) return '.';
  const [mark, rival] = (['.', ','] as const).filter((each) => numberWith(each, digits) !== undefined);
  return rival ? undefined : mark;
}

/** A number without a minus sign, with either decimal mark. `1.234` is a fraction, and `1,234` is NaN like any other text. */
export function readNumber(digits: string): number {
  if (/^\d{1,100}(\.\d+)?$/.test(digits)) return Number(digits);
  if (digits.length > 100 || (isAmbiguous(digits) && digits.includes(','))) return Number.NaN;
  return numberWith('.', digits) ?? numberWith(',', digits) ?? Number.NaN;
}
