import type { Work } from '../../base/work.ts';
import type { Zone } from '../../language/model/system.ts';

export interface OutageBudget {
  /** At least 0, at most the number of zones. */
  readonly count: number;
  readonly zones: readonly number[];
  /** Index in FaultModel.budgets. */
  readonly index: number;
}

interface Candidate {
  readonly zone: number;
  /** Zones that dominate this one, meaning that losing them is at least as bad. This zone is only tried together with them. */
  readonly before: readonly number[];
}

/**
 * Enumerates the choices of zones within the outage budgets that can be the worst case. Each budget is used in full,
 * since losing more is never better. A zone is only chosen together with the zones that dominate it: those that contain
 * it, and disjoint zones with at least as many nodes of every class. Swapping the nodes of the two zones turns a
 * harmful choice with the dominated zone into a harmful choice with the other.
 *
 * @param classOf the class of each node. Nodes of a class are interchangeable for the query, and -1 marks irrelevant
 * nodes.
 */
export function* zoneChoices(
  zones: readonly Zone[],
  budgets: readonly OutageBudget[],
  classOf: Int32Array,
  work: Work,
): Generator<readonly number[]> {
  const candidates = makeCandidates(zones, budgets, classOf, work);
  const lists = budgets
    .map(({ count, zones }) => {
      const own = new Set(zones);
      return { count, items: candidates.filter(({ zone }) => own.has(zone)) };
    })
    .filter((list) => list.count > 0 && list.items.length > 0);
  const chosen: number[] = [];
  const taken = new Set<number>();

  function* choose(list: number, from: number, left: number): Generator<readonly number[]> {
    work.spend(10);
    const current = lists[list];
    if (current === undefined) {
      yield [...chosen].sort((a, b) => a - b);
      return;
    }
    if (left === 0) {
      yield* choose(list + 1, 0, lists[list + 1]?.count ?? 0);
      return;
    }
    work.spend(current.items.length - from);
    let extended = false;
    for (let i = from; i < current.items.length; i++) {
      const item = current.items[i] as Candidate;
      if (taken.has(item.zone) || !item.before.every((zone) => taken.has(zone))) continue;
      extended = true;
      taken.add(item.zone);
      chosen.push(item.zone);
      yield* choose(list, i + 1, left - 1);
      chosen.pop();
      taken.delete(item.zone);
    }
    // No more zones can be chosen, so the rest of this budget stays unused.
    if (!extended) yield* choose(list + 1, 0, lists[list + 1]?.count ?? 0);
  }
  yield* choose(0, 0, lists[0]?.count ?? 0);
}

interface Listed extends Candidate {
  /** Identifies the budgets that cover the zone. */
  readonly key: string;
  readonly histogram: ReadonlyMap<number, number>;
  readonly size: number;
  readonly before: number[];
}

/**
 * The zones that some budget covers, largest first. `before` lists only immediate dominators, which in turn require
 * theirs. If any two zones are nested or disjoint, one pass over their nodes recovers the hierarchy. If domains cut across
 * each other, nothing is taken to dominate.
 */
function makeCandidates(zones: readonly Zone[], budgets: readonly OutageBudget[], classOf: Int32Array, work: Work): Candidate[] {
  const named = new Map<number, string>();
  budgets.forEach((budget, b) => {
    if (budget.count > 0) for (const zone of budget.zones) named.set(zone, `${named.get(zone) ?? ''}${b},`);
  });
  const items: Listed[] = [];
  for (const [zone, key] of named) {
    const histogram = new Map<number, number>();
    let size = 0;
    for (const node of zones[zone]?.nodes ?? []) {
      const own = classOf[node] as number;
      if (own < 0) continue;
      size++;
      histogram.set(own, (histogram.get(own) ?? 0) + 1);
    }
    if (size > 0) items.push({ zone, key, histogram, size, before: [] });
  }
  items.sort((a, b) => b.size - a.size || a.zone - b.zone);
  // The smallest zone so far that contains each node. Larger zones are processed first.
  const around = new Int32Array(classOf.length).fill(-1);
  let isTree = true;
  const parents = items.map(({ zone }, i) => {
    let parent: number | undefined;
    for (const node of zones[zone]?.nodes ?? []) {
      if ((classOf[node] as number) < 0) continue;
      parent ??= around[node];
      isTree &&= parent === around[node];
      around[node] = i;
    }
    return parent ?? -1;
  });
  if (!isTree) return items;
  items.forEach((item, i) => {
    for (let at = parents[i] as number; at >= 0; at = parents[at] as number) {
      const outer = items[at] as Listed;
      if (outer.key !== item.key) continue;
      item.before.push(outer.zone);
      break;
    }
  });
  const inner = new Set(parents);
  // Swapping the nodes of two zones leaves all other zones unchanged if both are leaves with the same parent.
  const innermost = [...items.entries()].filter(([i]) => !inner.has(i));
  for (const family of Map.groupBy(innermost, ([i, { key }]) => `${parents[i]}/${key}`).values()) {
    const siblings = family.map(([, item]) => item);
    inOrder(siblings, work);
  }
  return items;
}

/** Orders sibling zones: equivalent zones form a chain, and a zone follows the last zone of each chain that dominates it. */
function inOrder(family: readonly Listed[], work: Work): void {
  const last = new Map<string, Listed>();
  for (const item of family) {
    const content = [...item.histogram].sort(([a], [b]) => a - b).join(' ');
    const alike = last.get(content);
    if (alike !== undefined) item.before.push(alike.zone);
    else {
      for (const other of last.values()) {
        work.spend(1 + item.histogram.size);
        if (covers(other.histogram, item.histogram)) item.before.push(other.zone);
      }
    }
    last.set(content, item);
  }
}

function covers(large: ReadonlyMap<number, number>, small: ReadonlyMap<number, number>): boolean {
  for (const [of, count] of small) if ((large.get(of) ?? 0) < count) return false;
  return true;
}
