import { startThread } from '#threads';
import type { DeploymentCard, GrowingCard } from '../api.ts';
import type { MappedOverview } from '../mapped-overview.ts';
import type { AnalysisRequest, AnalysisResult, WorkerAnswer, WorkerQuestion } from './analysis-worker.ts';
import { WorkerBug } from './pool-worker.ts';
import type { Thread } from './threads.ts';

export type AnalysisAnswer =
  | ({ readonly kind: 'done' } & AnalysisResult)
  /** The request was canceled or ran out of memory. No more cards will follow. */
  | { readonly kind: 'stopped'; readonly why: 'cancelled' | 'memory' };

/** Receives each finished card and, if the request asked for them, its partial versions. */
export type OnCard = (card: DeploymentCard | GrowingCard) => void;

interface Pending {
  readonly onCard: OnCard | undefined;
  readonly onVerdict: ((view: MappedOverview) => void) | undefined;
  readonly resolve: (answer: AnalysisAnswer) => void;
  readonly reject: (error: Error) => void;
}

/** An idle worker is terminated after this many milliseconds. */
const maxIdleMs = 60_000;

/**
 * Runs analyses in a worker thread with a memory limit, so that a long search never blocks the caller. Requests are
 * answered in order, and later ones benefit from the worker's caches.
 */
export class AnalysisClient {
  private worker: Thread | null = null;
  private readonly pending = new Map<number, Pending>();
  private lastId = 0;
  private idleTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly workerFile: string | URL,
    /** Whether to terminate an idle worker after a while, which frees its memory but loses its caches. */
    private readonly closesWhenIdle = false,
    private readonly memoryMb = 1024,
  ) {}

  /** Whether any request is pending. */
  get busy(): boolean {
    return this.pending.size > 0;
  }

  /** Starts the worker ahead of the first request. An idle worker doesn't keep the process alive. */
  start(): void {
    clearTimeout(this.idleTimer);
    this.worker ??= this.newWorker();
    this.worker.keepAwake(this.busy);
  }

  /** Sends a request. Cards arrive through `onCard` before the promise resolves. Rejects with `WorkerBug` on an internal error. */
  ask(request: AnalysisRequest, onCard?: OnCard, onVerdict?: Pending['onVerdict']): Promise<AnalysisAnswer> {
    const id = ++this.lastId;
    return new Promise((resolve, reject) => {
      this.pending.set(id, { onCard, onVerdict, resolve, reject });
      this.start();
      this.worker?.post({ id, request } satisfies WorkerQuestion);
    });
  }

  /** Cancels all pending requests, which resolve with `stopped`. The next request starts a new worker. */
  cancel(): void {
    if (this.busy) this.stop('cancelled');
  }

  /** Terminates the worker. */
  close(): void {
    this.stop('cancelled');
  }

  private newWorker(): Thread {
    const ifCurrent = (act: () => void): void => {
      if (worker === this.worker) act();
    };
    const worker = startThread<WorkerAnswer>(this.workerFile, null, this.memoryMb, {
      onMessage: (answer) => ifCurrent(() => this.receive(answer)),
      onOutOfMemory: () => ifCurrent(() => this.stop('memory')),
      onError: (error) => ifCurrent(() => this.fail(Object.assign(new WorkerBug(error.message), { stack: error.stack }))),
      onExit: (code) => ifCurrent(() => this.fail(new WorkerBug(`the worker for the analysis crashed (exit code ${code})`))),
    });
    return worker;
  }

  private receive(answer: WorkerAnswer): void {
    const question = this.pending.get(answer.id);
    if (!question) return;
    if (answer.kind === 'card' || answer.kind === 'growing') {
      question.onCard?.(answer.card);
      return;
    }
    if (answer.kind === 'verdict') {
      question.onVerdict?.(answer.view);
      return;
    }
    this.pending.delete(answer.id);
    if (!this.busy) {
      // An idle worker must not keep the process alive.
      this.worker?.keepAwake(false);
      if (this.closesWhenIdle) this.idleTimer = setTimeout(() => this.close(), maxIdleMs);
    }
    if (answer.kind === 'done') question.resolve(answer);
    else question.reject(Object.assign(new WorkerBug(answer.message), { stack: answer.stack }));
  }

  private stop(why: 'cancelled' | 'memory'): void {
    for (const { resolve } of this.forget()) resolve({ kind: 'stopped', why });
  }

  private fail(error: Error): void {
    for (const { reject } of this.forget()) reject(error);
  }

  /** Terminates the worker, and removes and returns its pending requests. */
  private forget(): Pending[] {
    const { worker } = this;
    clearTimeout(this.idleTimer);
    this.worker = null;
    worker?.end();
    const questions = [...this.pending.values()];
    this.pending.clear();
    return questions;
  }
}
