import type { Work } from '../../base/work.ts';
import { complement, mark, marked } from '../node-marks.ts';
import type { FaultSelection } from '../quorums/budget-matroid.ts';
import { exchangeable } from './classes.ts';
import { closure, everyNode, type Federation } from './federation.ts';
import { splitDespite } from './split.ts';
import { smallestSplittingNodes, toleratedByzantine } from './splitting-sets.ts';

/** Classifies the well-behaved nodes of a network in which some nodes are ill-behaved (crashed or Byzantine). */
export interface Intact {
  /** The nodes that stay safe and live whatever the ill-behaved nodes do, in ascending order. */
  readonly nodes: readonly number[];
  /** The well-behaved nodes that aren't intact: they may diverge or block forever. */
  readonly befouled: readonly number[];
}

/**
 * Computes the intact nodes (Mazières 2015): those outside the smallest dispensable set that contains the ill-behaved
 * nodes. A set D is dispensable if the network has quorum intersection after deleting D, and the remaining nodes form a
 * quorum or are empty. With quorum intersection, dispensable sets are closed under intersection, so a smallest one
 * exists. Without it, no node is reported as intact.
 *
 * The intact nodes must lie in the greatest quorum of well-behaved nodes. That quorum is the answer if it has quorum
 * intersection despite all other nodes. Otherwise smaller quorums are tried, largest first. Exact, or throws OutOfWork.
 */
export function intactNodes(federation: Federation, illBehaved: Uint8Array, work: Work): Intact {
  return intactDespite(federation, illBehaved, isTogether(federation, work), work);
}

function isTogether(federation: Federation, work: Work): boolean {
  return isWholeDespite(federation, new Uint8Array(federation.nodeCount), work);
}

/** Whether quorum intersection holds after deleting these nodes. The size of the smallest splitting set settles most cases. */
function isWholeDespite(federation: Federation, deleted: Uint8Array, work: Work): boolean {
  const count = marked(deleted).length;
  return toleratedByzantine(smallestSplittingNodes(federation, work)) >= count || splitDespite(federation, deleted, work) === null;
}

function intactDespite(federation: Federation, illBehaved: Uint8Array, together: boolean, work: Work): Intact {
  const { nodeCount } = federation;
  const well = complement(illBehaved);
  const answer = (intact: Uint8Array): Intact => ({
    nodes: marked(intact),
    befouled: federation.nodes.filter((node) => well[node] && !intact[node]),
  });
  const nobody = new Uint8Array(nodeCount);
  if (!together) return answer(nobody);
  const first = closure(federation, well, work);
  const tried = new Set<string>();
  let layer: Uint8Array[] = first.includes(1) ? [first] : [];
  // Try larger quorums first. The union of two intact sets is intact, so the first one found is the largest.
  while (layer.length > 0) {
    layer.sort((a, b) => marked(b).length - marked(a).length);
    const quorum = layer.shift() as Uint8Array;
    const others = complement(quorum);
    if (isWholeDespite(federation, others, work)) return answer(quorum);
    for (const node of marked(quorum)) {
      const fewer = Uint8Array.from(quorum);
      fewer[node] = 0;
      const smaller = closure(federation, fewer, work);
      const key = smaller.join('');
      work.spend(nodeCount);
      if (!smaller.includes(1) || tried.has(key)) continue;
      tried.add(key);
      layer.push(smaller);
    }
    layer = layer.filter((candidate) => candidate.includes(1));
  }
  return answer(nobody);
}

export interface WorstIntact extends Intact {
  readonly illBehaved: readonly number[];
  /** False if some admissible fault sets weren't tried, so that a worse one may exist. */
  readonly exact: boolean;
}

/**
 * Finds the admissible set of ill-behaved nodes that leaves the fewest nodes intact. More faults never leave more nodes
 * intact, so only maximal fault sets are tried, and only one of each class of symmetric sets. Throws OutOfWork.
 */
export function worstIntact(federation: Federation, selection: FaultSelection, work: Work, most = 300): WorstIntact {
  const { nodeCount } = federation;
  const classes = exchangeable(federation, closure(federation, everyNode(federation), work));
  const fallible = [...classes.keys()].filter((node) => selection.canFail(node) && (classes[node] as number) >= 0);
  const groups = [...Map.groupBy(fallible, (node) => `${classes[node]}/${selection.type[node]}`).values()];
  selection.clear();
  for (const node of groups.flat()) selection.add(node);
  const size = selection.nodes.length;
  selection.clear();
  const together = isTogether(federation, work);
  let worst: WorstIntact | null = null;
  let tried = 0;
  const choose = (group: number): boolean => {
    if (selection.nodes.length === size) {
      if (tried++ === most) return false;
      const illBehaved = [...selection.nodes].sort((a, b) => a - b);
      const intact = intactDespite(federation, mark(illBehaved, nodeCount), together, work);
      if (worst === null || intact.nodes.length < worst.nodes.length) worst = { ...intact, illBehaved, exact: true };
      return true;
    }
    const nodes = groups[group];
    if (nodes === undefined) return true;
    const added: number[] = [];
    for (const node of nodes) {
      if (!selection.add(node)) break;
      added.push(node);
      if (selection.nodes.length === size) break;
    }
    // Start with as many nodes of this group as possible, then take one fewer each time.
    for (;;) {
      if (!choose(group + 1)) return false;
      const last = added.pop();
      if (last === undefined) return true;
      selection.remove(last);
    }
  };
  const complete = choose(0);
  selection.clear();
  const found = worst as WorstIntact | null;
  return found === null
    ? { ...intactDespite(federation, new Uint8Array(nodeCount), together, work), illBehaved: [], exact: true }
    : { ...found, exact: complete };
}
