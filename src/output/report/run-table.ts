/* One table for a scenario with alternatives, or with a search for the largest rate. */

import type { ZoneCalls } from '../../base/explanation/run-facts.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Result } from '../../base/statement.ts';
import { formatWholeShare } from '../../base/units.ts';
import type { LoadSearchReport, Quantity, ScenarioResult, Verdict } from '../../execution/simulator/result.ts';
import { shareOfFailed } from '../../execution/simulator/summary/failed-calls.ts';
import { findLoadSearch, joinSchedules } from '../../execution/simulator/summary/joined-results.ts';
import { roundedText } from '../../execution/simulator/summary/limit.ts';
import { resultOfScenario, resultOfVerdict } from '../../execution/simulator/verdicts/not-checked.ts';
import { describeFailedCalls, failedCallsLabel } from '../../words/failed-calls.ts';
import { formatLoad, nameBottleneck } from '../../words/load-search.ts';
import type { LoadChart } from '../editor-api/comparison-view.ts';
import { buildLoadChart } from './load-chart.ts';
import { isTabled, type ScenarioReport } from './report.ts';
import { tableLines } from './service-overview-text.ts';
import type { Style } from './style.ts';

export interface RunTable {
  readonly title: string;
  readonly columns: readonly RunColumn[];
}

export interface RunColumn {
  readonly title: string;
  /** The worst of all that counts for the exit code. */
  readonly result: Result['kind'];
  /** One for each variant. */
  readonly results: readonly ScenarioResult[];
  readonly search: LoadSearchReport | undefined;
}

type Cell = readonly [label: string, text: string];

const marks = { holds: '✓', breaks: '✗', 'not-checked': '?' } as const;
const words = { holds: 'holds', breaks: 'fails', 'not-checked': 'not checked' } as const;
const maxZoneRows: number = 6;

export function listRunTables(reports: readonly ScenarioReport[]): RunTable[] {
  const nameOf = ({ alternative, result }: ScenarioReport): string => `${alternative?.system ?? result.system}.${result.scenario}`;
  const scenarios = Map.groupBy(reports.filter(isTabled), (report) => `${report.result.uri} ${nameOf(report)}`);
  return [...scenarios.values()].map((group) => {
    const columns = [...Map.groupBy(group, ({ alternative }) => alternative?.title ?? '')];
    return { title: nameOf(group[0]!), columns: columns.map(([title, own]) => buildColumn(title, own)) };
  });
}

function buildColumn(title: string, reports: readonly ScenarioReport[]): RunColumn {
  const results = joinSchedules(reports.map(({ result }) => result));
  const kinds = reports.flatMap(({ result, missing }) => [resultOfScenario(result), missing]);
  const result = (['breaks', 'not-checked'] as const).find((kind) => kinds.includes(kind)) ?? 'holds';
  return { title, result, results, search: findLoadSearch(results) };
}

/** The head comes first. */
export function listTableRows({ title, columns }: RunTable): string[][] {
  const all = columns.flatMap(({ results }) => results);
  const failing = new Set(all.filter(({ failedCalls }) => failedCalls?.failed).map(prefixOf));
  const zones = chooseZoneRows(all);
  const sections: readonly ((column: RunColumn) => Cell[])[] = [
    ({ result, results }) => [['result', describeResult(result, results)]],
    forEachVariant((result) => (failing.has(prefixOf(result)) ? [[failedCallsLabel, describeFailedCalls(result.failedCalls)]] : [])),
    ({ search, results }) => listSearchCells(search, results),
    forEachVariant(listVerdictCells),
    ({ results }) => listZoneCells(results, zones),
    forEachVariant(listUseCells),
  ];
  const rows = new Map<string, string[]>();
  for (const listCells of sections) {
    for (const [at, column] of columns.entries()) {
      for (const [label, text] of listCells(column)) getOrInsert(rows, label, () => columns.map(() => '–'))[at] = text;
    }
  }
  return [[title, ...columns.map((column) => column.title)], ...[...rows].map(([label, cells]) => [label, ...cells])];
}

function prefixOf({ variant, search }: ScenarioResult): string {
  return variant === null || search ? '' : `${variant}: `;
}

function forEachVariant(listCells: (result: ScenarioResult) => Cell[]): (column: RunColumn) => Cell[] {
  return ({ results }) => results.flatMap((result) => listCells(result).map(([label, text]): Cell => [prefixOf(result) + label, text]));
}

export function renderRunTable(table: RunTable, style: Style): string {
  const [head = '', ...rows] = tableLines(listTableRows(table), 0, Infinity);
  return `${[style.bold(head.trimEnd()), ...rows].join('\n')}\n`;
}

export function chartLoads({ title, columns }: RunTable): LoadChart | null {
  return buildLoadChart(
    title,
    columns.flatMap(({ search, title: own }) => (search ? { title: own || title, search } : [])),
  );
}

