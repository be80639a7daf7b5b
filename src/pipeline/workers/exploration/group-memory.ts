/*
 * Implements the explorer's `WorkerCoordinator` and `WorkerGroup` with shared memory and `Atomics`. For workers in other processes,
 * `group-relay.ts` copies that memory.
 */
import { sharedMemory } from '#threads';
import { grown } from '../../../base/grown.ts';
import type { WorkerCoordinator, WorkerGroup } from './worker-group.ts';

/** The words of the control memory. Three words for each worker follow them: `reachedBy`, `arrivedOf` and `rankOf`. */
export const ControlWord = {
  /** Set when the search has ended or a member is lost. All workers then stop waiting. */
  over: 0,
  /** The size of the group (0 before it forms), and the number of exchanges before it formed. */
  size: 1,
  exchanges: 2,
  /** The number of workers that were asked to join. */
  asked: 3,
  /** Counts the calls of `claimChunk`, including those that found no chunk left. */
  taken: 4,
  workers: 5,
} as const;
const wordsPerWorker = 3;
/** Whether the first worker finished a search alone or formed a group. */
export const Decision = { none: 0, alone: 1, divided: 2 } as const;
/** Any further searches of a request run on one worker. */
const maxSearches = 1 << 12;
/** The number of words that a worker can send in one round. */
const boardWords = 1 << 22;
/** How often a waiting worker checks whether the search is over. */
const pollMs = 100;
/** How long a search that is low on memory waits for other workers. */
const maxWaitMs = 20_000;
/** How many calls of `recruit` may pass before the group forms without the workers that are late. */
const maxPasses = 16;

/** The memory that is shared by all workers that may join a search. */
export interface GroupMemory {
  readonly control: Int32Array;
  /** A `Decision` for each search. */
  readonly decisions: Int32Array;
  /** Each worker's outgoing data. It is double-buffered, so that one board can be written while the other is read. */
  readonly boards: readonly (readonly [Int32Array, Int32Array])[];
}

/** A worker's access to the shared memory. Worker 0 reports the result. */
export interface GroupSeat {
  readonly memory: GroupMemory;
  readonly worker: number;
  /** Whether the other workers are in other processes, so that its writes must be relayed. */
  readonly isRelayed: boolean;
}

/** Thrown in a waiting worker when the search has ended without it. */
export class Dismissed extends Error {}

export function groupMemory(workers: number): GroupMemory {
  return {
    control: sharedMemory(ControlWord.workers + workers * wordsPerWorker),
    decisions: sharedMemory(maxSearches),
    boards: Array.from({ length: workers }, () => [sharedMemory(boardWords), sharedMemory(boardWords)]),
  };
}

/** Ends the search for all workers. */
export function dismiss({ control }: GroupMemory): void {
  Atomics.store(control, ControlWord.over, 1);
}

export function isOver({ control }: GroupMemory): boolean {
  return Atomics.load(control, ControlWord.over) !== 0;
}

/** Marks a worker as lost. Returns whether it had a shard, in which case the search is over. */
export function lose(memory: GroupMemory, worker: number): boolean {
  // This comes first, because `recruit` checks it again after it has assigned the ranks.
  Atomics.store(memory.control, reachedBy(worker), gone);
  const isNeeded = Atomics.load(memory.control, rankOf(worker)) > 0;
  if (isNeeded) dismiss(memory);
  return isNeeded;
}

/** The words for a worker's current search, for its number of exchanges, and for its rank plus one (0 if it isn't in the group). */
export const reachedBy = (worker: number): number => ControlWord.workers + worker * wordsPerWorker;
export const arrivedOf = (worker: number): number => reachedBy(worker) + 1;
export const rankOf = (worker: number): number => reachedBy(worker) + 2;
const gone = -(1 << 30);

/** The words of a board for one reader: a flag for further rounds, a length, and the data. */
export function capacityOf({ boards }: GroupMemory): number {
  return Math.floor(boardWords / boards.length);
}

