import stringWidth from 'fast-string-width';
import type { PromiseCell, Promised, PromiseTable } from '../../base/promise-table.ts';

const phrases: Readonly<Record<Promised['kind'], (detail: string) => string>> = {
  safe: () => 'is safe',
  runs: () => 'runs',
  served: () => 'is served',
  properties: () => 'keeps its properties',
  downtime: () => 'downtime',
  availability: () => 'availability',
  'cut-off': () => 'serves when cut off',
  load: (metric) => (metric === 'failures' ? 'success' : metric),
  measured: (goal) => goal.replace(/\s+/g, ' '),
};

/** A sentence or two say as much about a smaller system. */
export function isWorthATable({ rows, faultModels }: PromiseTable): boolean {
  return faultModels.length > 1 && new Set(rows.map(({ subject }) => subject)).size > 3;
}

function writeCell(cell: PromiseCell | null): string {
  if (cell === null) return '';
  if (cell.mark === 'open') return `?${cell.reasons.slice(0, 2).map((at) => at + 1)}`;
  if (cell.mark === 'holds') return cell.isByRuns ? '✓r' : '✓';
  return cell.mark === 'breaks' ? '✗' : 'a';
}

/** The heading, and a row for each promise. Further promises of a subject leave out its name. */
export function listTableRows({ rows, faultModels }: PromiseTable): string[][] {
  const body = rows.map(({ subject, kind, detail = '', cells }, at) => {
    const name = rows[at - 1]?.subject === subject ? ' ' : subject;
    return [`${name} ${phrases[kind](detail)}`, ...cells.map(writeCell)];
  });
  return [['', ...faultModels], ...body];
}

export function describeLegend({ rows }: PromiseTable): string {
  const written = new Set(rows.flatMap(({ cells }) => cells.map(writeCell)));
  return [written.has('✓r') && '✓r: in generated runs.', written.has('a') && 'a: accepted, or left to other goals.'].filter(Boolean).join(' ');
}

export function alignTable(table: PromiseTable): string[] {
  const rows = listTableRows(table);
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((cells) => stringWidth(cells[column] ?? ''))));
  return rows.map((cells) => cells.map((cell, column) => cell + ' '.repeat(widths[column]! - stringWidth(cell))).join('  ').trimEnd());
}
