import type { RunRequest } from '../api.ts';
import type { TrialChoice, TrialResult } from '../simulate-change.ts';
import type { Assignment, PoolTask, WorkerDeath } from './pool-task.ts';
import type { WorkerMessage } from './worker-messages.ts';

/** Receives the result of the run with this index, or why it has none. */
export type OnTrial = (index: number, result: TrialResult | string) => void;

/** Each further worker has to optimize the protocol's code again, which short plans would only wait for. */
const soloMs = 500;

/** Spreads the runs that test a change over the workers. `onTrial` is called once for each, in any order. */
export class ChangeTask implements PoolTask<true> {
  private assigned = 0;
  private readonly running = new Map<Assignment, number>();
  private begun: number | null = null;

  constructor(
    readonly id: number,
    readonly request: RunRequest,
    private readonly choices: readonly TrialChoice[],
    private readonly onTrial: OnTrial,
  ) {}

  get hasWaiting(): boolean {
    return this.assigned < this.choices.length;
  }

  next(_: unknown, now: number): Assignment | null {
    const choice = this.choices[this.assigned];
    this.begun ??= now;
    if (!choice || (this.running.size > 0 && now - this.begun < soloMs)) return null;
    const assignment: Assignment = { order: { kind: 'trial', campaign: this.id, choice }, part: null };
    this.running.set(assignment, this.assigned++);
    return assignment;
  }

  cancel(): void {
    while (this.hasWaiting) this.onTrial(this.assigned++, interrupted);
  }

  receive(assignment: Assignment, message: WorkerMessage): void {
    if (message.kind === 'tried') this.finish(assignment, message.result ?? interrupted);
  }

  died(assignment: Assignment, { memoryMb }: WorkerDeath): void {
    this.finish(assignment, `a run needed more than ${memoryMb} MB of memory`);
  }

  abandoned(assignment: Assignment): void {
    this.finish(assignment, interrupted);
  }

  report(): true | null {
    return this.hasWaiting || this.running.size > 0 ? null : true;
  }

  private finish(assignment: Assignment, result: TrialResult | string): void {
    const index = this.running.get(assignment);
    if (index === undefined) return;
    this.running.delete(assignment);
    this.onTrial(index, result);
  }
}

const interrupted = 'the runs were interrupted';
