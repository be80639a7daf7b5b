import { getOrInsert } from '../../base/get-or-insert.ts';
import { ifDecided, type Work } from '../../base/work.ts';
import { choose } from '../../theory/probability/durability.ts';
import { type FailureEvent, FaultTree, failuresOf } from './fault-tree.ts';
import { checkDepth, DOWN, firstEvent, type Gates, UP } from './gates.ts';
import { componentAt, type Failures, type ServiceGraph } from './graph.ts';

/** All minimal cut sets with at most `size` failures. It is below the size that was asked for if the search ran out of work. */
export interface CutSets {
  readonly size: number;
  /** The smallest first. A set without failures means that the component is down in any case. */
  readonly sets: readonly Required<Failures>[];
}

/** Symmetric cut sets: every way to choose `count` from each of the `choices`. */
export interface CutSetGroup {
  readonly choices: readonly {
    readonly kind: 'domain' | 'component' | 'node';
    readonly count: number;
    readonly of: readonly number[];
  }[];
  /** Whether the one chosen node must be outside the one chosen domain. */
  readonly isApart: boolean;
  /** The number of failures in each set. */
  readonly size: number;
  readonly sets: number;
}

/** Finds minimal cut sets over nodes, failure domains and external services. It shares its work between the components of a graph. */
export class CutSetSearch {
  private readonly tree: FaultTree;
  private readonly gates: Gates;
  private readonly found = new Map<string, readonly (readonly number[])[]>();
  private readonly orders = new Map<number, number>();

  constructor(private readonly graph: ServiceGraph) {
    this.tree = new FaultTree(graph, ({ kind, index }) => {
      if (kind === 'component') return componentAt(graph, index).kind === 'external';
      return kind === 'node' ? !graph.nodes[index]?.isVirtual : !graph.domains[index]?.fault;
    });
    this.gates = this.tree.gates;
  }

  /** The smallest sets of failures that stop a component. */
  stopping(component: number, size: number, work: Work): CutSets {
    return this.upTo(size, work, (own) => this.tree.works(component, own));
  }

  /** The smallest sets of failures after whose repair a component doesn't come back by itself. */
  stranding(component: number, size: number, work: Work): CutSets {
    return this.upTo(size, work, (own) => this.tree.comesBack(component, own));
  }

  private upTo(wanted: number, work: Work, gateOf: (work: Work) => number): CutSets {
    for (let size = wanted; size > 0; size--) {
      const sets = ifDecided(() => work.attempt(work.limit / wanted, (own) => this.cuts(gateOf(own), size, 0, own)));
      if (!sets) continue;
      return { size, sets: sets.toSorted((a, b) => a.length - b.length).map((events) => failuresOf(this.graph, events)) };
    }
    return { size: 0, sets: [] };
  }

  /** Each set is ascending. */
  private cuts(gate: number, size: number, depth: number, work: Work): readonly (readonly number[])[] {
    const { gates } = this;
    if (gate === DOWN) return [[]];
    if (this.orderOf(gate, work) > size) return [];
    checkDepth(depth);
    return getOrInsert(this.found, `${gate} ${size}`, () => {
      const { event: own, inputs } = gates.at(gate);
      if (own >= 0) return [[own]];
      if (gates.isConjunction(gate)) {
        const all = new Map(inputs.flatMap((input) => this.cuts(input, size, depth + 1, work)).map((set) => [`${set}`, set]));
        return [...all.values()].filter((set) => !hasSubsetIn(set, all, work, set.length - 1));
      }
      const event = firstEvent(gates.shared(gate, work) || gates.support(gate, work));
      const without = this.cuts(gates.given(gate, event, true, work), size, depth + 1, work);
      const others = this.cuts(gates.given(gate, event, false, work), size - 1, depth + 1, work);
      work.spend(10 * without.length);
      const known = new Set(others.length === 0 ? [] : without.map(String));
      const added = others.filter((set) => !hasSubsetIn(set, known, work, set.length));
      return [...added.map((set) => [event, ...set].sort((a, b) => a - b)), ...without];
    });
  }

