import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { isClose, patience, patienceAt } from '../../../base/traffic.ts';
import type { GraphNode, ServiceGraph, Source } from '../graph.ts';
import type { PauseTimes } from '../timeline/incident.ts';
import { findFirstNode } from './calm.ts';
import type { Entry } from './flows.ts';
import type { Hop, Station } from './hops.ts';
import { holdsWorkers } from './hops.ts';
import { findQueueLimit, timeoutsInQueue } from './node-waits.ts';
import { isOverloaded, utilizationOf } from './pools.ts';
import { isStorm, type Retries } from './retries.ts';
import { addedBy, bottleneckOf, keyOfStation, utilizationAt, type Visit, visitsOf } from './visits.ts';

/** The time between two events of a timeline. */
export interface Moment {
  readonly from: number;
  /** For each service with pools, and each callee of a source. */
  readonly hops: ReadonlyMap<number, readonly Hop[] | null>;
  /** Whether a cache is empty, and can't refill because its misses run into a jam. */
  readonly isCold: boolean;
  readonly retries: Retries;
  readonly stuck: readonly Entry[];
  /** The sources of which most attempts take longer than their timeout, although no node is overloaded. */
  readonly late: readonly Source[];
}

/** Some nodes answer too late for everyone who uses them. */
export interface Jam {
  readonly from: number;
  readonly to: number;
  readonly station: Station;
  readonly utilization: number;
  /** Set if other nodes are at least as overloaded by the same storm, and may drop its requests first. */
  readonly mayBeSpared?: boolean;
  readonly cause: /** Callers notice it once the queue has grown for `onset`. */
    | { readonly kind: 'overload' | 'cold'; readonly onset: number }
    /** After `noticedUntil`, the waits are so short that a run counts no outage. Until then, retries add the utilization `retried`. */
    | {
        readonly kind: 'backlog';
        readonly noticedUntil: number;
        readonly retried?: number;
        /** Its end if the nodes drop all requests that time out behind it. */
        readonly earliestEnd?: number;
      }
    /** It ends once the rate of the source falls below `recoversBelow`. If all attempts nearly fit, it `mayEnd` by itself. */
    | { readonly kind: 'retries'; readonly source: Source; readonly recoversBelow: number; readonly mayEnd: boolean };
}

/** What a lower bound on the queues leaves out. */
export type Skipped = Pick<PauseTimes, 'skipsAbsentCalls' | 'skipsCloseStorms'>;

export function isCloseStorm({ cause }: Jam): boolean {
  return cause.kind === 'retries' && cause.mayEnd;
}

/** In ns. A shorter one is what rounding leaves of a backlog that has drained. */
const leastBacklog = 1_000;

/** Utilizations within this factor count as equal. */
const tieFactor = 1.05;

/** Follows the work that waits at each pool, as the time that its busiest node needs for it at its usual speed. */
export class Queues {
  /** @param held how long the requests of each source haven't got through. */
  constructor(
    private readonly graph: ServiceGraph,
    private readonly sources: readonly Source[],
    private readonly skipped: Skipped,
    private readonly backlogs: Map<string, number> = new Map(),
    private readonly held: Map<Source, number> = new Map(),
  ) {}

  copy(): Queues {
    return new Queues(this.graph, this.sources, this.skipped, new Map(this.backlogs), new Map(this.held));
  }

