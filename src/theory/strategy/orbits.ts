import { numbered } from '../../base/numbered.ts';
import type { Work } from '../../base/work.ts';
import { type Formula, holds, isReadOnce } from '../quorums/formula.ts';
import { waysToChoose } from '../quorums/list-quorums.ts';
import {
  binomial,
  classesOf,
  maxProfiles,
  minimalProfiles,
  multiplicity,
  type NodeClasses,
  type Profile,
  representative,
  resilientProfiles,
  tooMany,
} from './profiles.ts';

/** A class of minimal quorums that are equivalent under permutations of interchangeable nodes or subformulas. */
export interface Orbit {
  /** The number of nodes of each class in such a quorum. */
  readonly counts: Profile;
  /** A representative quorum, in ascending order. */
  readonly example: readonly number[];
  /** The number of quorums in the orbit. It is rounded above 2^53. */
  readonly ways: number;
}

/** The minimal quorums of several formulas, grouped by symmetry. */
export interface Orbits {
  /** The classes of nodes. There is an optimal strategy that uses all nodes of a class equally often. */
  readonly kinds: NodeClasses;
  /** Whether every set of nodes with an orbit's counts belongs to the orbit. This is false if whole subformulas are permuted. */
  readonly free: boolean;
  /** The orbits of each formula. */
  readonly quorums: readonly (readonly Orbit[])[];
}

/** With more profiles than this, it pays to also permute whole subformulas. Fewer orbits are easier to read, too. */
const manyProfiles = 12;

/**
 * Groups the minimal quorums into orbits. Exact, or throws OutOfWork if there are too many orbits.
 *
 * @param keyOf nodes with different keys are never interchangeable.
 * @param failures the number of its own nodes whose loss each quorum must survive.
 * @param many the number of profiles above which whole subformulas are permuted.
 */
export function orbitsOf(
  formulas: readonly Formula[],
  nodeCount: number,
  keyOf: (node: number) => string,
  failures: number,
  work: Work,
  many = manyProfiles,
): Orbits {
  if (failures === 0 && formulas.some((formula) => profileCount(formula) > many) && areAligned(formulas)) {
    return new TreeOrbits(formulas, nodeCount, keyOf, work).all();
  }
  const kinds = classesOf(formulas, nodeCount, keyOf);
  const quorums = formulas.map((formula) =>
    resilientProfiles(minimalProfiles(formula, kinds, work), failures, kinds, work).map((counts) => ({
      counts,
      example: representative(counts, kinds),
      ways: multiplicity(counts, kinds),
    })),
  );
  return { kinds, free: true, quorums };
}

/** Estimates the number of profiles if only single nodes are permuted. */
function profileCount(formula: Formula): number {
  if (formula.kind !== 'atleast' || formula.count <= 0 || formula.of.every((part) => part.kind === 'node')) return 1;
  return waysToChoose(formula.count, formula.of.map(profileCount));
}

/** Whether the formulas are read-once thresholds over the same subformulas at every level. */
function areAligned(formulas: readonly Formula[]): boolean {
  const [first] = formulas;
  if (first === undefined || !isReadOnce(first)) return false;
  const alike = (one: Formula, two: Formula): boolean => {
    if (one.kind === 'node') return two.kind === 'node' && two.node === one.node;
    if (one.kind !== 'atleast' || two.kind !== 'atleast' || one.of.length !== two.of.length) return false;
    // A threshold of zero contributes no nodes, so different choices would give the same quorum.
    if (one.count < 1 || two.count < 1) return false;
    return one.of.every((part, i) => alike(part, two.of[i] as Formula));
  };
  return formulas.every((formula) => alike(first, formula));
}

/** The corresponding subformula of each formula, and its shape up to reordering and the names of nodes. */
interface Part {
  readonly formulas: readonly Formula[];
  readonly shape: string;
  /** The children, sorted by shape. */
  readonly parts: readonly Part[];
}

/**
 * Computes the orbits of aligned thresholds. Subformulas of the same shape are interchangeable as a whole, and two
 * nodes are in the same class if their paths from the root have the same shapes.
 */
class TreeOrbits {
  private readonly root: Part;
  private readonly of: Int32Array;
  private readonly members: number[][] = [];

  constructor(
    private readonly formulas: readonly Formula[],
    nodeCount: number,
    private readonly keyOf: (node: number) => string,
    private readonly work: Work,
  ) {
    this.of = new Int32Array(nodeCount).fill(-1);
    this.root = this.partOf(formulas);
    // Intern the paths as numbers, because the shapes of large subformulas are long strings.
    const ways = new Map<string, number>();
    const ids = new Map<number, number>();
    const name = (part: Part, from: number): void => {
      const here = numbered(ways, `${from}/${part.shape}`);
      const [formula] = part.formulas;
      if (formula?.kind === 'node') {
        const id = numbered(ids, here);
        this.of[formula.node] = id;
        this.members[id] ??= [];
        this.members[id]?.push(formula.node);
      }
      for (const inner of part.parts) name(inner, here);
    };
    name(this.root, -1);
    for (const members of this.members) members.sort((a, b) => a - b);
  }

