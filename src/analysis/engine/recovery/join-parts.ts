import { DisjointItems } from '../../../base/disjoint-sets.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { type Condition, componentAt, componentsIn, type ServiceGraph } from '../../services/graph.ts';
import { findUsers } from '../../services/reach.ts';
import { copiesOf, primaryOf } from '../../services/stores.ts';
import { graphIndexOf } from '../../services/timeline/scope.ts';

/*
 * Decides which needs are played in one timeline. Those that share a store with a copy must be, because it has one route. A shared
 * service belongs to its first user, and other clusters play it again. A cluster that would mostly repeat another one joins it.
 */

/** Returns a function whose result is the same for the parts of one cluster. */
export function joinParts(graph: ServiceGraph, parts: readonly Condition[]): (part: Condition) => Condition {
  const clusters = new DisjointItems(parts);
  const joiner = new Joiner(graph, clusters);
  const claims = joiner.sortUsersFirst(parts).map((part) => joiner.claim(part));
  for (const [leader, own] of Map.groupBy(claims, ({ part }) => clusters.find(part))) joiner.joinLender(leader, own);
  return (part) => clusters.find(part);
}

interface Claim {
  readonly part: Condition;
  /** The number of services and stores with copies that it was the first to reach. */
  readonly size: number;
  /** Where it has met those of earlier parts. */
  readonly borrowed: readonly number[];
}

class Joiner {
  private readonly owners = new Map<number, Condition>();
  private readonly targets: readonly (readonly number[])[];
  private readonly usersOfCopies: ReadonlySet<number>;

  constructor(
    private readonly graph: ServiceGraph,
    private readonly clusters: DisjointItems<Condition>,
  ) {
    this.targets = graphIndexOf(graph).reliedOn.map((own, component) => [primaryOf(graph, component), ...own]);
    this.usersOfCopies = findUsers(this.targets, (component) => this.hasCopies(component));
  }

  sortUsersFirst(parts: readonly Condition[]): Condition[] {
    const { graph, targets } = this;
    const order = [...strongComponents(targets.keys(), (component) => targets[component] ?? [])].flat();
    const ranks = new Map(order.map((component, rank) => [component, rank]));
    const ranked = parts.map((part) => {
      const rank = componentsIn(graph, [part]).reduce((most, component) => Math.max(most, ranks.get(component) ?? 0), 0);
      return { part, rank };
    });
    return ranked.sort((a, b) => b.rank - a.rank).map(({ part }) => part);
  }

  claim(part: Condition): Claim {
    const { graph, owners } = this;
    const before = owners.size;
    const borrowed: number[] = [];
    const reached = new Set(componentsIn(graph, [part]));
    for (const component of reached) {
      const owner = owners.get(component);
      if (owner !== undefined) {
        if (this.usersOfCopies.has(component)) this.clusters.join(part, owner);
        else borrowed.push(component);
        continue;
      }
      if (componentAt(graph, component).kind === 'service' || this.hasCopies(component)) owners.set(component, part);
      for (const next of this.targets[component] ?? []) reached.add(next);
    }
    return { part, size: owners.size - before, borrowed };
  }

  /** Joins the first cluster of which these parts would repeat as much as they own. */
  joinLender(leader: Condition, claims: readonly Claim[]): void {
    const size = claims.reduce((sum, claim) => sum + claim.size, 0);
    const repeats = new Map<Condition, number>();
    const reached = new Set(claims.flatMap(({ borrowed }) => borrowed));
    for (const component of reached) {
      const owner = this.owners.get(component);
      const lender = owner && this.clusters.find(owner);
      if (lender === this.clusters.find(leader)) continue;
      for (const next of this.targets[component] ?? []) reached.add(next);
      if (lender === undefined) continue;
      const count = (repeats.get(lender) ?? 0) + 1;
      repeats.set(lender, count);
      if (count < size) continue;
      this.clusters.join(leader, lender);
      return;
    }
  }

  private hasCopies(component: number): boolean {
    return copiesOf(this.graph, primaryOf(this.graph, component)).length > 0;
  }
}
