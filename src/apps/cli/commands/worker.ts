import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { counted } from '../../../base/units.ts';
import { programIds, type UserProgram } from '../../../execution/simulator/user-program.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { parseSchedule } from '../../../language/model/text/schedule-text.ts';
import type { Value } from '../../../language/model/values.ts';
import { defaultLimits, type RunRequest } from '../../../pipeline/api.ts';
import { dismiss, type GroupMemory, groupMemory } from '../../../pipeline/workers/exploration/group-memory.ts';
import { defaultWorkers, type SimulationPool } from '../../../pipeline/workers/pool.ts';
import { Stopped, UsageError } from '../../api/exit-code.ts';
import { readPrograms } from '../../api/programs.ts';
import { simulationPool } from '../../api/simulate.ts';
import { queuedSystem } from '../campaign-specification.ts';
import type { WorkerOptions } from '../options.ts';
import {
  type Batch,
  buildName,
  hashOf,
  prefix,
  readBatch,
  readShare,
  readSpecification,
  type WrittenResult,
  writeResult,
} from '../queue/batches.ts';
import { heartbeatMs, leave, type QueueMember, sendHeartbeat } from '../queue/presence.ts';
import { SearchLink } from '../queue/search-link.ts';
import { leaveMs, queueServer, within } from '../queue/server.ts';
import type { Terminal } from '../terminal.ts';
import { isAborted } from '../waiting.ts';

/** If a worker is silent for this long, its batch is reassigned to another worker. */
const lockMs = 10_000;
/** After a batch has lost this many workers, the controller runs it itself. */
const maxStalls = 3;
/** How long running seeds may continue after their controller stops. */
const graceMs = 3_000;
/** How often a worker checks whether its batch is still wanted. */
const askMs = 1_000;
/** How often a worker that is shutting down checks whether its last batches have finished. */
const pollMs = 100;
/** How long the claim on a seat in an exploration is kept. It must outlast the reassignment of a stalled job. */
const seatSeconds = 86_400;
/** The number of loaded specifications to cache. */
const maxSystems = 16;

interface System {
  readonly code: SystemCode;
  readonly constants: Readonly<Record<string, Value>>;
}

