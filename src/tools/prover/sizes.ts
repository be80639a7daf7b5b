import { not, type Term, TRUE } from './formula.ts';
import { Queries, type Solver } from './solver.ts';
import type { TransitionSystem } from './transition-system.ts';

/** Four nodes are needed to tolerate one Byzantine member. */
const usualNodes = 4;
/** The largest number of nodes among which quantifiers are expanded. */
export const maxNodes = 8;

/** What arithmetic says about the numbers of members that meet the premises. */
export class Sizes {
  private readonly queries: Queries;

  constructor(
    private readonly system: TransitionSystem,
    solver: Solver,
    steps: number,
  ) {
    this.queries = new Queries(system, solver, steps);
  }

  /** False if the premises rule out these conditions. */
  allow(...conditions: Term[]): boolean {
    return this.queries.check([...this.system.premises.map(({ axiom }) => axiom?.sizes ?? TRUE), ...conditions]) !== 'unsat';
  }

  /** The sizes for a search among a few nodes: the smallest ones, and then those at which some fact about quorums stops being true. */
  *worthSearching(): Generator<number> {
    const least = this.smallestWith(TRUE);
    const most = Math.min(maxNodes, Math.max(usualNodes, least + 1));
    for (let size = least; size <= most; size++) yield size;
    const conditions = new Set(this.system.quorums.counting().map(({ condition }) => not(condition)));
    const turns = [...conditions].filter((each) => !this.allow(each, `(<= n ${most})`)).map((each) => this.smallestWith(each));
    for (let size = most + 1; size <= maxNodes; size++) if (turns.includes(size)) yield size;
  }

  /** More than `maxNodes` if no size up to that one meets the condition. */
  private smallestWith(condition: Term): number {
    if (!this.allow(condition, `(<= n ${maxNodes})`)) return maxNodes + 1;
    let size = 1;
    while (size < maxNodes && !this.allow(condition, `(= n ${size})`)) size++;
    return size;
  }
}
