import { once } from '../../../base/once.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { withDomains } from '../../../theory/quorums/domain-faults.ts';
import { goneNodes } from '../../../theory/quorums/fault-sets.ts';
import {
  allConditions,
  type Condition,
  componentAt,
  componentsIn,
  neededBy,
  type ServiceGraph,
  type StandbyCopy,
} from '../../services/graph.ts';
import { storeNeeds, storeOf, withoutGuards } from '../../services/stores.ts';
import { listFaultEnds, openEnded } from '../../services/timeline/incident.ts';
import { outageAtStart, waitOf } from '../../services/timeline/steps.ts';
import type { Hop } from '../../services/traffic/hops.ts';
import { findDetours } from '../../services/traffic/latency.ts';
import { reachesPool } from '../../services/traffic/pools.ts';
import { findSurge } from '../../services/traffic/surges.ts';
import { bottleneckOf } from '../../services/traffic/visits.ts';
import type { Course, CourseDetails, FaultWitness, Gap, LoadSample, LostData } from '../assessment.ts';
import { findLeastDowntime, findOverrun } from './catch-up.ts';
import type { Cluster } from './clusters.ts';
import { type Disaster, faultsOfDisaster } from './disasters.ts';
import { highest, isLossAccepted, type Limits, missesTime, worstLossesFirst } from './goals.ts';
import { longestAllowed } from './limits.ts';
import { type Downtime, type Loss, sumCongestionInFailovers } from './outcome.ts';
import type { Figures } from './pause-times.ts';
import type { Choice, Planner } from './planner.ts';
import { cautious, hopeful, type Trial, type Trials } from './search.ts';
import { mayGoUnnoticed } from './slowness.ts';

/** What one choice means for a service, as far as one cluster goes. */
export interface Share extends Downtime {
  readonly cluster: Cluster;
  readonly disaster: Disaster;
  readonly figures: Figures;
  readonly choice: Choice;
  readonly losses: readonly LostData[];
}

/** The queries of one service on the disasters of one fault model. */
export class ServiceTrials {
  /** The upper figures of each disaster, the smallest disasters first. */
  readonly most: readonly Share[];
  private readonly least: readonly (() => Share | null)[];

  constructor(
    private readonly planner: Planner,
    private readonly service: number,
    private readonly goal: Limits | null,
    all: readonly Trials[],
  ) {
    const sizeOf = ({ disaster: { spending, split, slowness = [], routing } }: Trial): number =>
      spending.reduce(
        (sum, { targets }) => sum + targets.length,
        (split ? 0.5 : 0) + (routing?.cut.length ?? 0) + slowness.flatMap(({ nodes, externals }) => [...nodes, ...externals]).length,
      );
    const trials = all.flatMap(({ cluster, trials }) => trials.map((trial) => ({ ...trial, cluster, size: sizeOf(trial) })));
    trials.sort((a, b) => a.size - b.size);
    this.most = trials.map(({ cluster, disaster, most }) => this.shareOf(cluster, disaster, cautious, most));
    this.least = trials.map(({ cluster, disaster, most, least: findLeast }, at) =>
      once((): Share | null => {
        const least = findLeast();
        // The course of a share plays the other clusters with the same figures.
        return least === most
          ? { ...(this.most[at] as Share), figures: hopeful }
          : least && this.shareOf(cluster, disaster, hopeful, least);
      }),
    );
  }

  /** The lower figures that are so bad. Only the disasters whose upper figures are too are played for them. */
  listLeast(isBad: (share: Share) => boolean): Share[] {
    return this.most.flatMap((most, at) => (isBad(most) && this.least[at]!()) || []).filter(isBad);
  }

  accepting(loss: Loss): LostData {
    const { system, model, clusters } = this.planner;
    return { ...loss, isAccepted: isLossAccepted(system, clusters.graph, loss, this.goal?.rpo ?? null, model.name) };
  }

