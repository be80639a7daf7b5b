import { isBlank, type Row } from '../../base/csv.ts';
import { failAtLine } from './map-error.ts';

/* Any text has two words on a line. These checks refuse the texts in which those are unlikely to be the ends of a link. */

/** The rows below the headings, each without the attributes in braces. */
export type LinkRows = () => Iterable<Row>;

const selectEnds =
  'Select them by number from 1, as in `columns: [1, 3]` or --columns 1,3. Write one link on each line, and quote names that have spaces.';

const isWhole = (cell: string): boolean => /^\d+$/.test(cell);
const isNumber = (cell: string): boolean => /^[-+]?(\d+[.,]?\d*|\.\d+)(e[-+]?\d+)?$|^inf(inity)?$/i.test(cell) || isBlank(cell);

/** What one pass over the rows has found. */
export interface Survey {
  readonly links: number;
  readonly sources: ReadonlySet<string>;
  readonly targets: ReadonlySet<string>;
  /** Whether some name begins one link and ends another, as is unlikely if the lines are split in the wrong places. */
  readonly hasChains: boolean;
  /** The first row with more than two cells. */
  readonly wide: Row | undefined;
}

/** For a list whose ends nothing names, neither headings nor `columns`. */
export function checkEnds(rows: LinkRows, { links, sources, targets, hasChains, wide }: Survey): void {
  checkMatrix(rows);
  const names = new Set([...sources, ...targets]);
  for (const row of [...names].every(isName) ? [] : rows()) {
    if (!row.cells.slice(0, 2).every(isName)) failAtLine(row.number, "has an end that isn't a name", selectEnds);
  }
  const [first] = rows();
  const isListOfFigures = links > 1 && sources.size === links && [...targets].every(isNumber) && ![...sources].some(isNumber);
  if (first && isListOfFigures) failAtLine(first.number, 'has a name and a figure, not the two ends of a link', selectEnds);
  const unclear = wide && (findExtraName(rows, names, hasChains) ?? (isAdjacencyList(rows, names) ? wide : undefined));
  if (unclear) failAtLine(unclear.number, 'has more than two names, so the ends of its link are unclear', selectEnds);
}

/** An arrow is no name, and neither is a piece of `a: b` or `(0, 1)`. */
function isName(cell: string): boolean {
  if (isWhole(cell)) return true;
  const isUnbalanced = /^[([{][^)\]}]*$|^[^([{]*[)\]}]$/.test(cell);
  return !isUnbalanced && /[\p{L}\p{N}]/u.test(cell) && !/[,;|]$|[^:]:( |$)|->|<-/.test(cell);
}

/** The rows of a matrix may have labels, and its columns too. */
function checkMatrix(rows: LinkRows): void {
  const all: Row[] = [];
  for (const row of rows()) {
    const width = row.cells.length;
    if (width < 3 || all.push(row) > 2 * width * width) return;
  }
  const cells = all.map((row) => row.cells);
  const bodies = [cells, cells.slice(1)].flatMap((part) => [part, part.map((row) => row.slice(1))]);
  const isIncidence = cells.length > 2 && cells.every((row) => row.every((cell) => cell === '0' || cell === '1'));
  if (!isIncidence && !bodies.some(isSquare)) return;
  failAtLine(
    all[0]?.number ?? 1,
    'begins a matrix, not a list of links',
    'Write the two ends of each link on a line. If that is what the file has, add `columns: [1, 2]` or --columns 1,2.',
  );
}

/** A few links with weights are a square of numbers too, but one without the empty diagonal of a matrix. */
function isSquare(rows: readonly (readonly string[])[]): boolean {
  if (rows.length < 3 || !rows.every((row) => row.length === rows.length && row.every(isNumber))) return false;
  return rows.length > 5 || rows.every((row, at) => !(Number.parseFloat(row[at] ?? '') > 0));
}

