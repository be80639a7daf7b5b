import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { strongComponents } from '../../base/strong-components.ts';
import { ifDecided, type Work } from '../../base/work.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { withPauses } from '../../theory/probability/downtime.ts';
import { yearNs } from '../../theory/probability/durability.ts';
import { ownPausesOf, type YearlyPauses, yearlyPauses } from '../facts/pause-times.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { memberGroupsOf, needsUnplaced, nodesBehind } from '../needs/needed-nodes.ts';
import { componentOf, serviceGraphOf, withYearlyNeeds } from '../needs/service-graph.ts';
import {
  type Component,
  type Condition,
  componentAt,
  componentsIn,
  deploymentsNeededBy,
  directNeedsOf,
  type Failures,
  hasGrace,
  neededBy,
  type ServiceGraph,
  withConditions,
} from '../services/graph.ts';
import { copiesOf } from '../services/stores.ts';
import { type DowntimeCause, type Interval, Unavailability } from '../services/unavailability.ts';
import { coldStartOf, Outage } from '../services/what-if.ts';
import { always, type Rule } from '../services/what-if-map.ts';
import { stopConditionsOf } from './conditions.ts';
import type { Engine } from './engine.ts';
import { type YearlyChange, YearlyRecoveries } from './recovery/yearly.ts';
import { joinFailures } from './situations/likely-situations.ts';
import { RoutesInYear, type YearlyRoutes } from './yearly-routes.ts';

/** A part of a service's yearly downtime, which `failures` cause. `time` is in ns a year. */
export type YearlyPart = { readonly failures: Failures; readonly time: number } & (
  | { readonly kind: 'outage'; readonly isSingle: boolean }
  | { readonly kind: 'failover'; readonly deployments: readonly number[] }
  | { readonly kind: 'switch' }
);

/** Something that a figure leaves out, so that it is only a lower bound. */
export type Omission =
  /** These node groups, zones or external services lack failure rates, or the failovers of these deployments can't be counted. */
  | {
      readonly kind: 'groups' | 'zones' | 'externals' | 'failover-rates' | 'failover-times' | 'member-needs' | 'start-waits';
      readonly names: readonly string[];
    }
  /** Not every stop of this deployment has a condition. */
  | { readonly kind: 'unmodelled' | 'overloaded' | 'leader'; readonly component: number }
  /** Nothing says how often these failures cause a switch. */
  | { readonly kind: 'switches'; readonly failures: readonly Failures[] }
  | { readonly kind: 'detours' | 'unplaced' | 'restart-cycle' };

/** Figures that differ by a smaller factor are the same, apart from rounding. */
const sameFigure = 1 + 1e-9;

/** The share of time that services are down, failovers included. Results are shared between the services of one system. */
export class YearlyDowntime {
  private readonly system: System;
  readonly graph: ServiceGraph;
  private readonly unavailability: Unavailability;
  private readonly recoveries: YearlyRecoveries;
  private readonly routes: RoutesInYear;
  /** Whether the system says everything that any figure needs. */
  private isComplete: boolean | undefined;
  private readonly outages = new Map<number, Outage>();
  /** Whether any component waits for another when it restarts, or is part of a restart cycle. */
  private hasWaits: boolean | undefined;
  private readonly pauses = new Map<string, YearlyPauses>();

  /**
   * @param work creates the limit of one search.
   * @param bound whether only the certain stops count, or also those that are not checked.
   */
  constructor(
    private readonly engine: Engine,
    private readonly work: () => Work = engine.survivals.work,
    graph: ServiceGraph = serviceGraphOf(engine.system),
    bound: keyof Pick<Rule, 'failsUnless' | 'holdsIf'> = 'failsUnless',
  ) {
    const components = graph.components.map((component, at) => {
      const each = withYearlyNeeds(engine.system, component);
      const stops = stopConditionsOf(engine, at).map((rule) => rule[bound]);
      return stops.length === 0 ? each : { ...each, needs: [...each.needs, ...stops] };
    });
    this.system = engine.system;
    this.graph = components.every((each, at) => each === graph.components[at]) ? graph : { ...graph, components };
    const overloaded = [...components.keys()].filter((at) => stopConditionsOf(engine, at).some(({ cause }) => cause === 'overloaded'));
    this.recoveries = new YearlyRecoveries(this.system, graph, this.graph, new Set(overloaded));
    this.unavailability = new Unavailability(this.graph);
    this.routes = new RoutesInYear(engine, this.graph, work);
  }

