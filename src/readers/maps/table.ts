import type { Row } from '../../base/csv.ts';
import { listed } from '../../base/units.ts';
import type { Unread } from '../../findings/unread.ts';
import type { NetworkMap } from '../../language/model/network/map.ts';
import { type Layout, maxRowsAbove, type RowSource, Table } from '../table.ts';
import { MapBuilder, type MapOptions } from './builder.ts';
import { fieldKey, fieldNames } from './fields.ts';
import { findBandwidthUnit, refuseMark } from './figures.ts';
import { checkEnds, checkFirstRow, type Survey } from './link-rows.ts';
import { failAtLine, limitMatches, MapError } from './map-error.ts';
import { csvTable, wordTable } from './rows.ts';

/* Edge lists and CSV, which have one link on each row. */

interface LinkLayout extends Layout {
  /** Whether the headings say which columns are the ends. */
  readonly isNamed?: true;
  /** From 0: the two ends, and maybe the latency. */
  readonly columns: readonly number[];
}

interface LinkRow extends Row {
  readonly attributes?: string;
}

const figureKeys: readonly string[] = [
  ...fieldNames.milliseconds,
  ...fieldNames.microseconds,
  ...fieldNames.seconds,
  ...fieldNames.kilometers,
];

interface Reading {
  readonly map: NetworkMap;
  readonly hasChains: Survey['hasChains'];
}

export function readLinkTable(text: string, options: MapOptions): NetworkMap {
  limitMatches('link', text, /^./gm, maxRowsAbove);
  return readLinks(csvTable(text), options, false).map;
}

