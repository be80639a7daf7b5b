import type { Work } from '../../base/work.ts';
import { isDomain } from '../../language/model/domains.ts';
import { decideConnectivity } from '../graphs/connectivity.ts';
import { graphOf, traversalCost } from '../graphs/graph.ts';
import { complement, mark, marked } from '../node-marks.ts';
import { listSides } from '../paths/sides.ts';
import { type Availability, disconnectingFaults, leftOf, minimalFaults } from '../quorums/availability.ts';
import { pickCost } from '../quorums/blocking.ts';
import type { FaultSelection } from '../quorums/budget-matroid.ts';
import type { PickQuorum } from '../quorums/connected-quorums.ts';
import { searchConnected } from '../quorums/connected-quorums.ts';
import { type FaultFamily, unresponsive } from '../quorums/fault-sets.ts';
import { not, Sat } from '../sat.ts';
import { blockingLowerBound, selectFederatedBlockingSet } from './blocking-sets.ts';
import { exchangeable } from './classes.ts';
import { CardinalityEncoder } from './counting.ts';
import { unitBudgetsOf } from './fault-budgets.ts';
import { closure, everyNode, type Federation, minimalQuorumIn } from './federation.ts';
import { relevantAlone } from './relevant.ts';
import { groupedUnits, singleUnits } from './units.ts';

/**
 * The federated counterpart of `isAvailable`: whether every admissible fault set leaves a connected quorum of
 * well-behaved nodes. Nodes that crash, omit messages, are Byzantine or are in a failed zone are assumed to stay silent
 * forever. They remain in the other nodes' quorum sets but never help to satisfy them. A partition that never heals may
 * split the remaining nodes in two in any way.
 *
 * The result is exact, or the function throws OutOfWork.
 */
export function isFederatedAvailable(family: FaultFamily, federation: Federation, work: Work): Availability {
  const quorums = closure(federation, everyNode(federation), work);
  if (!quorums.includes(1)) return { verdict: 'no-quorum' };
  const question: Question = { family, federation, members: marked(quorums), classes: exchangeable(federation, quorums), work };
  return findBlock(question) ?? findSeparation(question) ?? findPartition(question) ?? { verdict: 'holds' };
}

interface Question {
  readonly family: FaultFamily;
  readonly federation: Federation;
  /** The nodes that belong to some quorum. */
  readonly members: readonly number[];
  readonly classes: Int32Array;
  readonly work: Work;
}

function findBlock({ family, federation: whole, members, work }: Question): Availability | null {
  // A quorum survives exactly when a minimal quorum does, so nodes outside all minimal quorums can be ignored.
  const federation = relevantAlone(whole, work);
  if (survivesByCounting(family, federation, work)) return null;
  const selection = family.newSelection(unresponsive);
  const classes = exchangeable(federation, mark(federation.nodes, federation.nodeCount));
  const units = singleUnits(federation.nodeCount);
  for (const outages of family.outageChoices(unresponsive, classes, selection, work)) {
    const alive = complement(family.nodesOf(outages));
    if (!selectFederatedBlockingSet({ federation, units, selection, alive, work })) continue;
    const faults = minimalFaults(family, outages, selection, (gone) => !closure(federation, complement(gone), work).includes(1));
    return { verdict: 'fails', faults, left: leftOf(family, members, faults), how: 'too-few', sides: [] };
  }
  return null;
}

/**
 * A quick sufficient test that a quorum survives. It assumes that a node fault takes down the node's whole zone if an
 * outage could do so too. This overestimates the loss, so the test is sound.
 */
function survivesByCounting(family: FaultFamily, federation: Federation, work: Work): boolean {
  const selection = family.newSelection(unresponsive);
  const zones = family.outageBudgets.flatMap((budget) => (budget.count > 0 ? budget.zones : []));
  if (zones.some((zone) => isDomain(family.system.zones[zone]))) return false;
  const outermost = new Int32Array(federation.nodeCount).fill(-1);
  // Zones are nested, so process the largest last: each node ends up assigned to its outermost zone.
  const bySize = [...new Set(zones)]
    .map((zone) => family.system.zones[zone])
    .sort((a, b) => (a?.nodes.length ?? 0) - (b?.nodes.length ?? 0));
  for (const zone of bySize) for (const node of zone?.nodes ?? []) outermost[node] = zone?.index ?? -1;
  const labels = Array.from(outermost, (zone, node) => (zone >= 0 ? `zone ${zone}` : selection.canFail(node) ? `node ${node}` : null));
  const units = groupedUnits(labels);
  for (const [node, label] of labels.entries()) if (label === null) units.of[node] = -1;
  const capacity =
    selection.budgets.reduce((sum, budget) => sum + budget.capacity, 0) +
    family.outageBudgets.reduce((sum, budget) => sum + budget.count, 0);
  return blockingLowerBound(federation, units, work) > capacity;
}

