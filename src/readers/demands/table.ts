import type { Row } from '../../base/csv.ts';
import type { Unread } from '../../findings/unread.ts';
import { isHarmless, splitHeading } from '../headings.ts';
import { fieldKey, fieldNames } from '../maps/fields.ts';
import { readRateUnit, refuseMark } from '../maps/figures.ts';
import { failAtLine } from '../maps/map-error.ts';
import { csvTable, wordTable } from '../maps/rows.ts';
import { type Layout, maxRowsAbove, Table } from '../table.ts';
import { DemandBuilder, type DemandReading, isNothing, limitDemands } from './builder.ts';
import { Series } from './series.ts';

/* Traffic as one pair on each row, or as a matrix. A misjudged layout can't pass unnoticed, since it yields names that are no nodes. */

interface DemandLayout extends Layout {
  /** The headings, or else the first pair. */
  readonly first: Row;
  /** Columns, from 0. A matrix has no `pair`. */
  readonly from: number;
  readonly pair?: PairColumns;
}

interface PairColumns {
  readonly to: number;
  readonly rate: number;
  readonly unit?: number;
  /** They say for which hour or other period a row is. */
  readonly times: readonly number[];
}

export function readDemandTable(text: string): DemandReading {
  limitEarly(text, /^[^#\r\n]/gm, maxRowsAbove);
  const uncommented = text.replace(/^#[ #].*/gm, '');
  const source = /[,;|\t]/.test(uncommented) ? csvTable(uncommented) : wordTable(uncommented);
  const builder = new DemandBuilder();
  const [any] = source.rows();
  if (!any) return builder.finish();
  const table = new Table(source, { recognize: recognizeHeadings, guess: guessLayout });
  const { pair, first } = table.layout;
  if (pair) return builder.finish([...readPairs(table, pair, builder), ...table.listRowsAbove()]);
  limitEarly(uncommented, source.delimiter === ',' ? /,(?!\d*")[" 0.]{0,9}[1-9]/g : /[;|\t][" 0.,]{0,9}[1-9]/g, 3 * first.cells.length);
  readMatrix(table, builder);
  return builder.finish();
}

/** Refuses a large file before the time is spent to read it. `spare` matches may be titles, names or the diagonal. */
function limitEarly(text: string, pattern: RegExp, spare: number): void {
  for (let count = 1; pattern.test(text); count++) limitDemands(count - spare);
}

function readPairs(table: Table<DemandLayout>, { to, rate, unit, times }: PairColumns, builder: DemandBuilder): Unread[] {
  const { heading, first, from } = table.layout;
  const [ofHeading, ofTitle] = [readUnitIn(heading?.cells[rate] ?? ''), findTitleUnit(table)];
  const series = new Series(table, times, [from, to, rate, unit ?? -1]);
  let isUnitRead = true;
  for (const row of table.rows()) {
    const { number, cells } = row;
    checkWidth(row, first, rate + 1);
    const unitCell = cells[unit ?? -1] ?? '';
    const beside = unitCell === '' ? undefined : readRateUnit(unitCell);
    const usual = ofHeading ?? (beside || ofTitle);
    isUnitRead &&= beside === undefined || beside === usual;
    const time = series.timeOf(cells);
    const [sender, receiver, cell] = [builder.mention(cells[from], number), builder.mention(cells[to], number), cells[rate] as string];
    if (sender === receiver) continue;
    const flow = series.flowOf(cells);
    builder.add(sender, receiver, table.settleMark(cell, rate) ?? refuseMark(number, cell), number, usual, time, flow);
  }
  const others = table.listOtherColumns([from, to, rate, ...times, ...series.labels, ...(isUnitRead ? [unit ?? -1] : [])]);
  const names = others.map((column) => table.nameColumn(column));
  return [...(names.length > 0 ? [{ kind: 'fields', of: 'traffic', noun: 'column', names } as const] : []), ...series.describe()];
}

function readMatrix(table: Table<DemandLayout>, builder: DemandBuilder): void {
  const { first, from } = table.layout;
  const width = widthOf(first);
  const unit = readUnitIn(first.cells[from] ?? '') ?? findTitleUnit(table);
  const receivers = first.cells.slice(from + 1, width).map((name) => builder.mention(name, first.number));
  for (const row of table.rowsWithTotals()) {
    const { number, cells } = row;
    checkWidth(row, first, width);
    const sender = builder.mention(cells[from], number);
    for (const [at, to] of receivers.entries()) {
      const cell = cells[from + 1 + at] as string;
      if (sender !== to) builder.add(sender, to, table.settleMark(cell) ?? refuseMark(number, cell), number, unit);
    }
  }
}

function checkWidth(row: Row, first: Row, least: number): void {
  if (widthOf(row) > widthOf(first))
    failAtLine(
      row.number,
      `has more cells than line ${first.number}`,
      'Quote numbers with a comma, and begin a matrix with an empty cell.',
    );
  if (row.cells.length < least) failAtLine(row.number, `has fewer cells than line ${first.number}`, 'If it is a note, put `# ` before it.');
}

const widthOf = ({ cells }: Row): number => cells.findLastIndex((cell) => cell !== '') + 1;
const isFigure = (cell: string = ''): boolean => /^[-+.,]?\d/.test(cell) || isNothing(cell);
const hasWord = (heading: string, words: readonly string[]): boolean => splitHeading(heading).some((word) => words.includes(word));

function recognizeHeadings(heading: Row, top: readonly Row[]): DemandLayout | undefined {
  const { cells } = heading;
  const [from = -1, to = -1] = [fieldNames.sender, fieldNames.receiver].map((words) => findColumn(cells, words));
  // Nodes may be called `src` and `dst` too.
  const isOfNodes =
    cells.some((cell) => /^[-+.]?\d[\d.,\s']*\S{0,9}$/.test(cell)) || (from > 0 && top.some((row) => row.cells[0] === cells[from]));
  if (from < 0 || to < 0 || from === to || isOfNodes) return undefined;
  const next = top.find(({ number }) => number > heading.number);
  const others = [...cells.keys()].filter((column) => column !== from && column !== to);
  const unit = others.find((column) => fieldNames.unit.includes(fieldKey(cells[column] as string)));
  const times = others.filter((column) => holdsTimes(cells[column] as string, next?.cells[column] ?? ''));
  const rate = findRateColumn(heading, [from, to, unit ?? -1, ...times]);
  return { heading, first: heading, names: [from, to], from, pair: { to, rate, times, ...(unit !== undefined && { unit }) } };
}

const timeWords: readonly string[] = [...fieldNames.time, ...fieldNames.timeQualifiers];

/** A clock time or a date counts under any heading, unless it only dates an event, as `updated` does. */
function holdsTimes(heading: string, sample: string): boolean {
  if (hasWord(heading, fieldNames.time) && splitHeading(heading).every((word) => timeWords.includes(word))) return true;
  const isTime = /^(\d\d?:\d\d|\d{4}-\d\d-\d\d|\d\d?[./]\d\d?[./]\d{4}\b)/.test(sample);
  return isTime && !hasWord(heading, fieldNames.event) && (heading === '' || !isHarmless(heading));
}

/** `Source` comes before `Source port`. */
function findColumn(cells: readonly string[], words: readonly string[]): number {
  const exact = cells.findIndex((cell) => words.includes(fieldKey(cell)));
  return exact >= 0 ? exact : cells.findIndex((cell) => hasWord(cell, words));
}

function findRateColumn({ number, cells }: Row, taken: readonly number[]): number {
  const others = [...cells.entries()].filter(([column, cell]) => cell !== '' && !taken.includes(column));
  const named = others.filter(([, cell]) => hasWord(cell, ['traffic']));
  const likely = others.filter(([, cell]) => hasWord(cell, fieldNames.rate) || readUnitIn(cell) !== undefined);
  const [only] = [others, likely, named].find(({ length }) => length === 1) ?? [];
  return (
    only?.[0] ?? failAtLine(number, "doesn't say which column has the traffic", 'Call only that one `traffic`, as in `traffic (Mbps)`.')
  );
}

/** Titles are narrower than the table below them. */
function guessLayout(top: readonly Row[]): DemandLayout {
  const from = Math.min(
    ...top.filter(({ cells }) => cells.filter(Boolean).length > 1).map(({ cells }) => cells.findIndex((cell) => cell !== '')),
  );
  const start = top.findIndex((row) => widthOf(row) > from + 2 || (widthOf(row) === from + 2 && isCorner(row.cells[from])));
  const [first, next] = top.slice(Math.max(0, start)) as [Row, ...Row[]];
  const skipped = top
    .slice(0, Math.max(0, start))
    .find(({ cells }) => cells[from + 1] && top.slice(start).some((row) => row.cells.includes(cells[from] as string)));
  if (skipped) failAtLine(skipped.number, `has fewer cells than line ${first.number}`);
  const isTriple = widthOf(first) === from + 3 && !isCorner(first.cells[from]);
  const hasHeadings = !isFigure(first.cells[from + 2]);
  const mayBeMatrix = next !== undefined && (isFigure(next.cells[from + 1]) || (next.cells[from] === first.cells[from + 1] && !isTriple));
  if (mayBeMatrix && (hasHeadings || !isTriple)) return { heading: first, first, names: [from], from };
  if (isTriple && !hasHeadings)
    return { start: first.number, first, names: [from, from + 1], from, pair: { to: from + 1, rate: from + 2, times: [] } };
  return failAtLine(
    first.number,
    'is neither a pair with its rate, nor the top of a matrix',
    'For pairs, use the headings `from`, `to` and `traffic (Mbps)`.',
  );
}

const isCorner = (cell: string = ''): boolean => cell === '' || (readRateUnit(cell) > 0 && cell.length > 2);

function findTitleUnit({ titles }: Table): number | undefined {
  return titles.map(({ cells }) => readUnitIn(cells.join(' '))).find((unit) => unit !== undefined);
}

/** `100 Gbps backbone` names no unit. */
function readUnitIn(heading: string): number | undefined {
  const [unit] =
    /(?<![a-z]|\d ?)[kmgt]?(bps|(b|bits?|bytes?)[/_]s(ec)?)(?![a-z])/i.exec(heading.replace(/(?<=[a-z]{2})(?=[A-Z])/g, ' ')) ?? [];
  return unit === undefined ? undefined : readRateUnit(unit.replace('_', '/'));
}