  /** As if `starts_after` items were needed all the time, and every stop that is not checked happened. */
  private readonly atWorst = once((): YearlyDowntime => {
    const graph = serviceGraphOf(this.system);
    const components = graph.components.map((each) => ({ ...each, needs: [...each.needs, ...each.startsAfter], startsAfter: [] }));
    return new YearlyDowntime(this.engine, this.work, { ...graph, components }, 'holdsIf');
  });

  /** @param isEnough whether bounds that are quicker to compute than the exact figure will do. */
  of(service: number, isEnough: (down: Interval) => boolean = () => false): Interval {
    const saved = this.recoveries.of(service).reduce((sum, change) => sum + change.saved, 0) / yearNs;
    const overruns = this.overruns(service);
    const routes = this.routesOf(service);
    const total = (outages: number, pauses: number): number => {
      const down = Math.min(1, Math.max(0, outages));
      return withPauses({ up: 1 - down, down }, pauses).down;
    };
    const plus = (usual: Interval, least: number, most: number): Interval => {
      if (!routes) return { low: total(usual.low - saved, least), high: total(usual.high + overruns - saved, most) };
      // A copy may be out of reach, or may end an outage that only routes cause.
      const low = this.mayEndEarly(service) ? usual.low - saved : Math.max(usual.low, routes.down);
      return { low: total(low, least), high: total(usual.high + overruns + boundLostRoutes(routes), most + routes.pauses) };
    };
    const most = this.mostPauses(service);
    const down = this.unavailability.of(service, this.work(), (bounds) => isEnough(plus(bounds, 0, most)));
    if (isEnough(plus(down, 0, most))) return plus(down, 0, most);
    const time = ifDecided(() => this.failoverTime(service));
    return plus(down, time ?? 0, time ?? most);
  }

  private routesOf(service: number): YearlyRoutes | null {
    return this.routes.of(service, () => this.unavailability.of(service, this.work()).low + this.mostPauses(service) / yearNs);
  }

  private mayEndEarly(service: number): boolean {
    const { graph } = this;
    return neededBy(graph, service).some((each) => copiesOf(graph, each).length > 0 || hasGrace(componentAt(graph, each)));
  }

  /** What the upper bound adds for outages that outlast a `grace`, although their `mttr` doesn't. */
  overruns(service: number): number {
    return this.recoveries.overruns(service) / yearNs;
  }

  /** Whether the share would be at most `allowed` if these nodes and zones only ever caused failovers. Throws OutOfWork. */
  isWithin(service: number, allowed: number, spared: Failures): boolean {
    const lost = this.routesOf(service)?.outages.filter(({ failures }) => !isAmong(spared, failures)) ?? [];
    const left = allowed - lost.reduce((sum, { share }) => sum + share, 0);
    const fits = (down: number, pauses: number): boolean => withPauses({ up: 1 - down, down }, pauses).down <= left;
    const most = this.mostPauses(service);
    const { high } = this.unavailability.without(service, spared, this.work(), (bounds) => fits(bounds.high, most));
    return fits(high, most) || fits(high, this.failoverTime(service));
  }

