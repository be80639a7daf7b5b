/* One table for a scenario with alternatives, `vary` lines, or a search for the largest rate. */

import { printableLine } from '../../base/printable.ts';
import { counted, formatWholeShare } from '../../base/units.ts';
import type { LoadSearchReport, Quantity, ScenarioResult, Verdict } from '../../execution/simulator/result.ts';
import { shareOfFailed } from '../../execution/simulator/summary/failed-calls.ts';
import { type CellSearch, joinSchedules, listLoadSearches } from '../../execution/simulator/summary/joined-results.ts';
import { roundedText } from '../../execution/simulator/summary/limit.ts';
import { chartStudy, type StudyColumn } from '../../execution/simulator/summary/study-charts.ts';
import { sweepSummary } from '../../execution/simulator/summary/sweep.ts';
import { hasMeasures, hasPromise, resultOfScenario, resultOfVerdict } from '../../execution/simulator/verdicts/not-checked.ts';
import type { ChartSheet } from '../../findings/chart.ts';
import type { ZoneCalls } from '../../findings/explanation/run-facts.ts';
import { type Coordinate, describeCell } from '../../findings/figure-summary.ts';
import type { Result } from '../../findings/statement.ts';
import { describeEstimate } from '../../findings/words/estimates.ts';
import { describeFailedCalls, failedCallsLabel } from '../../findings/words/failed-calls.ts';
import { formatLoad, nameBottleneck } from '../../findings/words/load-search.ts';
import { isTabled, type ScenarioReport } from './report.ts';
import { tableLines } from './service-overview-text.ts';
import type { Style } from './style.ts';
import { summaryLines } from './summary-text.ts';

export interface RunTable {
  readonly title: string;
  readonly columns: readonly RunColumn[];
}

export interface RunColumn extends StudyColumn {
  /** The worst of all that counts for the exit code. */
  readonly result: Result['kind'];
  /** Set if it has exactly one. */
  readonly search: LoadSearchReport | undefined;
}

/** What one alternative has in a row. Without a `cell`, the row is about all cells. */
interface Entry {
  readonly label: string;
  readonly text: string;
  readonly cell?: readonly Coordinate[] | undefined;
}

type Cell = readonly [label: string, text: string];

const marks = { holds: '✓', breaks: '✗', 'not-checked': '?' } as const;
const words = { holds: 'holds', breaks: 'fails', 'not-checked': 'not checked' } as const;
const maxZoneRows: number = 6;
const maxActionLength: number = 40;

/** @param isWanted which results get one. */
export function listRunTables(reports: readonly ScenarioReport[], isWanted: (report: ScenarioReport) => boolean = isTabled): RunTable[] {
  const nameOf = ({ alternative, result }: ScenarioReport): string => `${alternative?.system ?? result.system}.${result.scenario}`;
  const scenarios = Map.groupBy(reports.filter(isWanted), (report) => `${report.result.uri} ${nameOf(report)}`);
  return [...scenarios.values()].map((group) => {
    const columns = [...Map.groupBy(group, ({ alternative }) => alternative?.title ?? '')];
    return { title: nameOf(group[0]!), columns: columns.map(([title, own]) => buildColumn(title, own)) };
  });
}

function buildColumn(title: string, reports: readonly ScenarioReport[]): RunColumn {
  const results = joinSchedules(reports.map(({ result }) => result));
  const kinds = reports.flatMap(({ result, missing }) => [resultOfScenario(result), missing]);
  const result = (['breaks', 'not-checked'] as const).find((kind) => kinds.includes(kind)) ?? 'holds';
  const [only, other] = listLoadSearches(results);
  return { title, result, results, search: other ? undefined : only?.search };
}

/** The head comes first. A row has its label, the value of each varied constant, and then a text for each alternative. */
export function listTableRows({ title, columns }: RunTable): string[][] {
  const all = columns.flatMap(({ results }) => results);
  const constants = [...new Set(all.flatMap(listCoordinates).map(({ constant }) => constant))];
  const seeds = Math.max(...all.map((result) => result.seeds.count));
  const rows = listSections(all, seeds).flatMap((listEntries) => {
    const entries = columns.flatMap((column, at) => listEntries(column).map((entry) => ({ ...entry, at })));
    return [...Map.groupBy(entries, ({ label }) => label)].flatMap(([label, same]) =>
      [...Map.groupBy(same, ({ cell }) => cell && describeCell(cell)).values()].map((row, at) => [
        at === 0 ? label : '',
        ...constants.map((name) => nameValue(row[0]!, name)),
        ...columns.map((_, column) => row.findLast((entry) => entry.at === column)?.text ?? '–'),
      ]),
    );
  });
  return [[seeds > 1 ? `${title}, ${seeds} seeds` : title, ...constants, ...columns.map((column) => column.title)], ...rows];
}