  /** What the disaster of a share does to the whole service. */
  courseOf({ disaster, figures }: Share): Course {
    const { planner, service } = this;
    const shares = planner.clusters.of(service).map((cluster) => this.shareOf(cluster, disaster, figures));
    const slowest = highest(shares.toReversed(), ({ time }) => [time]) as Share;
    const { outcome } = slowest.choice;
    const part = highest(this.partsIn(slowest.cluster).toReversed(), (each) => [outcome.downtimeOf(each).time]);
    const details = once((): CourseDetails => {
      const whole = planner.outcomeFor(service, disaster, figures);
      const [conflict = null] = shares.flatMap(({ choice }) => choice.conflictOf(service) ?? []);
      return { timeline: whole.timelineFor(service), stops: whole.damage.stops, conflict };
    });
    const losses = uniqueBy(
      shares.flatMap((share) => share.losses),
      ({ store, amount }) => `${store} ${typeof amount}`,
    );
    const course: Course = {
      ...this.witnessOf(disaster),
      time: slowest.time,
      stops: shares.some(({ stops }) => stops),
      steps: part ? waitOf(outcome.timelineFor(part), part).steps : [],
      losses: worstLossesFirst(losses),
      details,
    };
    if (!planner.clusters.graph.traffic) return course;
    return {
      ...course,
      range: () => ({ least: findLeastDowntime(details().timeline, service, course.time), most: this.findLongest(slowest) }),
    };
  }

  private witnessOf(disaster: Disaster): FaultWitness {
    const { system, model } = this.planner;
    const { split, routing } = disaster;
    const faults = withDomains(system, model, faultsOfDisaster(disaster));
    return { faults, ...(split && { sides: split.sides ?? [] }), ...(routing?.cut.length && { cut: routing.cut }) };
  }

  samples(): LoadSample[] {
    const { planner, service } = this;
    const possible = this.most.filter(({ disaster }) => !disaster.ignoresRelays);
    const sides = possible.flatMap((share) => share.choice.outcome.listLoadedSides(service).map((timeline) => ({ share, timeline })));
    return sides.flatMap(({ share, timeline: { moments, intervals, incident } }) => {
      const { disaster, stops } = share;
      const isFleeting = disaster.slowness !== undefined && stops && mayGoUnnoticed(this.courseOf(share));
      const ends = listFaultEnds(incident);
      const witness = this.witnessOf(disaster);
      const losesNodes = goneNodes(planner.system, witness.faults).some((node) => share.cluster.scope.nodes.has(node));
      return moments.flatMap(({ from, hops: all, retries }, at): LoadSample | [] => {
        const hops = all.get(service);
        const until = moments[at + 1]?.from ?? Infinity;
        const serves = !intervals.get(service)?.some((outage) => outage.from <= from && outage.to >= until);
        const detour = hops && isDetour(planner.clusters.graph, hops, losesNodes) && { isDetour: true as const };
        const phase = until < openEnded && !ends.includes(until) && { phase: { start: from, end: until } };
        const state = { serves, mayGoUnnoticed: !serves && isFleeting, isLasting: until >= openEnded };
        return hops ? { ...witness, hops: retries.steady(hops), retries, ...state, ...phase, ...detour } : [];
      });
    });
  }

  findCongestedByFailover(): Course | null {
    const { service } = this;
    const congested = this.listLeast(({ time }) => time > 0).filter(
      ({ choice }) => sumCongestionInFailovers(choice.outcome.timelineFor(service), service) > 0,
    );
    const longest = highest(congested, ({ time }) => [time]);
    return longest ? this.courseOf(longest) : null;
  }

  /** The downtime of a share if its backlogs drain slowly. */
  findLongest({ time, choice }: Share): number {
    if (time === 0 || time >= openEnded || !this.planner.clusters.graph.traffic) return time;
    return time + findOverrun(choice.outcome.timelineFor(this.service), this.service);
  }

  /** Jams by chance, unless the `rto` covers the whole time in which they can happen. */
  findSurges(): Gap[] {
    const { planner, service, goal } = this;
    const { graph } = planner.clusters;
    if (!graph.traffic || !reachesPool(graph, service)) return [];
    for (const { choice, time } of this.most) {
      const { moments } = choice.outcome.timelineFor(service);
      let longest = time;
      for (const [at, moment] of moments.entries()) {
        const station = findSurge(graph, moment, service);
        if (station === undefined) continue;
        longest += (moments[at + 1]?.from ?? Infinity) - moment.from;
        if (longest > (goal?.rto ?? 0)) return [{ kind: 'surges', nodes: station.pool.nodes }];
      }
    }
    return [];
  }

  /** The deployments whose unknown pauses can add to the downtime. */
  readonly untimed = once((): readonly number[] => {
    const found = this.withUnknowns().flatMap(({ share, worst }) => {
      if (worst.time <= share.time) return [];
      const { outcome, untimed } = worst.choice;
      const steps = this.partsIn(share.cluster).flatMap((part) => waitOf(outcome.timelineFor(part), part).steps);
      const paused = steps.flatMap((step) => ('component' in step ? neededBy(outcome.damage.scope.graph, step.component) : []));
      const named = [...untimed].filter((deployment) => paused.includes(deployment));
      return named.length > 0 ? named : [...untimed];
    });
    return [...new Set(found)].sort((a, b) => a - b);
  });

