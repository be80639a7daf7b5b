import type { Work } from '../../../base/work.ts';

/** Equal costs make the simplex method cycle, so each gets a tiny surcharge. Those of a solution add up to less than this. */
export const maxTieBreaks: number = 0.005;

const precision = 1e-9;
const negligible = 1e-13;
const cellsPerStep = 3;

/**
 * The dual simplex method (Lemke 1954) for a covering problem. Each row gives a basic variable as a linear function of the others,
 * with the constant last. The problem's own variables are numbered from 0, and slack variables are -1.
 */
export class Tableau {
  private constructor(
    private readonly costs: Float64Array,
    private readonly rows: Float64Array[],
    private readonly basic: number[],
    private readonly others: number[],
    private readonly work: Work,
  ) {}

  static create(
    counts: readonly number[],
    columns: readonly { readonly cost: number; readonly rows: readonly number[] }[],
    work: Work,
  ): Tableau {
    const width = columns.length;
    work.spend((counts.length * width) / cellsPerStep);
    const costs = new Float64Array(width + 1);
    const rows = counts.map((count) => new Float64Array(width + 1).fill(-count, width));
    const surcharge = maxTieBreaks / counts.reduce((sum, count) => sum + count, 1);
    for (const [at, column] of columns.entries()) {
      costs[at] = column.cost + surcharge * Math.sqrt(at / width);
      for (const row of column.rows) rows[row]![at] = 1;
    }
    const slack = counts.map(() => -1);
    return new Tableau(costs, rows, slack, [...columns.keys()], work);
  }

  copy(): Tableau {
    this.payForRows(this.rows.length);
    const rows = this.rows.map((row) => row.slice());
    return new Tableau(this.costs.slice(), rows, [...this.basic], [...this.others], this.work);
  }

  /** Requires that a variable is at least or at most a value. */
  bound(variable: number, side: 'least' | 'most', value: number): void {
    this.payForRows(1);
    const width = this.others.length;
    const row = this.rows[this.basic.indexOf(variable)]?.slice() ?? new Float64Array(width + 1);
    if (this.others.includes(variable)) row[this.others.indexOf(variable)] = 1;
    row[width]! -= value;
    this.rows.push(side === 'least' ? row : row.map((cell) => -cell));
    this.basic.push(-1);
  }

  /** The cheapest values of the variables, or null if none cost at most `most`. */
  solve(most: number): Float64Array | null {
    while (this.costs.at(-1)! <= most) {
      const row = this.findMostViolated();
      if (row < 0) return this.readValues();
      const column = this.findCheapestColumn(this.rows[row]!);
      if (column < 0) return null;
      this.pivot(row, column);
    }
    return null;
  }

  private findMostViolated(): number {
    const constants = this.rows.map((row) => row[row.length - 1]!);
    const least = constants.reduce((a, b) => Math.min(a, b), 0);
    return least < -precision ? constants.indexOf(least) : -1;
  }

  private findCheapestColumn(row: Float64Array): number {
    let cheapest = -1;
    let least = Infinity;
    for (let column = 0; column < this.others.length; column++) {
      const price = row[column]! > precision ? this.costs[column]! / row[column]! : Infinity;
      if (price >= least) continue;
      cheapest = column;
      least = price;
    }
    return cheapest;
  }

  private pivot(at: number, column: number): void {
    const row = this.rows[at]!;
    const factor = row[column]!;
    row[column] = -1;
    const cells = divideCells(row, -factor);
    const changed = [this.costs, ...this.rows].filter((other) => other !== row && Math.abs(other[column]!) > negligible);
    this.payForRows(2 + (changed.length * cells.length) / row.length);
    for (const other of changed) substitute(other, column, row, cells);
    [this.basic[at], this.others[column]] = [this.others[column]!, this.basic[at]!];
  }

  private readValues(): Float64Array {
    const values = new Float64Array(this.others.length);
    for (const [at, variable] of this.basic.entries()) if (variable >= 0) values[variable] = this.rows[at]!.at(-1)!;
    return values;
  }

  private payForRows(count: number): void {
    this.work.spend(this.rows.length + (count * this.costs.length) / cellsPerStep);
  }
}

/** Returns the indices of the cells that aren't zero. */
function divideCells(row: Float64Array, divisor: number): number[] {
  const cells: number[] = [];
  for (let cell = 0; cell < row.length; cell++) {
    row[cell] = Math.abs(row[cell]!) > negligible ? row[cell]! / divisor : 0;
    if (row[cell] !== 0) cells.push(cell);
  }
  return cells;
}

/** Replaces the variable of a column by a row. */
function substitute(target: Float64Array, column: number, row: Float64Array, cells: readonly number[]): void {
  const times = target[column]!;
  target[column] = 0;
  for (let at = 0; at < cells.length; at++) target[cells[at]!]! += times * row[cells[at]!]!;
}
