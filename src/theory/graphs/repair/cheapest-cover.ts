import type { Work } from '../../../base/work.ts';
import { maxTieBreaks, Tableau } from './tableau.ts';

/* Weighted set multicover by branch and bound. A library's solver would hide its pivots from the work limit. */

export interface Cover {
  /** How many of the chosen columns each row needs. */
  readonly counts: readonly number[];
  readonly columns: readonly { readonly cost: number; readonly rows: readonly number[] }[];
  /** The least difference in cost that matters. It must exceed `maxTieBreaks`. */
  readonly margin: number;
}

/** A column, and whether it is chosen. */
type Choice = readonly [number, boolean];

const maxBranches = 200;
const precision = 1e-6;

/** The cheapest columns that were found below a cost, `none` if there are none, or null if that stays open. Throws OutOfWork. */
export function findCheapestCover(cover: Cover, below: number, work: Work): number[] | 'none' | null {
  const { counts, columns, margin } = cover;
  const root = Tableau.create(counts, columns, work);
  const open: (readonly Choice[])[] = [[]];
  let best: number[] | null = null;
  let bestCost = below;
  for (let branches = 0; open.length > 0 && branches < maxBranches; branches++) {
    const choices = open.pop()!;
    const values = relax(choices.length === 0 ? root : root.copy(), choices, bestCost - margin + maxTieBreaks);
    if (!values) continue;
    const fractional = findLargestFraction(values);
    if (fractional >= 0) {
      open.push([...choices, [fractional, false]], [...choices, [fractional, true]]);
      continue;
    }
    best = [...values.keys()].filter((column) => values[column]! > 0.5);
    bestCost = best.reduce((sum, column) => sum + columns[column]!.cost, 0);
  }
  return best ?? (open.length === 0 ? 'none' : null);
}

/** The cheapest shares from 0 to 1 of each column, or null if they cost more than `most`. */
function relax(tableau: Tableau, choices: readonly Choice[], most: number): Float64Array | null {
  for (const [column, isChosen] of choices) tableau.bound(column, isChosen ? 'least' : 'most', Number(isChosen));
  for (let values = tableau.solve(most); values; values = tableau.solve(most)) {
    const repeated = values.findIndex((value) => value > 1 + precision);
    if (repeated < 0) return values;
    tableau.bound(repeated, 'most', 1);
  }
  return null;
}

function findLargestFraction(values: Float64Array): number {
  let largest = -1;
  for (const [column, value] of values.entries()) {
    if (value < 1 - precision && value > (values[largest] ?? precision)) largest = column;
  }
  return largest;
}
