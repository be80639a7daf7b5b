import { lastWhere } from '../../base/bisect.ts';
import { always, atLeastUp, never, type Rule } from './what-if-map.ts';

/** A requirement that can only be evaluated, for one fault budget at a time. */
export interface Sampled {
  /** The nodes whose failures can matter. */
  readonly scope: readonly number[];
  /** Sets of nodes that fail together, such as zones. */
  readonly domains: readonly (readonly number[])[];
  /** Sets of interchangeable nodes. One sample stands for all subsets of one size. */
  readonly classes?: readonly (readonly number[])[];
  /** Whether it holds if any `count` of the nodes `among` fail. Null if that is undecided. */
  readonly holds: (count: number, among: readonly number[]) => boolean | null;
  /** Whether the answer for these failures matters. It doesn't if they stop the deployment anyway. */
  readonly matters: (failed: readonly number[]) => boolean;
}

/** The most sets of nodes that are evaluated one by one, besides the domains. */
const maxSamples = 64;

/** Up to this many failures, every count is tried, because a requirement may hold again with more of them. */
const maxScanned = 8;

/**
 * Brackets a requirement by how many failures it always tolerates, and by its value for each domain and for small sets of nodes.
 * Returns null if no failures violate it.
 */
export function sampledRule({ scope, domains, classes = [], holds, matters }: Sampled): Omit<Rule, 'outcomes'> | null {
  const unfailed = holds(0, scope);
  if (unfailed !== true) return { holdsIf: never, failsUnless: unfailed === null ? always : never };
  const tolerated = toleranceOf(scope.length, (count) => holds(count, scope) === true);
  if (tolerated === scope.length) return null;
  const [safe, fatal]: [(readonly number[])[], (readonly number[])[]] = [[], []];
  const isWithin = (inner: readonly number[], outer: readonly number[]): boolean => inner.every((node) => outer.includes(node));
  const sample = (set: readonly number[]): boolean => {
    if (set.length <= tolerated || fatal.some((known) => isWithin(known, set))) return false;
    if (safe.some((known) => isWithin(set, known))) return true;
    const found = holds(set.length, set);
    if (found !== null) (found ? safe : fatal).push(set);
    return found === true;
  };
  const inScope = new Set(scope);
  for (const nodes of domains) sample(nodes.filter((node) => inScope.has(node)));
  let samples = 0;
  for (let size = tolerated + 1; size <= scope.length; size++) {
    const sets = subsetsOf(scope, size, maxSamples - samples);
    if (sets === null) break;
    samples += sets.length;
    if (sets.filter((set) => matters(set) && sample(set)).length === 0) break;
  }
  const tooFew = classes.filter((nodes) => nodes.length > tolerated && holds(tolerated + 1, nodes) === false);
  const needed = [...fatal.map((set) => atLeastUp(1, set)), ...tooFew.map((nodes) => atLeastUp(nodes.length - tolerated, nodes))];
  const outside = safe.map((set) => scope.filter((node) => !set.includes(node)));
  return {
    holdsIf: {
      kind: 'atleast',
      count: 1,
      of: [atLeastUp(scope.length - tolerated, scope), ...outside.map((nodes) => atLeastUp(nodes.length, nodes))],
    },
    failsUnless: { kind: 'atleast', count: needed.length, of: needed },
  };
}

function toleranceOf(total: number, tolerates: (count: number) => boolean): number {
  for (let known = 0; known < total;) {
    const next = Math.min(total, known < maxScanned ? known + 1 : 2 * known);
    if (!tolerates(next)) return lastWhere(known, next, tolerates);
    known = next;
  }
  return total;
}

/** All subsets of one size, or null if there are more than `most`. */
function subsetsOf(items: readonly number[], size: number, most: number): number[][] | null {
  const found: number[][] = [];
  const extend = (chosen: number[], from: number): void => {
    if (chosen.length === size) found.push(chosen);
    for (let at = from; chosen.length < size && at <= items.length - size + chosen.length && found.length <= most; at++) {
      extend([...chosen, items[at] as number], at + 1);
    }
  };
  extend([], 0);
  return found.length > most ? null : found;
}
