import { getOrInsert } from '../../../base/get-or-insert.ts';
import { numbered } from '../../../base/numbered.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { goalUnder } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import { goneNodes } from '../../../theory/quorums/fault-sets.ts';
import { longestPartition } from '../../facts/longest-partition.ts';
import { ownerAt } from '../../needs/goal-owners.ts';
import { judgedByGoals } from '../../needs/judged-by-goals.ts';
import type { PlannedFaults } from '../../rules/fault-models.ts';
import { copiesAlong, type Route } from '../../services/stores.ts';
import { type Incident, openEnded, type PauseTimes, type Plan, waiting } from '../../services/timeline/incident.ts';
import type { Scope } from '../../services/timeline/scope.ts';
import type { Query } from '../../services/timeline/slice-query.ts';
import type { Log } from '../../services/timeline/stepper.ts';
import type { Conflict } from '../assessment.ts';
import { isTooClose } from './catch-up.ts';
import type { Cluster, Clusters } from './clusters.ts';
import { type CutOffTime, Damage, type RulesOf, type Setting } from './damage.ts';
import { allows, type CountedBudget, type Disaster, faultsOfDisaster, modelOfDisaster } from './disasters.ts';
import { highest, isLossAccepted, type Limits, missesData, missesTime, sizeOfLoss } from './goals.ts';
import { Outcome } from './outcome.ts';
import type { Figures, StatedPauses } from './pause-times.ts';

/** The plan that operators follow after one disaster in one cluster. */
export interface Choice {
  readonly outcome: Outcome;
  /** The deployments whose unknown pauses were asked for. */
  readonly untimed: ReadonlySet<number>;
  /** Whether `Figures.isCautious` may have made a difference. */
  readonly hasDoubt: boolean;
  /** False if some goal is missed, and a plan that wasn't tried might meet them all. */
  readonly isExhaustive: boolean;
  /** The number of timelines that it took. */
  readonly cost: number;
  conflictOf(service: number): Conflict | null;
}

/** One goal that applies to a disaster. */
interface Demand extends Limits {
  readonly service: number;
  readonly faultModel: string;
}

type Miss = Conflict['misses'][number] & { readonly isAccepted: boolean };

interface Candidate {
  readonly outcome: Outcome;
  readonly misses: readonly Miss[];
}

const leastLoad = { skipsAbsentCalls: true, skipsCloseStorms: true } as const;

/** Chooses one plan for each disaster of a fault model, with the goals of all services and of every fault model that allows it. */
export class Planner implements Setting {
  private readonly choices = new Map<Cluster, Map<string, Choice>>();
  private readonly outcomes = new Map<string, Outcome>();
  private readonly exactModels = new Map<string, PlannedFaults>();
  private readonly budgets = new Map<CountedBudget, number>();

  /** @param mostPlans how many combinations of routes to try for one disaster. */
  constructor(
    readonly system: System,
    readonly model: PlannedFaults,
    readonly rulesOf: RulesOf | null,
    readonly clusters: Clusters,
    private readonly pauses: StatedPauses,
    private readonly mostPlans: number,
    readonly waitsForRepairs: boolean = false,
    readonly timeCutOff: CutOffTime = () => longestPartition({ model }) ?? Infinity,
  ) {}

  readonly exactModelOf = (disaster: Disaster): PlannedFaults =>
    getOrInsert(this.exactModels, this.keyOf({ ...disaster, split: disaster.split && { sides: null, heals: 0 } }), () =>
      modelOfDisaster(this.model, disaster),
    );

  choose(cluster: Cluster, whole: Disaster, figures: Figures): Choice {
    const disaster = within(cluster, whole);
    const known = getOrInsert(this.choices, cluster, () => new Map());
    return getOrInsert(
      known,
      `${this.keyOf(disaster)} ${figures.unknown} ${figures.isCautious}`,
      () => this.keepPlan(cluster, disaster, figures) ?? this.search(cluster, disaster, figures),
    );
  }

  /** Operators plan for all calls that may arrive, so only the doubts about pauses can give hopeful figures a plan of their own. */
  private keepPlan(cluster: Cluster, disaster: Disaster, figures: Figures): Choice | null {
    const choice = figures.isCautious ? null : this.choose(cluster, disaster, { ...figures, isCautious: true });
    if (choice === null || choice.hasDoubt) return null;
    const outcome = choice.outcome.replay(this.timesOf(disaster, figures, new Set()));
    return { ...choice, outcome, cost: outcome.timelines.length };
  }

