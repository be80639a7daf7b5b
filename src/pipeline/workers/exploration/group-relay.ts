import { arrivedOf, ControlWord, capacityOf, Decision, dismiss, type GroupMemory, isOver, rankOf, reachedBy } from './group-memory.ts';

/** The first word of a message between processes. The comments describe the words that follow. */
const RelayMessage = {
  /** A worker is ready to join: the worker, and the search. */
  reached: 0,
  /** The search, its `Decision`, and the whole control memory. */
  decided: 1,
  /** The sender, the number of the exchange, the number of exchanges before the group formed, and the reader's part of the board. */
  exchange: 2,
  over: 3,
} as const;

/**
 * Connects the workers of one search across processes. Each process has its own `GroupMemory` with one worker in it, and the relay
 * replicates the other workers' writes into that memory.
 */
export class GroupRelay {
  /** The numbers of searches and exchanges that have been sent to the others. */
  private searches = 0;
  private exchanges = 0;
  private isOver = false;
  /** By worker, the last exchange that was received from it. */
  private readonly last = new Map<number, number>();

  constructor(
    private readonly memory: GroupMemory,
    /** The worker in this process. */
    private readonly worker: number,
    private readonly send: (to: number, words: Int32Array) => void,
  ) {}

  /** Sends the local worker's writes since the last call. */
  tell(): void {
    const { memory, worker } = this;
    const { control, decisions, boards } = memory;
    if (isOver(memory)) {
      if (!this.isOver) for (const other of this.others) this.send(other, Int32Array.of(RelayMessage.over));
      this.isOver = true;
      return;
    }
    if (worker === 0) {
      for (; Atomics.load(decisions, this.searches + 1) !== Decision.none; this.searches++) {
        const decision = Atomics.load(decisions, this.searches + 1);
        for (const other of this.others) this.send(other, Int32Array.of(RelayMessage.decided, this.searches + 1, decision, ...control));
      }
    } else if (Atomics.load(control, reachedBy(worker)) > this.searches) {
      this.searches = Atomics.load(control, reachedBy(worker));
      this.send(0, Int32Array.of(RelayMessage.reached, worker, this.searches));
    }
    const base = Atomics.load(control, ControlWord.exchanges);
    const arrived = Atomics.load(control, arrivedOf(worker));
    // A worker that joins late continues the numbering of the exchanges that the others have had.
    for (this.exchanges ||= Math.min(base, arrived); this.exchanges < arrived;) {
      this.exchanges += 1;
      const board = (boards[worker] as readonly Int32Array[])[this.exchanges & 1] as Int32Array;
      for (const other of this.others) {
        if (Atomics.load(control, rankOf(other)) === 0) continue;
        const start = other * capacityOf(memory);
        const words = board.slice(start, start + 2 + (board[start + 1] as number));
        const told = new Int32Array(4 + words.length);
        told.set([RelayMessage.exchange, worker, this.exchanges, base]);
        told.set(words, 4);
        this.send(other, told);
      }
    }
  }

  /**
   * Applies a message from another process. An invalid or missing message ends the search, because lost states would make a proof false.
   */
  take(words: Int32Array): void {
    const { control, decisions, boards } = this.memory;
    const [kind = -1, first = -1, second = -1, base = 0] = words;
    const board = boards[first]?.[second & 1];
    if (kind === RelayMessage.reached && board) {
      if (Atomics.load(control, reachedBy(first)) >= 0) Atomics.store(control, reachedBy(first), second);
    } else if (kind === RelayMessage.decided && first >= 0 && first < decisions.length) {
      const told = words.subarray(3);
      for (const word of [ControlWord.size, ControlWord.exchanges, ...boards.map((_, worker) => rankOf(worker))]) {
        Atomics.store(control, word, told[word] as number);
      }
      Atomics.store(decisions, first, second);
      Atomics.notify(decisions, first);
    } else if (kind === RelayMessage.exchange && board) {
      const capacity = capacityOf(this.memory);
      if (second !== (this.last.get(first) ?? base) + 1 || words.length - 4 > capacity) {
        dismiss(this.memory);
        return;
      }
      this.last.set(first, second);
      board.set(words.subarray(4), this.worker * capacity);
      Atomics.store(control, arrivedOf(first), second);
      Atomics.notify(control, arrivedOf(first));
    } else dismiss(this.memory);
  }

  private get others(): readonly number[] {
    return this.memory.boards.flatMap((_, worker) => (worker === this.worker ? [] : [worker]));
  }
}