  /** A lower bound on the size of a gate's cut sets. */
  private orderOf(gate: number, work: Work): number {
    if (gate === UP) return Number.POSITIVE_INFINITY;
    return getOrInsert(this.orders, gate, () => {
      const { event, count, inputs, weights } = this.gates.at(gate);
      if (event >= 0) return 1;
      const heaviest = weights?.toSorted((a, b) => b - a) ?? inputs.map(() => 1);
      let [left, fewest] = [heaviest.reduce((sum, weight) => sum + weight, 0), 0];
      while (left >= count) left -= heaviest[fewest++] as number;
      const orders = inputs.map((input) => this.orderOf(input, work)).sort((a, b) => a - b);
      const cheapest = orders.slice(0, fewest);
      return fewest > 1 && this.gates.shared(gate, work) === 0n
        ? cheapest.reduce((sum, order) => sum + order)
        : (cheapest.at(-1) as number);
    });
  }
}

function hasSubsetIn(set: readonly number[], known: { has(key: string): boolean }, work: Work, largest: number): boolean {
  work.spend(10 * 2 ** set.length);
  for (let mask = 1; mask < 2 ** set.length; mask++) {
    const subset = set.filter((_, at) => mask & (1 << at));
    if (subset.length <= largest && known.has(`${subset}`)) return true;
  }
  return false;
}

/** Groups cut sets without losing or inventing one. The groups with the smallest sets come first. */
export function groupCutSets(graph: ServiceGraph, sets: readonly Required<Failures>[]): CutSetGroup[] {
  const membersOf = ({ domains, components, nodes }: Required<Failures>, joinsDomains: boolean): Member[] => [
    ...domains.map((index): Member => ({ kind: 'domain', index, family: `domain ${joinsDomains ? graph.domains[index]?.kind : index}` })),
    ...components.map((index): Member => ({ kind: 'component', index, family: `component ${index}` })),
    ...nodes.map((index): Member => ({ kind: 'node', index, family: `node ${graph.nodes[index]?.group}` })),
  ];
  const grouped = (some: readonly Required<Failures>[], joinsDomains: boolean): CutSetGroup[] => {
    const alike = Map.groupBy(some, (set) => `${membersOf(set, joinsDomains).map(({ family }) => family)}`);
    return [...alike.values()].flatMap((same) => {
      const members = same.map((set) => membersOf(set, joinsDomains));
      const group = groupOf(graph, members);
      if (group !== null) return [group];
      return joinsDomains ? grouped(same, false) : members.flatMap((set) => groupOf(graph, [set]) ?? []);
    });
  };
  return grouped(sets, true).sort((a, b) => a.size - b.size);
}

interface Member extends FailureEvent {
  /** Members of one family may be interchangeable. */
  readonly family: string;
}

/** Null unless the sets, which take equally many members from each family, are all the combinations of their members. */
function groupOf(graph: ServiceGraph, sets: readonly (readonly Member[])[]): CutSetGroup | null {
  const choices = [...Map.groupBy(sets.flat(), ({ family }) => family).values()].map((members) => ({
    kind: (members[0] as Member).kind,
    count: members.length / sets.length,
    of: [...new Set(members.map(({ index }) => index))].sort((a, b) => a - b),
  }));
  const group = { choices, size: sets[0]?.length ?? 0, sets: sets.length };
  const combinations = choices.reduce((product, { count, of }) => product * choose(of.length, count), 1);
  if (combinations === sets.length) return { ...group, isApart: false };
  const [domains, nodes] = choices;
  if (group.size !== 2 || domains?.kind !== 'domain' || nodes?.kind !== 'node') return null;
  // A minimal set never has a node together with a domain around it.
  const inside = domains.of.flatMap((domain) => nodes.of.filter((node) => graph.domains[domain]?.nodes.includes(node)));
  return combinations - inside.length === sets.length ? { ...group, isApart: true } : null;
}
