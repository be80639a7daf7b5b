import { OutOfWork, type Work } from '../../base/work.ts';
import type { Formula } from '../quorums/formula.ts';
import { atLeast } from './factor.ts';

/** The cost of a formula, or Infinity if it is unacceptable. Throws OutOfWork if the cost is too hard to compute. */
export type FormulaCost = (formula: Formula, work: Work) => number;

/** The work limit per formula. It is better to skip a formula that is hard to evaluate, since there are always others to try. */
const maxWorkPerFormula = 2_000_000;
/** The number of initial candidates from which hill climbing starts. */
const maxStarts = 3;

/** The search space from which formulas are built. */
export interface TreeSearchSpace {
  /** The nodes, by descending capacity. */
  readonly nodes: readonly number[];
  /** Nodes with the same key are interchangeable, so only one of them needs to be moved. */
  readonly kindOf: (node: number) => string;
  /** Promising partitions of the nodes into groups, such as zones. */
  readonly groupings: readonly (readonly (readonly number[])[])[];
}

interface Tried {
  readonly formula: Formula;
  readonly price: number;
}

/**
 * Finds a cheap read-once formula of nested thresholds by hill climbing. It starts from thresholds over groups of nodes
 * and applies small changes until none lowers the cost or the work runs out. Returns null if no formula is acceptable.
 */
export function bestTree(choice: TreeSearchSpace, price: FormulaCost, work: Work): Tried | null {
  const { kindOf } = choice;
  const seen = new Set<string>();
  let best: Tried | null = null;
  const attempt = (formula: Formula): Tried | null => {
    work.spend(10 * choice.nodes.length);
    const shape = shapeOf(formula, kindOf);
    if (seen.has(shape)) return null;
    seen.add(shape);
    const cost = work.attempt(maxWorkPerFormula, (own) => price(formula, own)) ?? Number.POSITIVE_INFINITY;
    if (cost < (best?.price ?? Number.POSITIVE_INFINITY) * (1 - 1e-9)) best = { formula, price: cost };
    return { formula, price: cost };
  };
  try {
    const first = groupingsOf(choice).flatMap((groups) => [...thresholdsOf(groups)].flatMap((formula) => attempt(formula) ?? []));
    const starts = first.filter(({ price }) => Number.isFinite(price)).sort((a, b) => a.price - b.price);
    for (const start of starts.slice(0, maxStarts)) {
      for (let at: Tried | null = start; at !== null && at.price > 0;) {
        const before: Tried = at;
        at = null;
        for (const changed of changes(before.formula, kindOf)) {
          const tried = attempt(changed);
          if (tried !== null && tried.price < (at?.price ?? before.price) * (1 - 1e-9)) at = tried;
        }
      }
    }
  } catch (error) {
    if (!(error instanceof OutOfWork)) throw error;
  }
  return best;
}

/** The initial groupings: singletons, the given groupings, and balanced partitions into two or more groups. */
function groupingsOf({ nodes, groupings }: TreeSearchSpace): (readonly (readonly number[])[])[] {
  const even = (count: number): number[][] => {
    const groups: number[][] = Array.from({ length: count }, () => []);
    // Deal the nodes back and forth, so that no group gets the stronger node in every round.
    nodes.forEach((node, i) => {
      const at = i % (2 * count);
      groups[at < count ? at : 2 * count - 1 - at]?.push(node);
    });
    return groups;
  };
  const counts = Array.from({ length: Math.max(0, Math.floor(nodes.length / 2) - 1) }, (_, i) => i + 2);
  return [nodes.map((node) => [node]), ...groupings, ...counts.map(even)];
}

/** Every threshold over the groups, where each group requires one, a majority or all of its nodes. */
function* thresholdsOf(groups: readonly (readonly number[])[]): Generator<Formula> {
  for (let count = 1; count <= groups.length; count++) {
    for (const share of [0, 0.5, 1]) {
      const of = groups.map((nodes) =>
        atLeast(
          Math.min(nodes.length, Math.floor(nodes.length * share) + 1),
          nodes.map((node): Formula => ({ kind: 'node', node })),
        ),
      );
      yield atLeast(count, of);
    }
  }
}

/** The neighbors of a formula, which differ in one threshold or in the position of one subformula. */
function* changes(formula: Formula, kindOf: (node: number) => string): Generator<Formula> {
  if (formula.kind !== 'atleast') return;
  const { count, of } = formula;
  for (const other of [count - 1, count + 1]) if (other >= 1 && other <= of.length) yield atLeast(other, of);
  const shapes = of.map((part) => shapeOf(part, kindOf));
  const isFirst = (at: number): boolean => shapes.indexOf(shapes[at] as string) === at;
  const without = (...places: number[]): Formula[] => of.filter((_, i) => !places.includes(i));
  const joined = (parts: readonly Formula[]): Formula => atLeast(Math.min(count, parts.length), parts);
  for (let i = 0; i < of.length; i++) {
    const part = of[i] as Formula;
    if (!isFirst(i)) continue;
    for (const changed of changes(part, kindOf)) yield atLeast(count, [...without(i), changed]);
    // Move a grandchild up one level.
    if (part.kind === 'atleast') {
      for (let j = 0; j < part.of.length; j++) {
        const rest = part.of.filter((_, other) => other !== j);
        yield atLeast(count, [...without(i), atLeast(Math.min(part.count, rest.length), rest), part.of[j] as Formula]);
      }
    }
    // Merge two subformulas, or move one into the other.
    for (let j = 0; j < of.length; j++) {
      const other = of[j] as Formula;
      if (j === i || (shapes[i] === shapes[j] && j !== shapes.indexOf(shapes[i] as string, i + 1))) continue;
      if (j > i && of.length > 2) for (const both of [1, 2]) yield joined([...without(i, j), atLeast(both, [part, other])]);
      if (other.kind !== 'atleast') continue;
      for (const more of [0, 1]) yield joined([...without(i, j), atLeast(other.count + more, [...other.of, part])]);
      // Swap the subformula with a child of the other.
      for (let inner = 0; inner < other.of.length; inner++) {
        const taken = other.of[inner] as Formula;
        yield atLeast(count, [...without(i, j), taken, atLeast(other.count, other.of.toSpliced(inner, 1, part))]);
      }
    }
  }
}

/** A canonical key that ignores the order of subformulas and permutations of interchangeable nodes. */
function shapeOf(formula: Formula, kindOf: (node: number) => string): string {
  if (formula.kind === 'node') return kindOf(formula.node);
  if (formula.kind === 'weighted') return '';
  return `${formula.count}(${formula.of
    .map((part) => shapeOf(part, kindOf))
    .sort()
    .join(';')})`;
}
