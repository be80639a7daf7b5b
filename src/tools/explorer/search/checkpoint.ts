/*
 * Checkpoints, which let a search resume after an interruption, and let more workers join it.
 *
 * State vectors consist of interned ids, and the tables behind those ids hold live objects that can't be saved. So a checkpoint has the
 * packed states and an intern log: the few states whose expansion interned something new. Replaying the log rebuilds the tables with the
 * same ids.
 */

import type { ResumeRefusal } from '../../../pipeline/saved-progress.ts';
import type { Shard } from '../parallel/shard.ts';
import type { Counterexample } from './violations.ts';

/** The counters of a search. They are stored as JSON, so the keys must not change. */
export interface SearchProgress {
  /** `Frontier.next`. */
  readonly state: number;
  readonly levelEnd: number;
  readonly depth: number;
  readonly soundDepth: number;
  readonly transitions: number;
  /** The largest number of messages in flight. */
  readonly flying: number;
  /** The number of states when a reduction was refuted, or null. */
  readonly staleSince: number | null;
  readonly found: readonly Counterexample[];
  readonly undecided: readonly (string | null)[];
  readonly undecidedAt: readonly (number | null)[];
  /** `DeadMessages.droppedPairs`. */
  readonly left: readonly number[];
  /** The number of interned values. A different number after the replay shows that the ids are incompatible. */
  readonly numbers: number;
}

/** The additions to a search since the previous checkpoint. */
export interface Checkpoint {
  readonly progress: SearchProgress;
  /** For each batch, the number of its logged states, followed by the length and the vector of each. */
  readonly internLog: Int32Array;
  /** Streams of records (`state-records.ts`), one from each worker. */
  readonly states: readonly Int32Array[];
}

/** Stores the checkpoints of an exploration. `src/tools/explorer/checkpoint` implements it with files. */
export interface CheckpointStore {
  /**
   * Starts the next search, and returns its checkpoints if it is the one that was saved. An exploration always runs the same sequence of
   * searches.
   */
  begin(): Iterable<Checkpoint> | null;
  /** Only one worker writes. The others only read. */
  readonly writes: boolean;
  /** The minimum number of new states between two checkpoints. */
  readonly minStates: number;
  /** Whether the exploration was begun with the reductions of 5fc7739b. It must keep them, or its saved states would not fit. */
  readonly keepsFirstReductions?: boolean;
  write(part: Checkpoint): void;
}

/** The saved states are damaged, or are not valid for this exploration. */
export class CannotResume extends Error {
  readonly refusal: ResumeRefusal;

  constructor(reason: string, remedy: string | null = null) {
    super(reason);
    this.refusal = { reason, remedy };
  }
}

/** A checkpoint also needs this fraction of the saved states to be new. */
const minGrowth = 1 / 16;

/** The states whose expansion interned a new value, by batch. Replaying them in order reproduces all ids. */
export class InternLog {
  private readonly words: number[] = [];
  private readonly batch: number[] = [];
  private count = 0;
  private taken = 0;

  record(vector: Int32Array): void {
    this.count += 1;
    this.batch.push(vector.length, ...vector);
  }

  endBatch(): void {
    if (this.count === 0) return;
    this.words.push(this.count);
    for (const word of this.batch) this.words.push(word);
    this.count = 0;
    this.batch.length = 0;
  }

  get all(): Int32Array {
    return Int32Array.from(this.words);
  }

  /** Returns the entries since the last call. With `forgets`, they are released, because no worker will need `all`. */
  takeNew(forgets: boolean): Int32Array {
    const words = Int32Array.from(this.words.slice(this.taken));
    if (forgets) this.words.length = 0;
    this.taken = this.words.length;
    return words;
  }
}

/** The decision depends only on the numbers of states, so that all workers save at the same time. */
export function isCheckpointDue({ minStates }: CheckpointStore, saved: number, states: number): boolean {
  return states >= saved + Math.max(minStates, Math.floor(saved * minGrowth));
}

/** Decodes an intern log. */
export function* batchesIn(internLog: Int32Array): Generator<readonly Int32Array[]> {
  for (let at = 0; at < internLog.length;) {
    const batch: Int32Array[] = [];
    for (let left = internLog[at++] as number; left > 0; left--) {
      const end = at + 1 + (internLog[at] as number);
      batch.push(internLog.slice(at + 1, end));
      at = end;
    }
    yield batch;
  }
}

const noWords = new Int32Array(0);

/** The checkpoint for a worker that joins a search. Its states follow separately, through `Shard.distribute`. */
interface Handover extends Checkpoint {
  /** The number of states that are already in stored checkpoints. */
  readonly saved: number;
}

/** The first worker sends this to the workers that join. */
export function sendHandover(shard: Shard, { internLog, ...rest }: Omit<Handover, 'states'>): void {
  shard.allGather(Int32Array.from(JSON.stringify(rest), (letter) => letter.charCodeAt(0)));
  shard.allGather(internLog);
}

/** Null if there is no handover, because all workers resume from stored checkpoints. */
export function receiveHandover(shard: Shard): Handover | null {
  const [text = noWords] = shard.allGather(noWords);
  if (text.length === 0) return null;
  const { progress, saved } = JSON.parse(Array.from(text, (code) => String.fromCharCode(code)).join('')) as {
    readonly progress: SearchProgress;
    readonly saved: number;
  };
  const [internLog = noWords] = shard.allGather(noWords);
  return { progress, saved, internLog: internLog.slice(), states: [] };
}
