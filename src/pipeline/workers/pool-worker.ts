import { sharedMemory, startThread } from '#threads';
import type { CampaignPart } from './campaign-part.ts';
import type { Assignment, PoolTask } from './pool-task.ts';
import type { Thread } from './threads.ts';
import { Halt, Shared, type WorkerMessage, type WorkerOrder, type WorkerStart } from './worker-messages.ts';

/** An internal error in a worker, as opposed to an error in the user's specification. */
export class WorkerBug extends Error {}

/** A task with any type of result. */
export type Task = PoolTask<unknown>;

interface PoolWorkerEvents {
  readonly onMessage: (message: WorkerMessage) => void;
  readonly onBug: (error: Error) => void;
  readonly onDeath: (memoryMb: number | null, exitCode: number | null) => void;
}

/** One thread of the pool, and its current assignment. */
export class PoolWorker {
  /** Null while the worker is idle. */
  assignment: Assignment | null = null;
  lastTask: Task | null = null;
  lastPart: CampaignPart | null = null;
  private readonly shared = sharedMemory(Shared.words);
  private readonly thread: Thread;
  private readonly begun = new Set<Task>();
  private sentCode: number | null = null;
  private isEnded = false;

  constructor(workerFile: string | URL, memoryMb: number, { onMessage, onBug, onDeath }: PoolWorkerEvents) {
    const start: WorkerStart = { shared: this.shared };
    const once = (act: () => void): void => {
      if (this.isEnded) return;
      this.isEnded = true;
      act();
    };
    this.thread = startThread<WorkerMessage>(workerFile, start, memoryMb, {
      onMessage: (message) => {
        if (!this.isEnded) onMessage(message);
      },
      onOutOfMemory: () => once(() => onDeath(memoryMb, null)),
      onError: (error) => once(() => onBug(Object.assign(new WorkerBug(error.message), { stack: error.stack }))),
      onExit: (code) => once(() => onDeath(null, code)),
    });
  }

  /** Starts an assignment. `code` is the pool's id for the request's code. */
  take(task: Task, assignment: Assignment, code: number): void {
    this.assignment = assignment;
    this.lastTask = task;
    this.lastPart = assignment.part;
    Atomics.store(this.shared, Shared.halt, Halt.none);
    Atomics.store(this.shared, Shared.position, -1);
    Atomics.store(this.shared, Shared.rowsTaken, 0);
    if (!this.begun.has(task)) this.begin(task, code);
    this.tell(assignment.order);
  }

  private begin(task: Task, id: number): void {
    const { code, ...request } = task.request;
    if (id !== this.sentCode) this.tell({ kind: 'code', id, code });
    this.sentCode = id;
    this.begun.add(task);
    this.tell({ kind: 'begin', campaign: task.id, request });
  }

  /** The seed that the worker is running, or null if there is none. */
  get seed(): number | null {
    const order = this.assignment?.order;
    const position = Atomics.load(this.shared, Shared.position);
    return order?.kind === 'run' ? (order.seeds[position] ?? null) : null;
  }

  halt(halt: number): void {
    Atomics.store(this.shared, Shared.halt, halt);
  }

  /**
   * Acknowledges a chunk of trace rows, so that the worker can continue. This is deferred, because a constant stream of
   * messages would starve other events, such as Ctrl-C.
   */
  rowsTaken(): void {
    const { assignment } = this;
    setImmediate(() => {
      if (this.assignment !== assignment) return;
      Atomics.add(this.shared, Shared.rowsTaken, 1);
      Atomics.notify(this.shared, Shared.rowsTaken);
    });
  }

  forget(task: Task): void {
    if (!this.begun.delete(task) || this.isEnded) return;
    if (this.lastTask === task) this.lastPart = null;
    this.tell({ kind: 'forget', campaign: task.id });
  }

  end(): void {
    // A worker that has never had a task may still be starting up.
    const isIdle = !this.isEnded && this.lastTask !== null && this.assignment === null;
    this.isEnded = true;
    if (isIdle) this.thread.dismiss();
    else this.thread.end();
  }

  private tell(order: WorkerOrder): void {
    this.thread.post(order);
  }
}
