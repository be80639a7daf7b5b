import type { Formula } from './formula.ts';

/**
 * Expands a formula into distinct sorted quorums that include all minimal ones, or returns null if there may be more
 * than `most`. For a read-once formula, they are exactly the minimal quorums.
 */
export function listQuorums(formula: Formula, most: number): number[][] | null {
  if (countQuorums(formula) > most) return null;
  const distinct = new Map<string, number[]>();
  for (const nodes of list(formula)) {
    const quorum = [...new Set(nodes)].sort((a, b) => a - b);
    distinct.set(quorum.join(), quorum);
  }
  return [...distinct.values()];
}

/** An upper bound on the number of quorums in the expansion. */
function countQuorums(formula: Formula): number {
  if (formula.kind === 'node') return 1;
  if (formula.kind === 'weighted') return 2 ** Math.max(0, formula.nodes.length - 1);
  if (formula.count <= 0) return 1;
  return waysToChoose(formula.count, formula.of.map(countQuorums));
}

/** The ways to choose `count` parts and one of the `options` of each: an elementary symmetric polynomial. */
export function waysToChoose(count: number, options: readonly number[]): number {
  const ways = new Array<number>(count + 1).fill(0);
  ways[0] = 1;
  for (const own of options) for (let k = count; k > 0; k--) ways[k] = (ways[k] as number) + (ways[k - 1] as number) * own;
  return ways[count] as number;
}

function list(formula: Formula): number[][] {
  if (formula.kind === 'node') return [[formula.node]];
  if (formula.kind === 'weighted') return listWeighted(formula);
  if (formula.count <= 0) return [[]];
  // `chosen[k]` holds the unions of quorums of k of the subformulas so far.
  let chosen: number[][][] = [[[]], ...Array.from({ length: formula.count }, () => [])];
  const parts = formula.of.filter((part) => countQuorums(part) > 0);
  if (parts.length < formula.count) return [];
  for (const [at, part] of parts.entries()) {
    const own = list(part);
    // The remaining parts can't complete fewer, and there may be exponentially many of those.
    const fewest = formula.count - (parts.length - 1 - at);
    chosen = chosen.map((sets, k) => {
      if (k < fewest) return [];
      return [...sets, ...(chosen[k - 1] ?? []).flatMap((set) => own.map((more) => [...set, ...more]))];
    });
  }
  return chosen[formula.count] as number[][];
}

/** The sets that reach the threshold, but wouldn't without their lightest node. */
function listWeighted(formula: Formula & { kind: 'weighted' }): number[][] {
  const order = formula.nodes.map((node, i) => ({ node, weight: formula.weights[i] as number })).sort((a, b) => b.weight - a.weight);
  const found: number[][] = [];
  const taken: number[] = [];
  const visit = (at: number, missing: number): void => {
    if (missing <= 0) {
      found.push([...taken]);
      return;
    }
    const item = order[at];
    if (item === undefined) return;
    taken.push(item.node);
    visit(at + 1, missing - item.weight);
    taken.pop();
    visit(at + 1, missing);
  };
  visit(0, formula.threshold);
  return found;
}
