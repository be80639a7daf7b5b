import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import { type LostSeed, maxLostSeeds } from '../../execution/simulator/verdicts/lost-seeds.ts';
import type { Finding } from '../../findings/finding.ts';
import type { PartRecord, Shard, StoredBlock } from '../../stored/campaign/campaign-record.ts';
import type { PlannedPart } from '../plan.ts';

/** The maximum number of seeds in a batch, however fast they run. */
const maxBatchSeeds = 10_000;
/** The remaining work, in milliseconds, that justifies starting another worker and compiling the part there. */
const worthHelpMs = 60;

/** Schedules the seeds of one part of a campaign (a scenario or one of its variants), and tracks their progress. */
export class CampaignPart {
  result: ScenarioResult | null = null;
  /** The first result of a search's deciding part, which is then concluded again in full. */
  trialResult: ScenarioResult | null = null;
  /** The findings that explain why the part has no result. */
  refusal: readonly Finding[] | null = null;
  /** Whether a worker is computing the part's verdicts. */
  concluding = false;
  /** Set after a worker died while concluding the part. The retry then skips tracing and shrinking. */
  diedConcluding = false;
  /** The number of seeds in this shard, finished or not. */
  readonly total: number;
  /** The number of workers that are running its seeds. */
  workers = 0;

  /** Seeds that must be reassigned because their worker died before it ran them, in ascending order. */
  private returned: number[] = [];
  /** `next` and `end` delimit the seeds that have not been assigned yet, as offsets from the first seed. */
  private next: number;
  private end: number;
  /** The number of seeds between `next` and `end` that still have to be run. */
  private left = 0;
  private readonly step: number;
  private readonly first: number;
  /** The time at which the first seed was assigned, in milliseconds. */
  private since: number | null = null;
  /** The number of seeds that have finished since then. */
  private ranCount = 0;
  /** The total time that workers spent on those seeds. */
  private busyMs = 0;

  constructor(
    readonly plan: PlannedPart,
    /** The outcomes so far. Seeds in this record are not run again. */
    private readonly record: PartRecord,
    shard: Shard | null,
  ) {
    this.first = plan.firstSeed;
    this.next = shard ? shard.index - 1 : 0;
    this.step = shard ? shard.of : 1;
    this.end = plan.seeds;
    this.total = Math.max(0, Math.ceil((this.end - this.next) / this.step));
    this.endAfter(record.limit);
  }

  /** The number of seeds that have not been assigned to a worker. */
  get waiting(): number {
    return this.refusal ? 0 : this.left + this.returned.length;
  }

  get done(): number {
    return this.record.seeds.size + this.record.lost.length;
  }

  /** The number of finished seeds whose outcome alone makes the scenario fail. */
  get failing(): number {
    return this.record.failing;
  }

  get isFinished(): boolean {
    return this.workers === 0 && !this.concluding && (this.result !== null || this.refusal !== null);
  }

  get mayConclude(): boolean {
    return this.waiting === 0 && this.workers === 0 && !this.concluding && this.result === null && this.refusal === null;
  }

  get blocks(): readonly StoredBlock[] {
    return this.record.closed();
  }

  get coverage(): CoverageData | null {
    return this.record.coverage;
  }

  get lost(): readonly LostSeed[] {
    return this.record.lost;
  }

  /** Whether enough work remains to justify another worker. `now` is in milliseconds. */
  isWorthHelp(now: number): boolean {
    if (this.waiting === 0 || this.since === null) return false;
    const elapsed = now - this.since;
    return this.ranCount === 0 ? elapsed > worthHelpMs : this.waiting * this.perSeed(elapsed) > worthHelpMs;
  }

  /** Assigns the next batch of seeds to a worker. */
  take(now: number, { maxWorkers, batchMs, does }: WorkerCapacity): number[] {
    this.since ??= now;
    this.workers += 1;
    const share = Math.ceil(this.waiting / (2 * maxWorkers));
    // Elapsed time would include transfer and queueing for remote batches, so their reported run time is used instead.
    const perSeed = does === 'seeds' ? this.busyMs / Math.max(1, this.ranCount) : this.perSeed(now - this.since);
    const wanted = this.ranCount === 0 ? 1 : Math.max(1, Math.round(batchMs / Math.max(1e-3, perSeed)));
    const count = Math.min(share, wanted, maxBatchSeeds);
    const seeds = this.returned.splice(0, count);
    while (seeds.length < count) {
      const seed = this.first + this.next;
      this.next += this.step;
      if (this.isKnown(seed)) continue;
      this.left -= 1;
      seeds.push(seed);
    }
    return seeds;
  }

  /** Records the outcomes in an encoded `SeedBlock`. If a seed reached a limit, all later seeds are dropped. */
  ran(block: Uint8Array, coverage: CoverageData | null): void {
    const { record } = this;
    const before = record.seeds.size;
    const { limit } = record;
    record.add(block, coverage);
    this.ranCount += record.seeds.size - before;
    if (record.limit < limit) this.endAfter(record.limit);
  }

  /** Records that a worker finished its batch, and how long it took. */
  ended(milliseconds = 0): void {
    this.workers -= 1;
    this.busyMs += milliseconds;
  }

  /** Records that a worker died while running the seed `lost`, and requeues the rest of its batch. */
  diedAt(given: readonly number[], lost: LostSeed): void {
    const { seeds, lost: all } = this.record;
    // The worker may have died just after it reported that seed.
    if (!seeds.has(lost.seed)) all.push(lost);
    this.returned.push(...given.filter((seed) => !this.isKnown(seed) && seed - this.first < this.end));
    this.returned.sort((a, b) => a - b);
    const last = all.map(({ seed }) => seed).sort((a, b) => a - b)[maxLostSeeds - 1];
    if (last !== undefined) this.endAfter(last);
  }

  /** Stops assigning seeds. */
  dropWaiting(): void {
    this.end = Math.min(this.end, this.next);
    this.left = 0;
    this.returned = [];
  }

  private endAfter(seed: number): void {
    this.end = Math.min(this.end, seed - this.first + 1);
    this.left = this.count();
    this.returned = this.returned.filter((other) => other - this.first < this.end);
  }

  private count(): number {
    // The fast path for a new campaign, which avoids iterating over as many as a billion seeds.
    if (this.record.seeds.size + this.record.lost.length === 0) return Math.max(0, Math.ceil((this.end - this.next) / this.step));
    let count = 0;
    for (let at = this.next; at < this.end; at += this.step) if (!this.isKnown(this.first + at)) count += 1;
    return count;
  }

  private isKnown(seed: number): boolean {
    return this.record.seeds.has(seed) || this.record.lost.some((lost) => lost.seed === seed);
  }

  /** The wall-clock time that one worker takes per seed, in milliseconds and including setup. */
  private perSeed(elapsed: number): number {
    return Math.max(1e-3, (elapsed * Math.max(1, this.workers)) / Math.max(1, this.ranCount));
  }
}

/** Describes the group of workers, local or remote, that is asking for work. */
export interface WorkerCapacity {
  /** The maximum number of concurrent workers. */
  readonly maxWorkers: number;
  /** The target duration of a batch of seeds. */
  readonly batchMs: number;
  /** The kind of work that they accept: running seeds, everything else, or both. */
  readonly does: 'seeds' | 'the rest' | 'all';
}
