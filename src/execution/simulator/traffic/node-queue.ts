import type { GraphNode } from '../../../analysis/services/graph.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Random } from '../../../base/random.ts';
import { patienceAt } from '../../../base/traffic.ts';
import { Sampler } from '../../../language/model/random/sampler.ts';
import type { Period } from '../summary/summary.ts';
import type { HeldWorkers } from './held-workers.ts';
import { Workers } from './workers.ts';

/** The diagram of a run shows its load in this many windows. */
const windows = 40;

/** Whether a node rejects most requests is decided again after this many. */
const admissionsPerVerdict = 50;

/** In ns. */
const shortestBacklog: number = 0.1e9;

/** The workers of one node, which take requests in the order of their arrival. Times are in ns. */
export class NodeQueue {
  /** When every request that arrived had to wait for too long. */
  readonly behind: Period[] = [];
  /** When it rejected most requests, even if a short `queue` ran empty now and then. */
  readonly rejecting: Period[] = [];
  /** The requests that it has admitted since it last rejected most. */
  private admittedInRow: number = Infinity;
  /** The longer times in which every request had to wait, and when the last one didn't. */
  private readonly busy: Period[] = [];
  private idleAt: number = 0;
  /** For each window, the work that arrived as a share of the capacity, and the longest wait. */
  private readonly loads: number[] = new Array<number>(windows).fill(0);
  readonly waits: number[] = new Array<number>(windows).fill(0);
  /** For each window, its arrivals, and the sum of the shares of held workers that they found taken. */
  private readonly found = new Map<number, { arrivals: number; taken: number }>();
  private readonly loadOfOne: number;
  private readonly work: Sampler;
  private readonly patience: number;
  private readonly cores: Workers;
  private wasBehind = false;
  private admissions = { all: 0, rejected: 0 };
  /** From when it rejects over half of the requests until that is at most a quarter, so that chance doesn't end a jam. */
  private rejectsMost = false;
  /** The wait that its latest caller tolerates. */
  private limit = Infinity;

  constructor(
    node: GraphNode,
    private readonly random: Random,
    private readonly end: number,
    private readonly endOf: (start: number, work: number) => number,
    /** Null if a request needs no worker while it waits for others. */
    readonly held: HeldWorkers | null,
    /** The messages or visits of protocols per second. */
    otherRate: number,
  ) {
    const { cpu, capacity = Infinity, workers = 1 } = node;
    this.work = new Sampler(cpu ?? { kind: 'exponential', mean: 1e9 / capacity });
    this.patience = patienceAt(node);
    this.loadOfOne = (windows * 1e9) / capacity / end;
    this.cores = new Workers({ rate: capacity, workers, work: this.work.distribution }, end, endOf);
    this.cores.taken = otherRate / capacity;
  }

  /** The share of the run for which its workers were busy. */
  get utilization(): number {
    return Math.max(this.cores.utilization, this.held ? this.held.busy / this.held.count / this.end : 0);
  }

  /** How long a request that has its worker would wait for a core. */
  waitForCore(now: number): number {
    return this.cores.waitAt(now);
  }

  /** How long a request that arrives now would wait, or with held workers the first in line has. */
  waitAt(now: number, timeout: number | null): number {
    const wait = this.waitForCore(now) + (this.held?.longestWait ?? 0);
    if (wait === 0 && now - this.idleAt > shortestBacklog) this.busy.push({ from: this.idleAt, to: now });
    if (wait === 0) this.idleAt = now;
    this.limit = timeout ?? this.patience;
    const isBehind = wait > this.limit;
    if (isBehind)
      this.behind.push({ from: this.wasBehind ? (this.behind.pop() as Period).from : now - (this.held?.longestWait ?? 0), to: now });
    this.wasBehind = isBehind;
    const window = Math.floor((windows * now) / this.end);
    if (window >= windows) return wait;
    this.loads[window] = (this.loads[window] as number) + this.loadOfOne;
    if (this.held) {
      const found = getOrInsert(this.found, window, () => ({ arrivals: 0, taken: 0 }));
      found.arrivals++;
      found.taken += this.held.taken / this.held.count;
    }
    this.waits[window] = Math.max(this.waits[window] as number, Math.min(wait, this.end));
    return wait;
  }

  /** Returns how long the work takes. */
  serve(start: number, cpu: Sampler = this.work): number {
    const work = cpu.draw(this.random);
    this.cores.occupy(start, work);
    return this.endOf(start, work) - start;
  }

  /** For each window, the load of its cores or of its held workers, whichever is higher. */
  listLoads(): number[] {
    return this.loads.map((load, window) => {
      const { arrivals = 1, taken = 0 } = this.found.get(window) ?? {};
      return Math.max(load + this.cores.taken, taken / arrivals);
    });
  }

  /** A `queue` below the timeout keeps all waits short, so only the rejections show an overload. */
  countAdmission(isAdmitted: boolean, now: number): void {
    const { admissions, rejecting } = this;
    if (this.rejectsMost && !isAdmitted) {
      const continued = 2 * this.admittedInRow < admissionsPerVerdict ? rejecting.pop() : undefined;
      rejecting.push({ from: continued?.from ?? now, to: Math.min(now, this.end) });
      this.admittedInRow = 0;
    } else this.admittedInRow++;
    admissions.rejected += Number(!isAdmitted);
    if (++admissions.all < admissionsPerVerdict) return;
    this.rejectsMost = (this.rejectsMost ? 4 : 2) * admissions.rejected > admissions.all;
    this.admissions = { all: 0, rejected: 0 };
  }

  isJammedAt(now: number): boolean {
    const wait = this.waitForCore(now) + (this.held?.longestWait ?? 0);
    return (this.wasBehind && wait > this.limit) || (this.rejectsMost && wait > 0);
  }

  /** When it has worked off what it had at this time. */
  findIdleTime(time: number): number {
    const backlog = this.busy.find(({ from, to }) => from <= time && time < to);
    return backlog?.to ?? (this.idleAt <= time ? Infinity : time);
  }

  /** Whether it is still behind at the end of the run. */
  get isBehind(): boolean {
    return this.wasBehind;
  }
}
