import { parentPort } from 'node:worker_threads';
import type { SavedProgress } from '../../../src/pipeline/saved-progress.ts';
import { Dismissed, type GroupMemory, SharedMemoryCoordinator } from '../../../src/pipeline/workers/exploration/group-memory.ts';
import type { ExploreOptions } from '../../../src/tools/explorer/explore.ts';
import { exploredText, OftenSaved, outcomeOf } from './kit.ts';

/* One of the workers that divide a search, then the next one; the first one tells what came of it. */

export interface Share {
  readonly text: string;
  readonly options: ExploreOptions;
  readonly memory: GroupMemory;
  readonly worker: number;
  /** Whether it works as it does with others in other processes. */
  readonly isRelayed: boolean;
  readonly saved: SavedProgress | null;
}

parentPort?.on('message', ({ text, options, memory, worker, isRelayed, saved }: Share) => {
  const coordinator = new SharedMemoryCoordinator({ memory, worker, isRelayed });
  try {
    const { explored } = exploredText(text, {
      ...options,
      checkpoints: saved && new OftenSaved(saved, worker === 0),
      // They wait for each other.
      coordinator: { begin: (isShared) => coordinator.begin(isShared), recruit: () => coordinator.recruit(true) },
    });
    if (worker === 0) parentPort?.postMessage(outcomeOf(explored));
  } catch (error) {
    // Who is late for a later search has no part in it.
    if (!(error instanceof Dismissed)) throw error;
  }
});
