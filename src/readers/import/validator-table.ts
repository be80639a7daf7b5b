import { type DecimalMark, failAtRow, isBlank, numberWith, type Row, readCsv } from '../../base/csv.ts';
import type { FieldOwner, Unread } from '../../findings/unread.ts';
import { type Layout, Table } from '../table.ts';
import { ImportError } from './network.ts';
import { isUrl, quoted, type Validator, type ValidatorPage } from './validator.ts';

/* Reads validators from CSV. Whatever is left out gets a note, and whatever could be read in two ways is an error. */

/** The preferred heading comes first. */
const stakeColumns: readonly string[] = ['stake', 'voting_power', 'power', 'weight'];
const nameColumns: readonly string[] = ['name', 'validator', 'moniker', 'address'];
/** The last word of a heading that names a failure domain, as in `cloud_provider`. Other columns can hold anything, even secrets. */
const domainWords: readonly string[] = [
  ...['domain', 'operator', 'owner', 'entity', 'organization', 'organisation', 'org', 'company', 'group', 'team', 'pool', 'custodian'],
  ...['provider', 'cloud', 'hosting', 'hoster', 'host', 'isp', 'asn', 'datacenter', 'center', 'centre', 'dc', 'rack', 'site'],
  ...['zone', 'az', 'region', 'location', 'city', 'country', 'continent', 'jurisdiction', 'client', 'software', 'os'],
];
const chineseDomains: readonly string[] = '运营商 运营方 机构 服务商 云厂商 机房 数据中心 可用区 地区 地域 区域 城市 国家 客户端'.split(
  ' ',
);
/** How far a sum may be off, because spreadsheets round each figure. */
const roundingShare = 0.005;

interface Entry extends Row {
  readonly stake: number;
}

interface ValidatorLayout extends Layout {
  readonly heading: Row;
  readonly columns: readonly string[];
  readonly nameAt: number;
}

/** Throws ImportError or TableError. */
export function readValidatorTable(text: string): ValidatorPage {
  const { rows, delimiter } = readCsv(text);
  const isComment = ({ cells }: Row): boolean => cells[0]?.startsWith('#') === true && cells.slice(1).every((cell) => cell === '');
  const data = rows.filter((row) => !isComment(row));
  const table = new Table({ rows: () => data, delimiter }, { recognize, guess: refuseHeadings, maxTitles: Infinity });
  const { columns, nameAt } = table.layout;
  const named = columns.filter((column) => column !== '');
  if (new Set(named).size < named.length) throw new ImportError('two columns have the same heading');
  const stakeAt = columns.indexOf(stakeColumns.find((column) => columns.includes(column)) as string);
  refuseValidatorAbove(table, stakeAt);
  const body = [...table.rowsWithTotals()];
  for (const { number, cells } of body) {
    if (cells.length !== columns.length) failAtRow(number, `has ${cells.length} fields instead of ${columns.length}`);
  }
  const all = withStakes(body, stakeAt, table.listMarks(stakeAt));
  const [entries, totals] = [all.filter((row) => !table.isTotal(row)), all.filter((row) => table.isTotal(row))];
  checkTotals(entries, totals);
  const reasons = columns.map((column, at) =>
    findReasonToOmit(
      column,
      entries.map(({ cells }) => cells[at] as string),
    ),
  );
  const kinds = [...columns.entries()].filter(([at]) => reasons[at] === null);
  const validators = entries.map(
    ({ cells, stake }): Validator => ({
      name: cells[nameAt] ?? '',
      stake,
      domains: new Map(kinds.map(([at, kind]) => [kind, isBlank(cells[at] as string) ? '' : (cells[at] as string)])),
    }),
  );
  const others = Map.groupBy(table.listOtherColumns([stakeAt, ...kinds.map(([at]) => at)]), (at) => reasons[at] as FieldOwner);
  const unread = [
    ...Array.from(others, ([of, own]): Unread => ({ kind: 'fields', of, noun: 'column', names: own.map((at) => table.nameColumn(at)) })),
    ...totals.map(({ number }): Unread => ({ kind: 'total', line: number })),
    ...table.listRowsAbove(),
  ];
  return { validators, unread };
}

function recognize(heading: Row): ValidatorLayout | undefined {
  const columns = headingsOf(heading);
  const nameAt = columns.findIndex((column) => nameColumns.includes(column));
  return columns.some((column) => stakeColumns.includes(column)) ? { heading, columns, nameAt, names: [nameAt] } : undefined;
}

