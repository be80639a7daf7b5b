import type { Distribution } from './distribution.ts';
import type { Span } from './source.ts';

/* How requests flow along needs. Rates are per second, and times in ns. */

/** A rate that any working node can serve. */
export const anyRate: number = 1e-6;

/** The requests of one `call` line of a workload. */
export interface Caller {
  readonly workload: string;
  /** Of all clients together. */
  readonly rate: number;
  readonly arrival: 'constant' | 'poisson';
  /** Without one, calls wait for as long as it takes. */
  readonly timeout: number | null;
  readonly retries: number;
  readonly start: number;
  readonly clients: readonly number[];
  readonly span: Span;
}

/** Marks a need whose first part gets `times` calls for each request. With `hits`, its second part is the pool of a cache in front. */
export interface Calls {
  readonly times: number;
  readonly hits: number | null;
  readonly limits?: CallLimits;
}

/** When a call fails. `concurrency` counts the calls in progress of each calling node. */
export interface CallLimits {
  readonly timeout: number | null;
  readonly concurrency: number | null;
}

/** Some nodes and external services that take `factor` times as long, until `heals`. */
export interface Slowness {
  readonly nodes: readonly number[];
  readonly externals: readonly string[];
  readonly factor: number;
  readonly heals: number | null;
}

/**
 * Marks a need on nodes that serve requests. Its parts are the need as it is written, the condition that the nodes can carry their
 * load, and, if conditions can lower that load, a guard that always holds and lists them.
 */
export interface Pool {
  readonly nodes: readonly number[];
  /**
   * A call goes to `any` working node, always to the same `one`, to the leader of one of some equal `parts`, or to the node of its `key`.
   * In a `cache`, that node may be down.
   */
  readonly routing: 'any' | 'one' | 'parts' | 'key' | 'cache';
  readonly parts?: number;
  readonly keys?: Keys;
  /** Set for a cache that is a deployment. It has all keys while it serves, until all of its nodes have stopped. */
  readonly isReplicated?: true;
  /** Set if its calls have their own `cpu`. In all rates, each counts as `weight` usual requests. */
  readonly work?: { readonly cpu: Distribution; readonly weight: number };
  /** Set if a call goes to the least busy of this many nodes, or with 0 of all. */
  readonly choices?: number;
  /** The rate that the need states. It includes the requests that reach it, and is their floor. Their retries come on top. */
  readonly rate?: number;
  /** Of all needs on these nodes: what the working nodes share, and what the busiest gets on top of its share. */
  readonly shared: Load;
  readonly pinned: Load;
  readonly parted?: readonly PartedLoad[];
  readonly doubt?: LoadDoubt;
  /** Set if it only has this load after earlier alternatives have failed. */
  readonly isFallback?: true;
}

/** The members of a deployment that take its requests, in so many equal parts. With null, any of them takes any request. */
export interface Servers {
  readonly nodes: readonly number[];
  readonly parts: number | null;
}

/** A load in equal parts, of which the busiest node gets more as others fail. */
export interface PartedLoad extends Load {
  readonly parts: number;
}

/** What the busiest of some working nodes gets on top of its share, if the parts are spread evenly. */
export function pinParts({ pinned, parted = [] }: Pick<Pool, 'pinned' | 'parted'>, working: number): Load {
  return parted.reduce((sum: Load, { parts, least, extra }) => {
    const share = Math.max(1, Math.ceil(parts / Math.max(1, working))) / parts;
    return { least: sum.least + share * least, extra: sum.extra.map((each, at) => each + share * (extra[at] ?? 0)) };
  }, pinned);
}

/** The key of rank k has a share in proportion to 1/k^skew. */
export interface Keys {
  readonly count: number;
  readonly skew: number;
}

/** The rate is `least`, plus each of `extra` whose part of the guard doesn't hold. */
export interface Load {
  readonly least: number;
  readonly extra: readonly number[];
}

export const noLoad: Load = { least: 0, extra: [] };

/**
 * Why the load of a pool may be higher. Requests reach it through a `cycle`, from a `split` over node groups, through a `quorum`, at a
 * rate that is only a `guess`, or along too many `paths`. No workload may reach it, or the unknown `hash` may overload a shard. Its
 * nodes may also serve calls of `operations`.
 */
export type LoadDoubt = 'cycle' | 'split' | 'quorum' | 'guess' | 'paths' | 'unreached' | 'hash' | 'operations' | WorkerDoubt;

/**
 * Nodes without `workers` would be saturated if `waiting` took one. Workers wait for an `untimed` service, for each other in a
 * possible `deadlock`, or for the `refill` of a cache. A `stated` rate doesn't say what they wait for.
 */
export type WorkerDoubt = 'waiting' | 'stated' | 'untimed' | 'deadlock' | 'refill';

/** The first terms of a harmonic sum are added up. The midpoint rule gives the rest to seven digits. */
const exactRanks = 200;

function harmonicSum(count: number, skew: number): number {
  let sum = 0;
  for (let rank = Math.min(count, exactRanks); rank >= 1; rank--) sum += rank ** -skew;
  const integral = (rank: number): number => (Math.abs(skew - 1) < 1e-9 ? Math.log(rank) : rank ** (1 - skew) / (1 - skew));
  return count > exactRanks ? sum + integral(count + 0.5) - integral(exactRanks + 0.5) : sum;
}

/** The share of calls that the shard of the hottest key expects, whatever the hash function is. */
export function hottestShare({ count, skew }: Keys, shards: number): number {
  const first = 1 / harmonicSum(count, skew);
  return first + (1 - first) / shards;
}

/**
 * A share that the busiest shard exceeds under few hash functions. The other keys add a sum of independent terms to each shard, so the
 * largest of n shards is about √(2 ln n) standard deviations above the mean.
 * @param deviations how many to allow for on the shard of the hottest key.
 */
export function unluckyShare(keys: Keys, shards: number, deviations: number = 1): number {
  const { count, skew } = keys;
  const squares = Math.max(0, harmonicSum(count, 2 * skew) - 1) / harmonicSum(count, skew) ** 2;
  const deviation = Math.sqrt((squares * (shards - 1)) / shards ** 2);
  const ofAny = 1 / shards + deviation * Math.sqrt(2 * Math.log(4 * shards));
  return Math.min(1, Math.max(hottestShare(keys, shards) + deviations * deviation, ofAny));
}

/** Callers without a timeout wait for this time, and for this many service times. */
export const patience: { readonly time: number; readonly requests: number } = { time: 1e9, requests: 10 };

/** The longest wait at a node that a run doesn't count as an outage for callers without a timeout. */
export function patienceAt({ workers = 1, capacity = Infinity }: { readonly workers?: number; readonly capacity?: number }): number {
  return Math.max(patience.time, (patience.requests * workers * 1e9) / capacity);
}

/** An estimate decides nothing within this share of a limit. */
const margin = 0.1;

export function isClose(estimate: number, limit: number): boolean {
  return Math.abs(estimate - limit) <= margin * limit;
}
