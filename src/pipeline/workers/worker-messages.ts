import type { RunMoment } from '../../execution/simulator/run-moment.ts';
import type { ShrinkOptions } from '../../execution/simulator/shrink/shrink-result.ts';
import type { PackedTrace } from '../../execution/simulator/trace/packed-trace.ts';
import type { Trace } from '../../execution/simulator/trace/trace.ts';
import type { CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import type { LostSeed } from '../../execution/simulator/verdicts/lost-seeds.ts';
import type { Finding } from '../../findings/finding.ts';
import type { StoredBlock } from '../../stored/campaign/campaign-record.ts';
import type { RunReport, RunRequest } from '../api.ts';
import type { Plan, PlannedPart } from '../plan.ts';
import type { TrialChoice, TrialResult } from '../simulate-change.ts';
import type { GroupSeat } from './exploration/group-memory.ts';
import type { SentResult } from './sent-result.ts';

/** A message from the pool to a worker. Every order except `code`, `begin` and `forget` is completed by exactly one reply. */
export type WorkerOrder =
  /** Sets the code of the requests that follow. It is large, so it is only sent when it changes. The same code has the same `id`. */
  | { readonly kind: 'code'; readonly id: number; readonly code: RunRequest['code'] }
  /** Registers a request under the id `campaign`, which later orders refer to. */
  | { readonly kind: 'begin'; readonly campaign: number; readonly request: Omit<RunRequest, 'code'> }
  | { readonly kind: 'forget'; readonly campaign: number }
  | { readonly kind: 'plan'; readonly campaign: number }
  | { readonly kind: 'run'; readonly campaign: number; readonly part: PlannedPart; readonly seeds: readonly number[] }
  | {
      readonly kind: 'conclude';
      readonly campaign: number;
      readonly part: PlannedPart;
      readonly runs: EncodedRuns;
      readonly isTrial: boolean;
    }
  /** Runs a request's explorations. `seat` is the worker's position in a group that may share the search. */
  | { readonly kind: 'explore'; readonly campaign: number; readonly seat: GroupSeat | null }
  /** Makes one of the runs that test a change. */
  | { readonly kind: 'trial'; readonly campaign: number; readonly choice: TrialChoice }
  /** Repeats one run of a single-scenario request with a trace. */
  | { readonly kind: 'record'; readonly campaign: number; readonly choice: RecordChoice }
  /** Runs one seed of a single-scenario request and streams its complete trace. */
  | { readonly kind: 'trace'; readonly campaign: number; readonly variant: string | null; readonly seed: number };

/** An earlier run of a single-scenario request. */
export interface RecordChoice {
  readonly variant: string | null;
  readonly seed: number;
  readonly digest: string;
  /** Whether it ended as soon as it had lost a goal. */
  readonly isPartial: boolean;
}

export interface EncodedRuns {
  readonly blocks: readonly StoredBlock[];
  readonly lost: readonly LostSeed[];
  readonly cancelled: boolean;
  readonly coverage: CoverageData | null;
  readonly trace: RunRequest['trace'];
  readonly shrink: ShrinkOptions | null;
  readonly runsListed: number | undefined;
}

/**
 * A message from a worker to the pool. `outcomes`, `moment`, `shrinking`, `rows`, `exploring`, `unsaved` and `news` report
 * progress. Every other kind completes the current order.
 */
export type WorkerMessage =
  /** An encoded `SeedBlock`, and the coverage of its seeds. */
  | { readonly kind: 'outcomes'; readonly block: Uint8Array; readonly coverage: CoverageData | null }
  | { readonly kind: 'moment'; readonly seed: number; readonly moment: RunMoment }
  | { readonly kind: 'shrinking'; readonly text: string }
  /** The time spent running the seeds, excluding compilation. */
  | { readonly kind: 'ran'; readonly milliseconds: number }
  | { readonly kind: 'planned'; readonly plan: Plan }
  | { readonly kind: 'concluded'; readonly sent: SentResult }
  /** `result` is null if the run was stopped. */
  | { readonly kind: 'tried'; readonly result: TrialResult | null }
  /** The next chunk of a trace. At most `partsAhead` chunks are unacknowledged at a time. */
  | { readonly kind: 'rows'; readonly part: Trace }
  /** The trace has ended. `digest` is the run's digest, or null if the run was stopped. */
  | { readonly kind: 'traced'; readonly digest: string | null }
  | { readonly kind: 'recorded'; readonly trace: PackedTrace | 'cancelled' | 'differs' }
  /** The number of states explored so far. */
  | { readonly kind: 'exploring'; readonly states: number }
  | { readonly kind: 'explored'; readonly report: RunReport }
  /** The exploration can no longer write checkpoints. */
  | { readonly kind: 'unsaved'; readonly reason: string }
  /** The worker has written data that workers in other processes are waiting for. */
  | { readonly kind: 'news' }
  /** The search that the worker was helping with has ended. */
  | { readonly kind: 'helped' }
  /** The part cannot be set up. */
  | { readonly kind: 'refused'; readonly findings: readonly Finding[] }
  | { readonly kind: 'bug'; readonly message: string; readonly stack: string };

/** The layout of the `Int32Array` that the pool shares with each worker. */
export const Shared = {
  /** A `Halt` value, which tells the worker whether to stop. */
  halt: 0,
  /** The index of the running seed in the current order, or -1. The pool can still read it after the worker has died. */
  position: 1,
  /** The number of `rows` messages of the current order that the pool has acknowledged. */
  rowsTaken: 2,
  words: 3,
} as const;

export const Halt = { none: 0, afterSeed: 1, atOnce: 2 } as const;

/** The maximum number of unacknowledged trace chunks, which bounds the memory that a streamed trace uses. */
export const partsAhead = 4;

/** How often a watched run reports its moment. */
export const watchMs: number = 500;

export interface WorkerStart {
  readonly shared: Int32Array;
}
