import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { chanceBeyond } from '../../../theory/probability/delays.ts';
import type { ServiceGraph, Source } from '../graph.ts';
import type { Entry } from './flows.ts';
import type { Hop, Station } from './hops.ts';
import { entranceOf, latencyOf } from './latency.ts';
import { Senders } from './senders.ts';
import { findSuccess, isRefined, isTimingOut } from './timeouts.ts';
import { bottleneckOf, listUtilizations, utilizationAt, type Visit, visitsOf } from './visits.ts';
import { withStations } from './with-stations.ts';

/*
 * Retries add load, and load causes timeouts. The rate of attempts x solves x = λ(1 + q + … + qʳ), where q is the share that times out
 * at x. A system with a good and a bad solution is metastable (Bronson et al., HotOS 2021; Huang et al., OSDI 2022). Sources that share
 * nodes are solved together.
 */

/** One solution. */
export interface Attempts {
  /** The hops with the load of all retries. */
  loaded(hops: readonly Hop[]): readonly Hop[];
  /** The share of the attempts of a source that times out. */
  lateShareOf(source: Source): number;
  bottleneckOf(source: Source): Visit | null;
}

const mostRounds = 40;

/** A solution is found once no rate changes by this share. */
const precision = 1e-3;

export function isStorm(attempts: Attempts, source: Source): boolean {
  return source.retries > 0 && attempts.lateShareOf(source) > 0.5;
}

/** The retries at one moment. */
export class Retries {
  private readonly flowing: readonly Source[];
  private readonly retrying: readonly Source[];

  /**
   * @param hopsOf null if the requests of a source don't get through.
   * @param stuck how far those get.
   */
  constructor(
    private readonly graph: ServiceGraph,
    sources: readonly Source[],
    private readonly hopsOf: (source: Source) => readonly Hop[] | null,
    private readonly stuck: readonly Entry[] = [],
  ) {
    this.flowing = sources.filter((source) => hopsOf(source) !== null);
    this.retrying = this.flowing.filter(({ retries }) => retries > 0);
  }

  readonly calm = once((): Attempts => this.settled(new Set()));

  /** After all attempts have timed out. */
  readonly afterStall = once((): Attempts => this.settled(new Set(this.retrying)));

  /** False if most attempts are in time even when every retry is made. That takes one bound instead of a search for a solution. */
  readonly canStorm = once((): boolean => {
    const { graph, retrying } = this;
    if (retrying.length === 0) return false;
    const heaviest = this.attemptsAt(new Map(retrying.map((source) => [source, attemptRate(source, 1) - source.rate])));
    return retrying.some((source) => {
      const hops = this.hopsOf(source) ?? [];
      // Where limits reject requests, more load can make the others faster.
      if (isRefined(graph, hops)) return true;
      return (heaviest.bottleneckOf(source)?.utilization ?? 0) >= 1 || isTimingOut(graph, source, heaviest.loaded(hops));
    });
  });

  /** With only the calls that arrive. */
  readonly arriving = once(
    (): Retries => new Retries(this.graph, this.flowing, (source) => this.allSenders().dropAbsentCalls(this.hopsOf(source) ?? [])),
  );

  /** As `steady`, with only the calls that arrive. */
  keepArriving(hops: readonly Hop[]): readonly Hop[] {
    return this.arriving().steady(this.allSenders().dropAbsentCalls(hops));
  }

  hasAbsentCalls(): boolean {
    return this.allSenders().hasAbsentCalls();
  }

  /** The hops with the retries that happen anyway. A storm is an outage, and has no figures. */
  steady(hops: readonly Hop[]): readonly Hop[] {
    return this.isSteady() ? this.calm().loaded(hops) : hops;
  }

  /** The solution that the attempts settle at, if those of some sources have all timed out. */
  settled(stalled: ReadonlySet<Source>): Attempts {
    const { retrying } = this;
    let rates = retrying.map((source) => attemptRate(source, Number(stalled.has(source))));
    for (let round = 1; ; round++) {
      const attempts = this.attemptsAt(new Map(retrying.map((source, at) => [source, (rates[at] as number) - source.rate])));
      const next = retrying.map((source) => attemptRate(source, attempts.lateShareOf(source)));
      if (round === mostRounds || next.every((rate, at) => Math.abs(rate - (rates[at] as number)) <= precision * rate)) return attempts;
      rates = next;
    }
  }

