import { randomUUID } from 'node:crypto';
import type { Queue, QueueEvents } from 'bullmq';
import type { Redis } from 'ioredis';
import { counted } from '../../../base/units.ts';
import { programIds } from '../../../execution/simulator/user-program.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { scheduleText } from '../../../language/model/text/schedule-text.ts';
import type { RunRequest } from '../../../pipeline/api.ts';
import type { PlannedPart } from '../../../pipeline/plan.ts';
import type { BatchResult } from '../../../pipeline/workers/batch-task.ts';
import { ControlWord, type GroupMemory, isOver } from '../../../pipeline/workers/exploration/group-memory.ts';
import type { GroupLink, RemoteWorkers } from '../../../pipeline/workers/remote-workers.ts';
import type { Terminal } from '../terminal.ts';
import {
  type Batch,
  buildName,
  hashOf,
  keepSeconds,
  prefix,
  type QueuedShare,
  type QueuedSpecification,
  readResult,
  seriesOf,
} from './batches.ts';
import { heartbeatMs, leave, type QueueMember, sendHeartbeat } from './presence.ts';
import { SearchLink } from './search-link.ts';
import { leaveMs, type QueueServer, within } from './server.ts';

/** Workers drop a batch if its controller has sent no heartbeat for this long. */
const aliveSeconds = 30;
/** How often pending batches are polled, in case their completion event was missed. */
const reconcileMs = 5_000;
/** How long to wait before reporting that there is no worker. */
const aloneMs = 3_000;

interface Waiting {
  readonly batch: Batch;
  readonly seeds: readonly number[];
  readonly settle: (result: BatchResult | 'refused') => void;
}

const nothing: BatchResult = { blocks: [], coverage: null, death: null, milliseconds: 0 };

/** Distributes batches of seeds to remote workers through a queue. Anything lost in transit or on the server is submitted again. */
export class RemoteQueue implements RemoteWorkers {
  onRoom = (): void => {};
  maxBatches = 4;
  private readonly member: QueueMember = { id: randomUUID(), role: 'controller', build: buildName(), threads: 0 };
  private readonly client: Redis;
  private readonly queue: Queue;
  private readonly events: QueueEvents;
  private readonly waiting = new Map<string, Waiting>();
  /** The packaged specification of each system, and its hash. */
  private readonly specifications = new Map<SystemCode, { readonly text: string; readonly hash: string }>();
  private readonly timers: NodeJS.Timeout[];
  private isStopping = false;
  private isClosed = false;
  private count = 0;
  private done = 0;
  private again = 0;
  private workers = 0;
  /** The number of batches that all workers together can run concurrently. */
  private threads = 0;
  private readonly told = new Set<string>();
  private readonly begun = performance.now();

  constructor(
    private readonly terminal: Terminal,
    private readonly server: QueueServer,
    private readonly specificationOf: (code: SystemCode) => QueuedSpecification,
  ) {
    const { Queue, QueueEvents } = server.bullmq;
    const name = this.member.build;
    this.client = server.connect();
    // The event stream is kept short, because each event holds a second copy of a result.
    this.queue = new Queue(name, { connection: this.client, prefix, streams: { events: { maxLen: 100 } } });
    this.events = new QueueEvents(name, { connection: this.client, prefix });
    this.queue.on('error', () => {});
    this.events.on('error', () => {});
    this.events.on('completed', ({ jobId, returnvalue }) => this.take(jobId, returnvalue));
    this.events.on('failed', ({ jobId, failedReason }) => {
      if (this.waiting.has(jobId))
        this.say(`running a batch of seeds locally, because no worker could run it: ${failedReason.split('\n')[0]}`);
      this.settle(jobId, 'refused');
    });
    this.events.on('stalled', ({ jobId }) => {
      if (this.waiting.has(jobId)) this.again += 1;
    });
    this.timers = [
      setInterval(() => this.quietly(this.heartbeat()), heartbeatMs),
      setInterval(() => this.quietly(this.reconcile()), reconcileMs),
    ];
    this.quietly(this.heartbeat());
  }

  get progress(): string {
    const again = this.again > 0 ? `, ${this.again} run again` : '';
    return `${counted(this.workers, 'worker')}, ${counted(this.done, 'batch', 'batches')} done${again}`;
  }

  run(request: RunRequest, part: PlannedPart, seeds: readonly number[], stop: AbortSignal): Promise<BatchResult | 'refused'> {
    this.count += 1;
    const id = `${this.member.id}-${this.count}`;
    const batch: Batch = {
      controller: this.member.id,
      specification: this.specificationFor(request.code).hash,
      scenario: part.scenario,
      variant: part.stored,
      endsWhenLost: part.endsWhenLost,
      schedule: request.schedule ? scheduleText(request.schedule) : null,
      programs: programIds(request.programs),
      coverage: request.coverage ?? false,
      safetyOnly: request.safetyOnly ?? false,
      seeds: seriesOf(seeds),
    };
    return new Promise((settle) => {
      this.waiting.set(id, { batch, seeds, settle });
      stop.addEventListener('abort', () => this.quietly(this.stop(id)));
      this.quietly(this.add(id, batch));
    });
  }

