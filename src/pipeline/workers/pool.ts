import { processors } from '#threads';
import { getOrInsert } from '../../base/get-or-insert.ts';
import type { TraceSink } from '../../execution/simulator/trace/trace.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { RunReport, RunRequest } from '../api.ts';
import type { TrialChoice } from '../simulate-change.ts';
import { type BatchChoice, type BatchResult, BatchTask } from './batch-task.ts';
import type { CampaignPart, WorkerCapacity } from './campaign-part.ts';
import { Campaign, type CampaignHooks } from './campaign-task.ts';
import { ChangeTask, type OnTrial } from './change-task.ts';
import { ExploreTask, ShardTask } from './exploration/explore-task.ts';
import type { GroupSeat } from './exploration/group-memory.ts';
import type { Assignment, PoolTask } from './pool-task.ts';
import { PoolWorker, type Task, WorkerBug } from './pool-worker.ts';
import { type Recording, RecordTask } from './record-task.ts';
import type { RemoteWorkers } from './remote-workers.ts';
import { type RunChoice, type TraceEnd, TraceTask } from './trace-task.ts';
import { Halt, type RecordChoice, type WorkerMessage } from './worker-messages.ts';

/*
 * The worker pool that runs simulations, traces and explorations. Each worker thread has a memory limit, so a runaway
 * specification can kill a worker but never dsys itself.
 *
 * Whenever a worker is idle, the pool asks its tasks (see `pool-task.ts`) for an assignment. Workers start on demand
 * and are then reused, because their compiled protocols and warmed-up JIT code make later seeds much faster. Results
 * never depend on the number of workers.
 */

export interface PoolHooks extends CampaignHooks {
  readonly signal?: AbortSignal;
  /** How long running seeds may continue after cancellation. The default is 0, and SIGTERM leaves them no time. */
  readonly graceMs?: number;
}

/** The cap on the default number of workers. More would only compete for memory. */
const maxDefaultWorkers = 16;
/** How long a worker may take to obey an immediate halt before it is terminated. */
const haltTimeoutMs = 1_000;
/** The kinds of messages that report progress without completing their order. */
const progressKinds: ReadonlySet<WorkerMessage['kind']> = new Set([
  'outcomes',
  'moment',
  'shrinking',
  'rows',
  'exploring',
  'unsaved',
  'news',
]);
/** The target duration of a batch of seeds: long enough to amortize dispatch, and short enough for responsive progress. */
const batchMs = 100;
/** The target duration of a remote batch, which is longer because each transfer costs several milliseconds. */
const remoteBatchMs = 2_000;
/** How often the pool checks whether another worker would be worthwhile. */
const pollMs = 50;
/** How long V8's own threads are busy optimizing the code of a new worker. */
const warmUpMs = 5_000;
/** With this many runs, a further worker makes up for its own warm-up, unless they all end within `shortMs`. */
const manyRuns = 500;
const shortMs = 500;

/** One worker per processor, up to a cap. */
export function defaultWorkers(): number {
  return Math.min(processors, maxDefaultWorkers);
}

/** Runs a request's explorations in a temporary pool with one worker. */
export async function exploreInWorker(
  workerFile: string | URL,
  request: RunRequest,
  signal: AbortSignal,
  onStates: (states: number) => void,
): Promise<RunReport> {
  const pool = new SimulationPool(workerFile, request.limits.memoryMb, 1);
  try {
    return await pool.explore(request, { signal }, onStates);
  } finally {
    pool.close();
  }
}

interface Work {
  readonly task: Task;
  readonly assignment: Assignment;
}

interface Running {
  readonly task: Task;
  /** Resolves the task's promise if the task has finished. */
  readonly conclude: () => void;
  readonly fail: (error: Error) => void;
}

