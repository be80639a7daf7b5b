// How one item spreads over the nodes.

import type { Arrivals } from '../../../findings/explanation/arrivals.ts';
import type { PlayedRun } from '../../../output/editor-api/view-model.ts';
import { explainRun } from './account.ts';

export interface Wave {
  /** By node: when it first heard, or Infinity. */
  readonly heardMs: readonly number[];
  /** The finite ones of these, ascending. */
  readonly timesMs: readonly number[];
  /** How many nodes could hear. */
  readonly audience: number;
  /** Those of them that never do. */
  readonly missed: readonly number[];
  readonly isOneOfMany: boolean;
  /** For this long, a node counts as having just heard. */
  readonly freshMs: number;
  /** All nodes that run the protocol. Faulty ones may not count for the audience. */
  readonly members: readonly number[];
  /** Set if it is the one that the explanation measures. */
  readonly arrivals?: Arrivals;
}

export function findWave(run: PlayedRun): Wave | null {
  const { arrivals } = explainRun(run) ?? {};
  return arrivals ? toWave(arrivals, run.topology.nodes.length) : findShownWave(run);
}

/** Null if no node that counts ever hears. */
export function toWave(arrivals: Arrivals, nodeCount: number): Wave | null {
  const { nodes, times, missed, down, byzantine, share, values } = arrivals;
  const uncounted = new Set(share === null ? [] : [...down, ...byzantine]);
  const timesMs = times.flatMap((time, at) => (uncounted.has(nodes[at] as number) ? [] : time / 1e6));
  const members = [...nodes, ...missed].sort((a, b) => a - b);
  if (timesMs.length === 0 || (members.at(-1) as number) >= nodeCount) return null;
  const heardMs = new Array<number>(nodeCount).fill(Infinity);
  for (const [at, node] of nodes.entries()) heardMs[node] = (times[at] as number) / 1e6;
  return {
    heardMs,
    timesMs,
    audience: members.length - uncounted.size,
    missed: missed.filter((node) => !uncounted.has(node)),
    isOneOfMany: values > 1,
    freshMs: measureFreshness(timesMs),
    members,
    arrivals,
  };
}

function measureFreshness(timesMs: readonly number[]): number {
  return ((timesMs[timesMs.length >> 1] as number) - (timesMs[0] as number)) / 8;
}

/** The item that reaches the fewest nodes although it has had time. Among equals, it is the first since the first fault. */
function findShownWave({ scene, bands, topology, durationMs }: PlayedRun): Wave | null {
  const table = scene.shown;
  const line = table?.lines.findIndex(({ kind }) => kind === 'spread') ?? -1;
  if (!table || line < 0) return null;
  const timeOf = (row = 0): number => (table.time[row] as number) / 1e6;
  const rows = [...table.line.keys()].filter((row) => table.line[row] === line);
  const items = [...Map.groupBy(rows, (row) => table.value[row]).values()];
  const longestMs = items.reduce((most, own) => Math.max(most, timeOf(own.at(-1)) - timeOf(own[0])), 0);
  const isEarly = ([first]: readonly number[]): number => Number(timeOf(first) < (bands[0]?.fromMs ?? 0));
  const finished = items.filter(([first]) => timeOf(first) + 1.5 * longestMs <= durationMs);
  const [chosen = items[0]] = finished.sort((a, b) => a.length - b.length || isEarly(a) - isEarly(b));
  if (chosen === undefined) return null;
  const heardMs = new Array<number>(topology.nodes.length).fill(Infinity);
  for (const row of chosen.toReversed()) heardMs[table.node[row] as number] = timeOf(row);
  const timesMs = heardMs.filter(Number.isFinite).sort((a, b) => a - b);
  const members = scene.members[table.lines[line]?.deployment ?? -1] ?? [...heardMs.keys()];
  const missed = members.filter((node) => heardMs[node] === Infinity);
  return { heardMs, timesMs, audience: members.length, missed, isOneOfMany: items.length > 1, freshMs: measureFreshness(timesMs), members };
}
