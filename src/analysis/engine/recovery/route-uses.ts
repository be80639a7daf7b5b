import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Work } from '../../../base/work.ts';
import { asCarried } from '../../../language/model/network/carriers.ts';
import { hasLoadGoals } from '../../../language/model/service-goal.ts';
import type { Deployment, FaultModel } from '../../../language/model/system.ts';
import { boundAfterCuts } from '../../../theory/delays/after-cuts.ts';
import { boundRouteDelays } from '../../../theory/delays/route-delays.ts';
import { listRequestPairs } from '../../needs/conversations.ts';
import { ownerAt } from '../../needs/goal-owners.ts';
import { mayChangeRoutes, mayLoseRelays, needsRelays } from '../../needs/needed-nodes.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { freezesAsOmissions } from '../../rules/fault-models.ts';
import { componentAt } from '../../services/graph.ts';
import { type Scope, scopeOf } from '../../services/timeline/scope.ts';
import { hasCallLimits, isLayered } from '../../services/traffic/pools.ts';
import { mayHoldWorkers, mayTimeOutOnDetours } from '../../services/traffic/timeouts.ts';
import { isLackOfMembers } from './damage.ts';
import type { RouteUse, Trials } from './search.ts';
import type { Surroundings } from './surroundings.ts';

/** The steps for a closer bound on the routes, which is far cheaper than a timeline for each detour. */
const secondLook = 5_000_000;

/** Decides by bounds what the timelines of each service must take from routes. Most need nothing, which spares them the relays. */
export class RouteUses {
  private readonly scopes = new Map<number, Scope>();
  private readonly uses = new Map<FaultModel, Map<number, RouteUse>>();
  private readonly timeouts = new Map<FaultModel, Map<number, boolean>>();

  constructor(private readonly around: Surroundings) {}

  /** What the most demanding of some services takes. */
  ofAll(services: Iterable<number>, model: FaultModel): RouteUse {
    const uses = Array.from(services, (service) => this.of(service, model));
    return uses.includes('trips') ? 'trips' : (uses.find((use) => use === 'reach') ?? 'none');
  }

  of(service: number, model: FaultModel): RouteUse {
    const known = getOrInsert(this.uses, model, () => new Map<number, RouteUse>());
    return getOrInsert(known, service, () => this.decide(service, model));
  }

  private decide(service: number, model: FaultModel): RouteUse {
    const { system } = this.around;
    if (system.network.complete || 'unreachable' in model) return 'none';
    const hasGoals = hasLoadGoals(ownerAt(system, service)) && this.listMovable(service, model).length > 0;
    if (hasGoals || this.mayTimeOut(service, model)) return 'trips';
    const frozen = freezesAsOmissions(model);
    const mayStrand = (deployment: Deployment): boolean =>
      deployment.carriers !== undefined && mayLoseRelays(asCarried(system, deployment), deployment.members, frozen, model.cuts);
    return mayLoseRelays(system, this.listNodes(service), frozen, model.cuts) || this.listDeployments(service).some(mayStrand)
      ? 'reach'
      : 'none';
  }

  /** Whether a detour may make a service miss a timeout, or keep workers waiting. */
  mayTimeOut(service: number, model: FaultModel): boolean {
    const { system, survivals } = this.around;
    const { graph } = survivals;
    if (system.network.complete) return false;
    const known = getOrInsert(this.timeouts, model, () => new Map<number, boolean>());
    return getOrInsert(known, service, () => {
      const sources = graph.traffic?.sources.filter(({ component, timeout }) => component === service && timeout !== null) ?? [];
      const members = sources.length > 0 || isLayered(graph) ? this.listMovable(service, model) : [];
      if (members.length === 0 || hasCallLimits(graph)) return members.length > 0;
      const question = { topology: system, model, members };
      const bounds = [
        () => boundRouteDelays(question).high,
        () => boundAfterCuts(question),
        () => boundRouteDelays(question, new Work(secondLook, this.around.options.shouldStop)).high,
      ];
      const mayBeSlow = (trip: number): boolean =>
        sources.some((source) => mayTimeOutOnDetours(graph, source, trip)) || mayHoldWorkers(graph, service, trip);
      return bounds.every((findBound) => mayBeSlow(findBound()));
    });
  }

  /** Timelines split routed needs only by failures, cut no link of a full mesh, and know no requirement that a detour violates. */
  hasUnplayedFaults(service: number, model: FaultModel, all: readonly Trials[]): boolean {
    const { system, rulesOf } = this.around;
    if (system.network.complete) return model.cuts !== undefined;
    const isOwn = (component: number): boolean => this.scopeOf(service).components.includes(component);
    if (all.some(({ trials }) => trials.some(({ disaster }) => disaster.routing?.inexact.some(isOwn)))) return true;
    if (all.some(mayStrandRestart)) return true;
    const nodes = this.listNodes(service);
    if (!mayChangeRoutes(system, nodes, model)) return false;
    if ('unreachable' in model) return true;
    if (model.budgets.some(({ kind }) => kind === 'partition') && (model.cuts || needsRelays(system, nodes))) return true;
    return this.listDeployments(service).some((each) => !rulesOf(each, model).harms.every(isLackOfMembers));
  }

  /** The nodes of its requests, ascending. Empty if their routes can't change, or take no declared time. */
  private listMovable(service: number, model: FaultModel): number[] {
    const { system } = this.around;
    const { graph, components } = this.scopeOf(service);
    if (!graph.traffic?.kinds.length) return [];
    const nodes = [...new Set(listRequestPairs(system, graph, components).flatMap(({ from, to }) => [...from, ...to]))];
    return mayChangeRoutes(system, nodes, model) ? nodes.sort((a, b) => a - b) : [];
  }

  private listNodes(service: number): number[] {
    return [...this.scopeOf(service).nodes.keys()];
  }

  private listDeployments(service: number): Deployment[] {
    return this.scopeOf(service).components.flatMap((component) => deploymentAt(this.around.system, component) ?? []);
  }

  private scopeOf(service: number): Scope {
    return getOrInsert(this.scopes, service, () => scopeOf(this.around.survivals.graph, [], [service]));
  }
}

/** To a timeline, what is only cut off keeps running. If it stops instead, a restart cycle keeps it down. */
function mayStrandRestart({ cluster: { scope }, trials }: Trials): boolean {
  const hasCycle = scope.cycles.inPlace.size > 0 || scope.components.some((each) => componentAt(scope.graph, each).startsAfter.length > 0);
  return hasCycle && trials.some(({ disaster }) => disaster.routing?.beyond.some(({ size }) => size > 0));
}
