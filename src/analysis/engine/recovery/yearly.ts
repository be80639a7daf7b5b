import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { pausesOf } from '../../facts/pauses.ts';
import { listDeploymentsWithGoals } from '../../needs/goal-owners.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { modelOf } from '../../rules/fault-models.ts';
import { type Condition, deploymentsNeededBy, type Failures, hasDeclaredFailovers, type ServiceGraph } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { listDomains, scopeOf } from '../../services/timeline/scope.ts';
import { type Cluster, Clusters } from './clusters.ts';
import { type Disaster, interchangeableNodes } from './disasters.ts';
import { measureEffect, type PartEffect, playWaitingOnSlice } from './part-effects.ts';
import { StatedPauses } from './pause-times.ts';
import { Planner, reaches } from './planner.ts';
import { mostPlans } from './recoveries.ts';
import { cautious } from './search.ts';
import { type SingleFailure, singleFailuresOf } from './single-failures.ts';

/** What standbys, backups and declared times change about the downtime that one failure causes. Times are in ns a year. */
export interface YearlyChange {
  readonly failures: Failures;
  /** The part of its outages that a recovery cuts short. */
  readonly saved: number;
  /** The pauses beyond those of deployments. Null if nothing says how often it fails. */
  readonly added: number | null;
}

/** What one failure does to a service. */
interface Effect {
  readonly change: YearlyChange | null;
  /** The downtime besides the wait for the repair, in ns a year. */
  readonly pauses: number;
  /** What it adds if its outages vary in length, so that some outlast a `grace`. */
  readonly overruns?: number;
}

interface AffectedPart extends PartEffect {
  readonly cluster: Cluster;
}

/** Weights the timelines of single failures, with the plans that their goals call for. Failures that overlap last until a repair. */
export class YearlyRecoveries {
  private readonly known = new Map<number, Effect[]>();
  private readonly allUp = new Map<number, number>();
  private readonly waited = new Map<Cluster, Map<Disaster, readonly PartEffect[] | null>>();

  /**
   * @param counted the graph whose outages the figure counts, with the stops by `leader needs` and overloads.
   * @param overloaded the deployments that have such overloads, which no timeline shows.
   */
  constructor(
    private readonly system: System,
    private readonly graph: ServiceGraph,
    private readonly counted: ServiceGraph,
    private readonly overloaded: ReadonlySet<number>,
  ) {}

  of(service: number): YearlyChange[] {
    return this.hasTimes() ? this.effectsOn(service).flatMap(({ change }) => change ?? []) : [];
  }

  /** An upper bound on all failovers and switches, in ns a year. A timeline doesn't show pauses that repeat until the repair. */
  mostPauses(service: number): number {
    const { system } = this;
    const repeats = (component: number): boolean =>
      pausesOf(system, deploymentAt(system, component) as Deployment).pauses.some(({ every }) => every !== null);
    if (!this.hasTimes() || deploymentsNeededBy(this.graph, service).some(repeats)) return Infinity;
    return this.effectsOn(service).reduce((sum, { pauses }) => sum + pauses, 0);
  }

  /** In ns a year. */
  overruns(service: number): number {
    return this.hasTimes() ? this.effectsOn(service).reduce((sum, { overruns = 0 }) => sum + overruns, 0) : 0;
  }

  private effectsOn(service: number): Effect[] {
    return getOrInsert(this.known, service, () => {
      const parts = new Map<number, AffectedPart[]>();
      const singles = this.singles();
      const clusters = service < this.system.services.length ? this.planner().clusters : this.withDeployments();
      for (const cluster of clusters.of(service)) {
        const places = (cluster.users.get(service) ?? []).map((part) => cluster.scope.watched.indexOf(part));
        if (places.length === 0) continue;
        for (const at of this.findReaching(cluster)) {
          const affected = places.map((place) => ({ ...this.measure(cluster, singles[at] as SingleFailure, place), cluster }));
          getOrInsert(parts, at, () => []).push(...affected);
        }
      }
      const inOrder = [...parts].sort(([a], [b]) => a - b);
      return inOrder.flatMap(([at, affected]) => this.effectOf(singles[at] as SingleFailure, service, affected) ?? []);
    });
  }

  /** The failures that can reach a cluster, by their places in `singles`. */
  private findReaching(cluster: Cluster): number[] {
    const byNode = this.singlesByNode();
    const crashes = [...cluster.scope.nodes.keys()].flatMap((node) => byNode.get(node) ?? []);
    const others = byNode.get(undefined) ?? [];
    return [...crashes, ...others.filter((at) => reaches(cluster, (this.singles()[at] as SingleFailure).disaster))];
  }

