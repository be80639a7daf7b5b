import { getOrInsert } from '../../../base/get-or-insert.ts';
import { groupBy } from '../../../base/group-by.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { enumerated, listed } from '../../../base/units.ts';
import { ifDecided, type Work } from '../../../base/work.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { withPauses } from '../../../theory/probability/downtime.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { memberGroupsOf, needsRelays, needsUnplaced, nodesBehind } from '../../assess/needs/needed-nodes.ts';
import { componentOf, serviceGraphOf } from '../../assess/needs/service-graph.ts';
import { type YearlyChange, YearlyRecoveries } from '../../assess/recovery/yearly.ts';
import { ownPausesOf, type YearlyPauses, yearlyPauses } from '../../facts/pause-times.ts';
import { pauseBound } from '../../facts/worst-pause.ts';
import {
  type Component,
  componentAt,
  directNeedsOf,
  type Failures,
  neededBy,
  type ServiceGraph,
  withLeaderNeeds,
} from '../../services/graph.ts';
import { type DowntimeCause, type Interval, Unavailability } from '../../services/unavailability.ts';
import { coldStartOf, Outage } from '../../services/what-if.ts';
import { failuresText, nameOf, nodesText } from '../../wording/service-words.ts';
import { unmodelledText } from '../gap-words.ts';

/** A part of a service's yearly downtime. */
export interface YearlyCause {
  /** `outage`: too little is left until a repair. `failover`: a deployment pauses. */
  readonly kind: 'outage' | 'failover';
  /** A noun phrase, such as "outages of zone `a`". */
  readonly text: string;
  /** The zone, nodes or components whose failures cause it. */
  readonly failures: Failures;
  /** In ns a year. */
  readonly time: number;
}

/** The share of time that services are down, failovers included. Results are shared between the services of one system. */
export class YearlyDowntime {
  private readonly graph: ServiceGraph;
  private readonly unavailability: Unavailability;
  private readonly recoveries: YearlyRecoveries;
  /** Whether the system says everything that any figure needs. */
  private isComplete: boolean | undefined;
  private readonly outages = new Map<number, Outage>();
  /** Whether any component waits for another when it restarts, or is part of a restart cycle. */
  private hasWaits: boolean | undefined;
  private alwaysWaiting: YearlyDowntime | undefined;
  private readonly pauses = new Map<string, YearlyPauses>();

  /** @param work creates the limit of one search. */
  constructor(
    private readonly system: System,
    private readonly work: () => Work,
    graph = serviceGraphOf(system),
  ) {
    this.graph = graph;
    this.recoveries = new YearlyRecoveries(system, graph);
    this.unavailability = new Unavailability(this.graph);
  }

  /** @param isEnough whether bounds that are quicker to compute than the exact figure will do. */
  of(service: number, isEnough: (down: Interval) => boolean = () => false): Interval {
    const saved = this.recoveries.of(service).reduce((sum, change) => sum + change.saved, 0) / yearNs;
    const total = (outages: number, pauses: number): number => {
      const down = Math.max(0, outages - saved);
      return withPauses({ up: 1 - down, down }, pauses).down;
    };
    const plus = ({ low, high }: Interval, least: number, most: number): Interval => ({ low: total(low, least), high: total(high, most) });
    const most = this.mostPauses(service);
    const down = this.unavailability.of(service, this.work(), (bounds) => isEnough(plus(bounds, 0, most)));
    if (isEnough(plus(down, 0, most))) return plus(down, 0, most);
    const time = ifDecided(() => this.failoverTime(service));
    return plus(down, time ?? 0, time ?? most);
  }

  /** Whether the share would be at most `allowed` if these nodes and zones only ever caused failovers. Throws OutOfWork. */
  isWithin(service: number, allowed: number, spared: Failures): boolean {
    const fits = (down: number, pauses: number): boolean => withPauses({ up: 1 - down, down }, pauses).down <= allowed;
    const most = this.mostPauses(service);
    const { high } = this.unavailability.without(service, spared, this.work(), (bounds) => fits(bounds.high, most));
    return fits(high, most) || fits(high, this.failoverTime(service));
  }

  /** The causes, the largest first. Throws OutOfWork. */
  causes(service: number): YearlyCause[] {
    const outages = this.unavailability.causes(service, this.work());
    const up = 1 - outages.reduce((sum, { share }) => sum + share, 0);
    const failovers = this.failovers(service);
    const changes = this.recoveries.of(service);
    const savedIn = ({ failures }: DowntimeCause): number =>
      changes.reduce((sum, change) => sum + (isAmong(change.failures, failures) ? change.saved : 0), 0);
    const scale = (up * yearNs) / failovers.reduce((sum, { time }) => sum + time, yearNs);
    return [
      ...outages.map(
        (cause): YearlyCause => ({
          kind: 'outage',
          text: this.textOf(cause),
          failures: cause.failures,
          time: Math.max(0, cause.share * yearNs - savedIn(cause)),
        }),
      ),
      ...failovers.map((cause) => ({ ...cause, time: cause.time * scale })),
    ].sort((a, b) => b.time - a.time);
  }

