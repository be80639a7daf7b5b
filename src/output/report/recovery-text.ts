import stringWidth from 'fast-string-width';
import type { RecoveryRow } from '../../findings/recovery-row.ts';

/** What each fault model does to a service, as the lines of a table. */
export function recoveryTable(rows: readonly RecoveryRow[]): string[] {
  const cells = [
    ['', 'down', 'loses', ''],
    ...rows.map(({ faultModel, goal, downtime, loss, how }) => [faultModel, downtime.text, loss.text, goal ? how : '(not required)']),
  ];
  const widthOf = (column: number): number => Math.max(...cells.map((row) => stringWidth(row[column] ?? '')));
  return cells.map((row) =>
    row
      .map((cell, column) => `  ${cell}${' '.repeat(widthOf(column) - stringWidth(cell))}`)
      .join('')
      .trimEnd(),
  );
}
