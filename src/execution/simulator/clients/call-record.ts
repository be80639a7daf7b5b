/* One row for each call to an operation or a service. Every figure about calls is read from these rows. Times are in ns. */

import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { type Callers, isAmong } from '../../../language/model/callers.ts';
import type { Period, Strip } from '../summary/summary.ts';

/** An `open` call can still be answered in time when the run ends. `refused` includes the answers that `fails:` names. */
export const callOutcomes = ['open', 'good', 'refused', 'unanswered'] as const;

export type CallOutcome = (typeof callOutcomes)[number];

/** One caller's calls of one workload. */
export interface CallSource {
  /** A node, or -1 for a caller that is nowhere. */
  readonly caller: number;
  /** Among how many nodes a first attempt chooses. Infinite if its calls form no series, and so can't show an outage. */
  readonly choices: number;
  /** Undefined for a single call of a scenario, and for the requests of other services. */
  readonly workload?: string | undefined;
  /** Of one attempt. */
  readonly timeout?: number | null;
  /** For requests, the index of their `call` line among those of services. */
  readonly line?: number;
}

export type RowFilter = (row: number) => boolean;

/** Ascending, which is the order in which the calls began. */
export type Rows = readonly number[];

export type CallCounts = Readonly<Record<CallOutcome, number>>;

export interface Latencies {
  /** Ascending. */
  readonly latencies: Float64Array;
  /** How many calls each of those stands for. Absent without bundles. */
  readonly weights?: Float64Array;
}

const outcomeMask: number = 3;
const heldFlag: number = 4;

/** The rows are columns, because requests can be millions. */
export class CallRecord {
  length: number = 0;
  private source: Int32Array;
  private start: Float64Array;
  private end: Float64Array;
  private state: Uint8Array;
  /** Only the calls of operations have these. */
  private readonly targets: number[] = [];
  private readonly sizes: number[] = [];
  /** For the calls that have retried in vain at as many nodes as they have targets: when the last such attempt began. */
  readonly stalls: Map<number, number> = new Map();
  private hasBundles: boolean = false;

  /** @param capacity the number of rows to expect. */
  constructor(
    readonly run: Period,
    capacity: number,
    readonly sources: CallSource[] = [],
  ) {
    this.source = new Int32Array(capacity);
    this.start = new Float64Array(capacity);
    this.end = new Float64Array(capacity);
    this.state = new Uint8Array(capacity);
  }

  addSource(source: CallSource): number {
    return this.sources.push(source) - 1;
  }

  /** Returns the row, which has this outcome at the end of the run until it is closed. So no call can get lost. */
  add(source: number, start: number, outcome: CallOutcome): number {
    if (this.length === this.start.length) this.grow();
    const row = this.length++;
    this.source[row] = source;
    this.start[row] = start;
    this.close(row, outcome, this.run.to);
    return row;
  }

  /** Describes the latest row further. Call it for all rows of a record, or for none. */
  describe(firstTarget: number, size: number): void {
    this.targets.push(firstTarget);
    this.sizes.push(size);
    this.hasBundles ||= size !== 1;
  }

  close(row: number, outcome: CallOutcome, end: number): void {
    this.state[row] = ((this.state[row] as number) & heldFlag) | callOutcomes.indexOf(outcome);
    this.end[row] = end;
  }

  /** Marks a request that has waited for a need of its service. The timeline counts that outage already. */
  hold(row: number): void {
    this.state[row] = (this.state[row] as number) | heldFlag;
  }

  isHeld(row: number): boolean {
    return ((this.state[row] as number) & heldFlag) !== 0;
  }

  outcomeOf(row: number): CallOutcome {
    return callOutcomes[(this.state[row] as number) & outcomeMask] as CallOutcome;
  }

  sourceOf(row: number): CallSource {
    return this.sources[this.source[row] as number] as CallSource;
  }

  startOf(row: number): number {
    return this.start[row] as number;
  }

  endOf(row: number): number {
    return this.end[row] as number;
  }

  /** Infinite for a failed call, and the wait so far for an open one. */
  readonly waitOf = (row: number): number => (this.isFailed(row) ? Infinity : this.endOf(row) - this.startOf(row));

  targetOf(row: number): number {
    return this.targets[row] ?? -1;
  }

  sizeOf(row: number): number {
    return this.sizes[row] ?? 1;
  }

  readonly isGood: RowFilter = (row) => this.outcomeOf(row) === 'good';

  readonly isFailed: RowFilter = (row) => !this.isGood(row) && this.hasEnded(row);

  readonly hasEnded: RowFilter = (row) => this.outcomeOf(row) !== 'open';

  /** Whether a call was still open at `measure_from`, or came later. */
  readonly isMeasured: RowFilter = (row) => this.endOf(row) >= this.run.from;

  readonly isServed: RowFilter = (row) => this.isMeasured(row) && this.isGood(row);

  /** The latencies of those calls. Ask only once the record is complete. */
  readonly sortServed: () => Latencies = once(() => this.sortLatencies(this.isServed));

  /** The calls of some callers. */
  select(callers: Callers | undefined): CallRecord {
    if (!callers) return this;
    return this.splitBy((source) => isAmong(source, callers) || undefined).get(true) ?? new CallRecord(this.run, 0, this.sources);
  }