  all(): Orbits {
    return {
      kinds: { members: this.members, of: this.of },
      free: false,
      quorums: this.formulas.map((_, which) =>
        this.list(this.root, which).map(({ counts, example, ways }) => ({ counts, ways, example: [...example].sort((a, b) => a - b) })),
      ),
    };
  }

  private partOf(formulas: readonly Formula[]): Part {
    const [first] = formulas;
    if (first?.kind !== 'atleast') return { formulas, shape: first?.kind === 'node' ? this.keyOf(first.node) : '', parts: [] };
    const parts = first.of.map((_, i) => this.partOf(formulas.map((formula) => (formula as typeof first).of[i] as Formula)));
    parts.sort((a, b) => (a.shape < b.shape ? -1 : a.shape > b.shape ? 1 : 0));
    const counts = formulas.map((formula) => (formula as typeof first).count);
    return { formulas, shape: `${counts}(${parts.map(({ shape }) => shape).join(';')})`, parts };
  }

  private list(part: Part, which: number): Orbit[] {
    const formula = part.formulas[which];
    const none: Orbit = { counts: this.members.map(() => 0), example: [], ways: 1 };
    if (formula?.kind === 'node') {
      const kind = this.of[formula.node];
      return [{ counts: none.counts.map((_, i) => (i === kind ? 1 : 0)), example: [formula.node], ways: 1 }];
    }
    if (formula?.kind !== 'atleast') return [];
    const wanted = Math.max(0, formula.count);
    // `reached[k]` holds the orbits that use exactly k of the subformulas so far.
    let reached: Orbit[][] = Array.from({ length: wanted + 1 }, (_, k) => (k === 0 ? [none] : []));
    for (let at = 0; at < part.parts.length;) {
      const shape = part.parts[at]?.shape;
      const alike = part.parts.slice(at).filter((other) => other.shape === shape);
      at += alike.length;
      const choices = this.choose(
        alike.map((one) => this.list(one, which)),
        wanted,
        none,
      );
      const next: Orbit[][] = reached.map(() => []);
      reached.forEach((orbits, k) => {
        choices.forEach((more, j) => {
          const to = next[k + j];
          if (to === undefined) return;
          for (const one of orbits) for (const two of more) to.push(this.join(one, two, one.ways * two.ways));
          if (to.length > maxProfiles) throw tooMany();
        });
      });
      reached = next;
    }
    return reached[wanted] ?? [];
  }

  /** For each number k, the orbits that use k of these interchangeable subformulas, each represented by the first k. */
  private choose(lists: readonly (readonly Orbit[])[], most: number, none: Orbit): Orbit[][] {
    const chosen: Orbit[][] = [];
    const visit = (size: number, at: number, from: number, run: number, orbit: Orbit): void => {
      if (at === size) {
        chosen[size]?.push({ ...orbit, ways: orbit.ways * binomial(lists.length, size) });
        if ((chosen[size]?.length ?? 0) > maxProfiles) throw tooMany();
        return;
      }
      const list = lists[at] ?? [];
      for (let i = from; i < list.length; i++) {
        const same = i === from && at > 0 ? run + 1 : 1;
        const next = list[i] as Orbit;
        // Update the multinomial coefficient: `same` of the at + 1 subformulas use this orbit.
        visit(size, at + 1, i, same, this.join(orbit, next, (orbit.ways * next.ways * (at + 1)) / same));
      }
    };
    for (let size = 0; size <= Math.min(most, lists.length); size++) {
      chosen.push([]);
      visit(size, 0, 0, 0, none);
    }
    return chosen;
  }

  private join(one: Orbit, two: Orbit, ways: number): Orbit {
    this.work.spend(one.counts.length + one.example.length + two.example.length);
    return {
      counts: one.counts.map((count, i) => count + (two.counts[i] as number)),
      example: [...one.example, ...two.example],
      ways: Math.round(ways),
    };
  }
}

/**
 * The time at which the responses from a quorum's nodes first satisfy the formula. For a minimal quorum, this is the
 * largest latency. A quorum with spare nodes needn't wait for the slowest.
 */
export function latencyOf(quorum: readonly number[], formula: Formula, nodeCount: number, latency: (node: number) => number): number {
  const order = [...quorum].sort((a, b) => latency(a) - latency(b));
  const present = new Uint8Array(nodeCount);
  if (holds(formula, present)) return 0;
  for (const node of order) {
    present[node] = 1;
    if (holds(formula, present)) return latency(node);
  }
  return Number.POSITIVE_INFINITY;
}
