import type { RunRequest } from '../api.ts';
import type { CampaignPart, WorkerCapacity } from './campaign-part.ts';
import type { WorkerMessage, WorkerOrder } from './worker-messages.ts';

/** An order for a worker, and the campaign part that it belongs to. `part` is null for plans, traces and explorations. */
export interface Assignment {
  readonly order: Extract<WorkerOrder, { kind: 'plan' | 'run' | 'conclude' | 'trace' | 'record' | 'explore' | 'trial' }>;
  readonly part: CampaignPart | null;
}

/** Describes how a worker died. */
export interface WorkerDeath {
  /** The seed that it was running, or null if there was none. */
  readonly seed: number | null;
  /** The memory limit that it exceeded, or null if it died for another reason. */
  readonly memoryMb: number | null;
  readonly exitCode: number | null;
}

/** A job for the worker pool. A task knows nothing about threads: the pool asks it for assignments and reports how they went. */
export interface PoolTask<Result> {
  readonly id: number;
  readonly request: RunRequest;
  /** Whether it has unassigned work that might justify another worker later. */
  readonly hasWaiting: boolean;
  /**
   * Returns an assignment for one more worker, or null if none is worthwhile. `preferred` is the part that the worker
   * has already set up. `now` is in milliseconds.
   */
  next(preferred: CampaignPart | null, now: number, capacity: WorkerCapacity): Assignment | null;
  /** Optional work for an otherwise idle worker, which only speeds up another worker's assignment. */
  help?(capacity: WorkerCapacity): Assignment | null;
  /** Stops handing out new work. */
  cancel(): void;
  /** Handles a worker's message about an assignment. An exception fails the task. */
  receive(assignment: Assignment, message: WorkerMessage): void;
  /** Called if a worker dies during an assignment, which is presumed to be the cause. */
  died(assignment: Assignment, death: WorkerDeath): void;
  /** Called if a worker was terminated because it didn't stop in time. */
  abandoned(assignment: Assignment): void;
  /** The result, or null while the task is unfinished. */
  report(): Result | null;
}
