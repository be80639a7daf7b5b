import type { CheckpointStore } from '../search/checkpoint.ts';

/** In a browser, no exploration is saved. */
export class CheckpointFile implements CheckpointStore {
  readonly writes = false;
  readonly minStates = Number.POSITIVE_INFINITY;
  begin(): null {
    return null;
  }
  write(): void {}
}
