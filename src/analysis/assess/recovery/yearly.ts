import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { pausesOf } from '../../facts/pauses.ts';
import {
  componentAt,
  deploymentsNeededBy,
  type Failures,
  hasDeclaredFailovers,
  leavesOf,
  type ServiceGraph,
} from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { criticalPath, type RecoveryStep, type Wait, waitOf } from '../../services/timeline/steps.ts';
import type { Timeline } from '../../services/timeline/timeline.ts';
import { modelOf } from '../faults.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { Clusters } from './clusters.ts';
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

/** Weights the timelines of single failures, with the plans that their goals call for. Failures that overlap last until a repair. */
export class YearlyRecoveries {
  private readonly known = new Map<number, Effect[]>();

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
      const singles = this.singles();
      const allUp = singles.reduce((product, { down }) => product * (1 - down), 1);
      return singles.flatMap((single) => this.effectOf(single, service, allUp) ?? []);
    });
  }

  private effectOf(
    { failures, down, mttr: repair, mtbf, disaster, outageIn }: SingleFailure,
    service: number,
    allUp: number,
  ): Effect | null {
    const planner = this.planner();
    const parts = planner.clusters
      .of(service)
      .filter((cluster) => reaches(cluster, disaster))
      .flatMap((cluster) => {
        const { outcome } = planner.choose(cluster, disaster, cautious);
        return (cluster.users.get(service) ?? []).map((part) => ({ part, timeline: outcome.home, ...outcome.downtimeOf(part) }));
      });
    if (parts.length === 0) return null;
    const time = parts.reduce((most, part) => Math.max(most, part.time), 0);
    const perYear = yearNs * Math.max(repair ? down / repair : 0, mtbf ? 1 / mtbf : 0);
    const inYear = (length: number): number | null => (repair !== null && perYear > 0 && length < openEnded ? perYear * length : null);
    const declared = (): number =>
      Math.max(...parts.map(({ timeline, part, stops }) => this.declaredPause(waitOf(timeline, part), failures, stops)));
    const pausing = (length: number, most: number): Effect => ({
      change: length > 0 ? { failures, saved: 0, added: inYear(length) } : null,
      pauses: inYear(most) ?? Infinity,
    });
    if (!outageIn(this.counted).isUp(service)) {
      if (repair && time > repair && time < openEnded) return pausing(Math.min(time - repair, declared()), time - repair);
      const alone = down === 1 ? 0 : (yearNs * allUp * down) / (1 - down);
      const mayBeOverloaded = (): boolean => deploymentsNeededBy(this.graph, service).some((each) => this.overloaded.has(each));
      // Without an `mttr`, nothing says how much of an outage a recovery saves.
      if (!repair || time >= repair || (mayBeOverloaded() && outageIn(this.graph).isUp(service)))
        return { change: null, pauses: inYear(Math.max(0, time - (repair ?? 0))) ?? Infinity };
      const meanLength = Math.max(repair, ((mtbf ?? Infinity) * down) / (1 - down));
      const beyond = Math.max(...parts.map(({ timeline }) => shareBeyondGrace(timeline, meanLength)));
      const change = { failures, saved: alone * (1 - time / repair), added: 0 };
      return { change, pauses: 0, overruns: alone * Math.max(0, beyond - time / repair) };
    }
    if (time === 0) return null;
    const isLate = parts.some(({ stops }) => stops) && planner.clusters.canFailLate(service);
    return pausing(isLate ? time : Math.min(time, declared()), time);
  }

  /** The failovers of deployments have a figure of their own. */
  private declaredPause(wait: Wait, failures: Failures, stops: boolean): number {
    const isDeclared = (step: RecoveryStep): boolean =>
      step.kind === 'switch' ||
      step.kind === 'backlog' ||
      (step.kind === 'failover' && componentAt(this.graph, step.component).kind === 'external');
    const lengthOf = ({ start, end }: RecoveryStep): number => end - start;
    const declared = wait.steps.filter(isDeclared).map((step) => lengthOf(step) / activeAmong(step, failures));
    if (declared.length === 0 && stops) return 0;
    const uncounted = criticalPath(wait).map((step) => {
      if (isDeclared(step)) return lengthOf(step) * (1 - 1 / activeAmong(step, failures));
      return 'component' in step ? lengthOf(step) : 0;
    });
    return Math.max(...declared, wait.time - uncounted.reduce((sum, length) => sum + length, 0));
  }

  private readonly hasTimes = once(
    (): boolean => this.graph.copies !== undefined || this.graph.traffic !== undefined || hasDeclaredFailovers(this.graph),
  );

  private readonly planner = once((): Planner => {
    const { system, graph } = this;
    return new Planner(system, modelOf(system, []), null, new Clusters(graph, false), new StatedPauses(system), mostPlans);
  });

  private readonly singles = once((): SingleFailure[] => singleFailuresOf(this.system, this.graph));
}

/** The share of outage time that a `grace` leaves, if the lengths are exponentially distributed. A takeover ends long outages too. */
function shareBeyondGrace({ scope, state }: Timeline, meanLength: number): number {
  if (state.moved.size > 0) return 0;
  return Math.max(0, ...scope.graces.map(({ grace = 0 }) => Math.exp(-grace / meanLength)));
}

/** Only the crash of the active node of a group causes a switch. */
function activeAmong(step: RecoveryStep, { nodes = [] }: Failures): number {
  if (step.kind !== 'switch' || step.among.failover?.active !== 'any') return 1;
  return leavesOf([step.among]).nodes.some((node) => nodes.includes(node)) ? step.among.of.length : 1;
}