  /** What the figure of a service leaves out, as phrases to follow "without". */
  omissions(service: number): string[] {
    const unrated = this.recoveries
      .of(service)
      .flatMap(({ failures, added }) => (added === null ? failuresText(this.graph, failures) : []));
    const switches = unrated.length > 0 ? [`failovers after failures of ${enumerated(unrated)}, for lack of an \`mttr\``] : [];
    const leaders = withLeaderNeeds(this.graph, service).map(({ name }) => `the \`leader needs\` in \`${name}\``);
    return [...this.missingFigures(service), ...switches, ...leaders, ...this.missingRestarts(service), ...this.missingPlacements(service)];
  }

  /**
   * An upper bound that includes the waits for `starts_after` items, as if they were needed all the time. Null if nothing waits, or
   * if that figure isn't an upper bound either.
   */
  mostWithWaits(service: number, isEnough: (down: Interval) => boolean): number | null {
    if (this.missingRestarts(service).length === 0 || this.missingPlacements(service).length > 0) return null;
    if (withLeaderNeeds(this.graph, service).length > 0) return null;
    this.alwaysWaiting ??= new YearlyDowntime(this.system, this.work, {
      ...this.graph,
      components: this.graph.components.map((each) => ({ ...each, needs: [...each.needs, ...each.startsAfter], startsAfter: [] })),
    });
    const { graph } = this.alwaysWaiting;
    const direct = directNeedsOf(graph);
    const parts = [...strongComponents([service], (component) => direct[component] ?? [])];
    const hasCycle = parts.some((part) => part.length > 1 || part.some((component) => direct[component]?.includes(component)));
    return hasCycle || this.alwaysWaiting.missingFigures(service).length > 0 ? null : this.alwaysWaiting.of(service, isEnough).high;
  }

  /** The zones and domains without failure rates that hold nodes of a service. Its figure takes them to be perfect. */
  perfectDomains(service: number): number[] {
    const { graph } = this;
    if (graph.domains.every(({ chance }) => chance !== null)) return [];
    const unrated = [...graph.domains.keys()].filter((domain) => graph.domains[domain]?.chance === null);
    const needed = new Set(nodesBehind(graph, service));
    const sites = neededBy(graph, service).flatMap((component) => componentAt(graph, component).sites?.flat() ?? []);
    const isSite = (domain: number): boolean => sites.includes(domain) && !graph.domains[domain]?.fault;
    return unrated.filter((domain) => isSite(domain) || graph.domains[domain]?.nodes.some((node) => needed.has(node)));
  }

  /** The perfect domains that the figure can't do without: a fault model expects them to fail, or one alone stops the service. */
  missingDomains(service: number): number[] {
    const isPlanned = (domain: number): boolean =>
      this.system.faultModels.some(({ budgets }) => budgets.some((budget) => budget.kind === 'outage' && budget.zones.includes(domain)));
    const stops = (domain: number): boolean =>
      !getOrInsert(this.outages, domain, () => new Outage(this.graph, { domains: [domain] })).isUp(service);
    return this.perfectDomains(service).filter((domain) => isPlanned(domain) || stops(domain));
  }

  private missingPlacements(service: number): string[] {
    const isOpen = this.system.faultModels.some((model) => needsUnplaced(this.system, this.graph, service, model));
    return isOpen ? ['the zone outages of nodes whose zone is unknown'] : [];
  }

  private missingRestarts(service: number): string[] {
    const { graph } = this;
    const coldStart = coldStartOf(graph);
    this.hasWaits ??= graph.components.some(({ startsAfter }, at) => startsAfter.length > 0 || coldStart.cycleOf(at).length > 0);
    if (!this.hasWaits) return [];
    const needed = neededBy(graph, service);
    if (needed.some((component) => coldStart.cycleOf(component).length > 0)) return ['the time until a person breaks a restart cycle'];
    const waiting = needed.map((component) => componentAt(graph, component)).filter(({ startsAfter }) => startsAfter.length > 0);
    return waiting.length === 0
      ? []
      : [`the time that restarts of ${listed(waiting.map(({ name }) => name))} wait for \`starts_after\` items`];
  }

  private missingFigures(service: number): string[] {
    const { graph } = this;
    const domains = this.missingDomains(service);
    this.isComplete ??= this.omissionsIn(graph.components, [...graph.nodes.keys()], []).length === 0;
    return this.isComplete && domains.length === 0
      ? []
      : this.omissionsIn(
          neededBy(graph, service).map((component) => componentAt(graph, component)),
          nodesBehind(graph, service),
          domains,
        );
  }

