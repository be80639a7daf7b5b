import type { Work } from '../../../base/work.ts';
import { needsChoice } from '../../../language/model/domains.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type FaultSet, noFaults } from '../../../theory/quorums/fault-sets.ts';
import { eventAt, type FaultTree } from '../../services/fault-tree.ts';

/** Nodes whose crashes take down some inputs of a gate, and the weight of those. */
interface Loss {
  readonly weight: number;
  readonly nodes: readonly number[];
}

const stepsPerLoss = 10;

/**
 * The fewest allowed crashes that take a gate down, or null if there are none. If no two parts of a gate share a node, their cuts add up,
 * so the parts to stop are a 0-1 knapsack. Undefined if they do share one, or unless a single `crash` budget is all that takes nodes away.
 * The gate must have only nodes as events. Throws OutOfWork.
 */
export function findSmallestCut(
  { gates, graph }: FaultTree,
  root: number,
  model: FaultModel | null,
  work: Work,
): FaultSet | null | undefined {
  const [budget, ...others] = model?.budgets.filter(({ kind }) => ['crash', 'outage', 'omission', 'byzantine'].includes(kind)) ?? [];
  if (budget?.kind !== 'crash' || needsChoice(budget) || others.length > 0) return undefined;
  const fallible = new Set(budget.nodes);
  const seen = new Set<number>();
  let isShared = false;
  const findCut = (gate: number): readonly number[] | null => {
    const { event, count, inputs, weights } = gates.at(gate);
    if (event >= 0) {
      const node = eventAt(graph, event).index;
      if (!fallible.has(node) || budget.count < 1) return null;
      isShared ||= seen.has(node);
      seen.add(node);
      return [node];
    }
    // By the number of crashes, the heaviest loss.
    const heaviest: (Loss | undefined)[] = [{ weight: 0, nodes: [] }];
    for (const [at, input] of inputs.entries()) {
      work.spend(stepsPerLoss * heaviest.length);
      const cut = isShared ? null : findCut(input);
      if (cut) addPart(heaviest, { weight: weights?.[at] ?? 1, nodes: cut }, budget.count);
    }
    const total = weights?.reduce((sum, weight) => sum + weight, 0) ?? inputs.length;
    return heaviest.find((loss) => loss && total - loss.weight < count)?.nodes ?? null;
  };
  const cut = findCut(root);
  if (isShared) return undefined;
  return cut && { ...noFaults, crashed: cut.toSorted((a, b) => a - b) };
}

function addPart(heaviest: (Loss | undefined)[], part: Loss, mostCrashes: number): void {
  for (let crashes = Math.min(heaviest.length - 1, mostCrashes - part.nodes.length); crashes >= 0; crashes--) {
    const loss = heaviest[crashes];
    const sum = crashes + part.nodes.length;
    if (loss && loss.weight + part.weight > (heaviest[sum]?.weight ?? 0))
      heaviest[sum] = { weight: loss.weight + part.weight, nodes: [...loss.nodes, ...part.nodes] };
  }
}
