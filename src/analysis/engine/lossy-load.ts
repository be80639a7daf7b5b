import { once } from '../../base/once.ts';
import { isClose } from '../../base/traffic.ts';
import { statistics } from '../../language/model/builtins/metrics.ts';
import { isLatency, type LoadGoal } from '../../language/model/service-goal.ts';
import { chanceBeyond } from '../../theory/probability/delays.ts';
import { hasFaults } from '../../theory/quorums/fault-sets.ts';
import { failureError, figureOf } from '../needs/load-figures.ts';
import type { ServiceGraph, Source } from '../services/graph.ts';
import type { Calm } from '../services/traffic/calm.ts';
import type { Hop } from '../services/traffic/hops.ts';
import { latencyOf } from '../services/traffic/latency.ts';
import { boundFanOut } from '../services/traffic/light-quorums.ts';
import { isLayered } from '../services/traffic/pools.ts';
import { findSuccess } from '../services/traffic/timeouts.ts';
import { bottleneckOf } from '../services/traffic/visits.ts';
import type { LoadMiss, LoadSample } from './assessment.ts';
import type { Delivery } from './delivery.ts';
import { LossyAttempts } from './lossy-attempts.ts';
import type { LossyLink, LossyLinks } from './lossy-links.ts';
import { highest } from './recovery/goals.ts';

/*
 * If links lose an attempt with the chance f, they lose n in a row with fⁿ. Where f depends on the request, Jensen's inequality makes the
 * n-th power of its mean a lower bound, and its largest value gives an upper one. A goal is missed by the first, and met by the second.
 */

/** What links lose of the requests of one source at one moment. */
class SourceLosses {
  /** @param deliveries one for each client. */
  constructor(
    readonly source: Source,
    private readonly deliveries: readonly Delivery[],
  ) {}

  /** Without a timeout, a caller may never try again. */
  get tries(): number {
    return this.source.timeout === null ? 1 : this.source.retries + 1;
  }

  /** A lower bound on the share of requests that lose their first attempts. By default, that is all of them. */
  least(attempts: number = this.source.retries + 1): number {
    return this.average(({ best }) => (1 - best) ** attempts);
  }

  /** The upper bound. */
  most(attempts: number = this.tries): number {
    return this.average(({ first, retry }) => (1 - first) * (1 - retry) ** (attempts - 1));
  }

  /** An upper bound on the mean number of attempts. */
  get attempts(): number {
    const { retries } = this.source;
    return 1 + this.average(({ first, retry }) => (1 - first) * (retry === 0 ? retries : (1 - (1 - retry) ** retries) / retry));
  }

  private average(figure: (delivery: Delivery) => number): number {
    return this.deliveries.reduce((sum, each) => sum + figure(each), 0) / this.deliveries.length;
  }
}

/** What lost messages do to the requests that workloads send to a service, under one fault model. */
export class LossyLoad {
  private readonly graph: ServiceGraph;
  private readonly attempts: LossyAttempts;
  private readonly sources: readonly Source[];

  constructor(
    private readonly calm: Calm,
    private readonly service: number,
    private readonly links: LossyLinks,
    private readonly listSamples: () => readonly LoadSample[],
  ) {
    this.graph = calm.graph;
    this.attempts = new LossyAttempts(this.graph, links);
    this.sources = this.graph.traffic?.sources.filter(({ component }) => component === service) ?? [];
  }

  /** @param isPaid whether a goal for `success` answers for the failed requests, which otherwise count as infinitely late. */
  findMiss({ measure, limit }: LoadGoal, isPaid: boolean): LoadMiss | null {
    const failures = this.findWorst((each) => each.least());
    if (measure === 'failures') return failures && failures.value > limit ? failures : null;
    if (!isLatency(measure)) return null;
    const allowed = 1 - (statistics[measure].share ?? statistics.p99.share);
    if (!isPaid && failures && failures.value > allowed) return { ...failures, value: Infinity };
    // Where needs have timeouts of their own, a caller may learn of a loss before its own is over.
    if (measure === 'mean' || isLayered(this.graph)) return null;
    const countLate = ({ timeout }: Source): number => Math.floor(limit / (timeout ?? Infinity)) + 1;
    const retried = this.sources.filter((source) => source.timeout !== null && countLate(source) <= source.retries);
    const late = this.findWorst((each) => (retried.includes(each.source) ? each.least(countLate(each.source)) - each.most() : 0));
    const value = Math.min(...retried.map((source) => countLate(source) * (source.timeout ?? 0)));
    return late && late.value > allowed ? { ...late, value, isBound: true } : null;
  }

  /** False if the goal is met despite the losses, provided that it is met without them. */
  mayMiss(goal: LoadGoal, isPaid: boolean): boolean {
    const { graph, service, sources } = this;
    const { measure, limit } = goal;
    const samples = this.listSamples();
    if (measure === 'utilization')
      return samples.some(({ hops }) => this.factor() > 1 && figureOf(graph, service, hops, measure, this.factor()).value > limit);
    // The calls of other services come from nodes that these hops don't name.
    if (sources.length === 0) return true;
    return samples.some(({ hops }) =>
      sources.some((source) => {
        const losses = this.measure(source, hops);
        if (losses.most(1) === 0 && this.factor() === 1) return false;
        return measure === 'failures' ? this.boundFailures(losses, hops) > limit : this.mayBeLate(losses, hops, goal, isPaid);
      }),
    );
  }