function nameValue({ cell }: Entry, name: string): string {
  return cell ? (cell.find(({ constant }) => constant === name)?.text ?? '') : 'all';
}

function listSections(all: readonly ScenarioResult[], seeds: number): ((column: RunColumn) => Entry[])[] {
  const keyOf = (result: ScenarioResult): string => describeCell(listCoordinates(result));
  const failing = new Set(all.filter(({ failedCalls }) => failedCalls?.failed).map(keyOf));
  const isStudy = all.some(hasMeasures);
  const zones = isStudy ? new Set<string>() : chooseZoneRows(all);
  // Beside measures, an expectation that holds everywhere takes one row.
  const verdicts = all.flatMap((result) => result.verdicts.map((verdict) => ({ verdict, result })));
  const unmet = new Set(
    verdicts.filter(({ verdict, result }) => resultOfVerdict(verdict, result) !== 'holds').map(({ verdict }) => verdict.text),
  );
  const isFolded = ({ text }: Verdict): boolean => isStudy && !unmet.has(text);
  return [
    ({ result, results }) => [{ label: 'result', text: describeResult(result, results), cell: [] }],
    forEachCell((result) => listMeasureCells(result, seeds)),
    forEachCell(listIdleActions),
    forEachCell((result) => (failing.has(keyOf(result)) ? [[failedCallsLabel, describeFailedCalls(result.failedCalls)]] : [])),
    ({ results }) =>
      listLoadSearches(results).flatMap((each) => listSearchCells(each).map(([label, text]) => ({ label, text, cell: each.cell }))),
    forEachCell((result) => listVerdictCells(result, isFolded)),
    ({ results }) => foldVerdicts(results, isFolded),
    forEachCell((result) => listZoneCells(result, zones)),
    forEachCell(listUseCells),
  ];
}

/** A search has one result for all its rates. */
function listCoordinates({ cell = [], search }: ScenarioResult): Coordinate[] {
  return cell.filter(({ constant }) => constant !== search?.constant);
}

function forEachCell(listCells: (result: ScenarioResult) => Cell[]): (column: RunColumn) => Entry[] {
  return ({ results }) =>
    results.flatMap((result) => listCells(result).map(([label, text]) => ({ label, text, cell: listCoordinates(result) })));
}

export function renderRunTable(table: RunTable, style: Style): string {
  const [head = '', ...rows] = tableLines(listTableRows(table), 0, Infinity);
  const [only, other] = table.columns;
  const summary = other || only!.search?.trials.some(({ result }) => !result.listedLoad) ? null : sweepSummary(only!.results);
  const figures = table.columns.flatMap(({ results }) => results.flatMap((result) => result.figures ?? []));
  const doubts = figures.flatMap(({ text, doubt, isMeasure }) => (isMeasure && doubt ? `\`${text}\` has no value where ${doubt}.` : []));
  const notes = [...(summary ? summaryLines(summary, style) : []), ...[...new Set(doubts)].map((doubt) => `  ${printableLine(doubt)}`)];
  return `${[style.bold(head.trimEnd()), ...rows, ...notes].join('\n')}\n`;
}

export function chartTable({ title, columns }: RunTable): ChartSheet | null {
  return chartStudy(title, columns);
}

/** What `--plot` draws: the scenarios with `vary` or `measure` lines. */
export function chartScenarios(reports: readonly ScenarioReport[]): ChartSheet[] {
  const isStudy = ({ result }: ScenarioReport): boolean => result.cell !== undefined || hasMeasures(result);
  return listRunTables(reports, isStudy).flatMap((table) => chartTable(table) ?? []);
}

function describeResult(kind: Result['kind'], results: readonly ScenarioResult[]): string {
  if (kind === 'holds' && !results.some(hasPromise)) return 'ran';
  const schedule = results.find((each) => each.schedule)?.schedule;
  return `${marks[kind]} ${kind === 'holds' ? 'passes' : words[kind]}${schedule ? ` with schedule ${schedule}` : ''}`;
}

/** A cell with fewer runs than the table says so. */
function listMeasureCells({ figures = [] }: ScenarioResult, seeds: number): Cell[] {
  return figures
    .filter(({ isMeasure }) => isMeasure)
    .map((figure) => [
      figure.text,
      `${describeEstimate(figure)}${figure.runs < seeds && figure.value !== null ? ` (${counted(figure.runs, 'run')})` : ''}`,
    ]);
}

/** The actions that some runs of a study's cell have left out. */
function listIdleActions(result: ScenarioResult): Cell[] {
  const idle = hasMeasures(result) ? result.verdicts.filter(({ kind, passed }) => kind === 'when' && passed) : [];
  return idle.map((verdict) => [shorten(nameLine(verdict)), verdict.detail]);
}

