import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Unread } from '../../findings/unread.ts';
import { splitHeading } from '../headings.ts';
import type { Table } from '../table.ts';

/** These words say how much a rate counts for. */
const scaleWords: readonly string[] = ['unit', 'units', 'direction', 'dir', 'directed', 'bidirectional', 'duplex', 'symmetric', 'way'];

/** Numbers the times and the flows of a table of pairs. Only rows whose other cells agree can be one flow at different times. */
export class Series {
  /** The other columns without a figure so far. A label such as `video` hides no traffic, whereas a figure may be a further rate. */
  labels: readonly number[];
  private readonly flowColumns: readonly number[];
  private readonly times = new Map<string, number>();
  private readonly flows = new Map<string, number>();
  private readonly lastTime: string[] = [];

  /** @param read the columns of the pair and its rate. */
  constructor(
    private readonly table: Table,
    private readonly timeColumns: readonly number[],
    read: readonly number[],
  ) {
    const headings = table.layout.heading?.cells ?? [];
    // Pandas numbers the rows in a first column without a heading.
    const taken = [...read, ...timeColumns, ...(headings[0] === '' ? [0] : [])];
    this.flowColumns = [...headings.keys()].filter((column) => !taken.includes(column));
    this.labels = this.flowColumns.filter((column) => !splitHeading(table.nameColumn(column)).some((word) => scaleWords.includes(word)));
  }

  /** A merged cell has its time only in the first row. */
  timeOf(cells: readonly string[]): number {
    for (const column of this.timeColumns) this.lastTime[column] = cells[column] || (this.lastTime[column] ?? '');
    return numberCells(this.times, this.lastTime, this.timeColumns);
  }

  flowOf(cells: readonly string[]): number {
    for (const column of this.labels) {
      if (/^[-+.,]?\d/.test(cells[column] ?? '')) this.labels = this.labels.filter((other) => other !== column);
    }
    return this.timeColumns.length > 0 ? numberCells(this.flows, cells, this.flowColumns) : 0;
  }

  describe(): Unread[] {
    if (this.times.size < 2) return [];
    const nameAll = (columns: readonly number[]): string[] => columns.map((column) => this.table.nameColumn(column));
    const flowColumns = this.flows.size > 1 ? nameAll(this.flowColumns) : [];
    return [{ kind: 'times', columns: nameAll(this.timeColumns), count: this.times.size, flowColumns }];
  }
}

/** Rows that agree in these columns get the same number. */
function numberCells(numbers: Map<string, number>, cells: readonly string[], columns: readonly number[]): number {
  const key = columns.length === 1 ? (cells[columns[0] as number] ?? '') : columns.map((column) => cells[column] ?? '').join('\n');
  return getOrInsert(numbers, key, () => numbers.size);
}
