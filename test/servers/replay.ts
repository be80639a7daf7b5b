import { loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { statistic } from '../../src/execution/simulator/verdicts/statistic.ts';
import { Cluster } from './cluster.ts';
import { type Driver, type Server, waitFor } from './driver.ts';
import { Links, sleepUntil } from './links.ts';
import { type Outcome, outcomeOf } from './outcome.ts';
import type { Plan, PlannedWrite } from './plan.ts';

/** The outcome of a real run, and how late the drill's own timers were, in ms. */
export interface Measurement extends Outcome {
  readonly lateP99: number;
  readonly lateMax: number;
  /** The machine's load average over the last minute of the run. Older records lack it. */
  readonly load?: number;
}

export interface ReplayOptions {
  /** A folder that keeps the servers' logs. */
  readonly logs?: string;
  /** Runs the start of the servers, which takes most of a drill's CPU time. A caller with many drills can queue it. */
  readonly queueStart?: (start: () => Promise<void>) => Promise<void>;
}

/** Starts real servers, replays the faults and writes of a plan in real time, and stops the servers again. */
export async function replay(
  driver: Driver,
  plan: Plan,
  { logs, queueStart = (start) => start() }: ReplayOptions = {},
): Promise<Measurement> {
  if (!driver.sender && plan.faults.some(({ cutsLinks }) => cutsLinks))
    throw new Error(`a drill cannot cut the links of ${driver.product}`);
  const links = new Links(plan.latency);
  const cluster = await Cluster.create(driver, plan, links, logs);
  try {
    await queueStart(() => Promise.race([driver.setUp(cluster), cluster.failure]));
    return await Promise.race([measure(driver, plan, cluster, links), cluster.failure]);
  } finally {
    await cluster.stop();
  }
}

async function measure(driver: Driver, plan: Plan, cluster: Cluster, links: Links): Promise<Measurement> {
  // Otherwise, every fault would come at the same point of the servers' timers.
  await sleep(1000 * Math.random());
  await alignLeader(driver, plan, cluster);
  const { answers, lateness } = await play(driver, plan, cluster, links);
  const victims = plan.faults.flatMap((fault) => fault.victims);
  const witness = cluster.servers.findLast(({ node }) => !victims.includes(node)) ?? (cluster.servers[0] as Server);
  const stored = await waitFor('the stored values', (signal) => driver.stored(witness, cluster, signal));
  const late = (kind: 'p99' | 'max'): number => Math.round(statistic(lateness, kind) ?? 0);
  return {
    ...outcomeOf(plan, answers, new Set(stored)),
    lateP99: late('p99'),
    lateMax: late('max'),
    load: Number(loadavg()[0]?.toFixed(1)),
  };
}

/** The plan's faults name nodes, so the real leader swaps places with the server that plays the simulated leader. */
async function alignLeader({ election }: Driver, plan: Plan, cluster: Cluster): Promise<void> {
  if (!election || plan.leader === null) return;
  const real = await waitFor('a leader', (signal) => election.leader(cluster, signal));
  const [planned = real] = cluster.playing([plan.leader]);
  [real.node, planned.node] = [planned.node, real.node];
}

interface Played {
  /** For each planned write, the time of its acknowledgement in ms, or null. */
  readonly answers: readonly (number | null)[];
  /** How late each step was, ascending. */
  readonly lateness: Float64Array;
}

async function play(driver: Driver, plan: Plan, cluster: Cluster, links: Links): Promise<Played> {
  // The real cluster is ready, so the time in which the simulated one starts up is skipped.
  const zero = performance.now() - Math.min(plan.writes[0]?.at ?? 0, plan.faults[0]?.at ?? plan.end);
  const lateness: number[] = [];
  const reach = async (time: number): Promise<void> => {
    await sleepUntil(zero + time);
    lateness.push(Math.max(0, performance.now() - zero - time));
  };
  const faults = plan.faults.map(async ({ at, length, inject }) => {
    await reach(at);
    const undo = inject(cluster, links);
    if (length === null || at + length >= plan.end) return;
    await reach(at + length);
    await undo();
  });
  const failures: Error[] = [];
  const writes = plan.writes.map(async (write, value) => {
    await reach(write.at);
    try {
      await send(driver, cluster, links, write, value);
      return performance.now() - zero;
    } catch (error) {
      failures.push(error as Error);
      return null;
    }
  });
  const [answers] = await Promise.all([Promise.all(writes), Promise.all(faults), reach(plan.end)]);
  // Every drill starts with a healthy cluster, so this is a fault of the driver and not a measurement.
  if (failures.length === answers.length) throw new Error(`no write was acknowledged: ${failures[0]?.message}`);
  return { answers, lateness: Float64Array.from(lateness).sort() };
}

async function send(driver: Driver, cluster: Cluster, links: Links, write: PlannedWrite, value: number): Promise<void> {
  const signal = AbortSignal.timeout(Math.ceil(write.timeout));
  const ask = async <Answer>(server: Server, exchange: (server: Server) => Promise<Answer>): Promise<Answer> => {
    await links.cross(write.client, server.node);
    const answer = await exchange(server);
    await links.cross(server.node, write.client);
    return answer;
  };
  const [target] = cluster.playing([write.target]) as [Server];
  await driver.write({ value, target, signal, ask }, cluster);
  signal.throwIfAborted();
}
