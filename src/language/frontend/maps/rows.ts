import { cleaned, delimiterOf, type Row } from '../../../base/csv.ts';
import type { RowSource } from '../../../base/table.ts';
import { failAtLine } from './map-error.ts';

/*
 * Splits edge lists and CSV into rows, which are numbered by their lines. Unlike `readCsv`, it yields one row at a time, so that a map
 * with too many nodes is refused early.
 */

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
  return { rows: () => csvRows(text, delimiter, start), delimiter };
}

function* csvRows(text: string, delimiter: string, start: number): Iterable<Row> {
  const mark = `\\u${delimiter.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const pattern = new RegExp(`(?: *"([^"]*(?:""[^"]*){0,9999})"[ \\r]*?|(?! *")([^${mark}\\n]*))(${mark}|\\n|$)`, 'y');
  pattern.lastIndex = start;
  for (let line = start > 0 ? 2 : 1; pattern.lastIndex < text.length; line++) {
    const number = line;
    const cells: string[] = [];
    for (let end: string | undefined = delimiter; end === delimiter; ) {
      const found = pattern.exec(text) ?? failAtLine(line, "has a quote that isn't closed at the end of its cell");
      cells.push(cleaned(found[1]?.replaceAll('""', '"') ?? (found[2] as string)));
      if (found[1]?.includes('\n')) line += found[1].split('\n').length - 1;
      end = found[3];
    }
    const isComment = cells[0]?.startsWith(cells.length === 1 ? '#' : '# ');
    if (!isComment && cells.some((cell) => cell !== '')) yield { number, cells };
  }
}