  /** The causes, the largest first. Throws OutOfWork. */
  causes(service: number): YearlyPart[] {
    const outages = this.unavailability.causes(service, this.work());
    const up = 1 - outages.reduce((sum, { share }) => sum + share, 0);
    const failovers = this.failovers(service);
    const changes = this.recoveries.of(service);
    const savedIn = ({ failures }: DowntimeCause): number =>
      changes.reduce((sum, change) => sum + (isAmong(change.failures, failures) ? change.saved : 0), 0);
    const scale = (up * yearNs) / failovers.reduce((sum, { time }) => sum + time, yearNs);
    return [
      ...outages.map(
        (cause): YearlyPart => ({
          kind: 'outage',
          isSingle: cause.isSingle,
          failures: cause.failures,
          time: Math.max(0, cause.share * yearNs - savedIn(cause)),
        }),
      ),
      ...this.listLostRoutes(service),
      ...failovers.map((cause) => ({ ...cause, time: cause.time * scale })),
    ].sort((a, b) => b.time - a.time);
  }

  /** One part for each zone, and for the nodes of the same groups. */
  private listLostRoutes(service: number): YearlyPart[] {
    const { graph } = this;
    const certain = this.routesOf(service)?.outages.filter(({ isCertain }) => isCertain) ?? [];
    const nameCause = ({ nodes, domains }: Required<Failures>): string =>
      `${domains[0] ?? [...new Set(nodes.map((node) => graph.nodes[node]!.group))].sort()}`;
    return [...Map.groupBy(certain, ({ failures }) => nameCause(failures)).values()].map((same) => {
      const { nodes, domains } = joinFailures(same);
      return {
        kind: 'outage',
        isSingle: same.some(({ failures }) => Object.values(failures).flat().length === 1),
        failures: domains.length > 0 ? { domains: domains.slice(0, 1) } : { nodes: nodes.toSorted((a, b) => a - b) },
        time: yearNs * same.reduce((sum, { share }) => sum + share, 0),
      };
    });
  }

  omissions(service: number): Omission[] {
    const failures = this.recoveries.of(service).flatMap((change) => (change.added === null ? [change.failures] : []));
    failures.push(...(this.routesOf(service)?.uncounted.map((single) => single.failures) ?? []));
    const switches: Omission[] = failures.length > 0 ? [{ kind: 'switches', failures }] : [];
    return [
      ...this.missingFigures(service),
      ...switches,
      ...this.missingStops(service),
      ...this.missingRestarts(service),
      ...this.missingPlacements(service),
    ];
  }

  /** An upper bound that includes waits and unchecked stops. Null if there are none, or if that figure isn't an upper bound either. */
  upperBound(service: number, isEnough: (down: Interval) => boolean): number | null {
    if (this.missingRestarts(service).length + this.missingStops(service).length === 0) return null;
    if (this.missingPlacements(service).length > 0) return null;
    const worst = this.atWorst();
    const direct = directNeedsOf(worst.graph);
    const parts = [...strongComponents([service], (component) => direct[component] ?? [])];
    const hasCycle = parts.some((part) => part.length > 1 || part.some((component) => direct[component]?.includes(component)));
    return hasCycle || worst.missingFigures(service).length > 0 ? null : worst.of(service, isEnough).high;
  }

  /** The deployment whose requirement these faults violate although it has enough members, so that no repair may end the stop. */
  findUntimedStop(service: number, model: FaultModel): number | null {
    const survival = this.engine.survivals.of(service, model);
    return survival.kind === 'violation' ? survival.violation.component : null;
  }

  /** The zones and domains without failure rates that hold nodes of a service. Its figure takes them to be perfect. */
  perfectDomains(service: number): number[] {
    const { graph } = this;
    if (graph.domains.every(({ chance }) => chance !== null)) return [];
    // A copy of a part fails as a whole only if its line or a budget says so.
    const mayFail = (domain: number): boolean => !this.system.zones[domain]?.isImplicit || this.isPlanned(domain);
    const unrated = [...graph.domains.keys()].filter((domain) => graph.domains[domain]?.chance === null && mayFail(domain));
    const needed = new Set(this.listNodes(service));
    const isDuct = (domain: number): boolean => this.routesOf(service) !== null && this.system.zones[domain]?.links !== undefined;
    const sites = neededBy(graph, service).flatMap((component) => componentAt(graph, component).sites?.flat() ?? []);
    const isSite = (domain: number): boolean => sites.includes(domain) && !graph.domains[domain]?.fault;
    return unrated.filter((domain) => isSite(domain) || isDuct(domain) || graph.domains[domain]?.nodes.some((node) => needed.has(node)));
  }