/** Distributes the work of concurrent requests among worker threads. */
export class SimulationPool {
  private readonly workers: PoolWorker[] = [];
  /** The unfinished tasks, in order of submission. */
  private readonly running: Running[] = [];
  private tasks = 0;
  /** An id for each distinct `SystemCode`, which lets workers reuse compiled code across requests. */
  private readonly codes = new WeakMap<SystemCode, number>();
  private codesCount = 0;
  private readonly capacity: WorkerCapacity;
  /** The batches that remote workers are running. */
  private readonly remoteBatches = new Set<Work & { readonly stop: AbortController }>();
  /** Batches that remote workers refused, which must be run locally. */
  private readonly refused: Work[] = [];
  private pollTimer: NodeJS.Timeout | null = null;
  private isClosed = false;
  /** When the first task came. */
  private firstUse: number | null = null;

  constructor(
    private readonly workerFile: string | URL,
    /** The memory limit of each worker. */
    private readonly memoryMb: number,
    private readonly maxWorkers = defaultWorkers(),
    /** If set, seeds run on these remote workers rather than in the pool's own threads. */
    readonly remote: RemoteWorkers | null = null,
  ) {
    this.capacity = { maxWorkers, batchMs, does: remote ? 'the rest' : 'all' };
    if (remote) remote.onRoom = () => this.dispatch();
  }

  /** Starts a worker before there is work for it. */
  startFirst(): void {
    this.start();
  }

  run(request: RunRequest, hooks: PoolHooks = {}): Promise<RunReport> {
    return this.take(new Campaign(++this.tasks, request, hooks), hooks);
  }

  /**
   * Runs one seed of a single-scenario request and streams its complete trace to `sink`. A slow sink applies
   * backpressure to the worker. Rejects if the sink throws.
   */
  trace(request: RunRequest, choice: RunChoice, sink: TraceSink, signal?: AbortSignal): Promise<TraceEnd> {
    return this.take(new TraceTask(++this.tasks, request, choice, sink), { signal });
  }

  /** Repeats one run of a single-scenario request with a trace. */
  record(request: RunRequest, choice: RecordChoice, signal?: AbortSignal): Promise<Recording> {
    return this.take(new RecordTask(++this.tasks, request, choice), { signal });
  }

  /** Runs a request's explorations. `onStates` receives the number of states so far, and `onUnsaved` the reason if checkpoints fail. */
  explore(
    request: RunRequest,
    hooks: Pick<PoolHooks, 'signal' | 'graceMs'> = {},
    onStates?: (states: number) => void,
    onUnsaved?: (reason: string) => void,
  ): Promise<RunReport> {
    return this.take(new ExploreTask(++this.tasks, request, this.remote, onStates, onUnsaved), hooks);
  }

  /** Makes the runs that test a change of the request's system. */
  tryChange(request: RunRequest, choices: readonly TrialChoice[], onTrial: OnTrial, signal?: AbortSignal): Promise<true> {
    return this.take(new ChangeTask(++this.tasks, request, choices, onTrial), { signal });
  }

  /** Takes part in a remote exploration as the worker identified by `seat`. Resolves when the exploration ends. */
  share(request: RunRequest, seat: GroupSeat, onNews: () => void): Promise<true> {
    return this.take(new ShardTask(++this.tasks, request, seat, onNews), {});
  }

  /** Runs seeds for a remote campaign. Resolves with `refused` if their part can't be set up. */
  batch(request: RunRequest, choice: BatchChoice, hooks: Pick<PoolHooks, 'signal' | 'graceMs'>): Promise<BatchResult | 'refused'> {
    return this.take(new BatchTask(++this.tasks, request, choice), hooks);
  }

