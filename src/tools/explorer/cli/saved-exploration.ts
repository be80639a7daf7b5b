import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Stopped, UsageError } from '../../../apps/api/exit-code.ts';
import { reason } from '../../../apps/api/reason.ts';
import { FileLock } from '../../../apps/cli/file-lock.ts';
import type { ResumeRefusal, SavedProgress } from '../../../pipeline/saved-progress.ts';
import { findSaved, removeSaved } from '../checkpoint/checkpoint-file.ts';
import { CannotResume } from '../checkpoint/saved-exploration.ts';
import { checkOrigin, originOf, type WantedExploration } from './exploration-origin.ts';

/** One exploration's subfolder of the folder that `--resume` names. */
export class SavedExploration {
  private constructor(
    readonly saved: SavedProgress,
    private readonly lock: FileLock,
  ) {}

  /** Throws UsageError if the saved files cannot be resumed or another process uses them, and Stopped after Ctrl-C. */
  static async open(parent: string, wanted: WantedExploration, signal: AbortSignal): Promise<SavedExploration> {
    const folder = join(parent, `${wanted.code.name}.${wanted.exploration}`);
    let lock: FileLock | null = null;
    try {
      mkdirSync(folder, { recursive: true });
      lock = new FileLock(folder);
      const saved = await findSaved(folder, originOf(wanted), { check: (stored) => checkOrigin(stored, wanted), signal });
      return new SavedExploration(saved, lock);
    } catch (error) {
      lock?.release();
      if (signal.aborted) throw new Stopped();
      if (error instanceof CannotResume) throw refused(folder, error.refusal);
      throw error instanceof UsageError ? error : new UsageError(`can't save the exploration in \`${folder}\`: ${reason(error)}`);
    }
  }

  /** Removes the files only if the exploration has an answer. Throws UsageError if the workers could not resume from them. */
  close(isFinished: boolean, refusal?: ResumeRefusal): void {
    if (isFinished) removeSaved(this.saved.folder);
    this.lock.release();
    if (refusal) throw refused(this.saved.folder, refusal);
  }
}

function refused(folder: string, { reason: why, remedy }: ResumeRefusal): UsageError {
  const advice =
    remedy === null ? 'To start again, remove the folder or name another one' : `${remedy}, or remove the folder to start again`;
  return new UsageError(`can't resume the exploration in \`${folder}\`: ${why}. The saved files are unchanged. ${advice}`);
}
