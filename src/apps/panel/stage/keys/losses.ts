// The keys that members `show` as kept, and the times in which no working member has one.

import { getOrInsert } from '../../../../base/get-or-insert.ts';
import type { PlayedRun } from '../../../../output/editor-api/view-model.ts';

/** From `fromMs` until `toMs`, only members that are down have a key, or none has it since they lost their data. */
export interface KeyLoss {
  /** An index into `ShownTable.values`. */
  readonly key: number;
  readonly fromMs: number;
  /** Infinity if it doesn't come back. */
  readonly toMs: number;
  /** The members that kept it when it was lost. */
  readonly holders: readonly number[];
}

export interface KeptKeys {
  /** All that any member has ever kept. */
  readonly total: number;
  /** In order of their start. */
  readonly losses: readonly KeyLoss[];
}

type Run = Pick<PlayedRun, 'scene' | 'bands' | 'durationMs'>;

/** Null unless a protocol shows its keys. A key that working members drop has expired or was deleted, and isn't lost. */
export function followKeys({ scene: { shown: table }, bands, durationMs }: Run): KeptKeys | null {
  const line = table?.lines.findIndex(({ kind }) => kind === 'keeps') ?? -1;
  if (!table || line < 0 || table.fullAt !== undefined) return null;
  const crashes = bands.filter(({ kind }) => kind === 'crash' || kind === 'outage');
  const downTimes = Map.groupBy(
    crashes.flatMap(({ nodes, fromMs, toMs }) => nodes.map((node) => ({ node, fromMs, toMs: toMs < durationMs ? toMs : Infinity }))),
    ({ node }) => node,
  );
  const changes = new Map<number, Change[]>();
  for (const [row, key] of table.value.entries()) {
    if (table.line[row] !== line) continue;
    const change = { timeMs: (table.time[row] as number) / 1e6, node: table.node[row] as number, keeps: table.index[row] === 1 };
    getOrInsert(changes, key, () => []).push(change);
  }
  const losses = [...changes].flatMap(([key, own]) => listLosses(key, own, (node) => downTimes.get(node) ?? []));
  return { total: changes.size, losses: losses.sort((a, b) => a.fromMs - b.fromMs) };
}

interface Change {
  readonly timeMs: number;
  readonly node: number;
  readonly keeps: boolean;
}

type Period = Pick<KeyLoss, 'fromMs' | 'toMs'>;

function listLosses(key: number, changes: readonly Change[], listDownTimes: (node: number) => readonly Period[]): KeyLoss[] {
  const byTime = Map.groupBy(changes, ({ timeMs }) => timeMs);
  const ofFaults = [...new Set(changes.map(({ node }) => node))].flatMap(listDownTimes).flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  const times = [...new Set([...byTime.keys(), ...ofFaults])].filter(Number.isFinite).sort((a, b) => a - b);
  const holders = new Set<number>();
  const losses: KeyLoss[] = [];
  let open: Omit<KeyLoss, 'toMs'> | null = null;
  for (const now of times) {
    const isUp = (node: number): boolean => listDownTimes(node).every(({ fromMs, toMs }) => now < fromMs || toMs <= now);
    for (const { node, keeps } of byTime.get(now) ?? []) {
      if (keeps) holders.add(node);
      else holders.delete(node);
    }
    const isKept = [...holders].some(isUp);
    if (!isKept && holders.size > 0) open ??= { key, fromMs: now, holders: [...holders].sort((a, b) => a - b) };
    if (!isKept || !open) continue;
    losses.push({ ...open, toMs: now });
    open = null;
  }
  return open ? [...losses, { ...open, toMs: Infinity }] : losses;
}

export function listLostAt({ losses }: KeptKeys, timeMs: number): KeyLoss[] {
  return losses.filter(({ fromMs, toMs }) => fromMs <= timeMs && timeMs < toMs);
}

/** The times in which the same number of keys is lost, unless that is none. */
export function listLossSpells(keys: KeptKeys, durationMs: number): (Period & { readonly count: number })[] {
  const times = [...new Set(keys.losses.flatMap(({ fromMs, toMs }) => [fromMs, Math.min(durationMs, toMs)]))].sort((a, b) => a - b);
  const spells = times
    .slice(1)
    .map((toMs, at) => ({ fromMs: times[at] as number, toMs, count: listLostAt(keys, times[at] as number).length }));
  return spells.filter(({ count }) => count > 0);
}
