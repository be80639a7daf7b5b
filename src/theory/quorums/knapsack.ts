/*
 * The 0-1 knapsack problem by depth-first branch and bound (Horowitz & Sahni 1974), with the bound of Dantzig (1957): no set is worth more
 * than the items with the best ratio, of which the last is taken only in part. All numbers are safe integers.
 */

export interface Item {
  readonly node: number;
  readonly cost: number;
  readonly value: number;
}

export interface Packing {
  readonly nodes: readonly number[];
  /** No set that fits is worth more. It is the value of `nodes` if the search has ended. */
  readonly atMost: number;
}

/** The steps after which the best set so far is returned. They take about a millisecond. */
export const maxPackingSteps = 50_000;

/** The most valuable set that was found among those that cost at most `limit`. */
export function pack(all: readonly Item[], limit: number): Packing {
  const items = all.filter(({ cost, value }) => cost <= limit && value > 0).sort(byRatio);
  const ceiling = boundValue(items, 0, limit);
  const taken: number[] = [];
  let best: { readonly value: number; readonly taken: readonly number[] } = { value: 0, taken: [] };
  const finish = (atMost: number): Packing => ({ nodes: best.taken.map((at) => items[at]!.node), atMost });
  let room = limit;
  let value = 0;
  let next = 0;
  for (let steps = 0; steps < maxPackingSteps; steps += items.length - next + 20) {
    const isPromising = value + boundValue(items, next, room) > best.value;
    for (let at = next; isPromising && at < items.length; at++) {
      if (items[at]!.cost > room) continue;
      taken.push(at);
      room -= items[at]!.cost;
      value += items[at]!.value;
    }
    if (value > best.value) best = { value, taken: [...taken] };
    const last = taken.pop();
    if (last === undefined || best.value === ceiling) return finish(best.value);
    room += items[last]!.cost;
    value -= items[last]!.value;
    next = skipEqualItems(items, last);
  }
  return finish(ceiling);
}

function byRatio(a: Item, b: Item): number {
  const difference = BigInt(b.value) * BigInt(a.cost) - BigInt(a.value) * BigInt(b.cost);
  return Number(difference) || b.cost - a.cost;
}

/** Dantzig's bound for the items from index `first` on. */
function boundValue(items: readonly Item[], first: number, limit: number): number {
  let room = limit;
  let total = 0;
  for (let at = first; at < items.length; at++) {
    const { cost, value } = items[at]!;
    if (cost > room) return total + Number((BigInt(value) * BigInt(room)) / BigInt(cost));
    room -= cost;
    total += value;
  }
  return total;
}

/** Taking an equal item in place of one that was put back would only repeat the search. */
function skipEqualItems(items: readonly Item[], from: number): number {
  const { cost, value } = items[from]!;
  let next = from + 1;
  while (items[next]?.cost === cost && items[next]?.value === value) next++;
  return next;
}
