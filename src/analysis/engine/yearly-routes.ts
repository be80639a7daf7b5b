import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { ifDecided, type Work } from '../../base/work.ts';
import { yearNs } from '../../theory/probability/durability.ts';
import { boundReroute } from '../facts/links.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { canRelay, needsRelays, nodesBehind } from '../needs/needed-nodes.ts';
import { deploymentAt } from '../needs/service-graph.ts';
import { modelOf, nodeBudget } from '../rules/fault-models.ts';
import { componentAt, deploymentsNeededBy, type ServiceGraph } from '../services/graph.ts';
import { anywhere } from '../services/support.ts';
import { calmOf } from '../services/traffic/calm.ts';
import { bottleneckOf } from '../services/traffic/visits.ts';
import type { Engine } from './engine.ts';
import { type SingleFailure, singleFailuresOf } from './recovery/single-failures.ts';
import { joinFailures, LikelySituations, type RouteDowntime } from './situations/likely-situations.ts';

/** What failed relays and ducts add to the yearly downtime of one component. */
export interface YearlyRoutes extends RouteDowntime {
  /** An upper bound on the reroutes, and on the failovers of members that are cut off, in ns a year. */
  readonly pauses: number;
  /** The relays and ducts whose pauses it leaves out, because nothing says how often they fail. */
  readonly uncounted: readonly SingleFailure[];
  /** Whether requests may time out on a detour. */
  readonly mayTimeOut: boolean;
  stopsAlone(domain: number): boolean;
}

/** A third of a second in a year. */
const leastPrecision = 1e-8;
const relativePrecision = 0.002;

/** A detour of a year's requests takes the failure of so many relays at most, but for a negligible time. */
const relaysAtOnce = 2;

export class RoutesInYear {
  private readonly known = new Map<number, YearlyRoutes | null>();
  private readonly singles = once((): SingleFailure[] => singleFailuresOf(this.engine.system, this.graph));

  constructor(
    private readonly engine: Engine,
    private readonly graph: ServiceGraph,
    private readonly work: () => Work,
  ) {}

  /**
   * Null if no route affects the component.
   * @param findUsual its share of downtime without routes.
   */
  of(component: number, findUsual: () => number): YearlyRoutes | null {
    return getOrInsert(this.known, component, () => {
      const { system } = this.engine;
      const nodes = nodesBehind(this.graph, component);
      const mayReroute =
        nodes.length > 1 && boundReroute(system) > 0 && (system.network.isMultipath || system.zones.some(({ links }) => links));
      if (!mayReroute && !needsRelays(system, nodes)) return null;
      const situations = new LikelySituations(system, this.graph, component, this.singles());
      const downtime = situations.sum(Math.max(leastPrecision, relativePrecision * findUsual()), this.work());
      const stopsAlone = (domain: number): boolean =>
        ifDecided(() => situations.serve({ nodes: [], domains: [domain], components: [] }, false, this.work())) === null;
      return { ...downtime, ...this.boundPauses(component, situations), mayTimeOut: this.mayTimeOut(component), stopsAlone };
    });
  }

  private readonly relays = once((): number[] => {
    const { system } = this.engine;
    const carriers = new Set(system.deployments.flatMap((each) => each.carriers?.nodes ?? []));
    return [...system.nodes.keys()].filter((node) => (!system.network.hosts?.[node] || carriers.has(node)) && canRelay(system, node));
  });

  private mayTimeOut(component: number): boolean {
    const { system } = this.engine;
    return this.engine.mayDetourTimeOut(component, modelOf(system, [nodeBudget(system, 'crash', this.relays(), relaysAtOnce)]));
  }

  /** A relay that cuts off no member by itself does so only while something else is down. */
  private boundPauses(component: number, situations: LikelySituations): Pick<YearlyRoutes, 'pauses' | 'uncounted'> {
    const { graph } = this;
    const { system } = this.engine;
    const failovers = deploymentsNeededBy(graph, component).flatMap((need) => {
      const time = pauseBound(system, deploymentAt(system, need)!);
      return time > 0 ? { need, time } : [];
    });
    const reroute = boundReroute(system);
    if (reroute === 0 && failovers.length === 0) return { pauses: 0, uncounted: [] };
    const relays = new Set(this.relays());
    const movesRoutes = ({ failures: { nodes = [], domains = [] } }: SingleFailure): boolean =>
      nodes.some((node) => relays.has(node)) ||
      domains.some((zone) => system.zones[zone]!.links || system.zones[zone]!.nodes.some((node) => relays.has(node)));
    const moving = this.singles().filter(movesRoutes);
    const overlap = Math.min(
      1,
      this.singles().reduce((sum, { down }) => sum + down, 0),
    );
    const timeOf = (single: SingleFailure): number =>
      failovers.reduce((sum, { need, time }) => sum + time * (this.strandsMember(situations, single, need) ? 1 : overlap), reroute);
    const rateOf = ({ down, mtbf, mttr }: SingleFailure): number => yearNs * Math.max(mttr ? down / mttr : 0, mtbf ? 1 / mtbf : 0);
    const pauses = moving.reduce((sum, single) => sum + rateOf(single) * timeOf(single), 0);
    return { pauses: pauses * this.findCatchUp(component), uncounted: moving.filter((single) => single.down > 0 && rateOf(single) === 0) };
  }

  private strandsMember(situations: LikelySituations, single: SingleFailure, deployment: number): boolean {
    const { system } = this.engine;
    const failures = joinFailures([single]);
    const gone = new Set([...failures.nodes, ...failures.domains.flatMap((zone) => system.zones[zone]!.nodes)]);
    const working = componentAt(this.graph, deployment).members.filter((node) => !gone.has(node));
    const reachAll = (): readonly number[] | null =>
      situations.serve(failures, false, this.work(), (support) =>
        working.every((member) => support.serves(deployment, anywhere, undefined, [member])) ? [] : null,
      );
    return ifDecided(reachAll) === null;
  }

  /** By what factor the backlog of a pause lengthens it. */
  private findCatchUp(component: number): number {
    const { graph } = this.engine;
    const hops = graph.traffic && calmOf(graph).warm.hops.of(component);
    return 1 / Math.max(Number.EPSILON, 1 - ((hops && bottleneckOf(graph, hops)?.utilization) || 0));
  }
}
