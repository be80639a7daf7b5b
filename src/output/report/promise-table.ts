import { markSigns } from '../../base/mark.ts';
import type { PromiseCell, Promised, PromiseTable } from '../../base/promise-table.ts';
import type { Report } from './report.ts';

const phrases: Readonly<Record<Promised['kind'], (detail: string) => string>> = {
  safe: () => 'is safe',
  runs: () => 'runs',
  served: () => 'can call',
  properties: () => 'keeps its properties',
  downtime: () => 'downtime',
  availability: () => 'availability',
  'cut-off': () => 'serves when cut off',
  load: (metric) => (metric === 'failures' ? 'success' : metric),
  measured: (goal) => goal.replace(/\s+/g, ' '),
};

/** The other commands don't judge the promises of the check. */
export function listShownTables({ command, files }: Report, uri: string): readonly PromiseTable[] {
  return command === 'check' || command === 'test' ? (files.find((file) => file.uri === uri)?.tables ?? []) : [];
}

function writeCell(cell: PromiseCell | null, numbered: readonly string[]): string {
  if (cell === null) return '';
  if (cell.mark === 'withdrawn') return 'a';
  if (cell.mark !== 'open') return `${markSigns[cell.mark]}${cell.mark === 'holds' && cell.isByRuns ? 'r' : ''}`;
  const numbers = numbered.flatMap((reason, at) => (cell.reasons.includes(reason) ? at + 1 : []));
  return `${markSigns['not-checked']}${numbers.slice(0, 3).join(',')}`;
}

/**
 * The heading, and a row for each promise. Further promises of a subject leave out its name.
 * @param numbered the reasons that are listed below the table.
 */
export function listPromiseRows({ rows, faultModels }: PromiseTable, numbered: readonly string[] = []): string[][] {
  const body = rows.map(({ subject, kind, detail = '', cells }, at) => {
    const name = rows[at - 1]?.subject === subject ? ' ' : subject;
    return [`${name} ${phrases[kind](detail)}`, ...cells.map((cell) => writeCell(cell, numbered))];
  });
  return [['', ...faultModels], ...body];
}

/** One line, or none if the table has only the three marks. */
export function describeLegend({ rows }: PromiseTable): string[] {
  const written = new Set(rows.flatMap(({ cells }) => cells.map((cell) => writeCell(cell, []))));
  const parts = Object.entries(legend).flatMap(([sign, meaning]) => (written.has(sign) ? `${sign}: ${meaning}.` : []));
  return parts.length > 0 ? [parts.join(' ')] : [];
}

const legend = { '✓r': 'in generated runs', a: 'accepted, or left to other goals' } as const;