/** Finds a fault set that disconnects every surviving quorum. */
function findSeparation({ family, federation, members, work }: Question): Availability | null {
  const graph = graphOf(family.system.network, family.nodeCount);
  if (graph.complete) return null;
  // If there are more disjoint paths than faults, the surviving nodes stay connected.
  const everybody = Array.from({ length: family.nodeCount }, (_, node) => node);
  const most = family.maximum(unresponsive, everybody, work).value;
  if (decideConnectivity(graph, members, most + 1, work)) return null;
  const cost = 4 * traversalCost(graph) + pickCost * federation.kinds.reduce((sum, kind) => sum + kind.cost, 0);
  const selection = family.newSelection(unresponsive);
  return searchConnected(graph, members, work, pickFrom(federation, work), (quorum) =>
    disconnectingFaults(family, graph, members, { quorum, cost, selection, work }),
  );
}

function pickFrom(federation: Federation, work: Work): PickQuorum {
  return (inside) => {
    const quorums = closure(federation, inside, work);
    return quorums.includes(1) ? marked(minimalQuorumIn(federation, quorums, work)) : null;
  };
}

/**
 * Finds a fault set and a partition of the surviving nodes such that neither side has a connected quorum. A SAT solver
 * proposes partitions. If a side still contains a quorum, a new clause requires that quorum (with its relay nodes) to
 * be broken. This repeats until a proposal works or the clauses are unsatisfiable.
 */
function findPartition({ family, federation, members, classes, work }: Question): Availability | null {
  if (!family.model?.budgets.some((budget) => budget.kind === 'partition' && budget.for === null)) return null;
  const graph = graphOf(family.system.network, family.nodeCount);
  const everybody = Array.from({ length: family.nodeCount }, (_, node) => node);
  // In a full mesh, only quorum members matter and equivalent nodes are interchangeable.
  const nodes = graph.complete ? members : everybody;
  const alike = graph.complete ? classes : Int32Array.from(everybody);
  const selection = family.newSelection(unresponsive);
  for (const outages of family.outageChoices(unresponsive, alike, selection, work)) {
    const down = family.nodesOf(outages);
    const live = nodes.filter((node) => !down[node]);
    const loss = searchConnected(graph, members, work, pickFrom(federation, work), (quorum) =>
      cutInTwo(live, federation.nodeCount, selection, quorum, work),
    );
    if (loss === null) continue;
    selection.admits(loss.failed, true);
    const faults = family.faultSet(outages, selection);
    const sides = loss.sides.flatMap((side) => listSides(graph, mark(side, federation.nodeCount), members));
    return { verdict: 'fails', faults, left: leftOf(family, members, faults), how: 'partition', sides };
  }
  return null;
}

/** Chooses faulty nodes and splits the rest into two sides, so that `quorum` finds no quorum on either side. */
function cutInTwo(
  live: readonly number[],
  nodeCount: number,
  selection: FaultSelection,
  quorum: (live: Uint8Array) => readonly number[] | null,
  work: Work,
): { readonly failed: number[]; readonly sides: number[][] } | null {
  const sat = new Sat();
  const side = [new Map<number, number>(), new Map<number, number>()] as const;
  const failed = new Map<number, number>();
  for (const node of live) {
    const [one, two] = [sat.variable(), sat.variable()];
    side[0].set(node, one);
    side[1].set(node, two);
    sat.add([not(one), not(two)]);
    if (!selection.canFail(node)) {
      sat.add([one, two]);
      continue;
    }
    const gone = sat.variable();
    failed.set(node, gone);
    sat.add([one, two, gone]);
    sat.add([not(one), not(gone)]);
    sat.add([not(two), not(gone)]);
  }
  const { units, budgets } = unitBudgetsOf(selection, nodeCount);
  const fails = units.members.map(([node]) => failed.get(node as number) ?? sat.variable());
  new CardinalityEncoder(sat, work).payFrom(budgets, fails);
  for (;;) {
    if (!sat.solve(work)) return null;
    const taken = [...failed].flatMap(([node, literal]) => (sat.isTrue(literal) ? [node] : []));
    const sides = side.map((on) => live.filter((node) => sat.isTrue(on.get(node) as number)));
    let whole = false;
    for (const nodes of sides) {
      const found = quorum(mark(nodes, nodeCount));
      if (found === null) continue;
      whole = true;
      for (const on of side) sat.add(found.map((node) => not(on.get(node) as number)));
    }
    if (!whole) return { failed: taken, sides };
  }
}
