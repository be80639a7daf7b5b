// How one item spreads over the nodes.

import type { ShownTable } from '../../../output/editor-api/scene.ts';

export interface Wave {
  /** By node: when it first heard, or Infinity. */
  readonly heardMs: readonly number[];
  /** The finite ones of these, ascending. */
  readonly timesMs: readonly number[];
  /** How many nodes could hear. */
  readonly audience: number;
  /** For this long, a node counts as having just heard. */
  readonly freshMs: number;
}

/** The wave of the first item that begins to spread at or after `fromMs`, or else of the run's first. */
export function findWave(table: ShownTable | null, nodes: number, audiences: readonly number[], fromMs: number): Wave | null {
  const line = table?.lines.findIndex(({ kind }) => kind === 'spread') ?? -1;
  if (!table || line < 0) return null;
  const rows = [...table.line.keys()].filter((row) => table.line[row] === line);
  const timeOf = (row: number): number => (table.time[row] as number) / 1e6;
  const older = new Set(rows.filter((row) => timeOf(row) < fromMs).map((row) => table.value[row]));
  const first = rows.find((row) => !older.has(table.value[row])) ?? rows[0];
  if (first === undefined) return null;
  const heardMs = new Array<number>(nodes).fill(Infinity);
  for (const row of rows.filter((each) => table.value[each] === table.value[first]).reverse())
    heardMs[table.node[row] as number] = timeOf(row);
  const timesMs = heardMs.filter(Number.isFinite).sort((a, b) => a - b);
  const halfMs = (timesMs[timesMs.length >> 1] as number) - (timesMs[0] as number);
  return { heardMs, timesMs, audience: audiences[table.lines[line]?.deployment ?? -1] ?? nodes, freshMs: halfMs / 8 };
}

export type Hearing = 'not-yet' | 'fresh' | 'heard';

export function hearingOf({ heardMs, freshMs }: Wave, node: number, timeMs: number): Hearing {
  const age = timeMs - (heardMs[node] as number);
  if (age < 0) return 'not-yet';
  return age <= freshMs ? 'fresh' : 'heard';
}
