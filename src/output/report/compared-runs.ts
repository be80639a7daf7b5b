/* Joins the runs of a system's alternatives with what the check says that each survives. */

import { cellStatuses, cellText, type SystemOverview } from '../../analysis/views/overview/system-overview.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { listed } from '../../base/units.ts';
import type { ScenarioResult, Verdict } from '../../execution/simulator/result.ts';
import { shareOfFailed } from '../../execution/simulator/summary/failed-calls.ts';
import type { FaultPeriod } from '../../execution/simulator/summary/summary.ts';
import { hasMeasures, hasPromise, notCheckedIn, resultOfScenario } from '../../execution/simulator/verdicts/not-checked.ts';
import type { ComparedFailure, ComparedProtocol, ComparisonView } from '../editor-api/comparison-view.ts';
import type { ScenarioReport } from './report.ts';
import { chartTable, describeLoad, formatFigure, isLeastLoad, listRunTables, listTableRows, type RunColumn } from './run-table.ts';
import { describeLeftOut, listCaveats } from './statements.ts';

/** One for each scenario that ran with several alternatives. */
export function listComparisons(reports: readonly ScenarioReport[], overviews: readonly SystemOverview[]): ComparisonView[] {
  const tables = listRunTables(reports).filter(({ columns }) => columns.length > 1);
  return tables.map((table): ComparisonView => {
    const firsts = table.columns.map(({ results }) => results[0]!);
    const own = reports.filter(({ result }) => firsts.some((first) => isSameScenario(first, result)));
    const checked = firsts.map(({ uri, system }) => overviews.find((each) => each.span.uri === uri && each.system === system)!);
    const bounded = firsts.flatMap(({ variant, verdicts }) => (variant === null ? verdicts : [])).find(isBounded);
    return {
      system: own[0]!.alternative!.system,
      scenario: firsts[0]!.scenario,
      protocols: table.columns.map((column) => describeProtocol(column, bounded)),
      failures: listFailures(checked),
      measure: table.columns.some(({ search }) => search) ? 'load' : describeMeasure(bounded),
      chart: firsts.some((first) => first.cell || hasMeasures(first)) ? chartTable(table) : null,
      faults: listSharedFaults(firsts),
      table: listTableRows(table),
      assumed: joinNotes(own, (report) => [
        ...listCaveats({ ...report, caveats: [] }).map(({ text }) => text),
        ...describeLeftOut(report.result),
      ]),
      notChecked: joinNotes(own, ({ result }) => notCheckedIn(result)),
    };
  });
}

function isSameScenario(a: ScenarioResult, b: ScenarioResult): boolean {
  return a.uri === b.uri && a.system === b.system && a.scenario === b.scenario;
}

function isBounded({ limit, measured }: Verdict): boolean {
  return measured?.length === 1 && (limit?.operator ?? '==') !== '==';
}

function describeMeasure(bounded: Verdict | undefined): ComparisonView['measure'] {
  if (!bounded) return null;
  return { metric: bounded.measured![0]!.text, best: bounded.limit!.operator.startsWith('<') ? 'lowest' : 'highest' };
}

function describeProtocol(column: RunColumn, bounded: Verdict | undefined): ComparedProtocol {
  const { title, result, results } = column;
  const worst = results.find((each) => resultOfScenario(each) === result) ?? results[0]!;
  const failedShare = Math.max(...results.map(({ failedCalls }) => shareOfFailed(failedCalls)));
  const served = worst.variant === null ? worst.summary?.served : undefined;
  return {
    title,
    system: worst.system,
    result,
    onlyRan: result === 'holds' && !results.some(hasPromise),
    failedShare,
    figure: findFigure(column, bounded),
    run: { seed: worst.shown?.seed ?? worst.seeds.first, variant: worst.variant ?? undefined, schedule: worst.schedule },
    ...(served && { served }),
  };
}

/** Random faults differ with the seed, and the crash of a leader differs with the protocol. */
function listSharedFaults(results: readonly ScenarioResult[]): FaultPeriod[] {
  const [first = [], ...others] = results.map(({ variant, summary }) =>
    variant === null && summary?.picture?.kind === 'timeline' ? summary.picture.faults : [],
  );
  return first.flatMap((fault): FaultPeriod | [] => {
    const alike = others.map((own) => own.filter(({ from, to }) => from === fault.from && to === fault.to));
    if (alike.some((own) => own.length === 0)) return [];
    return alike.every((own) => own.some(({ label }) => label === fault.label)) ? fault : { ...fault, label: 'a fault' };
  });
}

function findFigure({ search, results }: RunColumn, bounded: Verdict | undefined): ComparedProtocol['figure'] {
  if (search?.holdsUpTo) return { value: search.holdsUpTo, text: describeLoad(search, results), isLeast: isLeastLoad(search, results) };
  const quantity = results[0]!.verdicts.find(({ text }) => text === bounded?.text)?.measured?.[0];
  if (!quantity || !Number.isFinite(quantity.value)) return null;
  return { value: quantity.value!, text: formatFigure(quantity, bounded?.limit?.value)!, isLeast: false };
}

function listFailures(overviews: readonly SystemOverview[]): ComparedFailure[] {
  const all = overviews.flatMap(({ columns }) => columns);
  const columns = uniqueBy(all, ({ id }) => id).map(({ id, title, faultModels }) => {
    const isZone = id.startsWith('zone:');
    const found = {
      isLoss: isZone || id === 'node',
      isDeclared: faultModels.length > 0,
      cells: overviews.map((each) => findCell(each, id)),
    };
    return { key: isZone ? JSON.stringify(found) : id, title, found };
  });
  const groups = [...Map.groupBy(columns, ({ key }) => key).values()];
  return groups.map(([first, ...rest]) => ({ ...first!.found, title: first!.title, alike: rest.map(({ title }) => title) }));
}

/** The worst that a failure does to anything that the system is for. */
function findCell({ columns, rows }: SystemOverview, column: string): ComparedFailure['cells'][number] {
  const at = columns.findIndex(({ id }) => id === column);
  const cells = rows.filter(({ depth }) => depth === 0).flatMap((row) => row.cells[at] ?? []);
  const [worst] = cells.sort((a, b) => cellStatuses.indexOf(b.status) - cellStatuses.indexOf(a.status) || (b.pause ?? 0) - (a.pause ?? 0));
  return worst ? { status: worst.status, text: cellText(worst) } : { status: 'not-checked', text: 'not checked' };
}

/** A note names its protocols, unless it is true of all. */
function joinNotes(reports: readonly ScenarioReport[], listNotes: (report: ScenarioReport) => readonly string[]): string[] {
  const notes = reports.flatMap((report) => listNotes(report).map((text) => ({ text, title: report.alternative!.title })));
  return [...Map.groupBy(notes, ({ text }) => text)].map(([text, same]) => {
    const titles = [...new Set(same.map(({ title }) => title))];
    return titles.length === reports[0]!.alternative!.count ? text : `with ${listed(titles)}, ${text}`;
  });
}