  during(moment: Moment, until: number): Jam[] {
    const users = new Map<string, { visit: Visit; readonly sources: Source[] }>();
    const flowing = this.sources.flatMap((source) => {
      const hops = moment.hops.get(source.component);
      if (hops) return { source, hops };
      this.held.set(source, (this.held.get(source) ?? 0) + until - moment.from);
      return [];
    });
    for (const { source, hops } of flowing) {
      const arrived = waitingAttempts(
        source,
        this.held.get(source) ?? 0,
        findQueueLimit(findFirstNode(this.graph, source), source.timeout),
      );
      this.held.delete(source);
      for (const [key, visit] of visitsOf(this.graph, hops)) {
        const known = getOrInsert(users, key, () => ({ visit, sources: [] }));
        known.sources.push(source);
        if (visit.utilization > known.visit.utilization) known.visit = visit;
        this.setBacklog(visit.station, this.backlogAt(visit) + arrived * addedBy(this.graph, visit, source.rate));
      }
    }
    for (const { source, hops } of moment.stuck)
      for (const [key, visit] of visitsOf(this.graph, hops))
        if (holdsWorkers(this.graph, visit.station)) getOrInsert(users, key, () => ({ visit, sources: [source] }));
    const storms = this.stormsOf(flowing, moment, until);
    const queued = [...users.values()].flatMap(({ visit, sources }) => this.workOff(visit, sources, moment, until) ?? []);
    for (const { station, cause, utilization } of storms)
      if (cause.kind === 'retries')
        this.setBacklog(
          station,
          Math.min(
            this.findFullest(station, [cause.source], utilization),
            this.fillInStorm(station, cause.source, utilization, until - moment.from),
          ),
        );
    // A storm keeps its queue full.
    const drains = ({ station }: Jam): boolean => !storms.some((storm) => keyOfPool(storm.station) === keyOfPool(station));
    return [...storms, ...queued.filter((jam) => jam.cause.kind !== 'backlog' || drains(jam))];
  }

  private backlogAt({ station }: Pick<Visit, 'station'>): number {
    return (this.backlogs.get(keyOfPool(station)) ?? 0) * this.findStretch(station);
  }

  private setBacklog(station: Station, time: number): void {
    this.backlogs.set(keyOfPool(station), time / this.findStretch(station));
  }

  /** How many times longer than usual its requests take. Those that wait get cheap again when that ends. */
  private findStretch(station: Station): number {
    return (station.loads && utilizationAt(this.graph, station, station) / utilizationOf(this.graph, station.nodes, station)) || 1;
  }

  private findLongest({ nodes }: Station, sources: readonly Source[]): number {
    return findQueueLimit(this.graph.nodes[nodes[0] ?? -1], Math.max(...sources.map(({ timeout }) => timeout ?? Infinity)));
  }

  /** A slow node keeps all requests until they have waited for too long. That is more than it would serve, unless it heals. */
  private findFullest(station: Station, sources: readonly Source[], utilization: number): number {
    return this.findLongest(station, sources) * Math.max(1, Math.min(utilization, this.findStretch(station)));
  }

  private fillInStorm(station: Station, { timeout }: Source, utilization: number, length: number): number {
    const grown = this.backlogAt({ station }) + (utilization > 1 ? (utilization - 1) * length : 0);
    return Math.max(grown, timeoutsInQueue * (timeout ?? Infinity));
  }

  private stormsOf(flowing: readonly Entry[], { from, retries }: Moment, to: number): Jam[] {
    if (!retries.canStorm()) return [];
    const { graph } = this;
    const retrying = flowing.filter(({ source }) => source.retries > 0);
    const growthOf = ({ utilization }: Visit): number => (isOverloaded(utilization) ? (utilization - 1) * (to - from) : 0);
    const isStalled = ({ source, hops }: Entry): boolean =>
      [...visitsOf(graph, hops).values()].some((visit) => this.backlogAt(visit) + growthOf(visit) >= (source.timeout ?? Infinity));
    const stalled = new Set(retrying.filter(isStalled).map(({ source }) => source));
    const attempts = stalled.size > 0 ? retries.settled(stalled) : retries.calm();
    return retrying.flatMap(({ source, hops }): Jam[] => {
      // An overload that ends before the queue is as long as the timeout causes no retries.
      if (!stalled.has(source) && (bottleneckOf(graph, hops)?.utilization ?? 0) >= 1) return [];
      const busiest = isStorm(attempts, source) ? attempts.bottleneckOf(source) : null;
      if (busiest === null) return [];
      const mayEnd = isClose(busiest.utilization, 1) && !isStorm(retries.calm(), source);
      if (mayEnd && this.skipped.skipsCloseStorms) return [];
      const cause = { kind: 'retries', source, recoversBelow: retries.recoveryRateOf(source), mayEnd } as const;
      const others = [...visitsOf(graph, attempts.loaded(hops)).values()].filter(
        (visit) => visit !== busiest && isOverloaded(visit.utilization),
      );
      const tied = others.filter(({ utilization }) => utilization * tieFactor > busiest.utilization);
      return [busiest, ...(this.skipped.skipsAbsentCalls ? tied : others)].map(({ station, utilization }, at) => ({
        from,
        to,
        station,
        utilization,
        cause,
        mayBeSpared: at > 0 || tied.length > 0,
      }));
    });
  }