  /** Asks about a disaster without a partition, before any plan is chosen. */
  ask<T>(query: Query<T>, cluster: Cluster, whole: Disaster, figures: Figures): T {
    const disaster = within(cluster, whole);
    const [incident] = new Damage(this, cluster.scope, disaster).incidents;
    return query(cluster.scope, incident as Incident, this.timesOf(disaster, figures, new Set()));
  }

  /** The outcome for a whole service, with the plans of all its clusters. */
  outcomeFor(service: number, disaster: Disaster, figures: Figures): Outcome {
    const key = `${service} ${this.keyOf(disaster)} ${figures.unknown} ${figures.isCautious}`;
    return getOrInsert(this.outcomes, key, () => this.playWhole(service, disaster, figures));
  }

  private playWhole(service: number, disaster: Disaster, figures: Figures): Outcome {
    const chosen = this.clusters.of(service).map((cluster) => this.choose(cluster, disaster, figures).outcome);
    const scope = this.clusters.scopeOf(service);
    const plan = new Map(chosen.flatMap((each) => [...each.plan]));
    const times = this.timesOf(disaster, figures, new Set());
    return new Outcome(this.system, new Damage(this, scope, disaster), plan, chosen[0]?.side ?? 0, times);
  }

  /** The election after a stop is an estimate, which alone never misses a downtime goal. */
  private timesOf(disaster: Disaster, figures: Figures, untimed: Set<number>): PauseTimes {
    const faults = faultsOfDisaster(disaster);
    const times = this.pauses.timesOf(faults.crashed, figures, untimed, disaster.split ? goneNodes(this.system, faults) : []);
    return figures.isCautious ? times : { ...times, ...leastLoad, ...(this.waitsForRepairs && { skipsElections: true }) };
  }

  private keyOf({ spending, split, external, routing, slowness }: Disaster): string {
    return `${spending.map(({ budget, targets }) => `${numbered(this.budgets, budget)}:${targets}`).join(' ')} ${split && (split.sides?.[0] ?? 'any')} ${external} ${routing?.cut.join(' ')} ${JSON.stringify(slowness)}`;
  }

  private search(cluster: Cluster, disaster: Disaster, figures: Figures): Choice {
    const { scope } = cluster;
    const damage = new Damage(this, scope, disaster);
    const untimed = new Set<number>();
    const times = this.timesOf(disaster, figures, untimed);
    const waited = new Outcome(this.system, damage, waiting, 0, times);
    const lacked = [...new Set(waited.timelines.flatMap(({ log }) => [...log.lackedStores]))];
    const hasElection = ({ pauses }: Log): boolean => [...pauses.values()].some(({ kind }) => kind === 'restart');
    const hasDoubt = (outcome: Outcome): boolean =>
      outcome.timelines.some(({ log }) => log.hasDoubt || (this.waitsForRepairs && hasElection(log)));
    // Under the bound for all splits, nobody knows what operators can reach.
    if (lacked.length === 0 || this.waitsForRepairs || disaster.split?.sides === null)
      return {
        outcome: waited,
        untimed,
        hasDoubt: hasDoubt(waited),
        isExhaustive: true,
        cost: waited.timelines.length,
        conflictOf: () => null,
      };

    const demands = this.demandsOn(cluster, disaster);
    const judged = (outcome: Outcome): Candidate => ({ outcome, misses: this.missesIn(outcome, cluster, demands) });
    const tried = (plans: readonly Plan[]): Candidate[] =>
      plans.flatMap((plan) => damage.incidents.map((_, side) => judged(new Outcome(this.system, damage, plan, side, times))));
    const bestOf = (all: readonly Candidate[]): Candidate => highest(all, (each) => costOf(each, scope).map((cost) => -cost)) as Candidate;
    const candidates = [judged(waited), ...tried(this.usualPlans(scope, demands))];
    const mixed =
      bestOf(candidates).misses.length === 0
        ? []
        : combinations(scope, cluster.isEntangled ? [...scope.stores.keys()] : lacked, this.mostPlans);
    candidates.push(...tried(mixed ?? []));
    let best = bestOf(candidates);
    // Nobody gives up writes for a store whose repair comes soon enough for all its users.
    for (const store of [...best.outcome.home.state.moved.keys()].filter((each) => !damage.destroyed.has(each))) {
      const others = new Map([...best.outcome.plan].filter(([each]) => each !== store));
      if (best.outcome.home.state.moved.size > 1) best = bestOf([best, ...tried([others])]);
    }
    if (scope.graph.traffic && best.misses.some(({ isAccepted }) => !isAccepted)) {
      const promising = [...new Set([best, ...candidates])].filter((each) => this.mayMeetAll(each, cluster, demands, times));
      if (promising.length > 0) best = bestOf(promising);
    }
    const rivals = best.misses.length === 0 ? [] : candidates;
    const safer = this.dropRiskyRoutes(best, demands);
    return {
      outcome: safer ? new Outcome(this.system, damage, safer, best.outcome.side, times) : best.outcome,
      untimed,
      hasDoubt: candidates.some(({ outcome }) => hasDoubt(outcome)),
      isExhaustive: mixed !== null || !cluster.isEntangled,
      cost: candidates.length * damage.incidents.length,
      conflictOf: (service) => conflictAmong(rivals, service),
    };
  }