  /** The perfect domains that the figure can't do without: a fault model expects them to fail, or one alone stops the service. */
  missingDomains(service: number): number[] {
    const stops = (domain: number): boolean =>
      !getOrInsert(this.outages, domain, () => new Outage(this.graph, { domains: [domain] })).isUp(service);
    return this.perfectDomains(service).filter(
      (domain) => this.isPlanned(domain) || stops(domain) || this.routesOf(service)?.stopsAlone(domain),
    );
  }

  private isPlanned(domain: number): boolean {
    return this.system.faultModels.some(({ budgets }) => budgets.some((each) => each.kind === 'outage' && each.zones.includes(domain)));
  }

  /** With the relays between them. */
  private listNodes(service: number): number[] {
    const relays = [...(this.routesOf(service)?.used ?? [])].filter((node) => node < this.graph.nodes.length);
    return [...new Set([...nodesBehind(this.graph, service), ...relays])];
  }

  /** The stops whose two conditions differ by enough to change the figure. */
  private missingStops(service: number): Omission[] {
    const open = deploymentsNeededBy(this.graph, service).flatMap((component) =>
      stopConditionsOf(this.engine, component).flatMap(({ cause, holdsIf, failsUnless }): Omission | [] =>
        holdsIf === failsUnless ? [] : { kind: cause === 'leader' ? cause : 'overloaded', component },
      ),
    );
    if (open.length === 0) return [];
    const worst = this.atWorst();
    const hasSameInputs = JSON.stringify(worst.missingFigures(service)) === JSON.stringify(this.missingFigures(service));
    return hasSameInputs && worst.of(service).high <= sameFigure * this.of(service).high ? [] : open;
  }

  private missingPlacements(service: number): Omission[] {
    const isOpen = this.system.faultModels.some((model) => needsUnplaced(this.system, this.graph, service, model));
    return isOpen ? [{ kind: 'unplaced' }] : [];
  }

  private missingRestarts(service: number): Omission[] {
    const { graph } = this;
    const coldStart = coldStartOf(graph);
    this.hasWaits ??= graph.components.some(({ startsAfter }, at) => startsAfter.length > 0 || coldStart.cycleOf(at).length > 0);
    if (!this.hasWaits) return [];
    const needed = neededBy(graph, service);
    if (needed.some((component) => coldStart.cycleOf(component).length > 0)) return [{ kind: 'restart-cycle' }];
    const waiting = needed.map((component) => componentAt(graph, component)).filter(({ startsAfter }) => startsAfter.length > 0);
    return waiting.length === 0 ? [] : [{ kind: 'start-waits', names: waiting.map(({ name }) => name) }];
  }

  private missingFigures(service: number): Omission[] {
    const { graph } = this;
    const domains = this.missingDomains(service);
    this.isComplete ??= this.omissionsIn(graph.components, [...graph.nodes.keys()], []).length === 0;
    const detours: Omission[] = this.routesOf(service)?.mayTimeOut ? [{ kind: 'detours' }] : [];
    if (this.isComplete && domains.length === 0) return detours;
    const components = neededBy(graph, service).map((component) => componentAt(graph, component));
    return [...this.omissionsIn(components, this.listNodes(service), domains), ...detours];
  }