export function readEdgeList(text: string, options: MapOptions): NetworkMap {
  limitMatches('link', text, /^[^#%\r\n]/gm, maxRowsAbove);
  const words = wordTable(text);
  const [first = ''] = /^[ \t]*(?!\/\/)[^\s#%].*/m.exec(text) ?? [];
  // NetworkX writes the attributes of a link in braces.
  const mayBeCsv = /^sep=|^[^{#%]*[,;|]/i.test(first.replace(/"[^"]*"/g, '')) || (text.includes('"') && first.includes('\t'));
  if (!mayBeCsv) return readLinks(words, options, true).map;
  const csv = csvTable(text.replace(/^([#%]|\/\/).*/gm, ''));
  const [row] = words.rows();
  const [from = '', to] = row?.cells ?? [];
  const mayBeWords = row && to !== undefined && csv.delimiter !== '\t' && !from.endsWith(csv.delimiter) && !to.startsWith(csv.delimiter);
  return mayBeWords ? chooseReading(words, csv, row, options) : readLinks(csv, options, true).map;
}

/** `Paris,FR Lyon,FR` has commas in its names, and `New York,Boston` has spaces. */
function chooseReading(words: RowSource, csv: RowSource, first: Row, options: MapOptions): NetworkMap {
  const [byWords, byCsv] = [tryReading(words, options), tryReading(csv, options)];
  if (byCsv instanceof MapError) {
    const areAlike = first.cells.slice(0, 2).every((end) => end.includes(csv.delimiter));
    if (byWords instanceof MapError) throw areAlike ? byWords : byCsv;
    if (areAlike || byWords.hasChains) return byWords.map;
    throw byCsv;
  }
  if (byWords instanceof MapError) return byCsv.map;
  if (byWords.hasChains !== byCsv.hasChains) return (byWords.hasChains ? byWords : byCsv).map;
  return failAtLine(
    first.number,
    `can be split at its spaces or at \`${csv.delimiter}\``,
    `Separate the ends with tabs, or add the first line \`sep=${csv.delimiter}\`.`,
  );
}

function tryReading(table: RowSource, options: MapOptions): Reading | MapError {
  try {
    return readLinks(table, options, true);
  } catch (error) {
    if (error instanceof MapError) return error;
    throw error;
  }
}

function readLinks(source: RowSource, options: MapOptions, isEdgeList: boolean): Reading {
  const table = findTable(source, options.columns, isEdgeList);
  const { heading, columns, isNamed } = table.layout;
  const builder = new MapBuilder(options, (line) => line, heading ? 'column' : 'attribute');
  const [from = 0, to = 1] = columns;
  const width = heading?.cells.length ?? Infinity;
  const keys = listKeys(table, builder);
  const rows = (): Iterable<LinkRow> => listLinkRows(table, isEdgeList);
  const [sources, targets] = [new Set<string>(), new Set<string>()];
  const fields = new Map<string, string>();
  let links = 0;
  let wide: Row | undefined;
  for (const { number, cells, attributes } of rows()) {
    if (cells.length > width)
      builder.fail(number, 'has more cells than there are headings', 'Quote names and numbers that contain the separator.');
    for (const { key, column, read } of keys) fields.set(key, read(cells[column] ?? '', number));
    builder.link(cells[from], cells[to], attributes ? new Map([...readAttributes(attributes, builder), ...fields]) : fields, number);
    // Only the ends of an edge list are guessed.
    if (isEdgeList) {
      sources.add(cells[from] ?? '');
      targets.add(cells[to] ?? '');
    }
    links++;
    if (cells.length > 2) wide ??= { number, cells };
  }
  const hasChains = [...sources].some((name) => targets.has(name));
  const isGuessed = isEdgeList && !isNamed && !options.columns;
  const survey: Survey = { links, sources, targets, hasChains, wide };
  if (isGuessed) checkEnds(rows, survey);
  if (isEdgeList && !heading) checkFirstRow(rows, columns, survey);
  return { map: builder.finish([...table.listRowsAbove(), ...(heading || !wide ? [] : findFurtherWords(rows(), columns))]), hasChains };
}

/** Without headings, nothing says what the other columns mean. */
function findFurtherWords(rows: Iterable<LinkRow>, columns: readonly number[]): Unread[] {
  for (const { number, cells } of rows) {
    const column = cells.findIndex((cell, at) => /[\p{L}\p{N}]/u.test(cell) && !columns.includes(at));
    if (column >= 0) return [{ kind: 'further-words', column: column + 1, line: number }];
  }
  return [];
}

interface FieldColumn {
  readonly key: string;
  readonly column: number;
  readonly read: (cell: string, line: number) => string;
}

/** The columns besides the ends. One that loses to another of its meaning gets a key that no code asks for. */
function listKeys(table: Table<LinkLayout>, { linkLog, links }: MapBuilder): FieldColumn[] {
  const { heading, columns } = table.layout;
  const [, , latency] = columns;
  const keys = new Map<string, number>(latency === undefined ? [] : [[figureKeys[0] as string, latency]]);
  for (const column of heading?.cells.keys() ?? []) {
    // Pandas writes its index without a heading.
    if (columns.includes(column) || (column === 0 && heading?.cells[0] === '')) continue;
    const name = table.nameColumn(column);
    const isTaken = keys.has(fieldKey(name)) || heading?.cells[column] === '';
    keys.set(isTaken ? linkLog.keyOf(`${heading?.cells[column] || 'unnamed'} (column ${column + 1})`) : linkLog.keyOf(name), column);
  }
  return Array.from(keys, ([key, column]): FieldColumn => {
    const isRouting = key !== links.ductKey && (fieldNames.metric.includes(key) || findBandwidthUnit(key) !== undefined);
    // With a comma, the number is reported as ambiguous.
    if (isRouting) return { key, column, read: (cell) => table.settleMark(cell, column) ?? cell.replace('.', ',') };
    if (!figureKeys.includes(key)) return { key, column, read: (cell) => cell };
    // No link takes `1,234 ms`, unless that is a fraction.
    return { key, column, read: (cell, line) => table.settleMark(cell, column) ?? (cell.endsWith('ms') ? cell : refuseMark(line, cell)) };
  });
}

function* listLinkRows(table: Table, isEdgeList: boolean): Iterable<LinkRow> {
  for (const row of table.rows()) {
    const { number, cells } = row;
    const brace = isEdgeList ? cells.findIndex((cell, at) => at > 1 && /^\{(\}|.*:|['"])/.test(cell)) : -1;
    const end = brace >= 0 ? brace : cells.findLastIndex((cell) => cell !== '') + 1;
    yield end === cells.length ? row : { number, cells: cells.slice(0, end), attributes: cells.slice(end).join(', ') };
  }
}

/** The fields in `{'latency_ms': 40}`. NumPy's numbers look like `np.float64(40.0)`, and `'1 Gbps'` was two cells. */
function readAttributes(attributes: string, { linkLog, links }: MapBuilder): [string, string][] {
  const joined = attributes.replace(/(?<=\d), (?=[\p{L}/]{1,8}['"](?!:))/gu, '');
  const found = joined.matchAll(/\b(\w{1,20})['"]:[, ]{0,4}(?=(\[[^\]]{0,999}|'[^']{0,999})?)(?:np\.\w{1,10}\(|['"])?([^,'")}]*)/g);
  return Array.from(found, ([, name = '', whole, value = '']): [string, string] => {
    const key = linkLog.keyOf(name);
    return [key, key === links.ductKey && whole ? whole.replace(/(?<![,'"]), /g, ' ').replace(/['"[]/g, '') : value];
  });
}

function findTable(source: RowSource, given: MapOptions['columns'], isEdgeList: boolean): Table<LinkLayout> {
  const isNumbered = given?.every((column) => typeof column === 'number');
  const toLayout = (columns: readonly number[]): LinkLayout => ({ columns, names: columns.slice(0, 2), keys: columns.slice(0, 2) });
  function recognize(heading: Row): LinkLayout | undefined {
    if (isNumbered) return undefined;
    const keys = heading.cells.map(fieldKey);
    const columns = (given ? [given] : fieldNames.ends)
      .map((wanted) => wanted.map((column) => (typeof column === 'number' ? column - 1 : keys.indexOf(fieldKey(column)))))
      .find((found) => !found.includes(-1));
    return columns && (given || !isEdgeList || isHeading(heading, columns, source))
      ? { ...toLayout(columns), heading, isNamed: true }
      : undefined;
  }
  function guess(top: readonly Row[]): LinkLayout {
    const first = top.find(({ cells }) => cells.filter((cell) => cell !== '').length > 1) ?? top[0];
    const columns = given?.map((column) => Number(column) - 1) ?? [0, 1];
    if (!first) return toLayout(columns);
    if (!(isNumbered ?? isEdgeList)) return refuseHeadings(first, given);
    const last = Math.max(...columns);
    if (given && top.every(({ cells }) => cells.length <= last)) failAtLine(first.number, `has no column ${last + 1}`);
    return isHeading(first, columns, source) ? { ...toLayout(columns), heading: first } : toLayout(columns);
  }
  return new Table(source, { recognize, guess });
}

/** Whether the ends of a row sound like headings, and no other link has them. */
function isHeading({ cells }: Row, [from = 0, to = 1]: readonly number[], table: RowSource): boolean {
  const ends = [cells[from], cells[to]];
  const words = [...fieldNames.headingWords, ...fieldNames.ends.flat()];
  // `StartDevice` consists of two such words. `node1` is more likely a name.
  const parts = ends.map((end = '') => fieldKey(end.replace(/(?<=[a-z])(?=[A-Z])/g, ' ')).split('_'));
  if (!parts.every((own) => own.some((part) => words.includes(part)) && !own.some((part) => /^\d+$/.test(part)))) return false;
  for (const other of table.rows()) if (ends.includes(other.cells[from]) !== ends.includes(other.cells[to])) return false;
  return true;
}

function refuseHeadings({ number, cells }: Row, given: MapOptions['columns']): never {
  const wanted = given?.filter((column) => typeof column === 'string') ?? ['source', 'target'];
  const words = cells.filter((cell) => /^\p{L}[\p{L}\d _()-]{0,40}$/u.test(cell));
  const found = words.length > 0 ? ` The line has ${listed(words, 12)}.` : '';
  return failAtLine(
    number,
    `lacks the headings ${listed(wanted)}`,
    `Select the two ends with \`columns:\` or --columns, by heading or by number from 1.${found}`,
  );
}
