import type { SystemCode } from '../../language/model/system-code.ts';
import type { DeploymentCard, RunRequest } from '../api.ts';
import type { PreparedSystem } from '../prepared-system.ts';
import type { StepThroughView } from '../step-view.ts';
import type { GroupSeat } from './exploration/group-memory.ts';
import type { WorkerMessage } from './worker-messages.ts';

/** A tool that answers the workers' orders about explorations. */
export interface WorkerTool {
  /** Takes part in a search until it ends, and tells the pool its progress and result. */
  explore(request: RunRequest, seat: GroupSeat | null, worker: ExploringWorker): void;
  /** The results of a system's small explorations, or null if it has none that can run. */
  exploredCard(code: SystemCode, constants?: RunRequest['constants']): DeploymentCard | null;
  /** The view after a path through an exploration, or before its last step. Null if the exploration is not supported. */
  stepViewOf(code: SystemCode, exploration: string, path: readonly string[], stopsBefore?: boolean): StepThroughView | null;
}

export interface ExploringWorker {
  prepareSystem(): PreparedSystem;
  isHalted(): boolean;
  tell(message: WorkerMessage): void;
}
