import type { RunReport, RunRequest } from '../api.ts';
import { type PoolHooks, SimulationPool } from './pool.ts';
import type { Recording } from './record-task.ts';
import type { RecordChoice } from './worker-messages.ts';

/** How long the workers of a run wait for the next one. */
const maxIdleMs = 30_000;

interface IdlePool {
  readonly pool: SimulationPool;
  readonly memoryMb: number;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** Gives each run a pool of its own, and passes the last one on, because starting a worker takes longer than most runs. */
export class WarmPools {
  private idle: IdlePool | null = null;

  constructor(
    private readonly workerFile: string | URL,
    private readonly workers: number,
  ) {}

  run(request: RunRequest, hooks: PoolHooks): Promise<RunReport> {
    return this.use(request, (pool) => pool.run(request, hooks));
  }

  record(request: RunRequest, choice: RecordChoice, signal: AbortSignal): Promise<Recording> {
    return this.use(request, (pool) => pool.record(request, choice, signal));
  }

  private async use<Result>({ limits: { memoryMb } }: RunRequest, work: (pool: SimulationPool) => Promise<Result>): Promise<Result> {
    if (this.idle?.memoryMb !== memoryMb) this.takeIdle()?.close();
    const pool = this.takeIdle() ?? new SimulationPool(this.workerFile, memoryMb, this.workers);
    try {
      const result = await work(pool);
      this.takeIdle()?.close();
      this.idle = { pool, memoryMb, timer: setTimeout(() => this.takeIdle()?.close(), maxIdleMs) };
      return result;
    } catch (error) {
      pool.close();
      throw error;
    }
  }

  private takeIdle(): SimulationPool | undefined {
    const { idle } = this;
    clearTimeout(idle?.timer);
    this.idle = null;
    return idle?.pool;
  }
}