function shorten(line: string): string {
  return line.length > maxActionLength ? `${line.slice(0, maxActionLength - 1)}…` : line;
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
function listSearchCells({ search, results }: CellSearch): Cell[] {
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

function listShownVerdicts({ verdicts }: ScenarioResult): Verdict[] {
  return verdicts.filter((verdict) => !verdict.passed || verdict.kind === 'expectation');
}

function listVerdictCells(result: ScenarioResult, isFolded: (verdict: Verdict) => boolean): Cell[] {
  const shown = listShownVerdicts(result);
  const cells = shown.filter((verdict) => !isFolded(verdict)).map((verdict): Cell => [nameLine(verdict), describeVerdict(verdict, result)]);
  const whole = resultOfScenario(result);
  const isTold =
    whole === 'holds' || listCoordinates(result).length === 0 || shown.some((verdict) => resultOfVerdict(verdict, result) === whole);
  return isTold ? cells : [['result', describeResult(whole, [result])], ...cells];
}

/** The worst cell stands for all. */
function foldVerdicts(results: readonly ScenarioResult[], isFolded: (verdict: Verdict) => boolean): Entry[] {
  const folded = results.flatMap((result) =>
    listShownVerdicts(result)
      .filter(isFolded)
      .map((verdict) => ({ verdict, result })),
  );
  return [...Map.groupBy(folded, ({ verdict }) => nameLine(verdict))].map(([label, same]) => {
    const findRoom = ({ limit, measured }: Verdict): number => Math.abs((limit?.value ?? 0) - (measured?.[0]?.value ?? 0));
    const { verdict, result } = same.reduce((worst, each) => (findRoom(each.verdict) < findRoom(worst.verdict) ? each : worst));
    return { label, text: verdict.limit || same.length === 1 ? describeVerdict(verdict, result) : `${marks.holds} ${words.holds}` };
  });
}

function nameLine({ text }: Verdict): string {
  return text.replace(/\s+/g, ' ');
}

function describeVerdict(verdict: Verdict, result: ScenarioResult): string {
  const kind = resultOfVerdict(verdict, result);
  // Stored runs without figures have only the first metric of a condition, so that needs its name.
  const name = ({ text }: Quantity): string => (verdict.limit || result.figures ? '' : `${text} = `);
  const figures = (verdict.measured ?? []).flatMap((quantity) => {
    const figure = formatFigure(quantity, verdict.limit?.value);
    return figure === null ? [] : name(quantity) + figure;
  });
  const { of, seen = 0, runs = 0 } = verdict.rate ?? {};
  const often = of === 'failures' && seen > 0 && runs > 1 ? ` (${seen} of ${runs} runs fail)` : '';
  return `${marks[kind]} ${figures.join(', ') || words[kind]}${often}`;
}

export function formatFigure({ value, unit, isNever }: Omit<Quantity, 'text'>, limit?: number): string | null {
  if (value === null) return isNever ? 'never' : null;
  return unit === 'rate' ? formatLoad(value) : roundedText(value, unit, limit);
}

function labelZone({ name, zone }: ZoneCalls): string {
  return `median answer to ${name} on ${zone}`;
}

function identifyZone(result: ScenarioResult, zone: ZoneCalls): string {
  return `${describeCell(listCoordinates(result))} ${labelZone(zone)}`;
}

/** The zones that stand out in any column. The worst of each column come first. */
function chooseZoneRows(results: readonly ScenarioResult[]): Set<string> {
  const rows = results.flatMap((result) =>
    (result.summary?.zones ?? []).map((zone, rank) => ({ key: identifyZone(result, zone), zone, rank })),
  );
  rows.sort((a, b) => a.rank - b.rank || shareOfFailed(b.zone) - shareOfFailed(a.zone) || (b.zone.median ?? 0) - (a.zone.median ?? 0));
  return new Set([...new Set(rows.map(({ key }) => key))].slice(0, maxZoneRows));
}

function listZoneCells(result: ScenarioResult, keys: ReadonlySet<string>): Cell[] {
  const zones = new Map(result.summary?.allZones?.map((zone) => [identifyZone(result, zone), zone]));
  return [...keys].flatMap((key) => zones.get(key) ?? []).map((zone) => [labelZone(zone), describeZone(zone)]);
}

function describeZone(zone: ZoneCalls): string {
  if (zone.median === null) return 'never, all fail';
  const median = roundedText(zone.median, 'duration');
  return zone.failed === 0 ? median : `${median}, but ${formatWholeShare(shareOfFailed(zone))} fail`;
}

function listUseCells({ utilization, search }: ScenarioResult): Cell[] {
  if (!utilization || !search) return [];
  const shares = Object.entries({ 'busiest uplink': utilization.uplink, 'busiest CPU': utilization.cpu });
  return shares.flatMap(([label, share]): Cell[] => (share === null ? [] : [[label, formatWholeShare(share)]]));
}