  private omissionsIn(components: readonly Component[], nodes: readonly number[], domains: readonly number[]): Omission[] {
    const { graph, system } = this;
    const groups = new Set(nodes.flatMap((node) => (graph.nodes[node]?.chance === null ? [graph.nodes[node].group] : [])));
    const externals = components.flatMap(({ kind, name, chance }) => (kind === 'external' && chance === null ? [name] : []));
    const zones = domains.map((domain) => graph.domains[domain]?.name ?? '');
    const pauses = components.flatMap(({ kind, index }) =>
      kind === 'deployment' ? [this.yearly(system.deployments.slice(index, index + 1))] : [],
    );
    const uncounted = pauses
      .flatMap(({ withoutMtbf }) => withoutMtbf.filter(({ canFail }) => canFail))
      .map(({ kind, index }) => (kind === 'zone' ? system.zones : system.groups)[index]?.name ?? '');
    const unknown = pauses.flatMap((each) => each.unknown.map(({ deployment }) => deployment.called));
    const dependent = components
      .filter(({ kind, index }) => kind === 'deployment' && this.failsOverWithNeeds(index))
      .map(({ name }) => name);
    const lacking = (kind: Extract<Omission, { readonly names: unknown }>['kind'], names: Iterable<string>): Omission[] => {
      const distinct = [...new Set(names)];
      return distinct.length === 0 ? [] : [{ kind, names: distinct }];
    };
    return [
      ...lacking('groups', groups),
      ...lacking('zones', zones),
      ...lacking('externals', externals),
      ...lacking('failover-rates', uncounted),
      ...lacking('failover-times', unknown),
      ...lacking('member-needs', dependent),
      ...components.flatMap((each): Omission | [] => (each.unmodelled ? { kind: 'unmodelled', component: componentOf(system, each) } : [])),
    ];
  }

  private failsOverWithNeeds(index: number): boolean {
    const { graph, system } = this;
    return (
      memberGroupsOf(graph, componentOf(system, { index })).length > 0 && pauseBound(system, system.deployments[index] as Deployment) > 0
    );
  }

  /** The graph without the items whose longest failover a `grace(…)` rides out. */
  private readonly pausingGraph = once((): ServiceGraph => {
    const { graph, system } = this;
    if (!graph.components.some(hasGrace)) return graph;
    const longest = new Outage(graph, {}).pauses((index) => pauseBound(system, system.deployments[index] as Deployment));
    const isRiddenOut = (need: Condition): boolean =>
      need.kind === 'atleast' && componentsIn(graph, [need]).every((each) => (longest[each] ?? 0) <= (need.grace ?? -1));
    return withConditions(graph, (need) => ('grace' in need && isRiddenOut(need) ? always : undefined));
  });

  /** An upper bound on the yearly time in failovers, as if they never overlapped. */
  private mostPauses(service: number): number {
    const switches = this.switches(service).reduce((sum, { time }) => sum + time, 0);
    return neededBy(this.pausingGraph(), service, false).reduce((sum, component) => sum + this.pausesAlone(component), switches);
  }

  private failoverTime(service: number): number {
    return this.failovers(service).reduce((sum, { time }) => sum + time, 0);
  }

  private pausesAlone(component: number): number {
    const { kind, chance } = componentAt(this.graph, component);
    return kind === 'deployment' && chance !== null ? (yearNs * chance.down) / chance.up : 0;
  }

  private yearly(deployments: readonly Deployment[]): YearlyPauses {
    const [first] = deployments;
    if (first !== undefined && deployments.length === 1) return ownPausesOf(this.system, first);
    return getOrInsert(this.pauses, `${deployments.map(({ index }) => index)}`, () => yearlyPauses(this.system, deployments));
  }

  /** Failovers and switches can overlap or cut each other short, so the timelines limit their sum. */
  private failovers(service: number): YearlyPart[] {
    const parts = [...this.deploymentFailovers(service), ...this.switches(service)];
    const [total, most] = [parts.reduce((sum, { time }) => sum + time, 0), this.recoveries.mostPauses(service)];
    return total <= most ? parts : parts.map((part) => ({ ...part, time: (part.time * most) / total }));
  }