  /** The rate of a source below which all retries fit, so that a storm ends. Other sources with retries fall in proportion. */
  recoveryRateOf(source: Source): number {
    const factors = [...visitsOf(this.graph, this.hopsOf(source) ?? []).values()].flatMap(({ station, utilization }) => {
      const shareOf = (rateOf: (each: Source) => number): number =>
        utilizationAt(
          this.graph,
          station,
          this.senders().sumRates(station, (each) => (each.retries > 0 ? rateOf(each) : 0)),
        );
      const heaviest = shareOf((each) => attemptRate(each, 1));
      return heaviest > 0 ? (1 - utilization + shareOf(({ rate }) => rate)) / heaviest : [];
    });
    return Math.max(0, source.rate * Math.min(...factors));
  }

  private readonly isSteady = once((): boolean => !this.retrying.some((source) => isStorm(this.calm(), source)));

  /** @param added the retries of each source per second. */
  private attemptsAt(added: ReadonlyMap<Source, number>): Attempts {
    const late = new Map<Source, number>();
    const hasRetries = [...added.values()].some((rate) => rate > 0);
    const withRetries = withStations((station) => {
      const { shared, pinned } = this.senders().sumRates(station, (source) => this.countPassing(source, station, added));
      return {
        ...station,
        shared: station.shared + shared,
        pinned: station.pinned + pinned,
        ...(shared + pinned > 0 && { hasRetries: true }),
      };
    });
    const loaded = (hops: readonly Hop[]): readonly Hop[] => (hasRetries ? withRetries(hops) : hops);
    const hopsOf = (source: Source): readonly Hop[] => loaded(this.hopsOf(source) ?? []);
    return {
      loaded,
      lateShareOf: (source) => getOrInsert(late, source, () => this.lateShareOn(hopsOf(source), source)),
      bottleneckOf: (source) => bottleneckOf(this.graph, hopsOf(source)),
    };
  }

  /** The retries of a source that get as far as a station. What the `queue` of its first nodes rejects loads no later ones. */
  private countPassing(source: Source, station: Station, added: ReadonlyMap<Source, number>): number {
    const { graph } = this;
    const retries = added.get(source) ?? 0;
    const first = entranceOf(this.hopsOf(source) ?? []);
    if (!first || !graph.nodes[first.nodes[0] ?? -1]?.queue || first.nodes.some((node) => station.nodes.includes(node))) return retries;
    const { shared, pinned } = this.senders().sumRates(first, (each) => added.get(each) ?? 0);
    const least = Math.min(
      ...listUtilizations(graph, first, { shared: first.shared + shared, pinned: first.pinned + pinned }).filter(Boolean),
    );
    return least > 1 && least < Infinity ? Math.max(0, (source.rate + retries) / least - source.rate) : retries;
  }

  private lateShareOn(hops: readonly Hop[], { timeout, clients }: Source): number {
    if (isRefined(this.graph, hops)) return 1 - findSuccess(this.graph, hops, { timeout, clients });
    if (timeout === null) return 0;
    if ((bottleneckOf(this.graph, hops)?.utilization ?? 0) >= 1) return 1;
    return chanceBeyond(latencyOf(this.graph, hops, clients).delay, timeout);
  }

  private readonly senders = once((): Senders => new Senders(this.graph, this.listEntries()));

  private readonly allSenders = once(
    (): Senders => (this.stuck.length === 0 ? this.senders() : new Senders(this.graph, [...this.listEntries(), ...this.stuck])),
  );

  private listEntries(): Entry[] {
    return this.flowing.map((source) => ({ source, hops: this.hopsOf(source) ?? [] }));
  }
}

function attemptRate({ rate, retries }: Source, late: number): number {
  return rate * (late === 1 ? retries + 1 : (1 - late ** (retries + 1)) / (1 - late));
}