  /** A record for each key, with the same sources. Those without a key are left out. */
  splitBy<Key>(findKey: (source: CallSource) => Key | undefined): Map<Key, CallRecord> {
    const parts = new Map<Key, CallRecord>();
    const bySource = this.sources.map((source) => {
      const key = findKey(source);
      return key === undefined ? undefined : getOrInsert(parts, key, () => new CallRecord(this.run, 0, this.sources));
    });
    for (let row = 0; row < this.length; row++) bySource[this.source[row] as number]?.copy(this, row);
    return parts;
  }

  /** The calls of each outcome, where a bundle counts as all of its calls. */
  count(filter: RowFilter = this.isMeasured): CallCounts {
    const counts: Record<CallOutcome, number> = { open: 0, good: 0, refused: 0, unanswered: 0 };
    for (let row = 0; row < this.length; row++) if (filter(row)) counts[this.outcomeOf(row)] += this.sizeOf(row);
    return counts;
  }

  sum(rows: Rows): number {
    return rows.reduce((sum, row) => sum + this.sizeOf(row), 0);
  }

  list(filter: RowFilter): Rows {
    return Array.from(this.collect(filter, (row) => row));
  }

  /** For each of the equal parts of a time: the calls that were answered in it, and the failures and longest answer of those begun in it. */
  countOverTime(duration: number, bins: number): Pick<Strip, 'answered' | 'failed' | 'slowest'> {
    const binOf = (time: number): number => Math.max(0, Math.min(bins - 1, Math.floor((time / duration) * bins) || 0));
    const answered = new Array<number>(bins).fill(0);
    const failed = new Array<number>(bins).fill(0);
    const slowest = new Array<number | null>(bins).fill(null);
    for (let row = 0; row < this.length; row++) {
      const begun = binOf(this.startOf(row));
      if (this.isFailed(row)) failed[begun]! += this.sizeOf(row);
      if (!this.isGood(row)) continue;
      answered[binOf(this.endOf(row))]! += this.sizeOf(row);
      slowest[begun] = Math.max(slowest[begun] ?? 0, this.waitOf(row));
    }
    return { answered, failed, slowest };
  }

  /** @param waitOf by default, the time from the start of a call to its end. */
  sortLatencies(filter: RowFilter, waitOf: (row: number) => number = (row) => this.endOf(row) - this.startOf(row)): Latencies {
    if (!this.hasBundles) return { latencies: this.collect(filter, waitOf).sort() };
    const rows = this.collect(filter, (row) => row).sort((a, b) => waitOf(a) - waitOf(b) || 0);
    const weights = rows.map((row) => this.sizeOf(row));
    return { latencies: rows.map(waitOf), ...(weights.some((size) => size !== 1) && { weights }) };
  }

  /** A number for each row that passes the filter. */
  collect(filter: RowFilter, read: (row: number) => number): Float64Array {
    let count = 0;
    for (let row = 0; row < this.length; row++) if (filter(row)) count++;
    const values = new Float64Array(count);
    for (let row = 0, at = 0; at < count; row++) if (filter(row)) values[at++] = read(row);
    return values;
  }

  /** When the first and the last of these calls began. */
  findPeriod(filter: RowFilter): Period | undefined {
    let [from, to] = [Infinity, -Infinity];
    for (let row = 0; row < this.length; row++) {
      if (!filter(row)) continue;
      from = Math.min(from, this.startOf(row));
      to = Math.max(to, this.startOf(row));
    }
    return from <= to ? { from, to } : undefined;
  }

  private copy(from: CallRecord, row: number): void {
    const own = this.add(from.source[row] as number, from.startOf(row), 'open');
    this.state[own] = from.state[row] as number;
    this.end[own] = from.endOf(row);
    if (from.stalls.has(row)) this.stalls.set(own, from.stalls.get(row) as number);
    if (from.targets.length > 0) this.describe(from.targetOf(row), from.sizeOf(row));
  }

  private grow(): void {
    const capacity = Math.max(64, 2 * this.length);
    const moveTo = <Column extends Int32Array | Float64Array | Uint8Array>(larger: Column, column: Column): Column => {
      larger.set(column);
      return larger;
    };
    this.source = moveTo(new Int32Array(capacity), this.source);
    this.start = moveTo(new Float64Array(capacity), this.start);
    this.end = moveTo(new Float64Array(capacity), this.end);
    this.state = moveTo(new Uint8Array(capacity), this.state);
  }
}

export function mergeLatencies(parts: readonly Latencies[]): Latencies {
  if (parts.length === 1) return parts[0] as Latencies;
  const all = parts.flatMap(({ latencies, weights }) => Array.from(latencies, (time, at) => ({ time, weight: weights?.[at] ?? 1 })));
  all.sort((a, b) => a.time - b.time);
  return { latencies: Float64Array.from(all, ({ time }) => time), weights: Float64Array.from(all, ({ weight }) => weight) };
}

/** The calls that have ended, well or badly. */
export function sumEnded({ good, refused, unanswered }: CallCounts): number {
  return good + refused + unanswered;
}
