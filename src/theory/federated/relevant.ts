import { WeakMemo } from '../../base/memo.ts';
import { strongComponents } from '../../base/strong-components.ts';
import type { Work } from '../../base/work.ts';
import { mark, marked } from '../node-marks.ts';
import { leaves } from '../quorums/formula.ts';
import { type Federation, needsOf } from './federation.ts';
import { type FailureUnits, satisfactionCost, singleUnits } from './units.ts';

/**
 * Restricts a federation to the nodes that can be in a minimal quorum when at most `most` units are Byzantine. This
 * prunes large networks well, because most of their nodes trust others without being trusted in return.
 *
 * Whichever nodes are Byzantine, a minimal quorum lies inside one strongly connected component of the trust graph. A
 * node is therefore removed if its component plus `most` Byzantine units can't satisfy it, and this is repeated to a
 * fixed point. Removed nodes can still be Byzantine.
 */
export function relevant(federation: Federation, units: FailureUnits, most: number, work: Work): Federation {
  const { kinds, nodeCount } = federation;
  const kept = new Uint8Array(nodeCount);
  for (const component of componentsOf(federation)) {
    const inside = mark(component, nodeCount);
    const own = [...new Set(component.map((node) => federation.kindOf[node] as number))].map(
      (kind) => kinds[kind] as (typeof kinds)[number],
    );
    for (let changed = true; changed;) {
      changed = false;
      for (const { formula, nodes, cost } of own) {
        if (!nodes.some((node) => inside[node])) continue;
        work.spend(20 * cost);
        if (satisfactionCost(formula, inside, units).least <= most) continue;
        for (const node of nodes) inside[node] = 0;
        changed = true;
      }
    }
    for (const node of component) if (inside[node]) kept[node] = 1;
  }
  return onlyNodes(federation, kept);
}

/** Like `relevant`, but without Byzantine nodes. The result is cached. */
export function relevantAlone(federation: Federation, work: Work): Federation {
  return alone.get(federation, () =>
    relevant(federation, singleUnits(federation.nodeCount, new Uint8Array(federation.nodeCount)), 0, work),
  );
}

const alone = new WeakMemo<Federation, Federation>();
const components = new WeakMemo<Federation, readonly (readonly number[])[]>();

function componentsOf(federation: Federation): readonly (readonly number[])[] {
  return components.get(federation, () => trustComponents(federation, mark(federation.nodes, federation.nodeCount)));
}

/** Drops the slices of all nodes that aren't `kept`. */
function onlyNodes(federation: Federation, kept: Uint8Array): Federation {
  const nodes = federation.nodes.filter((node) => kept[node]);
  if (nodes.length === federation.nodes.length) return federation;
  const kinds = federation.kinds
    .map((kind) => ({ ...kind, nodes: kind.nodes.filter((node) => kept[node]) }))
    .filter((kind) => kind.nodes.length > 0);
  const kindOf = new Int32Array(federation.nodeCount).fill(-1);
  for (const [at, kind] of kinds.entries()) for (const node of kind.nodes) kindOf[node] = at;
  return { nodeCount: federation.nodeCount, kinds, kindOf, nodes };
}

/**
 * The strongly connected components of the trust graph (Tarjan 1972), restricted to `within`. Every minimal quorum lies
 * inside one component, because a subset of a quorum that trusts no other member is itself a quorum.
 */
export function trustComponents(federation: Federation, within: Uint8Array): number[][] {
  const trusted = (node: number): number[] => {
    const needs = needsOf(federation, node);
    return needs === null ? [] : leaves(needs).filter((other) => within[other]);
  };
  const components = [...strongComponents(marked(within), trusted)].map((component) => component.sort((a, b) => a - b));
  return components.sort((a, b) => (a[0] as number) - (b[0] as number));
}
