import { addCoverage, type CoverageData } from '../../execution/simulator/verdicts/coverage.ts';
import type { RunRequest } from '../api.ts';
import { listPossibleParts } from '../plan.ts';
import type { Assignment, PoolTask, WorkerDeath } from './pool-task.ts';
import type { WorkerMessage } from './worker-messages.ts';

/** Selects seeds from one part of a single-scenario request. */
export interface BatchChoice {
  /** The variant's name as in `PlannedPart.stored`. */
  readonly variant: string | null;
  readonly endsWhenLost?: boolean | undefined;
  readonly seeds: readonly number[];
}

/** The result of a batch. Seeds that are missing from it still have to be run. */
export interface BatchResult {
  /** Encoded `SeedBlock`s. */
  readonly blocks: readonly Uint8Array[];
  /** The coverage of the seeds in these blocks. */
  readonly coverage: CoverageData | null;
  /** How the worker died, or null if it didn't. */
  readonly death: WorkerDeath | null;
  /** The time spent running the seeds. */
  readonly milliseconds: number;
}

/** Runs a batch of seeds on one worker, on behalf of a remote campaign. The result is `refused` if the part can't be set up. */
export class BatchTask implements PoolTask<BatchResult | 'refused'> {
  readonly hasWaiting = false;
  private state: 'new' | 'planning' | 'planned' | 'running' = 'new';
  private order: Assignment['order'] | null = null;
  private readonly blocks: Uint8Array[] = [];
  private coverage: CoverageData | null = null;
  private end: BatchResult | 'refused' | null = null;

  constructor(
    readonly id: number,
    readonly request: RunRequest,
    private readonly choice: BatchChoice,
  ) {}

  next(): Assignment | null {
    if (this.end || this.state === 'planning' || this.state === 'running') return null;
    this.state = this.state === 'new' ? 'planning' : 'running';
    return { order: this.order ?? { kind: 'plan', campaign: this.id }, part: null };
  }

  cancel(): void {
    if (this.state === 'new' || this.state === 'planned') this.finish(null);
  }

  receive(_: Assignment, message: WorkerMessage): void {
    if (message.kind === 'planned') {
      const part = listPossibleParts(message.plan).find(({ stored }) => stored === this.choice.variant);
      const { seeds, endsWhenLost } = this.choice;
      if (!part) this.end = 'refused';
      else this.order = { kind: 'run', campaign: this.id, part: { ...part, endsWhenLost }, seeds };
      this.state = 'planned';
    } else if (message.kind === 'outcomes') {
      this.blocks.push(message.block);
      if (this.coverage && message.coverage) addCoverage(this.coverage, message.coverage);
      this.coverage ??= message.coverage;
    } else if (message.kind === 'refused') this.end = 'refused';
    else if (message.kind === 'ran') this.finish(null, message.milliseconds);
  }

  died(_: Assignment, death: WorkerDeath): void {
    if (death.seed === null) this.end = 'refused';
    else this.finish(death);
  }

  abandoned(): void {
    this.finish(null);
  }

  report(): BatchResult | 'refused' | null {
    return this.end;
  }

  private finish(death: WorkerDeath | null, milliseconds = 0): void {
    this.end ??= { blocks: this.blocks, coverage: this.coverage, death, milliseconds };
  }
}
