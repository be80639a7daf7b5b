import type { StakeBudget } from './stake.ts';

/** Interchangeable nodes with the same stake. */
interface Pool {
  readonly nodes: readonly number[];
  readonly stake: number;
}

/**
 * Every way to spend a stake budget on the candidates so that no further one fits, those with the most nodes first. A choice has one
 * list of nodes for each of the budget's `sets`.
 *
 * @param classOf equal for interchangeable nodes, of which only the first ones are chosen.
 */
export function* listStakeChoices(
  budget: StakeBudget,
  candidates: readonly number[],
  classOf: (node: number) => number = (node) => node,
): Generator<readonly (readonly number[])[]> {
  const { held, limit, sets } = budget.stake;
  if (sets === 0) return yield [];
  const alike = Map.groupBy(candidates, (node) => `${classOf(node)} ${held[node]}`);
  const pools = Array.from(alike.values(), (nodes): Pool => ({ nodes, stake: held[nodes[0]!]! })).sort((a, b) => b.stake - a.stake);
  const others: StakeBudget = { ...budget, stake: { ...budget.stake, sets: sets - 1 } };
  for (const first of listMaximalSets(pools, limit)) {
    const taken = new Set(first);
    const left = sets === 1 ? [] : candidates.filter((node) => !taken.has(node));
    for (const rest of listStakeChoices(others, left, classOf)) yield [first, ...rest];
  }
}

/** The decisions about the pools before `next`. */
interface Branch {
  readonly next: number;
  readonly room: number;
  /** The smallest stake that was left out. In the end, it must not fit. */
  readonly skipped: number;
  readonly nodes: readonly number[];
}

/** The pools come heaviest first. Every branch that passes the test then has a maximal set, so the time between two sets is polynomial. */
function* listMaximalSets(pools: readonly Pool[], limit: number): Generator<readonly number[]> {
  const after = pools.map(() => 0);
  for (let at = pools.length - 2; at >= 0; at--) after[at] = after[at + 1]! + pools[at + 1]!.stake * pools[at + 1]!.nodes.length;
  const open: Branch[] = [{ next: 0, room: limit, skipped: Infinity, nodes: [] }];
  for (let branch = open.pop(); branch; branch = open.pop()) {
    const pool = pools[branch.next];
    if (pool === undefined) {
      yield branch.nodes;
      continue;
    }
    const most = pool.stake === 0 ? pool.nodes.length : Math.min(pool.nodes.length, Math.floor(branch.room / pool.stake));
    for (let count = most; count >= 0; count--) {
      const room = branch.room - count * pool.stake;
      const skipped = count < pool.nodes.length ? pool.stake : branch.skipped;
      if (room - after[branch.next]! >= skipped || skipped === 0) break;
      const nodes = count === 0 ? branch.nodes : [...branch.nodes, ...pool.nodes.slice(0, count)];
      open.push({ next: branch.next + 1, room, skipped, nodes });
    }
  }
}
