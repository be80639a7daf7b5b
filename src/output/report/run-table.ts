/* One table for a scenario with alternatives, or with a search for the largest rate. */

import { getOrInsert } from '../../base/get-or-insert.ts';
import { groupBy } from '../../base/group-by.ts';
import { formatWholeShare } from '../../base/units.ts';
import type { LoadSearchReport, Quantity, ScenarioResult, Verdict } from '../../execution/simulator/result.ts';
import { roundedText } from '../../execution/simulator/summary/limit.ts';
import { resultOfScenario, resultOfVerdict } from '../../execution/simulator/verdicts/not-checked.ts';
import type { LoadChart } from '../editor-api/comparison-view.ts';
import { formatLoad, nameBottleneck } from '../words/load-search.ts';
import { buildLoadChart } from './load-chart.ts';
import { isTabled, type ScenarioReport } from './report.ts';
import { tableLines } from './service-overview-text.ts';
import type { Style } from './style.ts';

export interface RunTable {
  readonly title: string;
  readonly columns: readonly { readonly title: string; readonly results: readonly ScenarioResult[] }[];
}

type Cell = readonly [label: string, text: string];

export function listRunTables(reports: readonly ScenarioReport[]): RunTable[] {
  const nameOf = ({ alternative, result }: ScenarioReport): string => `${alternative?.system ?? result.system}.${result.scenario}`;
  const scenarios = groupBy(reports.filter(isTabled), (report) => `${report.result.uri} ${nameOf(report)}`);
  return [...scenarios.values()].map((group) => {
    const columns = [...groupBy(group, ({ alternative }) => alternative?.title ?? '')];
    return { title: nameOf(group[0]!), columns: columns.map(([title, own]) => ({ title, results: own.map(({ result }) => result) })) };
  });
}

/** The head comes first. */
export function listTableRows({ title, columns }: RunTable): string[][] {
  const rows = new Map<string, string[]>();
  for (const listCells of [listSearchCells, listVerdictCells, listUseCells]) {
    for (const [at, { results }] of columns.entries()) {
      for (const result of results) {
        const prefix = result.variant === null || result.search ? '' : `${result.variant}: `;
        for (const [label, text] of listCells(result)) getOrInsert(rows, `${prefix}${label}`, () => columns.map(() => '–'))[at] = text;
      }
    }
  }
  return [[title, ...columns.map((column) => column.title)], ...[...rows].map(([label, cells]) => [label, ...cells])];
}

export function renderRunTable(table: RunTable, style: Style): string {
  const [head = '', ...rows] = tableLines(listTableRows(table), 0, Infinity);
  return `${[style.bold(head.trimEnd()), ...rows].join('\n')}\n`;
}

export function chartLoads({ title, columns }: RunTable): LoadChart | null {
  return buildLoadChart(
    title,
    columns.flatMap((column) => column.results.flatMap(({ search }) => (search ? { title: column.title || title, search } : []))),
  );
}

/** Whether a higher load than the one that a search has found may hold too. */
export function isLeastLoad({ search, stopped }: ScenarioResult): boolean {
  const { failsAt, hitsLimit, isErratic } = search!;
  return failsAt === null || hitsLimit || isErratic || stopped === 'cancelled';
}

export function describeLoad(result: ScenarioResult): string {
  const { holdsUpTo, hitsLimit, isOpen } = result.search!;
  if (holdsUpTo === null) return `${hitsLimit ? '?' : '✗'} none`;
  return `${isOpen ? '? ' : ''}${formatLoad(holdsUpTo)}${isLeastLoad(result) ? ' or more' : ''}`;
}

function listSearchCells(result: ScenarioResult): Cell[] {
  const { search, stopped } = result;
  if (!search) return [];
  const { failsAt, hitsLimit } = search;
  return [
    ['holds up to', describeLoad(result)],
    ['fails at', failsAt === null || hitsLimit ? '–' : formatLoad(failsAt)],
    ['limited by', stopped === 'cancelled' ? 'stopped early' : describeLimit(search)],
  ];
}

function describeLimit({ failsAt, hitsLimit, isErratic, limitedBy }: LoadSearchReport): string {
  if (failsAt === null) return 'the range';
  if (hitsLimit) return `the simulator, at ${formatLoad(failsAt)}`;
  if (isErratic) return 'too short a run';
  return limitedBy ? nameBottleneck(limitedBy) : '–';
}

const marks = { holds: '✓', breaks: '✗', 'not-checked': '?' } as const;
const words = { holds: 'holds', breaks: 'fails', 'not-checked': 'not checked' } as const;

function listVerdictCells(result: ScenarioResult): Cell[] {
  const shown = result.verdicts.filter((verdict) => !verdict.passed || (verdict.kind === 'expectation' && !result.schedule));
  const cells = shown.map((verdict): Cell => [verdict.text.replace(/\s+/g, ' '), describeVerdict(verdict, result)]);
  const whole = resultOfScenario(result);
  const isTold = shown.some((verdict) => resultOfVerdict(verdict, result) === whole);
  return isTold ? cells : [...cells, ['the scenario', `${marks[whole]} ${words[whole]}`]];
}

function describeVerdict(verdict: Verdict, result: ScenarioResult): string {
  const kind = resultOfVerdict(verdict, result);
  const figures = (verdict.measured ?? []).flatMap((quantity) => formatFigure(quantity, verdict.limit?.value) ?? []);
  return `${marks[kind]} ${figures.join(', ') || words[kind]}`;
}

export function formatFigure({ value, unit }: Pick<Quantity, 'value' | 'unit'>, limit?: number): string | null {
  if (value === null) return null;
  return unit === 'rate' ? formatLoad(value) : roundedText(value, unit, limit);
}

function listUseCells({ utilization, search }: ScenarioResult): Cell[] {
  if (!utilization || !search) return [];
  const shares = Object.entries({ 'busiest uplink': utilization.uplink, 'busiest CPU': utilization.cpu });
  return shares.flatMap(([label, share]): Cell[] => (share === null ? [] : [[label, formatWholeShare(share)]]));
}
