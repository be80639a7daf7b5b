import { LazyTrace } from '../../execution/simulator/trace/lazy-trace.ts';
import type { Trace } from '../../execution/simulator/trace/trace.ts';
import type { RunRequest } from '../api.ts';
import type { Assignment, PoolTask, WorkerDeath } from './pool-task.ts';
import type { RecordChoice, WorkerMessage } from './worker-messages.ts';

/** A repetition has no trace if it was canceled, if it needed too much memory, or if it differs from the earlier run. */
export type Recording = Trace | 'cancelled' | 'memory' | 'differs';

/** Repeats a run in a worker, to record all that the request's limits allow. */
export class RecordTask implements PoolTask<Recording> {
  readonly hasWaiting = false;
  private isBegun = false;
  private end: Recording | null = null;

  constructor(
    readonly id: number,
    readonly request: RunRequest,
    private readonly choice: RecordChoice,
  ) {}

  next(): Assignment | null {
    if (this.isBegun || this.end) return null;
    this.isBegun = true;
    return { order: { kind: 'record', campaign: this.id, choice: this.choice }, part: null };
  }

  cancel(): void {
    if (!this.isBegun) this.abandoned();
  }

  receive(_: Assignment, message: WorkerMessage): void {
    if (message.kind === 'refused') this.end = 'differs';
    else if (message.kind === 'recorded') this.end = typeof message.trace === 'string' ? message.trace : new LazyTrace(message.trace);
  }

  died(_: Assignment, { memoryMb }: WorkerDeath): void {
    this.end = memoryMb === null ? 'cancelled' : 'memory';
  }

  abandoned(): void {
    this.end = 'cancelled';
  }

  report(): Recording | null {
    return this.end;
  }
}