  private omissionsIn(components: readonly Component[], nodes: readonly number[], domains: readonly number[]): string[] {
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
    const lacking = (names: Iterable<string>, text: (list: string, have: string) => string): string[] => {
      const distinct = [...new Set(names)];
      return distinct.length === 0 ? [] : [text(listed(distinct), distinct.length === 1 ? 'has' : 'have')];
    };
    return [
      ...lacking(groups, (list, have) => `failures of ${list}, which ${have} no \`mtbf\` and \`mttr\``),
      ...lacking(zones, (list, have) => `outages of ${list}, which ${have} no \`mtbf\` and \`mttr\``),
      ...lacking(externals, (list, have) => `outages of ${list}, which ${have} no \`availability\``),
      ...lacking(uncounted, (list, have) => `failovers after failures of ${list}, which ${have} no \`mtbf\``),
      ...lacking(unknown, (list) => `failovers of ${list}, whose length isn't known`),
      ...lacking(dependent, (list) => `failovers of ${list} when members lose the needs of their node group`),
      ...components.flatMap((each) => (each.unmodelled ? `some outages of \`${each.name}\`, because ${unmodelledText(each)}` : [])),
      ...(needsRelays(system, nodes) ? ['failures that only cut the routes between its nodes'] : []),
    ];
  }

  private failsOverWithNeeds(index: number): boolean {
    const { graph, system } = this;
    return (
      memberGroupsOf(graph, componentOf(system, { index })).length > 0 && pauseBound(system, system.deployments[index] as Deployment) > 0
    );
  }

  /** An upper bound on the yearly time in failovers, as if they never overlapped. */
  private mostPauses(service: number): number {
    const switches = this.switches(service).reduce((sum, { time }) => sum + time, 0);
    return neededBy(this.graph, service, false).reduce((sum, component) => sum + this.pausesAlone(component), switches);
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

  private failovers(service: number): YearlyCause[] {
    return [...this.deploymentFailovers(service), ...this.switches(service)];
  }

  private switches(service: number): YearlyCause[] {
    const { graph } = this;
    const nameOfFailure = ({ failures }: YearlyChange): string =>
      failures.nodes ? `a node of \`${graph.nodes[failures.nodes[0] ?? -1]?.group}\`` : failuresText(graph, failures);
    return [
      ...groupBy(
        this.recoveries.of(service).filter(({ added }) => added),
        nameOfFailure,
      ),
    ].map(([name, same]) => ({
      kind: 'failover',
      text: `switches when ${name} fails`,
      failures: same[0]?.failures ?? {},
      time: same.reduce((sum, { added }) => sum + (added ?? 0), 0),
    }));
  }

  /** The failovers of the deployments that a service can't do without, and those that one failure causes in all of its alternatives. */
  private deploymentFailovers(service: number): YearlyCause[] {
    const { graph, system } = this;
    const deploymentsOf = (components: readonly number[]): Deployment[] =>
      components.toSorted((a, b) => a - b).flatMap((component) => system.deployments[componentAt(graph, component).index] ?? []);
    const pausing = neededBy(graph, service, false).filter((component) => this.pausesAlone(component) > 0);
    const isEssential = new Set(this.unavailability.essentialDeployments(service, this.work()));
    const essential = deploymentsOf(pausing.filter((component) => isEssential.has(component)));
    const alternatives = deploymentsOf(pausing.filter((component) => !isEssential.has(component)));
    const keyOf = ({ kind, index }: YearlyPauses['causes'][number]): string => `${kind} ${index}`;
    const causes = new Map(this.yearly(essential).causes.map((cause) => [keyOf(cause), cause]));
    const hitBy = (key: string, among: readonly Deployment[]): number[] =>
      among.flatMap((each) => (this.yearly([each]).causes.some((cause) => keyOf(cause) === key) ? [componentOf(system, each)] : []));
    for (const cause of alternatives.length === 0 ? [] : this.yearly(deploymentsOf(pausing)).causes) {
      const components = hitBy(keyOf(cause), alternatives);
      const domains = cause.kind === 'zone' ? [cause.index] : [];
      if (components.length + domains.length < 2 || new Outage(graph, { components, domains }).isUp(service)) continue;
      causes.set(keyOf(cause), cause);
    }
    return [...causes].map(([key, { kind, index, time }]): YearlyCause => {
      if (kind === 'zone') {
        const failures = { domains: [index] };
        return { kind: 'failover', text: `failovers when ${failuresText(graph, failures)} fails`, failures, time };
      }
      const { name = '', first = 0, size = 0 } = system.groups[index] ?? {};
      const names = hitBy(key, [...essential, ...alternatives]).map((component) => componentAt(graph, component).name);
      const failures = { nodes: Array.from({ length: size }, (_, at) => first + at) };
      return { kind: 'failover', text: `failovers of ${listed(names)} when a node of \`${name}\` fails`, failures, time };
    });
  }

  private textOf({ failures, isSingle }: DowntimeCause): string {
    const { graph } = this;
    const { domains, nodes, components } = failures;
    if (domains.length > 0) return `outages of ${failuresText(graph, failures)}${isSingle ? '' : ' together with another failure'}`;
    if (nodes.length === 0) {
      const names = components.map((component) => nameOf(graph, component)).join(' and ');
      return `outages of ${names}${isSingle ? '' : ' at the same time'}`;
    }
    return `${isSingle ? '' : 'overlapping '}failures of ${nodesText(graph, nodes)}`;
  }
}

function isAmong(single: Failures, all: Required<Failures>): boolean {
  return (['nodes', 'domains', 'components'] as const).some((kind) => single[kind]?.some((index) => all[kind].includes(index)));
}