  /** The utilization that retries add while every attempt times out. */
  private countRetries(station: Station, sources: readonly Source[], hops: Moment['hops']): number {
    return sources.reduce((sum, { component, rate, retries, timeout }) => {
      const visit = retries > 0 && timeout !== null && visitsOf(this.graph, hops.get(component) ?? []).get(keyOfStation(station));
      return visit ? sum + addedBy(this.graph, visit, retries * rate) : sum;
    }, 0);
  }

  /** The utilization of the attempts that don't wait as long as a backlog takes. */
  private sumDropped(station: Station, sources: readonly Source[], hops: Moment['hops'], backlog: number): number {
    return sources.reduce((sum, source) => {
      const visit =
        this.findLongest(station, [source]) < backlog && visitsOf(this.graph, hops.get(source.component) ?? []).get(keyOfStation(station));
      return visit ? sum + addedBy(this.graph, visit, (source.retries + 1) * source.rate) : sum;
    }, 0);
  }

  /** Callers with a timeout are served again as soon as the queue is shorter than that. */
  private workOff(visit: Visit, sources: readonly Source[], { from, isCold, hops }: Moment, until: number): Jam | null {
    const { station, utilization } = visit;
    const longest = this.findLongest(station, sources);
    const backlog = Math.min(longest, this.backlogAt(visit));
    const timeout = Math.min(station.loads?.[0]?.timeout ?? Infinity, ...sources.map((source) => source.timeout ?? 0));
    const retried = backlog > timeout + leastBacklog ? this.countRetries(station, sources, hops) : 0;
    // Retries that don't fit are a storm.
    const spare = 1 - utilization - (utilization + retried < 1 ? retried : 0);
    this.setBacklog(
      station,
      spare === 0 ? backlog : Math.min(this.findFullest(station, sources, utilization), Math.max(0, backlog - spare * (until - from))),
    );
    if (isOverloaded(utilization))
      return {
        from,
        to: until,
        station,
        utilization,
        cause: { kind: isCold ? 'cold' : 'overload', onset: Math.max(0, (timeout || patience.time) - backlog) / (utilization - 1) },
      };
    if (backlog <= timeout + leastBacklog) return null;
    const downTo = (wait: number): number => (backlog <= wait ? from : Math.min(until, from + (backlog - wait) / Math.max(0, spare)));
    const patient = station.nodes.reduce((most, node) => Math.max(most, patienceAt(this.graph.nodes[node] as GraphNode)), 0);
    const dropped = this.sumDropped(station, sources, hops, backlog);
    const earliestEnd = Math.min(until, from + (backlog - timeout) / Math.max(0, spare + dropped));
    return {
      from,
      to: downTo(timeout),
      station,
      utilization,
      cause: { kind: 'backlog', noticedUntil: downTo(timeout || patient), retried: 1 - utilization - spare, earliestEnd },
    };
  }
}

const poolKeys = new WeakMemo<readonly number[], string>();

/** A backlog stays with its nodes, which may go on serving as a cache after their store has been replaced. */
function keyOfPool({ pool, nodes, replacement = pool.nodes }: Station): string {
  return replacement === 'new' ? `new ${nodes}` : poolKeys.get(replacement, String);
}

/** The attempts that wait at the end of an outage, as the time in which as many requests arrive. */
function waitingAttempts({ timeout, retries }: Source, outage: number, longest: number): number {
  if (timeout === null) return Math.min(longest, outage);
  const waiting = Array.from({ length: retries + 1 }, (_, attempt) => Math.min(longest, outage - attempt * timeout));
  return waiting.reduce((sum, each) => sum + Math.max(0, each), 0);
}
