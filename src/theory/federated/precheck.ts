import type { Work } from '../../base/work.ts';
import { mark } from '../node-marks.ts';
import type { Federation } from './federation.ts';
import { type FailureUnits, intersectionCost, satisfactionCost } from './units.ts';

/** For each pair of quorum sets, a lower bound on the units that their slices share. The table is symmetric. */
export type IntersectionTable = readonly Float64Array[];

export function intersectionTable(federation: Federation, units: FailureUnits, work: Work): IntersectionTable {
  const { kinds } = federation;
  const table = kinds.map(() => new Float64Array(kinds.length));
  for (const [i, one] of kinds.entries()) {
    for (let j = i; j < kinds.length; j++) {
      const two = kinds[j] as (typeof kinds)[number];
      work.spend(20 * (one.cost + two.cost));
      const isThere = one.nodes.length > 0 && two.nodes.length > 0;
      const { least } = isThere ? intersectionCost(one.formula, two.formula, units) : { least: Number.POSITIVE_INFINITY };
      (table[i] as Float64Array)[j] = least;
      (table[j] as Float64Array)[i] = least;
    }
  }
  return table;
}

/**
 * A polynomial sufficient test for quorum intersection despite any `most` Byzantine units. True is a proof, and false
 * is inconclusive.
 *
 * In a split, each quorum set on one side can be satisfied together with each quorum set on the other while sharing at
 * most `most` units. Call such a pair loose. Choose a family of strict quorum sets, no two of which are loose (nor any
 * with itself); at most one side can contain strict ones. Now fix a loose pair. Each side may only contain quorum sets
 * that are loose with the pair's other member, and one side no strict ones. Repeatedly remove the quorum sets that the
 * remaining nodes plus `most` Byzantine units can't satisfy. If every pair loses a member, no split exists.
 */
export function provesIntersection(
  federation: Federation,
  table: IntersectionTable,
  units: FailureUnits,
  most: number,
  work: Work,
): boolean {
  const { kinds } = federation;
  const isLoose = (one: number, two: number): boolean => ((table[one] as Float64Array)[two] as number) <= most;
  const strict = strictKinds(table, most);
  const remaining = new Map<string, Uint8Array>();
  /** Narrows the quorum sets allowed on a side to those that can be satisfied there. */
  const supported = (allowed: Uint8Array): Uint8Array => {
    const key = allowed.join('');
    const known = remaining.get(key);
    if (known !== undefined) return known;
    const left = supportedKinds(federation, allowed, units, most, work);
    remaining.set(key, left);
    return left;
  };
  const beside = (other: number, withStrict: boolean): Uint8Array =>
    supported(Uint8Array.from(kinds, (_, kind) => (isLoose(kind, other) && (withStrict || !strict[kind]) ? 1 : 0)));
  for (let one = 0; one < kinds.length; one++) {
    for (let two = 0; two < kinds.length; two++) {
      work.spend(2 * kinds.length);
      // By symmetry, assume that the side of `one` has no strict quorum sets.
      if (!strict[one] && isLoose(one, two) && beside(two, false)[one] && beside(one, true)[two]) return false;
    }
  }
  return true;
}

/** Greedily picks quorum sets of which no two are loose (nor any with itself), preferring those with few loose partners. */
function strictKinds(table: IntersectionTable, most: number): Uint8Array {
  const strict = new Uint8Array(table.length);
  const partners = table.map((row) => row.reduce((sum, least) => sum + (least <= most ? 1 : 0), 0));
  const order = table.map((_, kind) => kind).sort((a, b) => (partners[a] as number) - (partners[b] as number));
  for (const kind of order) {
    const row = table[kind] as Float64Array;
    if ((row[kind] as number) <= most) continue;
    if (row.every((least, other) => !strict[other] || least > most)) strict[kind] = 1;
  }
  return strict;
}

function supportedKinds({ kinds, nodeCount }: Federation, allowed: Uint8Array, units: FailureUnits, most: number, work: Work): Uint8Array {
  const left = Uint8Array.from(allowed);
  for (let changed = true; changed;) {
    changed = false;
    const inside = mark(
      kinds.flatMap(({ nodes }, kind) => (left[kind] ? nodes : [])),
      nodeCount,
    );
    for (const [kind, { formula, cost }] of kinds.entries()) {
      if (!left[kind]) continue;
      work.spend(20 * cost);
      if (satisfactionCost(formula, inside, units).least <= most) continue;
      left[kind] = 0;
      changed = true;
    }
  }
  return left;
}
