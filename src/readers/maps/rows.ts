import { cleaned, delimiterOf, type Row, type SplitCsv, splitCsv } from '../../base/csv.ts';
import { once } from '../../base/once.ts';
import type { RowSource } from '../table.ts';
import { failAtLine } from './map-error.ts';

/* Splits edge lists and CSV into rows, which are numbered by their lines. */

export const wordTable = (text: string): RowSource => ({ rows: () => wordRows(text), delimiter: ' ' });

function* wordRows(text: string): Iterable<Row> {
  for (let start = 0, number = 1; start < text.length; number++) {
    const next = text.indexOf('\n', start) + 1 || text.length;
    const line = text.slice(start, next).trim();
    start = next;
    if (line !== '' && !/^([#%]|\/\/)/.test(line)) yield { number, cells: wordsOf(line) };
  }
}

/** Names may contain spaces if they are quoted, or if tabs separate them. */
function wordsOf(whole: string): string[] {
  if (/^[\d\s]*$/.test(whole)) return whole.split(/\s+/);
  const line = whole.replace(/\s([#%]|\/\/)(\s.*)?$/, '').trimEnd();
  if (line.includes('\t')) return line.split('\t').map((cell) => cell.trim());
  return line.includes('"') ? [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word) : line.split(/\s+/);
}

export function csvTable(text: string): RowSource {
  const { delimiter, start } = delimiterOf(text.slice(0, 100_000));
  const split = once(() => splitCsv(text.slice(start), delimiter));
  return { rows: () => csvRows(split(), start > 0 ? 2 : 1), delimiter };
}

function* csvRows({ records, hasOpenQuote }: SplitCsv, firstLine: number): Iterable<Row> {
  let line = firstLine;
  for (const record of records) {
    const number = line;
    for (const cell of record) if (cell.includes('\n')) line += cell.split('\n').length - 1;
    if (hasOpenQuote && record === records.at(-1)) failAtLine(line, "has a quote that isn't closed at the end of its cell");
    line++;
    const cells = record.map(cleaned);
    const isComment = cells[0]?.startsWith(cells.length === 1 ? '#' : '# ');
    if (!isComment && cells.some((cell) => cell !== '')) yield { number, cells };
  }
}