/** Sorting a sheet moves validators above its headings. Without them, all shares would be wrong. */
function refuseValidatorAbove({ titles, layout }: Table<ValidatorLayout>, stakeAt: number): void {
  const row = titles.find(
    ({ cells }) => cells.length === layout.columns.length && cells[layout.nameAt] !== '' && isNumber(cells[stakeAt] ?? ''),
  );
  if (row) failAtRow(row.number, 'has a stake, but is above the headings. Move them up, or remove it if it is a title');
}

function refuseHeadings(): never {
  throw new ImportError('a row must name the columns, including `stake`, as in `name,stake,operator,provider`');
}

/** Null if the column is a kind of failure domain. */
function findReasonToOmit(column: string, cells: readonly string[]): FieldOwner | null {
  if (stakeColumns.includes(column)) return 'stakes';
  const words = column.replace(/[([].*/s, '').match(/[\p{L}\p{N}]+/gu) ?? [];
  const noun = words.findLast((word) => !['name', 'id', 'code'].includes(word)) ?? '';
  const isDomain = domainWords.includes(noun) || chineseDomains.some((word) => noun.endsWith(word));
  if (!isDomain) return 'validators';
  if (cells.some(isUrl)) return 'urls';
  return areFigures(cells) ? 'figures' : null;
}

/** The stake may have its unit in brackets. */
function headingsOf({ cells }: Row): string[] {
  return cells.map((cell) => {
    const heading = cell.toLowerCase().replaceAll(' ', '_');
    const bare = heading.replace(/_?[([].*/s, '');
    return stakeColumns.includes(bare) && !cells.some((other) => other.toLowerCase().replaceAll(' ', '_') === bare) ? bare : heading;
  });
}

/** One decimal mark must fit the whole column. If both fit, they must give the same shares. */
function withStakes(rows: readonly Row[], stakeAt: number, [shown]: readonly DecimalMark[]): Entry[] {
  const textOf = (row: Row | undefined): string => row?.cells[stakeAt] ?? '';
  const inPercent = textOf(rows[0]).endsWith('%');
  const stakeOf = (row: Row, mark: DecimalMark): number => numberWith(mark, textOf(row).replace(/ ?%$/, '')) ?? Number.NaN;
  let marks: DecimalMark[] = shown ? [shown] : ['.', ','];
  for (const row of rows) {
    marks = marks.filter((mark) => stakeOf(row, mark) < (inPercent ? 101 : 1e140));
    if (marks.length === 0)
      failAtRow(row.number, `has the stake ${quoted(textOf(row))}, which must be a number such as 1250.5, written like those above it`);
    if (textOf(row).endsWith('%') !== inPercent) failAtRow(row.number, 'shows that only some stakes are percentages');
  }
  const [mark = '.', rival = mark] = marks;
  const ratios = rows
    .filter((row) => stakeOf(row, mark) > 0)
    .map((row) => Math.round(Math.log10(stakeOf(row, mark) / stakeOf(row, rival))));
  if (ratios.every((ratio) => ratio === ratios[0])) return rows.map((row) => ({ ...row, stake: stakeOf(row, mark) }));
  const unclear = rows.find((row) => stakeOf(row, '.') !== stakeOf(row, ',')) as Row;
  const readings = marks.map((each) => stakeOf(unclear, each)).join(' or ');
  return failAtRow(
    unclear.number,
    `has the stake ${quoted(textOf(unclear))}, which can mean ${readings}. Write it without a separator, or with another number of decimals`,
  );
}

function checkTotals(entries: readonly Entry[], totals: readonly Entry[]): void {
  const sum = entries.reduce((total, { stake }) => total + stake, 0);
  const isNear = (stake: number, total: number): boolean => Math.abs(stake - total) <= total * roundingShare;
  const wrong = totals.find(({ stake }) => !isNear(stake, sum));
  if (wrong)
    failAtRow(wrong.number, `has a total of ${wrong.stake}, but the validators add up to ${sum}. Add the missing ones, or remove it`);
  const last = entries.at(-1);
  if (last && totals.length === 0 && entries.length > 2 && isNear(last.stake, sum - last.stake))
    failAtRow(last.number, 'has the sum of the stakes above it. Call it `Total`, or move it up if it is a validator');
}

/** Whole numbers can name domains, such as racks or autonomous systems. */
function areFigures(cells: readonly string[]): boolean {
  const filled = cells.filter((cell) => !isBlank(cell));
  return filled.every(isNumber) && filled.some((cell) => /[.,%]/.test(cell));
}

function isNumber(cell: string): boolean {
  const digits = cell.replace(/^-| ?%$/g, '');
  return (numberWith('.', digits) ?? numberWith(',', digits)) !== undefined;
}