  /** How long each unknown pause may be, in ns, if the goal is met without them. */
  longestUnknown(rto: number): number {
    return this.withUnknowns().reduce((limit, { share: { cluster, disaster } }) => {
      const isMet = (unknown: number): boolean => {
        const share = this.shareOf(cluster, disaster, { ...cautious, unknown });
        return !missesTime(share, { rto, rpo: null });
      };
      return longestAllowed(isMet, limit, rto);
    }, Infinity);
  }

  /**
   * The standbys that the service falls back to without a promotion, while their original is out for longer than the goal allows.
   * @param isComplete whether these are all disasters.
   */
  unpromoted(isComplete: boolean): Gap[] {
    const { graph } = this.planner.clusters;
    const rto = this.goal?.rto ?? Infinity;
    const needed = graph.copies ? neededBy(graph, this.service) : [];
    return (graph.copies ?? []).flatMap((copy): Gap | [] => {
      if (copy.kind !== 'standby' || !needed.includes(copy.original) || !needed.includes(copy.component)) return [];
      if (!fallsBack(withoutGuards(graph), this.service, copy)) return [];
      const lines = needed.flatMap((component) => componentAt(graph, component).needs);
      const needs = storeNeeds(graph, lines).filter((need) => storeOf(graph, need) === copy.original);
      const isLate = ({ cluster, disaster }: Share): boolean => {
        if (!cluster.scope.stores.has(copy.original)) return false;
        const worst = this.shareOf(cluster, disaster, { ...cautious, unknown: openEnded });
        return this.partsIn(cluster).some((part) => {
          const timeline = worst.choice.outcome.timelineFor(part);
          if (waitOf(timeline, part).steps.some((step) => step.kind === 'copy' && step.copy.original === copy.original)) return false;
          const bypassed = needs.filter((need) => waitOf(timeline, need).time > worst.time);
          return bypassed.some((need) => waitOf(timeline, need).time > rto || !outageAtStart(timeline).holds(need));
        });
      };
      return !isComplete || this.most.some(isLate) ? { kind: 'unpromoted', origin: copy.component } : [];
    });
  }

  /** The disasters with unknown pauses, each also with pauses that outlast every goal. */
  private readonly withUnknowns = once((): readonly { readonly share: Share; readonly worst: Share }[] =>
    this.most
      .filter(({ choice }) => choice.untimed.size > 0)
      .map((share) => ({ share, worst: this.shareOf(share.cluster, share.disaster, { ...cautious, unknown: openEnded }) })),
  );

  private partsIn({ users }: Cluster): readonly Condition[] {
    return users.get(this.service) ?? [];
  }

  private shareOf(
    cluster: Cluster,
    disaster: Disaster,
    figures: Figures,
    choice: Choice = this.planner.choose(cluster, disaster, figures),
  ): Share {
    const { outcome } = choice;
    const losses = outcome.lossesOf(this.planner.clusters.dataOf(this.service)).map((loss) => this.accepting(loss));
    return { ...outcome.downtimeOfAll(this.partsIn(cluster)), cluster, disaster, figures, choice, losses: worstLossesFirst(losses) };
  }
}

/** Above this utilization, the queues of the nodes that are left may explain a latency better than their routes. */
const lightLoad = 0.5;

function isDetour(graph: ServiceGraph, hops: readonly Hop[], losesNodes: boolean): boolean {
  return findDetours(graph, hops) !== undefined && (!losesNodes || (bottleneckOf(graph, hops)?.utilization ?? 0) < lightLoad);
}

/** Whether a service has a need with one alternative that leads to the original, and a different one that leads to its standby. */
function fallsBack(graph: ServiceGraph, service: number, { original, component }: StandbyCopy): boolean {
  const lines = neededBy(graph, service).flatMap((each) => componentAt(graph, each).needs);
  return allConditions(lines).some((need) => {
    if (need.kind !== 'atleast' || (need.weights === undefined && need.count >= need.of.length)) return false;
    const reached = need.of.map((part) => componentsIn(graph, [part]).flatMap((each) => neededBy(graph, each)));
    return reached.some((one) => one.includes(original) && reached.some((other) => other.includes(component) && `${other}` !== `${one}`));
  });
}