/** One worker's view of the coordination. Worker 0 decides when a group forms. */
export class SharedMemoryCoordinator implements WorkerCoordinator {
  /** The number of the search, from 1. */
  private search = 0;
  /** How often the first worker has postponed the group for workers that are late. */
  private passed = 0;
  private hasWaited = false;
  private readonly memory: GroupMemory;
  private readonly worker: number;
  private readonly sharesMemory: boolean;

  /** `onNews` is called after each write that other workers wait for, and `onWait` before the first one waits for them. */
  constructor(
    { memory, worker, isRelayed }: GroupSeat,
    private readonly onNews: () => void = () => {},
    private readonly onWait: () => void = () => {},
  ) {
    this.memory = memory;
    this.worker = worker;
    this.sharesMemory = !isRelayed;
  }

  get isOver(): boolean {
    return isOver(this.memory);
  }

  begin(isResumed: boolean): WorkerGroup | null {
    const { control, decisions } = this.memory;
    if (this.worker === 0 && this.isOpen) this.decide(Decision.alone);
    this.search += 1;
    this.passed = 0;
    if (this.search >= maxSearches) return null;
    if (this.worker === 0) return isResumed ? this.recruit(true) : null;
    Atomics.store(control, reachedBy(this.worker), this.search);
    this.onNews();
    waitFor(this.memory, decisions, this.search, Decision.alone);
    if (Atomics.load(decisions, this.search) === Decision.alone) return null;
    // The group formed without this worker.
    if (Atomics.load(control, rankOf(this.worker)) === 0) throw new Dismissed();
    return new SharedMemoryGroup(this.memory, this.worker, this.sharesMemory, this.onNews);
  }

  recruit(isLowOnMemory: boolean): WorkerGroup | null {
    const { control, boards } = this.memory;
    if (this.worker > 0 || !this.isOpen) return null;
    const others = boards.map((_, worker) => worker).slice(1);
    const areHere = (): readonly number[] => others.filter((worker) => Atomics.load(control, reachedBy(worker)) === this.search);
    const areAll = (): boolean => here.length > 0 && here.length >= Atomics.load(control, ControlWord.asked);
    let here = areHere();
    if (isLowOnMemory && !this.hasWaited) {
      this.onWait();
      for (let waited = 0; !areAll() && waited < maxWaitMs && !this.isOver; waited += pollMs) {
        Atomics.wait(control, ControlWord.over, 0, pollMs);
        here = areHere();
      }
      this.hasWaited = true;
    } else if (here.length > 0 && !areAll() && this.passed < maxPasses) {
      this.passed += 1;
      return null;
    }
    if (here.length === 0) return null;
    for (let isSure = false; !isSure; here = isSure ? here : areHere()) {
      for (const worker of others) Atomics.store(control, rankOf(worker), here.includes(worker) ? here.indexOf(worker) + 2 : 0);
      isSure = here.every((worker) => Atomics.load(control, reachedBy(worker)) > 0);
    }
    if (here.length === 0) return null;
    Atomics.store(control, rankOf(0), 1);
    Atomics.store(control, ControlWord.taken, 0);
    Atomics.store(control, ControlWord.size, here.length + 1);
    Atomics.store(control, ControlWord.exchanges, Atomics.load(control, arrivedOf(0)));
    this.decide(Decision.divided);
    return new SharedMemoryGroup(this.memory, this.worker, this.sharesMemory, this.onNews);
  }

  /** Whether a group can still form for this search. */
  private get isOpen(): boolean {
    return this.search > 0 && this.search < maxSearches && Atomics.load(this.memory.decisions, this.search) === Decision.none;
  }

  private decide(decision: number): void {
    const { decisions } = this.memory;
    Atomics.store(decisions, this.search, decision);
    Atomics.notify(decisions, this.search);
    this.onNews();
  }
}