  private take<Result>(task: PoolTask<Result>, { signal, graceMs = 0 }: Pick<PoolHooks, 'signal' | 'graceMs'>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const timers: NodeJS.Timeout[] = [];
      const onAbort = (): void => {
        task.cancel();
        this.halt(task, Halt.afterSeed);
        const waitMs = signal?.reason === 'SIGTERM' ? 0 : graceMs;
        timers.push(setTimeout(() => this.halt(task, Halt.atOnce), waitMs));
        timers.push(setTimeout(() => this.abandon(task), waitMs + haltTimeoutMs));
        this.dispatch();
      };
      const settle = (act: () => void): void => {
        const at = this.running.indexOf(running);
        if (at < 0) return;
        this.running.splice(at, 1);
        for (const timer of timers) clearTimeout(timer);
        signal?.removeEventListener('abort', onAbort);
        for (const worker of this.workers) worker.forget(task);
        act();
      };
      const conclude = (): void => {
        const result = task.report();
        if (result !== null) settle(() => resolve(result));
      };
      const running: Running = { task, conclude, fail: (error) => settle(() => reject(error)) };
      this.firstUse ??= performance.now();
      this.running.push(running);
      if (signal?.aborted) onAbort();
      else signal?.addEventListener('abort', onAbort);
      this.dispatch();
    });
  }

  /** Terminates the workers. The promises of unfinished tasks never settle. */
  close(): void {
    this.isClosed = true;
    this.remote?.close();
    if (this.pollTimer) clearTimeout(this.pollTimer);
    for (const worker of this.workers.splice(0)) worker.end();
  }

  /** Assigns work to every idle worker, and starts more workers as long as that is worthwhile. */
  private dispatch(): void {
    if (this.isClosed) return;
    for (const running of [...this.running]) running.conclude();
    this.dispatchRemote();
    for (const worker of this.workers) {
      if (worker.assignment) continue;
      const work = this.workFor(worker.lastTask, worker.lastPart);
      if (!work) break;
      worker.take(work.task, work.assignment, this.numberOf(work.task.request.code));
    }
    while (this.workers.length < this.usefulWorkers() && this.workers.every(({ assignment }) => assignment)) {
      const work = this.workFor(null, null);
      if (!work) break;
      this.start().take(work.task, work.assignment, this.numberOf(work.task.request.code));
    }
    this.schedulePoll();
  }

  /** Campaigns leave the last processor to V8 at first. A worker on it would repeat the optimization, and delay that of the others. */
  private usefulWorkers(): number {
    const { maxWorkers, firstUse, running } = this;
    const hasMany = running.some(({ task }) => task instanceof Campaign && task.size >= manyRuns);
    const isWarm = firstUse !== null && performance.now() - firstUse > (hasMany ? shortMs : warmUpMs);
    if (isWarm || maxWorkers !== processors || !running.every(({ task }) => task instanceof Campaign)) return maxWorkers;
    return Math.max(1, processors - 1);
  }

  private dispatchRemote(): void {
    const { remote } = this;
    if (!remote) return;
    while (this.remoteBatches.size < remote.maxBatches) {
      const work = this.workFor(null, null, { maxWorkers: remote.maxBatches, batchMs: remoteBatchMs, does: 'seeds' });
      if (work?.assignment.order.kind !== 'run') break;
      const { task, assignment } = work;
      const { part, seeds } = work.assignment.order;
      const batch = { task, assignment, stop: new AbortController() };
      this.remoteBatches.add(batch);
      remote.run(task.request, part, seeds, batch.stop.signal).then(
        (result) => {
          if (this.remoteBatches.delete(batch)) this.onBatch(batch, result);
        },
        (error: Error) => {
          this.remoteBatches.delete(batch);
          this.running.find((running) => running.task === task)?.fail(error);
        },
      );
    }
  }

  private onBatch(work: Work, result: BatchResult | 'refused'): void {
    const { task, assignment } = work;
    if (result === 'refused') this.refused.push(work);
    else {
      const { blocks, coverage, death, milliseconds } = result;
      blocks.forEach((block, at) => {
        task.receive(assignment, { kind: 'outcomes', block, coverage: at === 0 ? coverage : null });
      });
      if (death) task.died(assignment, death);
      else task.receive(assignment, { kind: 'ran', milliseconds });
    }
    this.dispatch();
  }

  private start(): PoolWorker {
    const worker: PoolWorker = new PoolWorker(this.workerFile, this.memoryMb, {
      onMessage: (message) => this.onMessage(worker, message),
      onBug: (error) => this.onBug(worker, error),
      onDeath: (memoryMb, exitCode) => this.onDeath(worker, memoryMb, exitCode),
    });
    this.workers.push(worker);
    return worker;
  }

  private numberOf(code: SystemCode): number {
    return getOrInsert(this.codes, code, () => ++this.codesCount);
  }

  /**
   * Finds an assignment for a worker that last worked on `task` and `part`. It prefers the same system, and then a
   * system that no other worker is running, because each new system costs a worker compilation and JIT warm-up.
   */
  private workFor(task: Task | null, part: CampaignPart | null, capacity = this.capacity): Work | null {
    const refused = capacity === this.capacity ? this.refused.shift() : undefined;
    if (refused) return refused;
    const now = performance.now();
    const taken = new Set(this.workers.flatMap(({ assignment, lastTask }) => (assignment && lastTask ? [lastTask.request.code] : [])));
    const distance = (other: Task): number => {
      if (other === task) return 0;
      if (other.request.code === task?.request.code) return 1;
      return taken.has(other.request.code) ? 3 : 2;
    };
    const tasks = this.running.map((running) => running.task).filter((each) => capacity.does !== 'seeds' || each.hasWaiting);
    for (const candidate of tasks.sort((a, b) => distance(a) - distance(b))) {
      const assignment = candidate.next(part, now, capacity);
      if (assignment) return { task: candidate, assignment };
    }
    for (const candidate of tasks) {
      const assignment = candidate.help?.(capacity);
      if (assignment) return { task: candidate, assignment };
    }
    return null;
  }

  /** Schedules another dispatch, because only the passage of time reveals that a slow seed is holding up others. */
  private schedulePoll(): void {
    const spare = this.workers.length < this.maxWorkers || this.workers.some(({ assignment }) => !assignment);
    if (this.pollTimer || !spare || !this.running.some(({ task }) => task.hasWaiting)) return;
    this.pollTimer = setTimeout(() => {
      this.pollTimer = null;
      this.dispatch();
    }, pollMs);
  }

  private onMessage(worker: PoolWorker, message: WorkerMessage): void {
    const { assignment, lastTask } = worker;
    if (message.kind === 'bug') {
      this.onBug(worker, Object.assign(new WorkerBug(message.message), { stack: message.stack }));
      return;
    }
    if (!progressKinds.has(message.kind)) worker.assignment = null;
    try {
      if (assignment) lastTask?.receive(assignment, message);
    } catch (error) {
      this.onBug(worker, error instanceof Error ? error : new Error(String(error)));
      return;
    }
    if (message.kind === 'rows') worker.rowsTaken();
    this.dispatch();
  }

  /** An internal error fails the request in which it occurred. */
  private onBug(worker: PoolWorker, error: Error): void {
    this.remove(worker);
    const of = this.running.find(({ task }) => task === worker.lastTask);
    of?.fail(error);
    this.dispatch();
  }

  private onDeath(worker: PoolWorker, memoryMb: number | null, exitCode: number | null): void {
    const { assignment, lastTask } = worker;
    if (memoryMb === null && worker.seed === null) {
      this.onBug(worker, new WorkerBug(`a simulation worker crashed before it had a result (exit code ${exitCode})`));
      return;
    }
    this.remove(worker);
    if (assignment) lastTask?.died(assignment, { seed: worker.seed, memoryMb, exitCode });
    this.dispatch();
  }

  private halt(task: Task, halt: number): void {
    for (const worker of this.workers) if (worker.assignment && worker.lastTask === task) worker.halt(halt);
    for (const batch of this.remoteBatches) if (batch.task === task) batch.stop.abort();
  }

  private abandon(task: Task): void {
    for (const batch of [...this.remoteBatches])
      if (batch.task === task && this.remoteBatches.delete(batch)) task.abandoned(batch.assignment);
    for (const worker of [...this.workers]) {
      const { assignment } = worker;
      if (!assignment || worker.lastTask !== task) continue;
      this.remove(worker);
      task.abandoned(assignment);
    }
    this.dispatch();
  }

  private remove(worker: PoolWorker): void {
    const at = this.workers.indexOf(worker);
    if (at >= 0) this.workers.splice(at, 1);
    worker.end();
  }
}
