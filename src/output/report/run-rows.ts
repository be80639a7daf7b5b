/* A row for each run, for JSON and CSV. */

import { csvFormatRows } from 'd3-dsv';
import { printableLine } from '../../base/printable.ts';
import type { Unit } from '../../base/units.ts';
import type { ListedRun, ScenarioResult } from '../../execution/simulator/result.ts';
import { listTrials } from '../../execution/simulator/summary/joined-results.ts';
import { hasPromise } from '../../execution/simulator/verdicts/not-checked.ts';
import type * as json from './json-report.ts';
import type { Report, ScenarioReport } from './report.ts';

/** The base unit of each kind of number, and its size in the unit of the model. */
const baseUnits: Readonly<Record<Unit, readonly [heading: string, size: number]>> = {
  duration: [' [s]', 1e9],
  rate: [' [1/s]', 1],
  size: [' [B]', 1],
  bandwidth: [' [bit/s]', 1],
  ratio: ['', 1],
  number: ['', 1],
};

const firstColumns: readonly string[] = ['system', 'alternative', 'scenario'];
const runColumns: readonly string[] = ['seed', 'result'];

export function listRunRows(result: ScenarioResult): json.ListedRun[] {
  return result.runs.map((run) => {
    const { figures: values = [], isOpen: _, ...rest } = run;
    const figures = result.figures?.map(({ text }, at) => [text, toJsonNumber(values[at])]);
    return figures ? { ...rest, result: judgeRun(run, result), figures: Object.fromEntries(figures) } : rest;
  });
}

function judgeRun({ fails, isOpen }: ListedRun, result: ScenarioResult): NonNullable<json.ListedRun['result']> {
  if (fails) return result.isPartial ? 'partial' : 'breaks';
  if (isOpen || result.isStale) return 'not-checked';
  return hasPromise(result) ? 'holds' : 'ran';
}

function toJsonNumber(value: number = Number.NaN): number | 'Inf' | '-Inf' | null {
  if (Number.isNaN(value)) return null;
  if (Number.isFinite(value)) return value;
  return value > 0 ? 'Inf' : '-Inf';
}

/** Scenarios share the columns that have the same heading. Runs under search schedules have no figures, and are left out. */
export function renderRunsCsv({ scenarios }: Report): string {
  const constants = new Set<string>();
  const figures = new Set<string>();
  const records = scenarios
    .filter(({ result }) => !result.schedule)
    .flatMap((report) => listTrials(report.result).flatMap((result) => listRecords(report, result, constants, figures)));
  const headings = [...firstColumns, ...constants, ...runColumns, ...figures];
  const rows = [headings, ...records.map((record) => headings.map((heading) => record.get(heading) ?? ''))];
  return `${csvFormatRows(rows.map((row) => row.map(toCell)))}\n`;
}

type Cell = string | number;

function listRecords(
  { alternative }: ScenarioReport,
  result: ScenarioResult,
  constants: Set<string>,
  figures: Set<string>,
): Map<string, Cell>[] {
  const place = new Map<string, Cell>([
    ['system', alternative?.system ?? result.system],
    ['alternative', alternative?.title ?? ''],
    ['scenario', result.scenario],
  ]);
  for (const { constant, text, value, unit } of result.cell ?? []) {
    const [suffix, size] = baseUnits[unit];
    const isTaken = [...firstColumns, ...runColumns, ...(result.figures ?? []).map((figure) => figure.text)].includes(constant);
    const heading = `${isTaken ? 'const ' : ''}${constant}${suffix}`;
    constants.add(heading);
    place.set(heading, value === null ? text : value / size);
  }
  const columns = (result.figures ?? []).map(({ text, unit }) => ({ text, heading: text + baseUnits[unit][0], size: baseUnits[unit][1] }));
  for (const { heading } of columns) figures.add(heading);
  return listRunRows(result).map((run, at) => {
    const record = new Map(place).set('seed', run.seed).set('result', judgeRun(result.runs[at]!, result));
    for (const { text, heading, size } of columns) {
      const value = run.figures?.[text] ?? '';
      record.set(heading, typeof value === 'number' ? value / size : value);
    }
    return record;
  });
}

/** A spreadsheet would run a text that starts like a formula. */
function toCell(cell: Cell): string {
  if (typeof cell === 'number' || cell === '-Inf') return `${cell}`;
  return printableLine(cell).replace(/^(?=\s*[=+\-@])/, "'");
}