  /**
   * Pauses can be shorter than stated, and another route then ends first. So a plan keeps none that might break an `rpo` that it meets.
   * Null if it has none.
   */
  private dropRiskyRoutes({ outcome, misses }: Candidate, demands: readonly Demand[]): Plan | null {
    const isMissed = ({ service }: Demand): boolean =>
      misses.some((miss) => miss.service === service && miss.goal === 'rpo' && !miss.isAccepted);
    const met = demands.filter((demand) => demand.rpo !== Infinity && !isMissed(demand));
    const mayBreak = (store: number, route: Route, { service, rpo }: Demand): boolean =>
      this.clusters.dataOf(service).has(store) && outcome.lossesAlong(store, route).some((loss) => sizeOfLoss(loss) > (rpo ?? 0));
    const isKept = (store: number, route: Route): boolean =>
      route === outcome.home.state.moved.get(store) || !met.some((demand) => mayBreak(store, route, demand));
    const plan = new Map([...outcome.plan].map(([store, routes]) => [store, routes.filter((route) => isKept(store, route))]));
    return countRoutes(plan) < countRoutes(outcome.plan) ? plan : null;
  }

  /** Whether only estimates of queues speak against a plan. Nobody prefers a sure miss to that. */
  private mayMeetAll({ outcome, misses }: Candidate, { users }: Cluster, demands: readonly Demand[], times: PauseTimes): boolean {
    if (outcome.home.jams.length === 0 || misses.some(({ goal, isAccepted }) => goal === 'rpo' && !isAccepted)) return false;
    const hopeful = outcome.hasAbsentCalls() ? outcome.replay({ ...times, ...leastLoad }) : outcome;
    return demands.every((demand) => {
      const { service, rto } = demand;
      const downtime = hopeful.downtimeOfAll(users.get(service) ?? []);
      return !missesTime(downtime, demand) || (rto !== null && isTooClose(hopeful.timelineFor(service), service, downtime.time, rto));
    });
  }

  /** A service without a `survives` line has to stay up, unless it only counts through other services. */
  private demandsOn({ users }: Cluster, disaster: Disaster): Demand[] {
    const { system, model } = this;
    const others = model.plan ? [] : system.faultModels.filter((each) => each.name !== model.name && allows(system, each, disaster));
    return [...users.keys()].flatMap((index): Demand[] => {
      const service = ownerAt(system, index);
      if (service.survives)
        return [model, ...others].flatMap(({ name }) => goalUnder(service, name) ?? []).map((goal) => ({ ...goal, service: index }));
      if (index < system.services.length && judgedByGoals(system).has(service.name)) return [];
      return [{ service: index, faultModel: model.name, rto: null, rpo: Infinity }];
    });
  }

