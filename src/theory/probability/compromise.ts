import { lastWhere } from '../../base/bisect.ts';
import { OutOfWork, type Work } from '../../base/work.ts';
import type { System } from '../../language/model/system.ts';
import { FaultSelection } from '../quorums/budget-matroid.ts';
import { type Formula, holds, interchangeable, isReadOnce, leaves } from '../quorums/formula.ts';
import { findSplit } from '../quorums/intersection.ts';
import { formulaChance } from './reliability.ts';
import type { Chance, Uptimes } from './uptimes.ts';

/** A monotone condition on the set of honest members: adding an honest member never makes it false. */
export interface HonestCondition {
  /** The condition as a formula over the honest members, or null if no such formula is known. */
  readonly formula: Formula | null;
  /** The formulas that the condition depends on. Members that are interchangeable in them are interchangeable in the condition. */
  readonly about: readonly Formula[];
  readonly holds: (honest: Uint8Array, work: Work) => boolean;
}

/** Each node's independent probability of staying honest. A node without a `compromise` attribute is always honest. */
export function honestyOf(system: System): Chance[] {
  return system.nodes.map(({ group }) => {
    const compromise = system.groups[group]?.attributes.compromise ?? 0;
    return { up: 1 - compromise, down: compromise };
  });
}

export function saysCompromise(system: System, nodes: readonly number[]): boolean {
  return nodes.some((node) => (system.groups[system.nodes[node]?.group ?? -1]?.attributes.compromise ?? null) !== null);
}

/** The condition that the honest members satisfy a formula. */
export function honestMembers(formula: Formula): HonestCondition {
  return { formula, about: [formula], holds: (honest) => holds(formula, honest) };
}

/** The condition that any two (or three) quorums, one from each formula, share an honest member. */
export function honestIntersection(sides: readonly Formula[], nodeCount: number): HonestCondition {
  const [first, second, third] = sides as readonly [Formula, Formula, Formula?];
  return {
    formula: intersectionFormula(sides),
    about: sides,
    holds: (honest, work) => {
      const faulty = leaves(...sides).filter((node) => honest[node] === 0);
      const selection = new FaultSelection([{ kind: 'byzantine', capacity: faulty.length, nodes: faulty, index: 0 }], nodeCount);
      return findSplit({ first, second, ...(third === undefined ? {} : { third }), nodeCount, selection, work }) === null;
    },
  };
}

export function joinedConditions(operator: 'and' | 'or', left: HonestCondition, right: HonestCondition): HonestCondition {
  const both = operator === 'and';
  return {
    formula:
      left.formula === null || right.formula === null ? null : { kind: 'atleast', count: both ? 2 : 1, of: [left.formula, right.formula] },
    about: [...left.about, ...right.about],
    holds: (honest, work) =>
      both ? left.holds(honest, work) && right.holds(honest, work) : left.holds(honest, work) || right.holds(honest, work),
  };
}

/**
 * Expresses honest intersection as a formula, for s read-once thresholds of the same shape that each take k of m
 * subformulas. A subformula that can itself be split may serve all s sides, and any other at most s − 1. The sides can
 * therefore be split exactly when at least Σk − (s − 1)·m subformulas can, where a node can be split if it is
 * Byzantine. The result is the negation: more than s·m − Σk subformulas can't be split. Returns null for other shapes,
 * or if a threshold is unattainable.
 */
function intersectionFormula(sides: readonly Formula[]): Formula | null {
  const [first] = sides;
  if (first === undefined || !sides.every(isReadOnce)) return null;
  if (first.kind === 'node') return sides.every((side) => side.kind === 'node' && side.node === first.node) ? first : null;
  if (first.kind !== 'atleast') return null;
  const size = first.of.length;
  let needed = 0;
  for (const side of sides) {
    if (side.kind !== 'atleast' || side.of.length !== size || side.count > size) return null;
    needed += Math.max(0, side.count);
  }
  const parts: Formula[] = [];
  for (let i = 0; i < size; i++) {
    const part = intersectionFormula(sides.map((side) => (side as Formula & { readonly kind: 'atleast' }).of[i] as Formula));
    if (part === null) return null;
    parts.push(part);
  }
  return { kind: 'atleast', count: sides.length * size - needed + 1, of: parts };
}

/**
 * The exact probability that a condition holds when each node is compromised independently. It uses the condition's
 * formula if there is one, and otherwise sums over the number of honest members in each class of interchangeable
 * members. Throws OutOfWork.
 */
export function honestChance(condition: HonestCondition, honesty: readonly Chance[], work: () => Work): Chance {
  if (condition.formula !== null) {
    const uptimes: Uptimes = { zones: [], nodes: honesty, zoneOf: honesty.map(() => -1) };
    return formulaChance(condition.formula, uptimes, work(), work);
  }
  return chanceByClass(condition, honesty, work());
}

/** The limit on combinations of class counts to enumerate. */
const maxCombinations = 50_000;

function chanceByClass(condition: HonestCondition, honesty: readonly Chance[], work: Work): Chance {
  const of = interchangeable(condition.about, honesty.length);
  const honest = new Uint8Array(honesty.length).fill(1);
  const fallible = leaves(...condition.about).filter((node) => (honesty[node]?.down ?? 0) !== 0);
  const classes = Map.groupBy(fallible, (node) => of[node]);
  // Put the largest class last, where binary search replaces enumeration.
  const lists = [...classes.values()].sort((a, b) => a.length - b.length);
  if (lists.slice(0, -1).reduce((product, list) => product * (list.length + 1), 1) > maxCombinations) {
    throw new OutOfWork('there are too many different members');
  }
  // For each class, the distribution of its number of honest members.
  const counts = lists.map((list) => {
    let sums = [1];
    for (const node of list) {
      const { up, down } = honesty[node] as Chance;
      const next = new Array<number>(sums.length + 1).fill(0);
      sums.forEach((share, count) => {
        next[count] = (next[count] as number) + share * down;
        next[count + 1] = (next[count + 1] as number) + share * up;
      });
      sums = next;
    }
    return sums;
  });
  const set = (at: number, count: number): void => {
    (lists[at] as number[]).forEach((node, i) => {
      honest[node] = i < count ? 1 : 0;
    });
  };
  const total = (at: number, from: number, to: number): number => {
    let sum = 0;
    for (let count = from; count < to; count++) sum += counts[at]?.[count] as number;
    return sum;
  };
  const expect = (at: number): Chance => {
    const list = lists[at];
    if (list === undefined) return condition.holds(honest, work) ? { up: 1, down: 0 } : { up: 0, down: 1 };
    if (at < lists.length - 1) {
      let up = 0;
      let down = 0;
      for (let count = 0; count <= list.length; count++) {
        set(at, count);
        const inner = expect(at + 1);
        up += (counts[at]?.[count] as number) * inner.up;
        down += (counts[at]?.[count] as number) * inner.down;
      }
      return { up, down };
    }
    // Binary search for the fewest honest members that satisfy the condition (the class size plus one if no number
    // does).
    const isTooFew = (count: number): boolean => {
      set(at, count);
      return !condition.holds(honest, work);
    };
    const high = lastWhere(-1, list.length + 1, isTooFew) + 1;
    return { up: total(at, high, list.length + 1), down: total(at, 0, high) };
  };
  return expect(0);
}
