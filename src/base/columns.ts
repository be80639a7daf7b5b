import stringWidth from 'fast-string-width';

/** Pads each cell with spaces to the width of its column in a terminal. The last cell of a row stays as it is. */
export function alignColumns<Row extends readonly string[]>(rows: readonly Row[]): Row[] {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [column, cell] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, stringWidth(cell));
  }
  const pad = (cell: string, column: number, row: readonly string[]): string =>
    column === row.length - 1 ? cell : cell + ' '.repeat((widths[column] as number) - stringWidth(cell));
  return rows.map((row) => row.map(pad) as readonly string[] as Row);
}