  private switches(service: number): YearlyPart[] {
    const { graph } = this;
    const keyOf = ({ failures }: YearlyChange): string | undefined =>
      failures.nodes ? graph.nodes[failures.nodes[0] ?? -1]?.group : JSON.stringify(failures);
    return [
      ...Map.groupBy(
        this.recoveries.of(service).filter(({ added }) => added),
        keyOf,
      ),
    ].map(([, same]) => ({
      kind: 'switch',
      failures: same[0]?.failures ?? {},
      time: same.reduce((sum, { added }) => sum + (added ?? 0), 0),
    }));
  }

  /** The failovers of the deployments that a service can't do without, and those that one failure causes in all of its alternatives. */
  private deploymentFailovers(service: number): YearlyPart[] {
    const { graph, system } = this;
    const deploymentsOf = (components: readonly number[]): Deployment[] =>
      components.toSorted((a, b) => a - b).flatMap((component) => system.deployments[componentAt(graph, component).index] ?? []);
    const pausing = neededBy(this.pausingGraph(), service, false).filter((component) => this.pausesAlone(component) > 0);
    const isEssential = new Set(this.unavailability.essentialDeployments(service, this.work()));
    const essential = deploymentsOf(pausing.filter((component) => isEssential.has(component)));
    const alternatives = deploymentsOf(pausing.filter((component) => !isEssential.has(component)));
    const keyOf = ({ kind, index }: PauseCause): string => `${kind} ${index}`;
    const causes = new Map(this.yearly(essential).causes.map((cause) => [keyOf(cause), cause]));
    const hitBy = (key: string, among: readonly Deployment[]): number[] =>
      among.flatMap((each) => (this.yearly([each]).causes.some((cause) => keyOf(cause) === key) ? [componentOf(system, each)] : []));
    for (const cause of alternatives.length === 0 ? [] : this.yearly(deploymentsOf(pausing)).causes) {
      const key = keyOf(cause);
      const causeIn = (some: readonly Deployment[]): PauseCause | undefined => this.yearly(some).causes.find((each) => keyOf(each) === key);
      const timeOf = (component: number): number => causeIn(deploymentsOf([component]))?.time ?? 0;
      const slowestFirst = hitBy(key, alternatives).sort((a, b) => timeOf(b) - timeOf(a));
      const awaited = this.awaitedAmong(slowestFirst, service, cause.kind === 'zone' ? [cause.index] : []);
      if (awaited.length > 0) causes.set(key, causeIn([...essential, ...deploymentsOf(awaited)]) ?? cause);
    }
    return [...causes].map(([key, { kind, index, time }]): YearlyPart => {
      const { first = 0, size = 0 } = system.groups[index] ?? {};
      const failures = kind === 'zone' ? { domains: [index] } : { nodes: Array.from({ length: size }, (_, at) => first + at) };
      return { kind: 'failover', deployments: hitBy(key, [...essential, ...alternatives]), failures, time };
    });
  }

  /** Of the alternatives that one failure makes fail over, those that a service waits for. It is back as soon as enough of them are. */
  private awaitedAmong(slowestFirst: readonly number[], service: number, domains: readonly number[]): number[] {
    if (slowestFirst.length + domains.length < 2) return [];
    const isUp = (failures: Failures): boolean => new Outage(this.graph, failures).isUp(service);
    // If the zone stops the service anyway, it waits for these failovers only if it still needs them afterwards.
    const meanwhile = isUp({ domains }) ? domains : [];
    const first = slowestFirst.findIndex((_, at) => !isUp({ components: slowestFirst.slice(0, at + 1), domains: meanwhile }));
    return first < 0 ? [] : slowestFirst.slice(first);
  }
}

function boundLostRoutes({ outages, unjudged }: YearlyRoutes): number {
  return outages.reduce((sum, { share }) => sum + share, unjudged);
}

type PauseCause = YearlyPauses['causes'][number];

function isAmong(single: Failures, all: Required<Failures>): boolean {
  return (['nodes', 'domains', 'components'] as const).some((kind) => single[kind]?.some((index) => all[kind].includes(index)));
}
