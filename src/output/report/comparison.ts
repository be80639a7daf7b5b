import stringWidth from 'fast-string-width';
import { cellText, type Premise, type SystemOverview } from '../../analysis/views/overview/system-overview.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { jsonText, printableLine } from '../../base/printable.ts';
import { formatSpacedTime, roundTo } from '../../base/units.ts';
import type { Finding } from '../../findings/finding.ts';
import { outcomeNames, outcomes } from '../../findings/outcomes.ts';
import type { NodeGroup } from '../../language/model/system.ts';
import type * as json from './json-report.ts';
import { markdownCell, markdownText } from './markdown.ts';
import type { Style } from './style.ts';

/** One column of `dsys analyze --compare`. */
export interface Alternative {
  readonly path: string;
  /** The `--set` options that differ between the alternatives. */
  readonly settings: readonly string[];
  /** Null if errors keep the system from being expanded. */
  readonly groups: readonly NodeGroup[] | null;
  readonly findings: readonly Finding[];
  readonly overview: SystemOverview;
}

export interface ComparisonOptions {
  readonly format: string;
  readonly verbose: boolean;
  readonly version: string;
  readonly style: Style;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
const countOf = ({ findings }: Alternative, wanted: Finding['severity']): number =>
  findings.filter(({ severity }) => severity === wanted).length;
const nodesOf = ({ groups }: Alternative): number | null => groups && sum(groups.map(({ size }) => size));

export function costOf({ groups }: Pick<Alternative, 'groups'>): number | null {
  const costs = (groups ?? []).flatMap(({ size, attributes: { cost } }) => (cost === undefined ? [] : [size * cost]));
  return costs.length === 0 ? null : roundTo(sum(costs), 12);
}

function headlineOf({ overview: { headline } }: Alternative): string {
  return `${headline.text}${headline.cause === null ? '' : `: ${headline.cause}`}`;
}

/** The rows of the table, with what happens to the system first. */
function rowsOf(alternatives: readonly Alternative[]): json.Comparison['rows'] {
  const topRows = alternatives.map(({ overview }) => overview.rows.filter(({ depth }) => depth === 0));
  // Alternatives may give different names to their only service or deployment.
  const prefixOf = (name: string): string => (topRows.every(({ length }) => length <= 1) ? '' : `${name}: `);
  const sections = new Map<string, Map<string, (string | null)[]>>();
  const put = (section: string, label: string, column: number, text: string | null): void => {
    const rows = getOrInsert(sections, section, () => new Map());
    if (text !== null) getOrInsert(rows, `${section}${label}`, () => alternatives.map(() => null))[column] = text;
  };
  for (const [column, { overview }] of alternatives.entries()) {
    for (const { name, cells } of topRows[column] ?? []) {
      for (const [at, cell] of cells.entries()) put(prefixOf(name), overview.columns[at]?.title ?? '', column, cellText(cell));
    }
  }
  for (const [column, { overview }] of alternatives.entries()) {
    for (const { row, name, low, high, omissions, goal } of overview.downtime) {
      const time =
        omissions.length > 0 ? `at least ${formatSpacedTime(low)}` : `${high > 1.01 * low ? 'at most ' : ''}${formatSpacedTime(high)}`;
      if (topRows[column]?.some(({ id }) => id === row))
        put(prefixOf(name), 'downtime a year', column, `${time}${goal?.holds === false ? ' (misses goal)' : ''}`);
    }
  }
  const totals = (label: string, textOf: (alternative: Alternative) => string | number | null) => {
    const cells = alternatives.map(textOf);
    return cells.every((cell) => cell === null || cell === 0)
      ? []
      : [{ label, cells: cells.map((cell) => (cell === null ? null : `${cell}`)) }];
  };
  return [
    ...[...sections.values()].flatMap((rows) => [...rows].map(([label, cells]) => ({ label, cells }))),
    ...outcomeNames
      .filter((name) => name !== 'stops')
      .flatMap((name) => {
        const { label } = outcomes[name];
        const cells = alternatives.map(({ overview: { headline, others } }) => {
          const open = [headline, ...others].filter(({ verdict }) => verdict === 'breaks' || verdict === 'at-risk');
          const harms = open.flatMap(({ harm }) => (harm?.outcomes.includes(name) ? [harm] : []));
          return [...new Set(harms.map(({ subject }) => (subject ? `\`${subject}\`` : 'yes')))].join(', ') || null;
        });
        return cells.some(Boolean) ? [{ label, cells }] : [];
      }),
    ...totals('nodes', nodesOf),
    ...totals('cost', (each) => {
      const isPartial = each.groups?.some(({ attributes }) => attributes.cost === undefined);
      const cost = costOf(each)?.toLocaleString('en', { maximumFractionDigits: 4 });
      return cost === undefined ? null : `${isPartial ? 'at least ' : ''}${cost}`;
    }),
    ...totals('errors', (each) => countOf(each, 'error')),
    ...totals('warnings', (each) => countOf(each, 'warning')),
    ...totals('accepted', ({ overview }) => overview.accepted.length),
    ...totals('not checked', ({ overview }) => overview.notChecked.length),
  ];
}

/** The lines of each column's title: whatever tells it from the others. */
function titlesOf(alternatives: readonly Alternative[]): string[][] {
  const distinct = (keyOf: (each: Alternative) => string): number => new Set(alternatives.map(keyOf)).size;
  const systems = distinct(({ path, overview }) => `${path} ${overview.system}`);
  const needsPath = distinct(({ overview }) => overview.system) < systems;
  return alternatives.map(({ path, overview, settings }) => [
    ...(needsPath ? [path] : []),
    ...(systems > 1 || settings.length === 0 ? [overview.system] : []),
    ...settings,
  ]);
}

/** The sentences below the table. Alternatives of which the same is true share one. */
function notesOf(alternatives: readonly Alternative[], verbose: boolean): string[] {
  const titles = titlesOf(alternatives).map((lines) => lines.join(' '));
  const labelled = (label: string, premises: readonly Premise[]): string[] => premises.map(({ text }) => `${label}: ${text}`);
  const said = alternatives.flatMap((each, column) => {
    const { headline, notChecked, accepted, assumed } = each.overview;
    return [
      ...(headline.verdict === 'holds' ? [] : [headlineOf(each)]),
      ...labelled('Not checked', notChecked),
      ...(verbose ? [...labelled('Accepted', accepted), ...labelled('Assumed', assumed)] : []),
    ].map((text) => ({ text, title: titles[column] }));
  });
  return [
    ...[...Map.groupBy(said, ({ text }) => text)].map(
      ([text, same]) => `${same.length === alternatives.length ? '' : `${same.map(({ title }) => title).join('; ')}: `}${text}.`,
    ),
    ...(verbose ? [] : ['--verbose lists what is accepted and assumed.']),
  ];
}

export function renderComparison(alternatives: readonly Alternative[], { format, verbose, version, style }: ComparisonOptions): string {
  const rows = rowsOf(alternatives);
  if (format === 'json') return `${jsonText(documentOf(alternatives, rows, version), 2)}\n`;
  const titles = titlesOf(alternatives);
  const body = rows.map(({ label, cells }) => [label, ...cells.map((cell) => cell ?? '–')]);
  const notes = notesOf(alternatives, verbose);
  if (format === 'markdown') {
    const head = ['', ...titles.map((lines) => lines.join(', '))];
    const line = (cells: readonly string[]): string => `| ${cells.map(markdownCell).join(' | ')} |`;
    const table = [line(head), `|${'---|'.repeat(head.length)}`, ...body.map(line)];
    return `${[...table, '', ...notes.map((note) => `- ${markdownText(note)}`)].join('\n')}\n`;
  }
  const height = Math.max(...titles.map(({ length }) => length));
  const head = Array.from({ length: height }, (_, at) => ['', ...titles.map((lines) => lines[at] ?? '')]);
  const table = [...head, ...body].map((cells) => cells.map(printableLine));
  const widths = (table[0] ?? []).map((_, column) => Math.max(...table.map((cells) => stringWidth(cells[column] ?? ''))));
  const lines = table.map((cells) =>
    cells
      .map((cell, column) => cell + ' '.repeat((widths[column] as number) - stringWidth(cell)))
      .join('  ')
      .trimEnd(),
  );
  return `${[...lines.map((line, at) => (at < height ? style.bold(line) : line)), '', ...notes.map(printableLine)].join('\n')}\n`;
}

function documentOf(alternatives: readonly Alternative[], rows: json.Comparison['rows'], version: string): json.Comparison {
  const textsOf = (premises: readonly Premise[]): string[] => premises.map(({ text }) => text);
  return {
    format: 'dsys-comparison',
    version: 1,
    tool: { name: 'dsys', version },
    alternatives: alternatives.map((each) => ({
      path: each.path,
      system: each.overview.system,
      settings: each.settings,
      headline: headlineOf(each),
      nodes: nodesOf(each),
      cost: costOf(each),
      errors: countOf(each, 'error'),
      warnings: countOf(each, 'warning'),
      accepted: textsOf(each.overview.accepted),
      assumed: textsOf(each.overview.assumed),
      notChecked: textsOf(each.overview.notChecked),
    })),
    rows,
  };
}
