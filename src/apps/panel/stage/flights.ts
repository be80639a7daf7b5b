// Finds the messages that are on their way at some time.

import { type FlightTable, lossType, type Scene } from '../../../output/editor-api/scene.ts';
import { countUpTo } from './sorted.ts';

/** A picture with more messages can't be read. */
export const maxDrawn = 150;

export interface Flight {
  readonly type: number;
  readonly from: number;
  readonly to: number;
  /** From 0 to 1. A loss stays in place and fades. */
  readonly progress: number;
  readonly rank: number;
}

export interface Talk {
  /** The lower node first. */
  readonly ends: readonly [number, number];
  readonly isLost: boolean;
}

export class Flights {
  /** The median time on a link. */
  readonly typicalMs: number;
  /** The types of messages, the most frequent first. */
  readonly types: readonly number[];
  private readonly table: FlightTable;
  /** For each row, the latest end up to it, which allows a binary search. */
  private readonly latestEndMs: Float64Array;

  constructor(
    private readonly scene: Scene,
    private readonly durationMs: number,
  ) {
    this.table = scene.flights;
    const { startMs, endMs, type } = this.table;
    const lengths = Float64Array.from(startMs, (start, row) => (endMs[row] as number) - start).filter((length) => length > 0);
    this.typicalMs = lengths.sort()[lengths.length >> 1] ?? durationMs / 100;
    let latest = 0;
    this.latestEndMs = Float64Array.from(startMs, (_, row) => {
      latest = Math.max(latest, this.endOf(row));
      return latest;
    });
    const byType = [...Map.groupBy(type, (each) => each)].filter(([each]) => each !== lossType);
    this.types = byType.sort((a, b) => b[1].length - a[1].length).map(([each]) => each);
  }

  /** In order of rank. */
  at(timeMs: number): Flight[] {
    const { type, from, to, startMs, rank } = this.table;
    const found: Flight[] = [];
    const last = countUpTo(startMs, timeMs);
    for (let row = countUpTo(this.latestEndMs, timeMs); row < last; row++) {
      const start = startMs[row] as number;
      const end = this.endOf(row);
      if (end <= timeMs) continue;
      const progress = (timeMs - start) / (end - start);
      found.push({ type: type[row] as number, from: from[row] as number, to: to[row] as number, progress, rank: rank[row] as number });
    }
    return found.sort((a, b) => a.rank - b.rank);
  }

  /** The share of the messages around this time that the scene has. */
  keptShareAt(timeMs: number): number {
    const { keptShares } = this.scene;
    return keptShares[Math.min(keptShares.length - 1, Math.floor((timeMs / this.durationMs) * keptShares.length))] ?? 1;
  }

  /** When the next message sets out, or null if one is on its way. */
  endOfLull(timeMs: number): number | null {
    const started = countUpTo(this.table.startMs, timeMs);
    return (this.latestEndMs[started - 1] ?? 0) > timeMs ? null : (this.table.startMs[started] ?? this.durationMs);
  }

  /** A time in this period at which many messages are halfway, or null if none sets out in it. */
  findBusyTime(fromMs: number, toMs: number): number | null {
    const { startMs } = this.table;
    const first = countUpTo(startMs, fromMs);
    const count = countUpTo(startMs, toMs) - first;
    const tries = Math.min(count, 40);
    const times = Array.from({ length: tries }, (_, at) => first + Math.floor((at * count) / tries)).map((row) =>
      Math.min(toMs, ((startMs[row] as number) + this.endOf(row)) / 2),
    );
    const scores = times.map((time) => Math.min(12, this.at(time).length));
    return times[scores.indexOf(Math.max(...scores))] ?? null;
  }

  /** The pairs of nodes between which a message sets out or is lost in a period, with what happened last. */
  listTalks(fromMs: number, toMs: number): Talk[] {
    const { from, to, type, startMs } = this.table;
    const talks = new Map<number, Talk>();
    const first = countUpTo(startMs, fromMs);
    for (let row = countUpTo(startMs, toMs) - 1; row >= first; row--) {
      const low = Math.min(from[row] as number, to[row] as number);
      const high = Math.max(from[row] as number, to[row] as number);
      const key = (high * (high + 1)) / 2 + low;
      if (low !== high && !talks.has(key)) talks.set(key, { ends: [low, high], isLost: type[row] === lossType });
    }
    return [...talks].sort(([a], [b]) => a - b).map(([, talk]) => talk);
  }

  private endOf(row: number): number {
    const { type, endMs } = this.table;
    return (endMs[row] as number) + (type[row] === lossType ? 2 * this.typicalMs : 0);
  }
}
