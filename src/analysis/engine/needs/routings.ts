import { once } from '../../../base/once.ts';
import type { Work } from '../../../base/work.ts';
import type { Budget } from '../../../language/model/budget.ts';
import { linksAmong, listLinksIn } from '../../../language/model/cut-links.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { type PathFaults, Paths } from '../../../theory/paths/paths.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import type { FaultWitness } from '../assessment.ts';

export interface RouteFailure {
  readonly down: readonly number[];
  readonly cut: readonly LinkId[];
  readonly zone?: number;
  /** Set if the nodes don't crash, so that it only bounds what happens. */
  readonly isBound?: boolean;
  /** That of its budget, if a single node fails. */
  readonly kind?: Budget['kind'];
}

interface Allowance {
  readonly count: number;
  readonly failures: readonly RouteFailure[];
}

/** The steps that the route of one pair costs. */
const routeCost = 100;

/** The routes that avoid some failures, between the pairs of nodes that still work. */
export interface Routing {
  readonly failures: readonly RouteFailure[];
  readonly paths: Paths;
  readonly pairs: readonly (readonly [number, number])[];
  /** The further failures that are allowed, and can move one of these routes. */
  readonly next: readonly RouteFailure[];
}

/** Tries the allowed faults that move a route between some nodes, the smallest first. The links must be listed. Throws OutOfWork. */
export function* listRoutings(system: System, ends: readonly number[], model: FaultModel, work: Work): Generator<Routing> {
  const all = listAllowances(system, model).flatMap((allowance) => allowance.failures.map((failure) => ({ allowance, failure })));
  const sets = new Map<string, readonly number[]>(all.length > 0 ? [['', []]] : []);
  for (const chosen of sets.values()) {
    const failures = chosen.map((at) => all[at]!.failure);
    const paths = avoidFailures(system, failures, work);
    work.spend(routeCost * ends.length ** 2 + paths.arcs.to.length + 10 * all.length);
    const working = ends.filter((node) => !failures.some(({ down }) => down.includes(node)));
    const pairs = working.flatMap((from) => working.filter((to) => to !== from).map((to) => [from, to] as const));
    const movesRoute = createMoveTest(paths, pairs);
    const next: RouteFailure[] = [];
    for (const [added, { allowance, failure }] of all.entries()) {
      if (chosen.filter((at) => all[at]!.allowance === allowance).length >= allowance.count || !movesRoute(failure)) continue;
      const larger = [...chosen, added].sort((a, b) => a - b);
      sets.set(`${larger}`, larger);
      next.push(failure);
    }
    yield { failures, paths, pairs, next };
  }
}

export function avoidFailures(
  { network, nodes }: System,
  failures: readonly RouteFailure[],
  work: Work,
  isCut?: PathFaults['isCut'],
): Paths {
  const faults = { down: failures.flatMap(({ down }) => down), cut: failures.flatMap(({ cut }) => cut), ...(isCut && { isCut }) };
  return new Paths(network, nodes.length, faults, work);
}

function createMoveTest(paths: Paths, pairs: Routing['pairs']): (failure: RouteFailure) => boolean {
  const used = once(() => {
    const routes = pairs.map(([from, to]) => ({ to, arcs: paths.listDecidingArcs(from, to) }));
    const relays = routes.flatMap(({ to, arcs }) => arcs.map((arc) => paths.arcs.to[arc]!).filter((node) => node !== to));
    return { relays: new Set(relays), arcs: new Set(routes.flatMap(({ arcs }) => arcs)) };
  });
  return (failure) =>
    failure.down.some((node) => used().relays.has(node)) ||
    failure.cut.flatMap((link) => paths.arcs.listDirections(link)).some((arc) => used().arcs.has(arc));
}

export function toRouteWitness(failures: readonly RouteFailure[]): FaultWitness {
  const single = failures.filter(({ zone }) => zone === undefined);
  const faults = { ...noFaults, crashed: single.flatMap(({ down }) => down), outages: failures.flatMap(({ zone }) => zone ?? []) };
  return { faults, cut: single.flatMap(({ cut }) => cut) };
}

function listAllowances(system: System, { budgets, cuts = [] }: FaultModel): Allowance[] {
  const ofNodes = (nodes: readonly number[], kind: Budget['kind'], isBound: boolean): RouteFailure[] =>
    nodes.map((node) => ({ down: [node], cut: [], kind, isBound }));
  const ofZone = (zone: number): RouteFailure => ({ zone, down: system.zones[zone]!.nodes, cut: listLinksIn(system, [zone]) });
  const ofBudgets = budgets.flatMap((budget): Allowance[] => {
    // Any relays can be on the other side.
    if (budget.kind === 'partition') return [{ count: Infinity, failures: ofNodes([...system.nodes.keys()], budget.kind, true) }];
    if (budget.kind === 'outage') return [{ count: budget.count, failures: budget.zones.map(ofZone) }];
    if (budget.kind !== 'crash' && budget.kind !== 'omission' && budget.kind !== 'byzantine') return [];
    return [{ count: budget.count, failures: ofNodes(budget.nodes, budget.kind, budget.kind !== 'crash' || budget.whole !== undefined) }];
  });
  const ofCuts = cuts.map(({ count, links, nodes }) => ({
    count,
    failures: (links ?? linksAmong(system, nodes)).map((link) => ({ down: [], cut: [link] })),
  }));
  return [...ofBudgets, ...ofCuts];
}
