import { ifDecided, type Work } from '../../../base/work.ts';
import { budgetChoices } from '../../../language/model/domains.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { buildDuctedGraph, markLive } from '../../../theory/paths/ducted-graph.ts';
import { listSides } from '../../../theory/paths/sides.ts';
import { longestPartition } from '../../facts/longest-partition.ts';
import { addCallers } from '../../needs/needed-nodes.ts';
import type { Scope } from '../../services/timeline/scope.ts';
import type { Cluster } from './clusters.ts';
import { type Disaster, listSpendings, type Spending, type Split, splitsOf, takesAway } from './disasters.ts';
import type { Figures } from './pause-times.ts';
import type { Choice, Planner } from './planner.ts';
import { RoutedDisasters } from './routed-disasters.ts';
import { addSlowness } from './slowness.ts';

/** One disaster in one cluster. A goal that `least` misses is missed. One that `most` meets is met, if no pause is unknown. */
export interface Trial {
  readonly disaster: Disaster;
  readonly most: Choice;
  /** Null if the disaster only stands for an upper bound. It is played when it is first asked for. */
  least(): Choice | null;
}

/** The disasters of one cluster, the smallest first. */
export interface Trials {
  readonly cluster: Cluster;
  readonly trials: readonly Trial[];
  readonly isComplete: boolean;
}

/** What the timelines take from routes: nothing, who reaches whom, or also how long requests travel. */
export type RouteUse = 'none' | 'reach' | 'trips';

export const cautious: Figures = { unknown: 0, isCautious: true };
export const hopeful: Figures = { unknown: 0, isCautious: false };

/** The steps that a timeline counts as. They allow about two thousand small ones while the user types. */
const work = { perTimeline: 2_000, perComponent: 100, perNode: 50, perGuardPart: 20 };

/** Each cluster may play this many timelines even when the shared limit is used up, so that small ones never starve. */
const freeTimelines = 24;

/**
 * Plays each disaster that the fault model allows, up to interchangeable nodes.
 * @param classOf equal for interchangeable nodes.
 */
export function tryDisasters(planner: Planner, cluster: Cluster, classOf: (node: number) => number, limit: Work, routes: RouteUse): Trials {
  const { components, nodes, guardSize } = cluster.scope;
  const price = work.perTimeline + work.perComponent * components.length + work.perNode * nodes.size + work.perGuardPart * guardSize;
  const trials: Trial[] = [];
  let played = 0;
  const play = (disasters: Iterable<Disaster>): true => {
    for (const disaster of disasters) {
      const most = planner.choose(cluster, disaster, cautious);
      const isOpen = most.hasDoubt || most.outcome.hasAbsentCalls();
      const isBound = disaster.split?.sides === null || disaster.ignoresRelays;
      const findLeast = (): Choice => (isOpen ? planner.choose(cluster, disaster, hopeful) : most);
      trials.push({ disaster, most, least: () => (isBound ? null : findLeast()) });
      const cost = isOpen ? 2 * most.cost : most.cost;
      played += cost;
      if (played > freeTimelines) limit.spend(price * cost);
    }
    return true;
  };
  const disasters = disastersIn(planner, cluster, classOf, routes, limit);
  const isComplete = ifDecided(() => play(addSlowness(planner, cluster.scope, classOf, disasters)));
  return { cluster, trials, isComplete: isComplete === true };
}

function* disastersIn(
  planner: Planner,
  cluster: Cluster,
  classOf: (node: number) => number,
  routes: RouteUse,
  limit: Work,
): Generator<Disaster> {
  const { system, model } = planner;
  const { scope, zones } = cluster;
  const nodes = [...scope.nodes.keys()].sort((a, b) => a - b);
  if ('unreachable' in model) return yield* listCutOff(model, scope);
  const heals = longestPartition({ model }) ?? Infinity;
  const countsNodes = heals > 0 || model.budgets.some((budget) => budget.kind !== 'outage' && takesAway(budget));
  const classes = countsNodes ? [...Map.groupBy(nodes, classOf).values()] : [];
  function* listPlain(): Generator<Spending> {
    for (const { budgets } of budgetChoices(system.zones, model.budgets, nodes))
      yield* listSpendings(budgets.filter(takesAway), classes, zones);
  }
  if (routes === 'none') for (const spending of listPlain()) yield { spending, split: null };
  else {
    for (const { budgets } of budgetChoices(system.zones, model.budgets, [...system.nodes.keys()]))
      yield* new RoutedDisasters(planner, cluster, budgets, classOf, routes === 'trips').list(limit);
  }
  for (const spending of heals === 0 ? [] : listPlain()) {
    const budgetOf = (node: number): number =>
      spending.findIndex(({ budget, targets }) => budget.kind !== 'outage' && targets.includes(node));
    const alike = [...Map.groupBy(nodes, (node) => `${classOf(node)} ${budgetOf(node)}`).values()];
    for (const split of splitsOf(alike, heals, nodes.length < system.nodes.length || system.inWhole !== undefined))
      yield fallsApart(system, scope, split) ? { spending, split, ignoresRelays: true } : { spending, split };
  }
}

/** Whether the nodes of one side only reach each other through the other. A timeline would let that side work. */
function fallsApart(system: System, { graph }: Scope, { sides }: Split): boolean {
  if (sides === null || system.network.complete) return false;
  // Tiers work through each other, so they are only apart for certain if they are even when all of them relay.
  const links = buildDuctedGraph(system.dependencies.some(({ of }) => of.kind === 'group') ? addCallers(system, graph) : system);
  return sides.some((side, at) => listSides(links, markLive(links, sides[1 - at] ?? [], []), side).length > 1);
}

/** A side loses all nodes beyond it at once, so their subsets are no disasters. */
function* listCutOff({ budgets }: FaultModel, scope: Scope): Generator<Disaster> {
  yield { spending: [], split: null };
  for (const budget of budgets) {
    if (budget.kind !== 'crash') continue;
    const targets = budget.nodes.filter((node) => scope.nodes.has(node));
    if (targets.length > 0) yield { spending: [{ budget, targets }], split: null };
  }
}
