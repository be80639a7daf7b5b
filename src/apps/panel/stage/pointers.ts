// The first label whose values are nodes, which pictures draw as arrows.

import type { PlayedRun } from '../../../output/editor-api/view-model.ts';
import { bandsAt } from './faults.ts';
import { countUpTo } from './sorted.ts';

export interface Pointers {
  readonly name: string;
  readonly isList: boolean;
  /** For each node, the node at which it points, or -1. */
  listTargets(timeMs: number): number[];
  /** Those just before the first fault. Without one, they are those at the end. */
  readonly usual: readonly number[];
  readonly usualMs: number;
}

const samples = 200;

export function findPointers({ scene: { shown }, topology, bands, durationMs }: PlayedRun): Pointers | null {
  const line = shown?.lines.find(({ points }) => points);
  if (!shown || !line) return null;
  const indices = new Map<unknown, number>(topology.nodes.map(({ name }, node) => [name, node]));
  const readTarget = (row: number): number => {
    const value = shown.values[shown.value[row] as number];
    return indices.get(typeof value === 'object' ? value.items[0] : value) ?? -1;
  };
  const rows = [...shown.line.keys()].filter((row) => shown.lines[shown.line[row] as number] === line);
  const byNode = Map.groupBy(rows, (row) => shown.node[row]);
  const histories = topology.nodes.map((_, node) => {
    const own = byNode.get(node) ?? [];
    return { times: own.map((row) => shown.time[row] as number), targets: own.map(readTarget) };
  });
  const endMs = (shown.fullAt ?? Infinity) / 1e6;
  const listTargets = (timeMs: number): number[] =>
    histories.map(({ times, targets }) => (timeMs > endMs ? -1 : (targets[countUpTo(times, Math.round(timeMs * 1e6)) - 1] ?? -1)));
  const usualMs = Math.min(endMs, (bands.find(({ fromMs }) => fromMs > 0)?.fromMs ?? durationMs) - 1e-3);
  return { name: line.name, isList: line.points === 'first', listTargets, usual: listTargets(usualMs), usualMs };
}

/** How many working nodes point at a crashed one, in the middle of equal parts of the run. */
export function countStale(run: PlayedRun, { listTargets }: Pointers): number[] {
  return Array.from({ length: samples }, (_, at) => {
    const timeMs = ((at + 0.5) * run.durationMs) / samples;
    const down = new Set(bandsAt(run, timeMs).flatMap(({ kind, nodes }) => (kind === 'crash' || kind === 'outage' ? nodes : [])));
    return down.size === 0 ? 0 : listTargets(timeMs).filter((target, node) => down.has(target) && !down.has(node)).length;
  });
}