/** In an exchange, each worker writes its board, waits for all others, and reads their boards. Large parts take several rounds. */
class SharedMemoryGroup implements WorkerGroup {
  readonly index: number;
  readonly size: number;
  private exchanges: number;
  /** The value of `ControlWord.taken` at the start of the current batch. */
  private taken = 0;
  /** Maps ranks to workers. */
  private readonly workers: readonly number[];
  private readonly inboxes: Int32Array[];

  constructor(
    private readonly memory: GroupMemory,
    private readonly worker: number,
    readonly sharesMemory: boolean,
    private readonly onNews: () => void,
  ) {
    const { control, boards } = memory;
    this.size = Atomics.load(control, ControlWord.size);
    this.exchanges = Atomics.load(control, ControlWord.exchanges);
    this.index = Atomics.load(control, rankOf(worker)) - 1;
    const ranks = boards.map((_, each) => Atomics.load(control, rankOf(each)) - 1);
    this.workers = Array.from({ length: this.size }, (_, rank) => ranks.indexOf(rank));
    this.inboxes = this.workers.map(() => new Int32Array(1 << 10));
  }

  exchange(parts: readonly Int32Array[]): readonly Int32Array[] {
    const { control } = this.memory;
    const lengths = this.workers.map(() => 0);
    for (let sent = 0, isMore = true; isMore;) {
      this.exchanges += 1;
      sent = this.write(parts, sent);
      Atomics.store(control, arrivedOf(this.worker), this.exchanges);
      Atomics.notify(control, arrivedOf(this.worker));
      this.onNews();
      isMore = false;
      for (let from = 0; from < this.size; from++) {
        waitFor(this.memory, control, arrivedOf(this.workers[from] as number), this.exchanges);
        if (this.read(from, lengths)) isMore = true;
      }
    }
    return this.inboxes.map((inbox, from) => (from === this.index ? (parts[from] as Int32Array) : inbox.subarray(0, lengths[from])));
  }

  claimChunk(chunks: number): number {
    const chunk = (Atomics.add(this.memory.control, ControlWord.taken, 1) - this.taken) | 0;
    if (chunk < chunks) return chunk;
    this.taken = (this.taken + chunks + this.size) | 0;
    return chunks;
  }

  /** Writes each part from word `sent` on, as far as it fits, and returns the position for the next round. */
  private write(parts: readonly Int32Array[], sent: number): number {
    const capacity = capacityOf(this.memory);
    const board = this.boardOf(this.index);
    const end = sent + capacity - 2;
    const isMore = parts.some(({ length }, to) => to !== this.index && length > end) ? 1 : 0;
    for (const [to, part] of parts.entries()) {
      const piece = to === this.index ? part.subarray(0, 0) : part.subarray(sent, end);
      const start = (this.workers[to] as number) * capacity;
      board[start] = isMore;
      board[start + 1] = piece.length;
      board.set(piece, start + 2);
    }
    return end;
  }

  /** Reads another worker's data for this one, and returns whether that worker needs another round. */
  private read(from: number, lengths: number[]): boolean {
    const start = this.worker * capacityOf(this.memory);
    const board = this.boardOf(from);
    const count = board[start + 1] as number;
    const length = lengths[from] as number;
    let inbox = this.inboxes[from] as Int32Array;
    if (length + count > inbox.length) {
      inbox = grown(inbox, 2 * (length + count));
      this.inboxes[from] = inbox;
    }
    inbox.set(board.subarray(start + 2, start + 2 + count), length);
    lengths[from] = length + count;
    return board[start] === 1;
  }

  private boardOf(rank: number): Int32Array {
    return (this.memory.boards[this.workers[rank] as number] as readonly Int32Array[])[this.exchanges & 1] as Int32Array;
  }
}

/** Waits until a word is at least `least`. */
function waitFor({ control }: GroupMemory, words: Int32Array, at: number, least: number): void {
  for (let value = Atomics.load(words, at); value < least; value = Atomics.load(words, at)) {
    if (Atomics.load(control, ControlWord.over) !== 0) throw new Dismissed();
    Atomics.wait(words, at, value, pollMs);
  }
}
