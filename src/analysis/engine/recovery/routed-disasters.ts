import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Work } from '../../../base/work.ts';
import type { Budget } from '../../../language/model/budget.ts';
import { listConversations, listRequestPairs } from '../../needs/conversations.ts';
import { canRelay } from '../../needs/needed-nodes.ts';
import { type Condition, componentAt } from '../../services/graph.ts';
import type { Scope } from '../../services/timeline/scope.ts';
import { type Failure, FailureIndex } from '../situations/failures.ts';
import { FaultSets } from '../situations/fault-sets.ts';
import { type RouteEffect, RouteEffects } from '../situations/route-effects.ts';
import type { Cluster } from './clusters.ts';
import { type Setting, timeFailure } from './damage.ts';
import { type CountedBudget, type Disaster, listSpendings, type Routing, type Spending, takesAway } from './disasters.ts';

/** From one repair to the next. */
interface Phase {
  readonly until: number;
  readonly effect: RouteEffect;
}

/**
 * Lists the disasters of a cluster whose needs or requests depend on routes. The failures of relays and links come first, and each of
 * their distinct effects once. What they leave of the budgets is then spent on the cluster's hosts. Throws OutOfWork.
 */
export class RoutedDisasters {
  private readonly index: FailureIndex;
  private readonly effects: RouteEffects;
  private readonly isRelay: (node: number) => boolean;

  /**
   * @param budgets those of the fault model, once its domains are chosen.
   * @param classOf equal for nodes that only links tell apart.
   */
  constructor(
    private readonly setting: Setting,
    private readonly cluster: Cluster,
    private readonly budgets: readonly Budget[],
    private readonly classOf: (node: number) => number,
    timesRequests: boolean,
  ) {
    const { system, model } = setting;
    const { graph, components } = cluster.scope;
    const needed = listConversations(system, graph, components);
    const timed = timesRequests ? listRequestPairs(system, graph, components) : [];
    const networks = [...new Set([system.network, ...needed.map(({ network }) => network)])];
    const relays = system.nodes.map(({ index }) => networks.some(({ hosts }) => !hosts?.[index]) && canRelay(system, index));
    this.isRelay = (node) => relays[node]!;
    this.index = new FailureIndex(system, { ...model, budgets: budgets.filter(takesAway) });
    this.effects = new RouteEffects(system, graph, this.index, needed, timed, this.isRelay, classOf);
  }

  *list(work: Work): Generator<Disaster> {
    const own = this.index.all.filter((failure) => this.movesRoutes(failure) && this.isOwn(failure));
    const sets = new FaultSets();
    const spent = new Map<string, (readonly Failure[])[]>();
    for (const failures of sets) {
      const phases = this.listPhases(failures);
      work.spend(phases.reduce((sum, { effect }) => sum + effect.cost, 0));
      const next = new Set([...own, ...phases.flatMap(({ effect }) => effect.listMoving())]);
      sets.extend(failures, [...next].filter(this.movesRoutes));
      const earlier = getOrInsert(spent, this.describe(failures, phases), () => []);
      if (earlier.some((each) => spendsNoMore(each, failures))) continue;
      earlier.push(failures);
      yield* this.addHosts(failures, phases);
    }
  }

  private readonly movesRoutes = ({ nodes, links }: Failure): boolean => links.length > 0 || nodes.some(this.isRelay);

  private isOwn({ kind, zone, nodes }: Failure): boolean {
    const { scope, zones } = this.cluster;
    return kind === 'outage' ? zones.includes(zone) : nodes.some((node) => scope.nodes.has(node));
  }

  private budgetOf({ allowance }: Failure): CountedBudget {
    return this.budgets.filter(takesAway)[allowance.id]!;
  }

  /** A cut has no stated end. */
  private listPhases(failures: readonly Failure[]): Phase[] {
    const { graph } = this.cluster.scope;
    const ends = failures.map((failure) =>
      failure.kind === 'cut' ? Infinity : timeFailure(this.setting, graph, this.budgetOf(failure), targetOf(failure)),
    );
    const times = [...new Set([...ends, Infinity])].sort((a, b) => a - b);
    return times.map((until) => ({ until, effect: this.effects.of(failures.filter((_, at) => ends[at]! >= until)) }));
  }

  private describe(failures: readonly Failure[], phases: readonly Phase[]): string {
    const own = failures.filter((failure) => this.isOwn(failure));
    const names = own.map((each) => `${each.allowance.id}.${each.kind === 'outage' ? each.zone : this.classOf(targetOf(each))}`);
    const changes = phases.filter(({ effect }, at) => effect.key !== (phases[at + 1]?.effect.key ?? ''));
    return `${names.sort()} ${changes.map(({ until, effect }) => `${until} ${effect.key}`)}`;
  }

