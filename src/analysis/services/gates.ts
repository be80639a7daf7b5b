import { getOrInsert } from '../../base/get-or-insert.ts';
import { haveSameNumbers } from '../../base/same-numbers.ts';
import { OutOfWork, type Work } from '../../base/work.ts';

/** A gate is up if the inputs that are up weigh at least `count`. A gate with an `event` is a leaf, which is up unless that fails. */
export interface Gate {
  readonly count: number;
  readonly inputs: readonly number[];
  /** Null if each input weighs 1. */
  readonly weights: readonly number[] | null;
  readonly event: number;
}

export const DOWN = 0;
export const UP = 1;

const none: readonly number[] = [];

/**
 * A monotone circuit of threshold gates over independent events, which is a fault tree with shared subtrees. Equal gates have the
 * same number, so a node or deployment that is needed in several ways counts once, and results can be cached by gate.
 */
export class Gates {
  private readonly gates: Gate[] = [1, 0].map((count) => ({ count, inputs: [], weights: null, event: -1 }));
  private readonly byEvent = new Map<number, number>();
  private readonly byHash = new Map<number, readonly number[]>();
  private readonly supports = new Map<number, bigint>();
  private readonly restrictions = new Map<number, Map<number, number>>();
  /** Room for `all` to merge its inputs, which would otherwise allocate most of the memory of a search. */
  private scratch = new Int32Array(64);

  at(gate: number): Gate {
    return this.gates[gate] as Gate;
  }

  event(event: number): number {
    const known = this.byEvent.get(event);
    if (known !== undefined) return known;
    this.byEvent.set(event, this.gates.length);
    return this.gates.push({ count: 1, inputs: none, weights: null, event }) - 1;
  }

  isConjunction(gate: number): boolean {
    const { count, inputs, weights, event } = this.at(gate);
    return event < 0 && weights === null && count === inputs.length;
  }

  /** The gates that must all be up for this one to be up. None of them is a conjunction. */
  conjuncts(gate: number): readonly number[] {
    return this.isConjunction(gate) ? this.at(gate).inputs : [gate];
  }

  all(inputs: readonly number[], work: Work): number {
    if (inputs.includes(DOWN)) return DOWN;
    if (inputs.length === 1) return inputs[0] as number;
    let size = 0;
    for (const input of inputs) size += this.isConjunction(input) ? this.at(input).inputs.length : 1;
    work.spend(4 * inputs.length + size);
    if (size > this.scratch.length) this.scratch = new Int32Array(2 * size);
    const { scratch } = this;
    let length = 0;
    for (const input of inputs) {
      if (!this.isConjunction(input)) scratch[length++] = input;
      else for (const part of this.at(input).inputs) scratch[length++] = part;
    }
    const distinct = sortDistinct(scratch, size);
    if (distinct <= 1) return distinct === 0 ? UP : (scratch[0] as number);
    const sorted = new Array<number>(distinct);
    for (let at = 0; at < distinct; at++) sorted[at] = scratch[at] as number;
    return this.gate(distinct, sorted, null);
  }

  atLeast(wanted: number, given: readonly number[], weights: readonly number[] | null, work: Work): number {
    if (weights === null && wanted === given.length) return this.all(given, work);
    work.spend(10 + 4 * given.length);
    let count = wanted;
    let total = 0;
    let lightest = Infinity;
    const open: number[] = [];
    for (let at = 0; at < given.length; at++) {
      const weight = weights?.[at] ?? 1;
      if (given[at] === UP) count -= weight;
      if (given[at] === UP || given[at] === DOWN || weight === 0) continue;
      open.push(at);
      total += weight;
      lightest = Math.min(lightest, weight);
    }
    if (count <= 0) return UP;
    if (count > total) return DOWN;
    const inputAt = (at: number): number => given[at] as number;
    const inputs = ascending(open, inputAt).map(inputAt);
    if (total - lightest < count) return this.all(inputs, work);
    const kept = weights && open.map((at) => weights[at] as number);
    // What every alternative needs is needed in any case.
    let common = this.conjuncts(inputs[0] as number);
    for (let at = 1; at < inputs.length && common.length > 0; at++)
      common = intersection(common, this.conjuncts(inputs[at] as number), work);
    if (common.length === 0) return this.gate(count, inputs, kept);
    const isCommon = new Set(common);
    const rest = inputs.map((input) =>
      this.all(
        this.conjuncts(input).filter((part) => !isCommon.has(part)),
        work,
      ),
    );
    return this.all([...common, this.atLeast(count, rest, kept, work)], work);
  }

  /** The events below a gate, as a bit set. */
  support(gate: number, work: Work): bigint {
    return getOrInsert(this.supports, gate, () => {
      const { event, inputs } = this.at(gate);
      work.spend(1 + 4 * inputs.length + Math.max(0, event >> 4));
      return event >= 0 ? 1n << BigInt(event) : inputs.reduce((all, input) => all | this.support(input, work), 0n);
    });
  }