/** After the ends, a row may have figures. Words may follow a figure, or be labels such as `fiber` that several rows share. */
function findExtraName(rows: LinkRows, names: ReadonlySet<string>, hasChains: boolean): Row | undefined {
  const widths = new Set<number>();
  const labels = new Set<string>();
  const labelled: Row[] = [];
  for (const row of rows()) {
    const [from = '', to = '', third = '', ...rest] = row.cells;
    widths.add(row.cells.length);
    // A weight may equal the name of a numbered node, but not in `1 to 2`.
    const mayBeWeighted = hasChains || isWhole(from) === isWhole(to);
    if ([third, ...rest].some((cell) => names.has(cell) && !(mayBeWeighted && isNumber(cell)))) return row;
    if (isNumber(third) || /^\d[\d.,]*\s?[\p{L}%/]{0,6}$|^\d+[-/]\d+[-/]\d|^\w+=/u.test(third)) continue;
    labels.add(third);
    labelled.push(row);
  }
  return hasChains && widths.size === 1 && labels.size < labelled.length ? undefined : labelled[0];
}

/** Each row is a numbered node and its neighbors. Rows of one length could be links with weights, unless both ends list each link. */
function isAdjacencyList(rows: LinkRows, names: ReadonlySet<string>): boolean {
  const lists = new Map<string, readonly string[]>();
  for (const { cells } of rows()) {
    const [node = '', ...neighbors] = cells;
    if (lists.has(node) || !cells.every(isWhole) || new Set(cells).size < cells.length) return false;
    lists.set(node, neighbors);
  }
  const lengths = new Set([...lists.values()].map(({ length }) => length));
  if (lengths.size > 1) return true;
  const fits = (node: string, other: string): boolean => (lengths.has(2) ? lists.get(other)?.includes(node) === true : names.has(other));
  return [...lists].every(([node, neighbors]) => neighbors.every((other) => fits(node, other)));
}

/** A first row that is no link adds nodes that look cut off, and skipping a true link could hide a split. So dsys asks. */
export function checkFirstRow(rows: LinkRows, [from = 0, to = 1]: readonly number[], survey: Survey): void {
  const [first, second] = rows();
  if (!first || !second) return;
  const ends = [first.cells[from] ?? '', first.cells[to] ?? ''];
  const links = survey.links - 1;
  const mayBeCounts = Number(first.cells.at(-1)) === links;
  const others = new Set<string>();
  let lastLine = 0;
  for (const { number, cells } of rows()) {
    if (number === first.number) continue;
    others.add(cells[from] ?? '').add(cells[to] ?? '');
    lastLine = number;
    if (!mayBeCounts && ends.every((end) => others.has(end))) return;
  }
  const help = 'Put `#` before it. If it is a link, add headings above it, with `source` and `target` for the ends.';
  if (mayBeCounts && isCounts(first, second, others) && !(ends[0] === ends[1] && others.has(ends[0] ?? '')))
    failAtLine(first.number, 'looks like the numbers of nodes and links', help);
  const shapes = new Set([...others].map(shapeOf));
  const strangers = ends.filter((end) => !others.has(end) && !shapes.has(shapeOf(end)));
  const isAboveOnlyGap = second.number > first.number + 1 && lastLine - second.number < links;
  const isAboveNumbers = shapes.size === 1 && shapes.has('0') && ends.some(isWhole);
  const isApart = isAboveOnlyGap || isAboveNumbers || ends.every((end) => !others.has(end));
  const doNamesRecur = others.size <= 1.5 * links;
  if (strangers.length > 0 && isApart && doNamesRecur)
    failAtLine(first.number, 'looks like a title or headings, because it has an end that no other link has', help);
}

/** `sw1` and `sw12` have one shape. */
const shapeOf = (name: string): string => name.replace(/\d+/g, '0');

/** `4 5`, or `4 4 5` as in Matrix Market, for four nodes and five links. */
function isCounts({ cells }: Row, next: Row, nodes: ReadonlySet<string>): boolean {
  const [size = '', columns] = cells;
  const isShaped = cells.length === 2 || (cells.length === 3 && size === columns);
  if (!isShaped || !cells.every(isWhole)) return false;
  return Number(size) === nodes.size || (Number(size) > nodes.size && cells.length !== next.cells.length);
}