  private missesIn(outcome: Outcome, { users, scope }: Cluster, demands: readonly Demand[]): Miss[] {
    return demands.flatMap((demand): Miss[] => {
      const { service, rpo, faultModel } = demand;
      const isLate = missesTime(outcome.downtimeOfAll(users.get(service) ?? []), demand);
      const losses = rpo === Infinity ? [] : outcome.lossesOf(this.clusters.dataOf(service)).filter((loss) => missesData(loss, demand));
      return [
        ...(isLate ? [{ service, goal: 'rto', isAccepted: false } as const] : []),
        ...losses.map(
          (loss): Miss => ({ service, goal: 'rpo', isAccepted: isLossAccepted(this.system, scope.graph, loss, rpo, faultModel) }),
        ),
      ];
    });
  }

  /** For each store, the fastest route within every `rpo`, the fastest whose loss is at least accepted, and the fastest of all. */
  private usualPlans({ stores, graph }: Scope, demands: readonly Demand[]): Plan[] {
    const objections = (store: number, { loss: amount }: Route): Demand[] =>
      demands.filter((demand) => this.clusters.dataOf(demand.service).has(store) && missesData({ store, amount }, demand));
    const tests: ((store: number, route: Route) => boolean)[] = [
      (store, route) => objections(store, route).length === 0,
      (store, route) =>
        objections(store, route).every(({ rpo, faultModel }) =>
          isLossAccepted(this.system, graph, { store, amount: route.loss }, rpo, faultModel),
        ),
      () => true,
    ];
    const plans = tests.map(
      (isAllowed) => new Map([...stores].map(([store, { routes }]) => [store, routes.filter((route) => isAllowed(store, route))])),
    );
    // Each plan includes the one before, so plans of equal size are equal.
    return uniqueBy(plans, countRoutes).filter((plan) => countRoutes(plan) > 0);
  }
}

function countRoutes(plan: Plan): number {
  return [...plan.values()].flat().length;
}

/** The part of a disaster that can reach a cluster. */
function within({ scope, zones }: Cluster, { spending, ...rest }: Disaster): Disaster {
  if (rest.routing) return { spending, ...rest };
  const own = spending.map(({ budget, targets, repair }) => ({
    budget,
    repair,
    targets: targets.filter((target) => (budget.kind === 'outage' ? zones.includes(target) : scope.nodes.has(target))),
  }));
  return { spending: own.filter(({ targets }) => targets.length > 0), ...rest };
}

export function reaches(cluster: Cluster, disaster: Disaster): boolean {
  return within(cluster, disaster).spending.length > 0 || cluster.scope.components.includes(disaster.external ?? -1);
}

/** Every way to give each of these stores one route, or none. Null if there are more than `most`. */
function combinations({ stores }: Scope, among: readonly number[], most: number): Plan[] | null {
  let plans: Plan[] = [waiting];
  for (const store of among) {
    const routes = stores.get(store)?.routes ?? [];
    if (plans.length * (routes.length + 1) > most) return null;
    plans = plans.flatMap((plan) => [plan, ...routes.map((route) => new Map([...plan, [store, [route]]]))]);
  }
  return plans.slice(1);
}

/** First the services that miss a goal, then the downtime, and then the loss. */
function costOf({ outcome, misses }: Candidate, { watched, stores }: Scope): number[] {
  const countOf = (some: readonly Miss[]): number => new Set(some.map(({ service }) => service)).size;
  const totalOf = (amounts: readonly number[]): number[] => [
    amounts.filter((amount) => amount === Infinity).length,
    amounts.filter((amount) => amount >= openEnded).length,
    amounts.reduce((sum, amount) => (amount < openEnded ? sum + amount : sum), 0),
  ];
  return [
    countOf(misses.filter(({ isAccepted }) => !isAccepted)),
    countOf(misses),
    ...totalOf(watched.map((part) => outcome.downtimeOf(part).time)),
    ...totalOf(outcome.lossesOf(new Set(stores.keys())).map(sizeOfLoss)),
  ];
}

function conflictAmong(candidates: readonly Candidate[], service: number): Conflict | null {
  const open = candidates.map(({ outcome, misses }) => ({ outcome, misses: misses.filter(({ isAccepted }) => !isAccepted) }));
  const rival = highest(
    open.filter(({ misses }) => misses.length > 0 && misses.every((miss) => miss.service !== service)),
    ({ misses }) => [-misses.length],
  );
  return rival ? { copies: [...rival.outcome.home.state.moved.values()].flatMap(copiesAlong), misses: rival.misses } : null;
}