  private *addHosts(failures: readonly Failure[], phases: readonly Phase[]): Generator<Disaster> {
    const { scope, zones } = this.cluster;
    const ofBudgets = Map.groupBy(
      failures.filter(({ kind }) => kind !== 'cut'),
      (failure) => this.budgetOf(failure),
    );
    const left = new Map(
      this.budgets.filter(takesAway).map((budget) => [{ ...budget, count: budget.count - (ofBudgets.get(budget)?.length ?? 0) }, budget]),
    );
    const down = new Set(failures.flatMap(({ nodes }) => nodes));
    const hosts = [...scope.nodes.keys()].filter((node) => !this.isRelay(node)).sort((a, b) => a - b);
    const describeIn = ({ effect }: Phase, node: number): string =>
      `${effect.sides?.findIndex((side) => side.includes(node))} ${effect.detours?.kinds[node]}`;
    const classes = Map.groupBy(
      hosts,
      (node) => `${this.classOf(node)} ${down.has(node)} ${phases.map((phase) => describeIn(phase, node))}`,
    );
    const routed = new Set(this.index.all.flatMap((failure) => (this.movesRoutes(failure) ? failure.zone : [])));
    const plainZones = zones.filter((zone) => !routed.has(zone));
    const routing = this.toRouting(failures, phases);
    for (const added of listSpendings([...left.keys()], [...classes.values()], plainZones)) {
      const spending = [...left].flatMap(([rest, budget]): Spending => {
        const targets = [...(ofBudgets.get(budget)?.map(targetOf) ?? []), ...(added.find((each) => each.budget === rest)?.targets ?? [])];
        return targets.length > 0 ? [{ budget, targets }] : [];
      });
      yield { spending, split: null, ...(routing && { routing }) };
    }
  }

  /** Null if the failures change no route that matters. */
  private toRouting(failures: readonly Failure[], phases: readonly Phase[]): Routing | null {
    if (phases.every(({ effect }) => effect.key === '')) return null;
    const isSplit = phases.some(({ effect }) => effect.sides);
    return {
      cut: failures.flatMap(({ kind, links }) => (kind === 'cut' ? links : [])),
      beyond: isSplit ? this.listHomes(phases).map((home) => timeReconnections(home, phases)) : [new Map()],
      routes: phases.map(({ until, effect }) => ({ until, detours: effect.detours })),
      inexact: phases.flatMap(({ effect }) => effect.inexact),
    };
  }

  /** The largest side, and the others that may serve before they are back with it. A side can also appear with a repair. */
  private listHomes(phases: readonly Phase[]): (readonly number[])[] {
    const { scope } = this.cluster;
    const [largest = [], ...others] = phases.flatMap(({ effect }) => effect.sides ?? []);
    const homes = [largest];
    for (const home of others) {
      const mayServeAlone = ({ effect }: Phase): boolean => {
        const side = effect.sides?.find((each) => each.includes(home[0]!));
        return side !== undefined && !homes.some(([first]) => side.includes(first!)) && mayServe(scope, new Set(side));
      };
      if (phases.some(mayServeAlone)) homes.push(home);
    }
    return homes;
  }
}

function targetOf({ kind, zone, nodes }: Failure): number {
  return kind === 'outage' ? zone : nodes[0]!;
}

function spendsNoMore(first: readonly Failure[], second: readonly Failure[]): boolean {
  const count = (failures: readonly Failure[], { allowance }: Failure): number =>
    failures.filter((each) => each.allowance === allowance).length;
  return first.every((failure) => count(first, failure) <= count(second, failure));
}

/** The nodes that a side can't reach although they work, with the time at which it reaches them again. */
function timeReconnections(home: readonly number[], phases: readonly Phase[]): Map<number, number> {
  const ends = new Map<number, number>();
  for (const { until, effect } of phases) {
    const sides = effect.sides ?? [];
    const own = sides.find((side) => side.includes(home[0]!)) ?? sides[0];
    for (const side of sides) if (side !== own) for (const node of side) ends.set(node, until);
  }
  return ends;
}

/** Whether these nodes are enough for anything that is watched, at least for a while or with a copy. */
function mayServe({ graph, watched, storeOfNeed }: Scope, side: ReadonlySet<number>): boolean {
  const known = new Map<number, boolean>();
  const mayHold = (need: Condition): boolean => {
    if (storeOfNeed.has(need)) return true;
    if (need.kind === 'node') return side.has(need.node);
    if (need.kind === 'component') {
      return getOrInsert(known, need.component, () => {
        known.set(need.component, true);
        return componentAt(graph, need.component).needs.every(mayHold);
      });
    }
    const weight = need.of.reduce((sum, part, at) => sum + (mayHold(part) ? (need.weights?.[at] ?? 1) : 0), 0);
    return need.grace !== undefined || weight >= need.count;
  };
  return watched.some(mayHold);
}