  /** The events that are below more than one input of a gate. If there are none, the inputs are independent. */
  shared(gate: number, work: Work): bigint {
    let [seen, shared] = [0n, 0n];
    const { inputs } = this.at(gate);
    work.spend(8 * inputs.length);
    for (const input of inputs) {
      const support = this.support(input, work);
      shared |= seen & support;
      seen |= support;
    }
    return shared;
  }

  /** The gate that is left once it is known whether an event fails. */
  given(root: number, event: number, isUp: boolean, work: Work): number {
    return this.givenGate(root, this.event(event), isUp, work);
  }

  /** The gate that is left once it is known whether a gate below it is up. `part` must not be a conjunction. */
  givenGate(root: number, part: number, isUp: boolean, work: Work): number {
    const bits = this.support(part, work);
    const known = getOrInsert(this.restrictions, 2 * part + Number(isUp), () => new Map());
    const restrict = (gate: number): number => {
      if (gate === part) return isUp ? UP : DOWN;
      const { count, inputs, weights, event } = this.at(gate);
      if (event >= 0 || (this.support(gate, work) & bits) !== bits) return gate;
      return getOrInsert(known, gate, () => this.atLeast(count, inputs.map(restrict), weights, work));
    };
    return restrict(root);
  }

  /** An equivalent gate, in which alternatives no longer ask for what the gate needs in any case. */
  absorbed(root: number, work: Work): number {
    const needed = new Set(this.conjuncts(root));
    const known = new Map<number, number>();
    const simplify = (gate: number): number => {
      const { count, inputs, weights, event } = this.at(gate);
      if (event >= 0) return gate;
      return getOrInsert(known, gate, () => {
        work.spend(inputs.length);
        const rest = inputs.map((input) => (needed.has(input) ? UP : simplify(input)));
        return haveSameNumbers(rest, inputs) ? gate : this.atLeast(count, rest, weights, work);
      });
    };
    return this.all([...needed].map(simplify), work);
  }

  private gate(count: number, inputs: readonly number[], weights: readonly number[] | null): number {
    let hash = count | 0;
    for (const input of inputs) hash = Math.imul(hash ^ input, 0x9e3779b1) ^ (hash >>> 15);
    const candidates = this.byHash.get(hash >>> 2) ?? none;
    for (const candidate of candidates) {
      const known = this.at(candidate);
      if (known.count === count && haveSameNumbers(known.inputs, inputs) && haveSameNumbers(known.weights ?? none, weights ?? none))
        return candidate;
    }
    this.byHash.set(hash >>> 2, candidates.concat(this.gates.length));
    return this.gates.push({ count, inputs, weights, event: -1 }) - 1;
  }
}

/** Sorts in place. Most lists here are short or sorted already, and for those the built-in sort spends most of its time setting up. */
function ascending<T>(items: T[], keyOf: (item: T) => number): T[] {
  if (items.length > 12) return items.sort((a, b) => keyOf(a) - keyOf(b));
  for (let next = 1; next < items.length; next++) {
    const item = items[next] as T;
    let at = next;
    for (; at > 0 && keyOf(items[at - 1] as T) > keyOf(item); at--) items[at] = items[at - 1] as T;
    items[at] = item;
  }
  return items;
}

/** Sorts the first `length` items in place, drops duplicates, and returns how many are left. */
function sortDistinct(items: Int32Array, length: number): number {
  items.subarray(0, length).sort();
  let kept = 0;
  for (let at = 0; at < length; at++) if (kept === 0 || items[at] !== items[kept - 1]) items[kept++] = items[at] as number;
  return kept;
}

function intersection(first: readonly number[], second: readonly number[], work: Work): readonly number[] {
  work.spend(first.length + second.length);
  if (second.length < 8) return first.filter((item) => second.includes(item));
  const inSecond = new Set(second);
  return first.filter((item) => inSecond.has(item));
}

/** The members of a bit set, ascending. */
export function eventsIn(bits: bigint): number[] {
  const digits = bits.toString(2);
  const events: number[] = [];
  for (let at = digits.lastIndexOf('1'); at >= 0; at = at === 0 ? -1 : digits.lastIndexOf('1', at - 1)) events.push(digits.length - 1 - at);
  return events;
}

/** The smallest member of a bit set that isn't empty. */
export function firstEvent(bits: bigint): number {
  const digits = (bits & -bits).toString(16);
  return 4 * (digits.length - 1) + Math.log2(Number(digits[0]));
}

/** Searches that decide one event per level of recursion give up before they overflow the stack. */
export function checkDepth(depth: number): void {
  if (depth > 600) throw new OutOfWork('too many nodes depend on each other');
}