function describeResult(kind: Result['kind'], results: readonly ScenarioResult[]): string {
  const schedule = results.find((each) => each.schedule)?.schedule;
  return `${marks[kind]} ${kind === 'holds' ? 'passes' : words[kind]}${schedule ? ` with schedule ${schedule}` : ''}`;
}

/** Whether a higher load than the one that a search has found may hold too. */
export function isLeastLoad({ failsAt, hitsLimit, isErratic }: LoadSearchReport, results: readonly ScenarioResult[]): boolean {
  return failsAt === null || hitsLimit || isErratic || results.some(({ stopped }) => stopped === 'cancelled');
}

export function describeLoad(search: LoadSearchReport, results: readonly ScenarioResult[]): string {
  const { holdsUpTo, hitsLimit, isOpen } = search;
  if (holdsUpTo === null) return `${hitsLimit ? '?' : '✗'} none`;
  return `${isOpen ? '? ' : ''}${formatLoad(holdsUpTo)}${isLeastLoad(search, results) ? ' or more' : ''}`;
}

/** Only a search tries more resources, so a list of rates has no bottleneck. */
export function listSearchCells(search: LoadSearchReport | undefined, results: readonly ScenarioResult[]): Cell[] {
  if (!search) return [];
  const { failsAt, hitsLimit } = search;
  const bounds: Cell[] = [
    ['holds up to', describeLoad(search, results)],
    ['fails at', failsAt === null || hitsLimit ? '–' : formatLoad(failsAt)],
  ];
  const deciding = results.find((result) => result.search);
  return deciding ? [...bounds, ['limited by', deciding.stopped === 'cancelled' ? 'stopped early' : describeLimit(search)]] : bounds;
}

function describeLimit({ failsAt, hitsLimit, isErratic, limitedBy }: LoadSearchReport): string {
  if (failsAt === null) return 'the range';
  if (hitsLimit) return `the simulator, at ${formatLoad(failsAt)}`;
  if (isErratic) return 'too short a run';
  return limitedBy ? nameBottleneck(limitedBy) : '–';
}

function listVerdictCells(result: ScenarioResult): Cell[] {
  const shown = result.verdicts.filter((verdict) => !verdict.passed || verdict.kind === 'expectation');
  const cells = shown.map((verdict): Cell => [verdict.text.replace(/\s+/g, ' '), describeVerdict(verdict, result)]);
  const whole = resultOfScenario(result);
  const isTold = prefixOf(result) === '' || shown.some((verdict) => resultOfVerdict(verdict, result) === whole);
  return isTold ? cells : [['result', describeResult(whole, [result])], ...cells];
}

function describeVerdict(verdict: Verdict, result: ScenarioResult): string {
  const kind = resultOfVerdict(verdict, result);
  const figures = (verdict.measured ?? []).flatMap((quantity) => formatFigure(quantity, verdict.limit?.value) ?? []);
  return `${marks[kind]} ${figures.join(', ') || words[kind]}`;
}

export function formatFigure({ value, unit, isNever }: Omit<Quantity, 'text'>, limit?: number): string | null {
  if (value === null) return isNever ? 'never' : null;
  return unit === 'rate' ? formatLoad(value) : roundedText(value, unit, limit);
}

function labelZone(result: ScenarioResult, { name, zone }: ZoneCalls): string {
  return `${prefixOf(result)}median answer to ${name} on ${zone}`;
}

/** The labels of the zones that stand out in any column. The worst of each column come first. */
function chooseZoneRows(results: readonly ScenarioResult[]): string[] {
  const rows = results.flatMap((result) =>
    (result.summary?.zones ?? []).map((zone, rank) => ({ label: labelZone(result, zone), zone, rank })),
  );
  rows.sort((a, b) => a.rank - b.rank || shareOfFailed(b.zone) - shareOfFailed(a.zone) || (b.zone.median ?? 0) - (a.zone.median ?? 0));
  return [...new Set(rows.map(({ label }) => label))].slice(0, maxZoneRows);
}

function listZoneCells(results: readonly ScenarioResult[], labels: readonly string[]): Cell[] {
  const zones = new Map(results.flatMap((result) => (result.summary?.allZones ?? []).map((zone) => [labelZone(result, zone), zone])));
  return labels.map((label) => [label, describeZone(zones.get(label))]);
}

function describeZone(zone: ZoneCalls | undefined): string {
  if (!zone) return '–';
  if (zone.median === null) return 'never, all fail';
  const median = roundedText(zone.median, 'duration');
  return zone.failed === 0 ? median : `${median}, but ${formatWholeShare(shareOfFailed(zone))} fail`;
}

function listUseCells({ utilization, search }: ScenarioResult): Cell[] {
  if (!utilization || !search) return [];
  const shares = Object.entries({ 'busiest uplink': utilization.uplink, 'busiest CPU': utilization.cpu });
  return shares.flatMap(([label, share]): Cell[] => (share === null ? [] : [[label, formatWholeShare(share)]]));
}
