import type { Load, PartedLoad } from '../../../base/traffic.ts';
import { anyRate, pinParts } from '../../../base/traffic.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { capacityOfNode, servingNeed } from '../capacity.ts';
import type { Need, NodesNeed } from '../service.ts';
import type { System } from '../system.ts';

/* Writes "these nodes can carry their load" as a monotone condition, so that every search and every timeline judges it. */

export interface Demand {
  readonly nodes: readonly number[];
  /** Set if the calls go to this deployment, which they run. */
  readonly deployment: number | undefined;
  readonly shared: Load;
  readonly pinned: Load;
  readonly parted: readonly PartedLoad[];
  /** For each extra load, what keeps it away. */
  readonly reliefs: readonly Need[];
}

/** With more possible loads, the levels are whole nodes, or even steps. */
const mostLevels = 24;

/** Shares of a node's time are compared in whole steps. */
const stepsPerNode = 1e9;

export function guard(count: number, of: readonly Need[]): Need {
  return { kind: 'atleast', count, of, isGuard: true };
}

/** A load in parts has one alternative for each number of working nodes that relieves the busiest. The largest comes first. */
export function carries(system: Pick<System, 'groups' | 'nodes'>, demand: Demand, hasStandbys: boolean): Need {
  const { nodes, deployment, shared, parted } = demand;
  if (parted.length === 0) return requireCapacity(system, demand, hasStandbys);
  const smallest = nodes.reduce((least, node) => Math.min(least, capacityOfNode(system, node)), Infinity);
  const rate = Math.max(anyRate, shared.least + sum(parted.map(({ least }) => least)));
  const requireNodes = (count: number): Need => ({
    kind: 'nodes',
    rate,
    quorum: { kind: 'atleast', count, of: nodes.map((node) => ({ kind: 'node', node })) },
    ...(deployment !== undefined && { deployment }),
  });
  const levels = nodes.map((_, at) => ({ count: at + 1, pinned: pinParts(demand, at + 1) }));
  const alternatives: Need[] = [];
  for (const { count, pinned } of uniqueBy(levels, (level) => sumLoad(level.pinned))) {
    if (sumLoad(shared) / count + sumLoad(pinned) < smallest) {
      alternatives.unshift(requireNodes(count));
      break;
    }
    if (pinned.least >= smallest) continue;
    alternatives.unshift({
      kind: 'atleast',
      count: 2,
      of: [requireNodes(count), requireCapacity(system, { ...demand, pinned }, hasStandbys)],
    });
  }
  return alternatives.length > 1 ? { kind: 'atleast', count: 1, of: alternatives } : (alternatives[0] ?? requireNodes(nodes.length + 1));
}

/** The rate without any relief. */
function sumLoad({ least, extra }: Load): number {
  return least + sum(extra);
}

/**
 * One alternative for each capacity that may be enough, with the reliefs that it takes. The largest comes first.
 * @param hasStandbys whether to keep capacities that take the same nodes, because a standby has other ones.
 */
