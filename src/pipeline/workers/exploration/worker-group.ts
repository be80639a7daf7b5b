/** The workers of one parallel search. `group-memory.ts` implements this for threads and for processes. */
export interface WorkerGroup {
  /** The rank of this worker. */
  readonly index: number;
  readonly size: number;
  /** An all-to-all exchange and a barrier. It sends `parts[i]` to worker `i`, and returns the part that each worker sent to this one. */
  exchange(parts: readonly Int32Array[]): readonly Int32Array[];
  /** With shared memory, workers can balance their load through `claimChunk`. */
  readonly sharesMemory: boolean;
  /** Claims the next unclaimed chunk, or returns `chunks` if none is left. Every worker must keep calling until it gets that value. */
  claimChunk(chunks: number): number;
}

/** Forms worker groups. The first worker starts each search alone, and the others join it if it becomes large. */
export interface WorkerCoordinator {
  /**
   * All workers call this before each search. The first worker gets null and starts. The others block until it recruits them, and get the
   * group. If it finishes alone, they get null and repeat the search, so that their step caches match. If `isResumed`, all workers can read
   * the checkpoints, so the group forms at once.
   */
  begin(isResumed: boolean): WorkerGroup | null;
  /** The first worker calls this regularly, and gets a group if others are waiting. If `isLowOnMemory`, it waits a while for them. */
  recruit(isLowOnMemory: boolean): WorkerGroup | null;
}