/** `dsys worker URL` runs batches of seeds and shares of explorations from a queue, until it is stopped. */
export async function worker(
  terminal: Terminal,
  url: string,
  { jobs = defaultWorkers(), memory = defaultLimits.statesMb, program }: WorkerOptions,
): Promise<void> {
  const { signal } = terminal;
  const programs = await readPrograms(program);
  const server = await queueServer(terminal, url, Number.POSITIVE_INFINITY).catch((error: unknown) => {
    throw error instanceof Stopped ? new UsageError('stopped before the queue could be reached') : error;
  });
  const client = server.connect();
  const pool = simulationPool(jobs);
  const member: QueueMember = { id: randomUUID(), role: 'worker', build: buildName(), threads: jobs };
  const systems = new Systems(client);
  const batches = new Batches(client, pool, systems, programs);
  const shares = new Shares(client, pool, systems, memory);
  const taking = new server.bullmq.Worker(member.build, ({ name, data }) => (name === 'share' ? shares.run(data) : batches.run(data)), {
    ...{ connection: client, prefix, concurrency: jobs },
    ...{ lockDuration: lockMs, stalledInterval: lockMs / 2, maxStalledCount: maxStalls },
  });
  // Other errors are harmless, such as one about a batch that was given to another worker meanwhile.
  taking.on('error', server.reportRefusal);
  taking.on('failed', (_, { message }) => terminal.complain(`dsys: could not run a batch: ${message.split('\n')[0]}\n`));
  terminal.complain(`dsys: worker ${member.build} waits for seeds at ${server.name}, ${counted(jobs, 'batch', 'batches')} at a time\n`);
  let refused = '';
  const showing = async (): Promise<void> => {
    const members = await sendHeartbeat(client, member);
    const others = [
      ...new Set(members.flatMap(({ role, build }) => (role === 'controller' && build !== member.build ? [build] : []))),
    ].join();
    if (others !== '' && others !== refused) {
      terminal.complain(
        `dsys: the queue has seeds from dsys ${others}; this worker is ${member.build}, which could run them differently, so it skips them\n`,
      );
    }
    refused = others;
  };
  // The heartbeat needs a timeout, because commands hang while the server is unreachable.
  while (!(await isAborted(signal, heartbeatMs))) await within(heartbeatMs, showing().catch(server.reportRefusal));
  const isUrgent = signal.reason === 'SIGTERM';
  terminal.complain(`dsys: ${isUrgent ? 'handing back' : 'finishing'} the batches that are running\n`);
  shares.leave();
  await within(leaveMs, taking.pause(true));
  while (batches.running.size > 0) {
    if (isUrgent) for (const stop of batches.running) stop.abort(signal.reason);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
  await within(
    leaveMs,
    taking.close().then(() => leave(client, member)),
  );
  server.disconnect();
  pool.close();
  // By then, only commands that are waiting for an unreachable server can keep the process alive.
  setTimeout(() => process.exit(), leaveMs).unref();
  terminal.complain(`dsys: ran ${counted(batches.count, 'batch', 'batches')}\n`);
}

class Batches {
  count = 0;
  readonly running = new Set<AbortController>();
  constructor(
    private readonly client: Redis,
    private readonly pool: SimulationPool,
    private readonly systems: Systems,
    private readonly programs: readonly UserProgram[],
  ) {}

  async run(data: unknown): Promise<WrittenResult> {
    const batch = readBatch(data);
    const programs = this.programs.filter((program) => programIds([program]).every((id) => batch.programs?.includes(id)));
    if (programs.length < (batch.programs?.length ?? 0)) return 'refused';
    const system = await this.systems.of(batch.specification);
    if (!system || (await this.stateOf(batch)) === null) return 'abandoned';
    const { scenario, variant, endsWhenLost, coverage, safetyOnly, schedule } = batch;
    const request: RunRequest = {
      ...system,
      ...{ scenarios: [scenario], seed: null, runs: null, trace: false, coverage, safetyOnly, programs },
      schedule: schedule === null ? undefined : (parseSchedule(schedule) ?? undefined),
      limits: defaultLimits,
    };
    const stop = new AbortController();
    const asking = setInterval(async () => {
      const state = await this.stateOf(batch).catch(() => 'running');
      if (state !== 'running') stop.abort();
    }, askMs);
    this.running.add(stop);
    try {
      const result = await this.pool.batch(request, { variant, endsWhenLost, seeds: batch.all }, { signal: stop.signal, graceMs });
      // The controller would take a part of a batch for the whole, but queues an abandoned one again.
      if (stop.signal.reason === 'SIGTERM') return 'abandoned';
      this.count += 1;
      return result === 'refused' ? result : writeResult(result);
    } finally {
      this.running.delete(stop);
      clearInterval(asking);
    }
  }

  private stateOf({ controller }: Batch): Promise<string | null> {
    return this.client.get(`${prefix}:controller:${controller}`);
  }
}

/** Runs this worker's shares of distributed explorations. */
class Shares {
  private readonly memories = new Set<GroupMemory>();

  constructor(
    private readonly client: Redis,
    private readonly pool: SimulationPool,
    private readonly systems: Systems,
    private readonly statesMb: number,
  ) {}

  async run(data: unknown): Promise<'done'> {
    const { specification, exploration, search, seat, seats } = readShare(data);
    // A seat can be claimed only once. A lost worker's states are gone, so no other worker can take its place.
    const isFree = await this.client.set(`${prefix}:search:${search}:seat:${seat}`, '', 'EX', seatSeconds, 'NX');
    const system = isFree ? await this.systems.of(specification) : null;
    if (!system) return 'done';
    const memory = groupMemory(seats);
    this.memories.add(memory);
    const link = new SearchLink(this.client, search, memory, seat);
    const limits = { ...defaultLimits, statesMb: this.statesMb };
    const request: RunRequest = { ...system, scenarios: [exploration], seed: null, runs: null, trace: false, limits };
    try {
      await this.pool.share(request, { memory, worker: seat, isRelayed: true }, () => link.tell());
    } finally {
      link.close();
      this.memories.delete(memory);
    }
    return 'done';
  }

  /** Abandons the running explorations instead of finishing them. Their controllers restart them. */
  leave(): void {
    for (const memory of this.memories) dismiss(memory);
  }
}

/** An LRU cache of the specifications in the queue, loaded and checked. */
class Systems {
  private readonly systems = new Map<string, Promise<System | null>>();

  constructor(private readonly client: Redis) {}

  of(hash: string): Promise<System | null> {
    const system = this.systems.get(hash) ?? this.load(hash);
    this.systems.delete(hash);
    this.systems.set(hash, system);
    const oldest = this.systems.size > maxSystems ? this.systems.keys().next().value : undefined;
    if (oldest !== undefined) this.systems.delete(oldest);
    system.then(
      (found) => found ?? this.systems.delete(hash),
      () => this.systems.delete(hash),
    );
    return system;
  }

  /** Returns null if the server no longer has the specification. */
  private async load(hash: string): Promise<System | null> {
    const text = await this.client.get(`${prefix}:specification:${hash}`);
    if (text === null) return null;
    if (hashOf(text) !== hash) throw new Error('the specification was changed in the queue');
    return queuedSystem(readSpecification(text));
  }
}