function requireCapacity(system: Pick<System, 'groups' | 'nodes'>, demand: Demand, hasStandbys: boolean): Need {
  const { nodes, deployment, shared, pinned, reliefs } = demand;
  const needFor = (rate: number): NodesNeed => ({ ...servingNeed(system, rate, nodes), ...(deployment !== undefined && { deployment }) });
  const capacities = nodes.map((node) => capacityOfNode(system, node));
  const smallest = capacities.reduce((least, each) => Math.min(least, each));
  const total = sum(capacities);
  const enoughFor = (ofAll: number, ofOne: number): number =>
    ofOne >= smallest ? Infinity : Math.max(anyRate, ofAll / (1 - ofOne / smallest));
  const lightest = enoughFor(shared.least, pinned.least);
  const heaviest = enoughFor(sumLoad(shared), sumLoad(pinned));
  if (lightest === Infinity) return needFor(2 * total);
  const top = Math.min(heaviest, Math.max(total, lightest));
  const nodesPerLevel = Math.ceil((top - lightest) / smallest / mostLevels);
  const unit = capacities.every((each) => each === smallest) ? smallest * nodesPerLevel : (top - lightest) / mostLevels;
  const between = possibleLoads(shared, pinned)?.map(([ofAll, ofOne]) => enoughFor(ofAll, ofOne)) ?? multiplesOf(unit, lightest, top);
  const inner = between.filter((rate) => rate > lightest && rate < heaviest * (1 - 1 / stepsPerNode));
  const rates = [...(heaviest < Infinity ? [heaviest] : []), ...inner.sort((a, b) => b - a), lightest];
  const levels = rates.map((rate) => ({ rate, need: needFor(rate) }));
  const keyOf = ({ rate, need }: (typeof levels)[number]): number =>
    !hasStandbys && need.quorum.kind === 'atleast' ? need.quorum.count : rate;
  const alternatives = uniqueBy(levels, keyOf).map(({ rate, need }): Need => {
    if (rate === heaviest) return need;
    const stepsOf = (ofAll: number, ofOne: number): number => Math.round(stepsPerNode * (ofAll / rate + ofOne / smallest));
    const slack = Math.max(0, stepsPerNode - stepsOf(shared.least, pinned.least)) + reliefs.length;
    const weights = reliefs.map((_, at) => Math.min(slack + 1, stepsOf(shared.extra[at] ?? 0, pinned.extra[at] ?? 0)));
    return { kind: 'atleast', count: 2, of: [need, guard(1, [weighing(sum(weights) - slack, reliefs, weights)])] };
  });
  return alternatives.length === 1 ? (alternatives[0] as Need) : { kind: 'atleast', count: 1, of: alternatives };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

/** Null if there are too many. */
function possibleLoads(shared: Load, pinned: Load): (readonly [shared: number, pinned: number])[] | null {
  let loads: (readonly [number, number])[] = [[shared.least, pinned.least]];
  for (const [at, extra] of shared.extra.entries()) {
    const more = loads.map(([ofAll, ofOne]) => [ofAll + extra, ofOne + (pinned.extra[at] ?? 0)] as const);
    loads = uniqueBy([...loads, ...more], (load) => `${load.map((rate) => rate.toPrecision(12))}`);
    if (loads.length > mostLevels) return null;
  }
  return loads;
}

function multiplesOf(unit: number, from: number, to: number): number[] {
  const first = Math.ceil(from / unit);
  return unit > 0 ? Array.from({ length: Math.max(0, Math.floor(to / unit) - first + 1) }, (_, at) => (first + at) * unit) : [];
}

/** The parts that hold weigh at least `needed`. The searches under partitions take weights only on nodes, so a few are spelled out. */
function weighing(needed: number, of: readonly Need[], weights: readonly number[]): Need {
  if (needed <= 0) return { kind: 'atleast', count: 0, of: [] };
  const classes = [...Map.groupBy(of.keys(), (at) => weights[at] as number)].filter(([weight]) => weight > 0);
  const [[weight, own] = [1, []], ...others] = classes;
  const atLeast = (count: number): Need => ({ kind: 'atleast', count, of: own.map((at) => of[at] as Need) });
  if (others.length === 0) return atLeast(Math.ceil(needed / weight));
  if (classes.length > 3 || of.length > 8) return { kind: 'atleast', count: needed, of, weights };
  const rest = weights.map((each) => (each === weight ? 0 : each));
  const counts = Array.from({ length: own.length + 1 }, (_, count) => count).filter((count) => needed - count * weight <= sum(rest));
  const ways = counts.map(
    (count): Need => ({ kind: 'atleast', count: 2, of: [atLeast(count), weighing(needed - count * weight, of, rest)] }),
  );
  return { kind: 'atleast', count: 1, of: ways };
}
