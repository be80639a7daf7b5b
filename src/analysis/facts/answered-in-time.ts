import { once } from '../../base/once.ts';
import { ifDecided, Work } from '../../base/work.ts';
import type { System } from '../../language/model/system.ts';
import type { Workload, WorkloadCall } from '../../language/model/workload.ts';
import { DelaySum, type DelayTerm } from '../../theory/probability/delay-sum.ts';
import { type CallProfile, flowProfile } from './cost/index.ts';
import type { ProfileOptions } from './cost/profile.ts';
import type { QueueingDelays } from './cost/reference-run.ts';
import { randomWait } from './handling-time.ts';
import { hasLoad, isLeftToRuns, type SystemLoad, systemLoad } from './load.ts';
import { legParts, pairGroups } from './pairs.ts';
import { serviceTimes } from './service-times.ts';
import { slowestBetween } from './slowest.ts';

/** The outcome of a call as the client sees it, without faults. */
export interface InTime {
  /** The share of the attempts that are answered before they time out. */
  readonly answered: number;
  /** Mean time until the answer, ns. */
  readonly latency: number;
  /** The part of `latency` that is spent in queues. */
  readonly queueing: number;
}

/** The time that a call spends in queues: none, or with the probability `busy` an exponential time (exact for M/M/1; Kingman 1962). */
interface Queueing {
  readonly busy: number;
  /** In ns, over all calls. */
  readonly mean: number;
}

/** If the timeout is at least this many times the slowest round trip, assume that any protocol answers in time. */
const maxRoundTrips = 6;

/** The choice of leader is random and determines the latency, so the result is averaged over several seeds. */
const seeds = [1, 2, 3, 4, 5];

/** With only five seeds, a share near one half is inconclusive. Below this share, most attempts time out in simulations too. */
const clearlyFew = 0.45;

/** The work limit for one reference execution. */
const workOfFlow = 12_000_000;

/**
 * Detects a call that usually times out, by averaging over reference executions. Returns null if its timeout is long,
 * if the result is unknown, or if about half of the attempts or more are answered in time. Throws Cancelled.
 * @param timeout how long an attempt has, in ns.
 */
export function mostlyLate(
  system: System,
  workload: Workload,
  call: WorkloadCall,
  shouldStop: (() => boolean) | undefined,
  timeout: number | null = call.timeout,
): InTime | null {
  if (timeout === null || isLeftToRuns(call)) return null;
  return ifDecided(() => {
    const work = (): Work => new Work(workOfFlow, shouldStop);
    const load = (): SystemLoad => systemLoad(system, { lastingOnly: true, shouldStop });
    const waits = hasLoad(system) ? waitsIn(system, load()) : null;
    if (!isTight(system, workload, call, timeout - maxRoundTrips * longestOf(system, call, waits), work())) return null;
    const profiles = seeds.map((seed) => once(() => profileOf(system, call, { work: work(), seed })));
    const idle = profiles[0]?.();
    if (!idle) return null;
    const hits = idle.isCached ? load().calls.find((each) => each.call === call)?.hits : 0;
    if (hits === null || hits === undefined) return null;
    const loaded = waits && profileOf(system, call, { work: work(), waits });
    const busy = (waits === null ? [] : load().nodes).reduce(
      (most, { node, open }) => (waits?.nodes[node] ? Math.max(most, open) : most),
      0,
    );
    // Waits can be so long that the reference run gives up.
    const waited = loaded ? (loaded.latency ?? 0) - (idle.latency ?? 0) : longestOf(system, call, waits);
    const queueing = { busy, mean: Math.max(0, waited) };
    // A hit counts as answered unless its mean time is too long.
    let answered = (idle.hitLatency ?? 0) <= timeout ? hits : 0;
    let latency = hits * (idle.hitLatency ?? 0) + (1 - hits) * queueing.mean;
    for (const profileOfSeed of profiles) {
      const profile = profileOfSeed();
      const share = profile && inTime(system, workload, timeout, profile, queueing, work());
      if (profile === null || share === null) return null;
      answered += ((1 - hits) * share) / seeds.length;
      latency += ((1 - hits) * (profile.latency ?? 0)) / seeds.length;
      if (answered >= clearlyFew) return null;
    }
    return { answered, latency, queueing: (1 - hits) * queueing.mean };
  });
}

/** Null if no node has a queue. */
function waitsIn(system: System, load: SystemLoad): QueueingDelays | null {
  const nodes = system.nodes.map(() => 0);
  for (const each of load.nodes) nodes[each.node] = randomWait(each, load);
  return nodes.some((wait) => wait > 0) ? { nodes, lines: new Map() } : null;
}

/** The longest mean wait at a member of the called deployment, in ns. */
function longestOf(system: System, { deployment }: WorkloadCall, waits: QueueingDelays | null): number {
  return (system.deployments[deployment]?.members ?? []).reduce((most, node) => Math.max(most, waits?.nodes[node] ?? 0), 0);
}

function isTight(system: System, { clients }: Workload, { targets, deployment }: WorkloadCall, timeout: number, work: Work): boolean {
  if (timeout <= 0) return true;
  const members = system.deployments[deployment]?.members ?? [];
  const trip = (froms: readonly number[], tos: readonly number[]): number =>
    slowestBetween(system, { froms, tos, beyond: timeout / maxRoundTrips }, 'round trip', 0.5, work)?.time ?? 0;
  return timeout < maxRoundTrips * Math.max(trip(clients, targets), trip(members, members));
}

/** Null unless every probe was answered. */
function profileOf(system: System, call: WorkloadCall, options: ProfileOptions): CallProfile | null {
  const deployment = system.deployments[call.deployment];
  const own = system.workloads.flatMap(({ calls }) => calls).filter((each) => each.deployment === call.deployment);
  const profile = deployment && flowProfile(system, deployment, options)?.calls[own.indexOf(call)];
  return profile && profile.answered >= 1 && profile.latency !== null ? profile : null;
}

/** The share of the calls that are answered in time, or null if a client can't reach a target. */
function inTime(
  system: System,
  { clients }: Workload,
  timeout: number,
  profile: CallProfile,
  queueing: Queueing,
  work: Work,
): number | null {
  const service = serviceTimes(system);
  const busy = queueing.mean > 0 ? queueing.busy : 0;
  const within = (parts: readonly DelayTerm[], left: number): number => {
    if (left < 0) return 0;
    const idle = (1 - busy) * (1 - new DelaySum(parts).exceeds(left, work));
    if (busy === 0) return idle;
    const wait: DelayTerm = { distribution: { kind: 'exponential', mean: queueing.mean / busy }, count: 1, most: Number.POSITIVE_INFINITY };
    return idle + busy * (1 - new DelaySum([...parts, wait]).exceeds(left, work));
  };
  let answered = 0;
  for (const { called, time, weight } of profile.inside) {
    let pairs = clients.includes(called) ? 1 : 0;
    let soon = pairs === 0 ? 0 : within([], timeout - time);
    for (const { from, count, there, back } of pairGroups(system, clients, [called], work)) {
      if (there === null || back === null) return null;
      // The legs have the distributions of the service times at both ends, whose means `time` includes.
      const left = timeout - time + (service[called] as number) + (service[from] as number);
      pairs += count;
      soon += count * within([...legParts(system, there), ...legParts(system, back)], left);
    }
    answered += (weight * soon) / pairs;
  }
  return answered;
}