  /** The moment at which most requests of a source are certainly lost. */
  findFailures(source: Source): LoadMiss | null {
    return this.findWorst((each) => each.least(), [source]);
  }

  /** An upper bound on the share of a source's requests that lose all their attempts, if each needs all nodes of its quorums. */
  boundLostInQuorums(source: Source, hops: readonly Hop[]): number {
    const losses = this.measure(source, hops);
    return losses.most() * boundFanOut(this.graph, hops) ** losses.tries;
  }

  /** A moment at which lost messages and their retries may fail this share of a source's requests. */
  findDoubt(source: Source, share: number): LoadSample | undefined {
    return this.listSamples().find(({ hops, serves }) => {
      const utilization = bottleneckOf(this.graph, hops)?.utilization ?? 0;
      return serves && (this.measure(source, hops).most() >= share || (utilization < 1 && utilization * this.factor() >= 1));
    });
  }

  /** The mean of a figure over all requests of these sources, at the moment that has the highest. Null if it is always 0. */
  private findWorst(figure: (losses: SourceLosses) => number, sources: readonly Source[] = this.sources): LoadMiss | null {
    const total = sources.reduce((sum, { rate }) => sum + rate, 0);
    const isOnUsualRoutes = ({ faults, sides, cut }: LoadSample): boolean =>
      !this.links.mayReroute() || !(hasFaults(faults) || sides?.length || cut?.length);
    const figures = this.listSamples()
      .filter(isOnUsualRoutes)
      .map((sample) => ({
        sample,
        value: sources.reduce((sum, each) => sum + (each.rate / total) * figure(this.measure(each, sample.hops)), 0),
      }));
    const worst = highest(figures, ({ value }) => [value]);
    const lossyLink = worst && worst.value > 0 ? this.findLink(worst.sample.hops, sources) : undefined;
    return worst && lossyLink ? { ...worst, lossyLink, isEstimate: true, error: 1, untimed: [] } : null;
  }

  private findLink(hops: readonly Hop[], sources: readonly Source[]): LossyLink | undefined {
    const attempts = new LossyAttempts(this.graph, this.links);
    for (const client of sources.flatMap(listClients)) attempts.along(hops, client);
    return attempts.findLossiestLink();
  }

  /** A request fails only if all of its attempts are lost, or one fails for another reason. */
  private boundFailures(losses: SourceLosses, hops: readonly Hop[]): number {
    return losses.most() + failureError * losses.attempts * (1 - findSuccess(this.graph, hops, losses.source, this.factor()));
  }

  private mayBeLate(losses: SourceLosses, hops: readonly Hop[], { measure, limit }: LoadGoal, isPaid: boolean): boolean {
    const { source, tries, attempts } = losses;
    const { delay } = latencyOf(this.graph, hops, source.clients, this.factor());
    const failures = this.boundFailures(losses, hops);
    const share = isLatency(measure) ? statistics[measure].share : null;
    if (share === null) {
      const mean = delay.mean + ((attempts - 1) * (source.timeout ?? 0)) / (1 - Math.min(1, failures));
      return !(mean <= limit) || isClose(mean, limit) || (!isPaid && failures > 1 - statistics.p99.share);
    }
    // A request is in time if one of its first attempts arrives, and none of those takes longer than the last may.
    const boundLate = (first: number): number => {
      const left = Math.min(source.timeout ?? Infinity, limit - (first - 1) * (source.timeout ?? 0));
      const lost = first === tries && isPaid ? 0 : losses.most(first);
      return lost + failureError * attempts * chanceBeyond(delay, left);
    };
    const inTime = Math.min(tries, Math.max(1, Math.ceil(limit / (source.timeout ?? Infinity))));
    const late = Math.min(boundLate(inTime), boundLate(Math.max(1, inTime - 1)));
    return late > (1 - share) * (isPaid ? 1 - failures : 1);
  }

  /** An upper bound on the factor by which the retries of lost attempts raise any load. */
  private readonly factor = once((): number => {
    const listHops = ({ component }: Source): (readonly Hop[])[] =>
      component === this.service ? this.listSamples().map(({ hops }) => hops) : [this.calm.warm.hops.of(component) ?? []];
    const retrying = this.graph.traffic?.sources.filter(({ retries }) => retries > 0) ?? [];
    return retrying
      .flatMap((source) => listHops(source).map((hops) => this.measure(source, hops).attempts))
      .reduce((a, b) => Math.max(a, b), 1);
  });

  private measure(source: Source, hops: readonly Hop[]): SourceLosses {
    return new SourceLosses(
      source,
      listClients(source).map((client) => this.attempts.along(hops, client)),
    );
  }
}

function listClients({ clients }: Source): readonly number[] {
  return clients.length > 0 ? clients : [-1];
}
