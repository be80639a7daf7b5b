import type { Slowness } from '../../../base/traffic.ts';
import type { Detours, Failures } from '../graph.ts';
import type { Route } from '../stores.ts';

/* The inputs of a timeline. Times are in ns since the disaster, and infinite for never. */

/** The time of a repair that will come, but has no stated limit. It is longer than any goal. */
export const openEnded: number = 1e30;

/** What a disaster does before anything recovers. All of it begins at time 0. */
export interface Incident {
  /** What has stopped, with the time of its repair. */
  readonly nodes: ReadonlyMap<number, number>;
  readonly domains: ReadonlyMap<number, number>;
  readonly components: ReadonlyMap<number, number>;
  /** The nodes that keep running but don't answer, with the time at which they answer again. */
  readonly unreachable: ReadonlyMap<number, number>;
  /** The stores whose data is gone, so that no repair brings them back. */
  readonly destroyed: ReadonlySet<number>;
  /** The domains that lose the backups in them. */
  readonly lostDomains: readonly number[];
  readonly slowness?: readonly Slowness[] | undefined;
  /** The routes of requests from one repair to the next, if the faults change any. */
  readonly routes?: readonly { readonly until: number; readonly detours: Detours | undefined }[] | undefined;
}

/** How long deployments pause. The functions get the index of a component. */
export interface PauseTimes {
  /** @param missing the nodes that it, or a deployment that it uses, has lost. */
  failover(deployment: number, missing: readonly number[]): number | null;
  /** The time to elect its leaders after it was out. */
  election(deployment: number): number | null;
  /** Whether nodes that were only unreachable cause the failovers and elections that they can cause, or none beyond their return. */
  readonly isCautious: boolean;
  /** Whether queues get only the calls that surely arrive, and none of callers that are down or of alternatives that aren't in use. */
  readonly skipsAbsentCalls?: boolean;
  /** Whether a retry storm ends with its cause if its load is too close to the capacity to tell. */
  readonly skipsCloseStorms?: boolean;
  /** Whether a deployment serves as soon as it has its quorum back, which gives a lower bound. */
  readonly skipsElections?: boolean;
}

/** The routes that operators may take for each store. The first that ends replaces the store for all users. Other stores wait. */
export type Plan = ReadonlyMap<number, readonly Route[]>;

export const waiting: ReadonlyMap<number, readonly Route[]> = new Map();

/** Failures that all end after `repair` ns and destroy nothing. */
export function lastingIncident({ nodes, domains, components }: Failures, repair: number = Infinity): Incident {
  const timed = (failed: readonly number[] = []): Map<number, number> => new Map(failed.map((index) => [index, repair]));
  return {
    nodes: timed(nodes),
    domains: timed(domains),
    components: timed(components),
    unreachable: new Map(),
    destroyed: new Set(),
    lostDomains: [],
  };
}

/** Pauses that are the same whichever members fail. A pause of 0 is none. */
export function fixedPauses(pauseOf: (deployment: number) => number): PauseTimes {
  const orNone = (deployment: number): number | null => pauseOf(deployment) || null;
  return { failover: orNone, election: orNone, isCautious: false };
}

export function listFaultEnds({ nodes, domains, components, unreachable, slowness = [], routes = [] }: Incident): number[] {
  const repairs = new Set([nodes, domains, components, unreachable].flatMap((ends) => [...ends.values()]));
  return [...repairs, ...slowness.flatMap(({ heals }) => heals ?? []), ...routes.map(({ until }) => until)];
}