  /** @param place of a part among those that the cluster watches. */
  private measure(cluster: Cluster, single: SingleFailure, place: number): PartEffect {
    const planner = this.planner();
    const alike = this.findAlike(cluster, single);
    const known = getOrInsert(this.waited, cluster, () => new Map());
    const waited = getOrInsert(known, alike, () => planner.ask(playWaitingOnSlice, cluster, alike, cautious));
    if (waited) return waited[place] as PartEffect;
    const { outcome } = planner.choose(cluster, single.disaster, cautious);
    return measureEffect(outcome.home, cluster.scope.watched[place] as Condition);
  }

  /** Of the nodes that differ only in their zones and budgets, the first crashes for all. Only a plan can tell them apart. */
  private findAlike({ scope }: Cluster, { failures, disaster }: SingleFailure): Disaster {
    const first = this.firstNodes().get(failures.nodes?.[0] ?? -1);
    if (first === undefined || !scope.nodes.has(first)) return disaster;
    const [at = -1] = this.singlesByNode().get(first) ?? [];
    return this.singles()[at]?.disaster ?? disaster;
  }

  private effectOf(single: SingleFailure, service: number, parts: readonly AffectedPart[]): Effect | null {
    const { failures, down, mttr: repair, mtbf, outageIn } = single;
    const time = parts.reduce((most, part) => Math.max(most, part.time), 0);
    const perYear = yearNs * Math.max(repair ? down / repair : 0, mtbf ? 1 / mtbf : 0);
    const inYear = (length: number): number | null => (repair !== null && perYear > 0 && length < openEnded ? perYear * length : null);
    const declared = parts.reduce((most, part) => Math.max(most, part.declared), 0);
    const pausing = (length: number, most: number): Effect => ({
      change: length > 0 ? { failures, saved: 0, added: inYear(length) } : null,
      pauses: inYear(most) ?? Infinity,
    });
    if (!outageIn(this.counted).isUp(service)) {
      if (repair && time > repair && time < openEnded) return pausing(Math.min(time - repair, declared), time - repair);
      const alone = down === 1 ? 0 : (yearNs * this.findAllUp(service) * down) / (1 - down);
      const mayBeOverloaded = (): boolean => deploymentsNeededBy(this.graph, service).some((each) => this.overloaded.has(each));
      // Without an `mttr`, nothing says how much of an outage a recovery saves.
      if (!repair || time >= repair || (mayBeOverloaded() && outageIn(this.graph).isUp(service)))
        return { change: null, pauses: inYear(Math.max(0, time - (repair ?? 0))) ?? Infinity };
      const meanLength = Math.max(repair, ((mtbf ?? Infinity) * down) / (1 - down));
      const beyond = Math.max(...parts.map((part) => shareBeyondGrace(part, meanLength)));
      const change = { failures, saved: alone * (1 - time / repair), added: 0 };
      return { change, pauses: 0, overruns: alone * Math.max(0, beyond - time / repair) };
    }
    if (time === 0) return null;
    const isLate = parts.some(({ stops }) => stops) && this.planner().clusters.canFailLate(service);
    return pausing(isLate ? time : Math.min(time, declared), time);
  }

  private readonly hasTimes = once(
    (): boolean => this.graph.copies !== undefined || this.graph.traffic !== undefined || hasDeclaredFailovers(this.graph),
  );

  private readonly planner = once((): Planner => {
    const { system, graph } = this;
    return new Planner(system, modelOf(system, []), null, new Clusters(graph, false), new StatedPauses(system), mostPlans);
  });

  private readonly withDeployments = once(() => new Clusters(this.graph, false, listDeploymentsWithGoals(this.system)));

  private readonly singles = once((): SingleFailure[] => singleFailuresOf(this.system, this.graph));

  private readonly singlesByNode = once((): ReadonlyMap<number | undefined, readonly number[]> => {
    const singles = this.singles();
    return Map.groupBy(singles.keys(), (at) => singles[at]?.failures.nodes?.[0]);
  });

  /** The share of time in which nothing has failed that can affect a service. */
  private findAllUp(service: number): number {
    return getOrInsert(this.allUp, service, () => {
      const scope = scopeOf(this.graph, [], [service]);
      const reaching = this.findReaching({ scope, zones: listDomains(scope), users: new Map(), isEntangled: false });
      return reaching.reduce((product, at) => product * (1 - (this.singles()[at] as SingleFailure).down), 1);
    });
  }

  private readonly firstNodes = once((): ReadonlyMap<number, number> => {
    const classes = interchangeableNodes(this.system, this.graph, null);
    return new Map(classes.flatMap((nodes) => nodes.map((node) => [node, nodes[0] as number])));
  });
}

/** The share of outage time that a `grace` leaves, if the lengths are exponentially distributed. A takeover ends long outages too. */
function shareBeyondGrace({ cluster: { scope }, hasMoved }: AffectedPart, meanLength: number): number {
  if (hasMoved) return 0;
  return Math.max(0, ...scope.graces.map(({ grace = 0 }) => Math.exp(-grace / meanLength)));
}