  help({ code, scenarios }: RunRequest, memory: GroupMemory): GroupLink {
    const search = randomUUID();
    const link = new SearchLink(this.client, search, memory, 0, () =>
      this.say('lost a worker during the exploration; starting again from the beginning'),
    );
    const { hash } = this.specificationFor(code);
    const seats = memory.boards.length;
    let asked = 0;
    const ask = (): void => {
      for (; !isOver(memory) && asked < Math.min(this.threads, seats - 1); Atomics.store(memory.control, ControlWord.asked, asked)) {
        asked += 1;
        const share: QueuedShare = {
          controller: this.member.id,
          specification: hash,
          exploration: scenarios[0] ?? '',
          search,
          seats,
          seat: asked,
        };
        const kept = { age: keepSeconds };
        this.quietly(this.queue.add('share', share, { jobId: `${search}-${asked}`, removeOnComplete: kept, removeOnFail: kept }));
      }
    };
    ask();
    const timer = setInterval(ask, heartbeatMs);
    return {
      tell: () => link.tell(),
      close: () => {
        clearInterval(timer);
        link.close();
        for (let seat = 1; seat <= asked; seat++) this.quietly(this.remove(`${search}-${seat}`));
      },
    };
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    for (const timer of this.timers) clearInterval(timer);
    this.quietly(this.leave());
  }

  private specificationFor(code: SystemCode): { readonly text: string; readonly hash: string } {
    let known = this.specifications.get(code);
    if (!known) {
      const text = JSON.stringify(this.specificationOf(code));
      known = { text, hash: hashOf(text) };
      this.specifications.set(code, known);
      this.quietly(this.store(known));
    }
    return known;
  }

  private async store({ text, hash }: { readonly text: string; readonly hash: string }): Promise<void> {
    const key = `${prefix}:specification:${hash}`;
    if ((await this.client.expire(key, keepSeconds)) === 0) await this.client.set(key, text, 'EX', keepSeconds);
  }

  private async add(id: string, batch: Batch): Promise<void> {
    // The job id makes this idempotent.
    const kept = { age: keepSeconds };
    await this.queue.add('seeds', batch, { jobId: id, removeOnComplete: kept, removeOnFail: kept });
  }

  /** Sends the controller's heartbeat, and scales the number of outstanding batches to the live workers. */
  private async heartbeat(): Promise<void> {
    const { client, member, server, terminal } = this;
    await client.set(`${prefix}:controller:${member.id}`, this.isStopping ? 'stopping' : 'running', 'EX', aliveSeconds);
    const workers = (await sendHeartbeat(client, member)).filter(({ role }) => role === 'worker');
    const own = workers.filter(({ build }) => build === member.build);
    this.workers = own.length;
    this.threads = own.reduce((sum, { threads }) => sum + threads, 0);
    const most = Math.max(4, 2 * this.threads);
    if (most > this.maxBatches) this.onRoom();
    this.maxBatches = most;
    const others = [...new Set(workers.map(({ build }) => build))].filter((build) => build !== member.build);
    if (others.length > 0) {
      this.say(
        `workers with another dsys version (${others.join(', ')}) can't run seeds for this version (${member.build}); install the same version there`,
      );
    } else if (own.length === 0 && performance.now() - this.begun > aloneMs) {
      this.say(`no worker is connected to the queue at ${server.name} yet; to start one, run \`dsys worker URL\``);
    }
    // After the first batch, the progress line of the seeds includes this status.
    if (this.done === 0) terminal.progress.update(this.progress);
  }

  /** Prints each distinct message only once. */
  private say(text: string): void {
    if (this.told.has(text) || this.isClosed) return;
    this.told.add(text);
    this.terminal.complain(`dsys: ${text}\n`);
  }

  /** Reconciles with the server: collects the results that were missed during an outage, and resubmits anything that it lost. */
  private async reconcile(): Promise<void> {
    for (const known of this.specifications.values()) await this.store(known);
    for (const [id, { batch }] of [...this.waiting]) {
      const job = await this.queue.getJob(id);
      if (!job) await this.add(id, batch);
      // A job that completes after it was fetched has no return value yet. Its event or the next look brings the result.
      else if (job.finishedOn === undefined) continue;
      else if (await job.isCompleted()) this.take(id, job.returnvalue);
      else if (await job.isFailed()) this.settle(id, 'refused');
    }
  }

  private take(id: string, value: unknown): void {
    const waiting = this.waiting.get(id);
    if (!waiting) return;
    let result: ReturnType<typeof readResult>;
    try {
      result = readResult(value, waiting.seeds);
    } catch {
      this.say('a worker sent an invalid result; running its seeds locally');
      result = 'refused';
    }
    if (result === 'abandoned') this.quietly(this.remove(id).then(() => this.add(id, waiting.batch)));
    else this.settle(id, result);
  }

  private settle(id: string, result: BatchResult | 'refused'): void {
    const waiting = this.waiting.get(id);
    if (!waiting) return;
    this.waiting.delete(id);
    this.done += 1;
    this.quietly(this.remove(id));
    waiting.settle(result);
  }

  /** Withdraws a batch that no worker has started. Workers that are running a batch see the controller's `stopping` state. */
  private async stop(id: string): Promise<void> {
    if (!this.isStopping) {
      this.isStopping = true;
      this.quietly(this.heartbeat());
    }
    if (await this.remove(id)) this.settle(id, nothing);
  }

  private async remove(id: string): Promise<boolean> {
    return (await this.queue.remove(id)) === 1;
  }

  private async leave(): Promise<void> {
    const cleaning = async (): Promise<void> => {
      await Promise.all([...this.waiting.keys()].map((id) => this.remove(id)));
      await this.client.del(`${prefix}:controller:${this.member.id}`);
      await leave(this.client, this.member);
      await Promise.all([this.queue.close(), this.events.close()]);
    };
    await within(leaveMs, cleaning());
    this.server.disconnect();
  }

  /** Runs a command in the background. If it fails because the server is unreachable, `reconcile` repairs the state later. */
  private quietly(promise: Promise<unknown>): void {
    promise.catch((error: Error) => {
      if (!this.isClosed) this.server.reportRefusal(error);
    });
  }
}
