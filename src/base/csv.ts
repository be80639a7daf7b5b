import { dsvFormat } from 'd3-dsv';

/* Reads CSV as spreadsheets and people save it, with any separator and either decimal mark. */

/** The message continues a sentence that begins with the file's name. */
export class TableError extends Error {}

export interface Row {
  /** From 1, as a spreadsheet numbers it. */
  readonly number: number;
  readonly cells: readonly string[];
}

export function failAtRow(row: number, problem: string): never {
  throw new TableError(`row ${row} ${problem}`);
}

/**
 * The delimiter of a `sep=` line, or else the one that splits the most rows, and the offset of the first row. A comma comes last, since
 * it may be a decimal mark.
 */
export function delimiterOf(text: string): { readonly delimiter: string; readonly start: number } {
  const [line = '', declared] = /^"?sep=(.)"?[,;\t]*\r?\n/i.exec(text) ?? [];
  const lines = text.replace(/"[^"\n]*"/g, '').split(/[\r\n]/);
  const score = (mark: string): number => lines.filter((each) => each.includes(mark)).length;
  const delimiter = declared ?? ['\t', ';', '|', ','].reduce((best, mark) => (score(mark) > score(best) ? mark : best));
  return { delimiter, start: line.length };
}

export interface SplitCsv {
  readonly records: readonly (readonly string[])[];
  /** Whether the last record ends at a quote that isn't closed at the end of its cell. */
  readonly hasOpenQuote: boolean;
}

/** d3-dsv takes any character after a closing quote for a delimiter, so quoted cells are checked and freed of their padding first. */
export function splitCsv(text: string, delimiter: string): SplitCsv {
  if (!text.includes('"')) return { records: dsvFormat(delimiter).parseRows(text), hasOpenQuote: false };
  const mark = `\\u${delimiter.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const quotedCell = new RegExp(`(?<=^|[${mark}\\r\\n]) *("[^"]*(?:""[^"]*){0,9999})(" *(?=[${mark}\\r\\n]|$))?`, 'g');
  let end = text.length;
  for (const { 2: closing, index } of text.matchAll(quotedCell)) {
    if (closing !== undefined) continue;
    end = index;
    break;
  }
  const hasOpenQuote = end < text.length;
  const sound = text.slice(0, end).replace(quotedCell, '$1"');
  return { records: dsvFormat(delimiter).parseRows(hasOpenQuote ? `${sound}""` : sound), hasOpenQuote };
}

/** The rows that aren't empty. Throws TableError. */
export function readCsv(written: string): { readonly rows: readonly Row[]; readonly delimiter: string } {
  const whole = written.replace(/^\uFEFF+/, '');
  const { delimiter, start } = delimiterOf(whole);
  const { records, hasOpenQuote } = splitCsv(whole.slice(start), delimiter);
  const all = records.map((cells, at): Row => ({ number: at + 1, cells: cells.map(cleaned) }));
  const rows = all.filter(({ cells }) => cells.some((cell) => cell !== ''));
  const swallows = ({ cells }: Row): boolean => cells.some((cell) => cell.includes(delimiter) && /\d\r?\n/.test(cell));
  const unclosed = rows.find(swallows) ?? (hasOpenQuote ? all.at(-1) : undefined);
  if (unclosed) failAtRow(unclosed.number, "has a quote that isn't closed");
  return { rows, delimiter };
}

/** Removes padding, and the quotes that force a spreadsheet to keep text. */
export function cleaned(cell: string): string {
  if (/^[\w.-]*$/.test(cell)) return cell;
  return cell
    .normalize('NFKC')
    .replace(/[\u200b\ufeff]/g, '')
    .trim()
    .replace(/^=?"(.*)"$|^'(.*?)'?$/s, '$1$2')
    .trim();
}

export const isBlank = (text: string): boolean => /^([-\u2013\u2014?]*|#?n\/?a|nan|null|none)$/i.test(text);

export type DecimalMark = '.' | ',';

/** Removes the spaces and apostrophes that separate thousands. */
export const withoutGaps = (text: string): string => text.replace(/(?<=\d)[\s'\u2019](?=\d{3})/g, '');

/** A number without a minus sign, in which the other mark may separate thousands. Undefined if the text isn't one. */
export function numberWith(mark: DecimalMark, text: string): number | undefined {
  const swapped = mark === '.' ? text : text.replace(/[.,]/g, (each) => (each === '.' ? ',' : '.'));
  const plain = withoutGaps(swapped).replace(/^\+?[1-9]\d{0,2}(,\d{2,3})*,\d{3}(?=\.|$)/, (grouped) => grouped.replaceAll(',', ''));
  return /^\+?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i.test(plain) ? Number(plain) : undefined;
}
