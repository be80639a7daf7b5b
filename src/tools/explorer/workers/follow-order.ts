import { CheckpointFile } from '#checkpoint-file';
import type { RunRequest } from '../../../pipeline/api.ts';
import { Dismissed, dismiss, type GroupSeat, SharedMemoryCoordinator } from '../../../pipeline/workers/exploration/group-memory.ts';
import type { ExploringWorker } from '../../../pipeline/workers/tool.ts';
import { CannotResume } from '../search/checkpoint.ts';
import { runExplorations } from './explore.ts';

/** How often an exploration reports its progress. */
const exploringMs = 250;

/** Explores in a thread of the pool, alone or as one of a group. */
export function followOrder(request: RunRequest, seat: GroupSeat | null, worker: ExploringWorker): void {
  let told = performance.now();
  let explored = 0;
  // The first report also calls for helpers.
  const tellProgress = (): void => {
    told = performance.now();
    worker.tell({ kind: 'exploring', states: explored });
  };
  const tellNews = seat?.isRelayed ? (): void => worker.tell({ kind: 'news' }) : undefined;
  const coordinator = seat && new SharedMemoryCoordinator(seat, tellNews, tellProgress);
  const isHelper = seat !== null && seat.worker > 0;
  const shouldStop = (states: number): boolean => {
    explored = states;
    if (!isHelper && performance.now() - told > exploringMs) tellProgress();
    return worker.isHalted() || (isHelper && coordinator?.isOver === true);
  };
  try {
    const checkpoints = request.saved
      ? new CheckpointFile(request.saved, !isHelper, (reason) => worker.tell({ kind: 'unsaved', reason }))
      : null;
    const asked = { ...request, trace: request.trace === true || request.trace === 'described', coordinator, checkpoints };
    const report = runExplorations(asked, shouldStop, worker.prepareSystem());
    worker.tell(isHelper ? { kind: 'helped' } : { kind: 'explored', report });
  } catch (error) {
    if (error instanceof CannotResume && !isHelper) {
      worker.tell({ kind: 'explored', report: { results: [], findings: [], stopped: 'cancelled', resumeRefusal: error.refusal } });
    } else if (error instanceof Dismissed || error instanceof CannotResume) worker.tell({ kind: 'helped' });
    else throw error;
  } finally {
    if (seat && !isHelper) dismiss(seat.memory);
  }
}
