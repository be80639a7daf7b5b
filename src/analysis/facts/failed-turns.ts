/*
 * Failed nodes that take turns in a fixed order only prolong a pause as far as they follow each other. The last node is followed by
 * the first. In PBFT, for example, the primary of view v is replica v mod n (Castro & Liskov, OSDI 1999).
 */
import { WeakMemo } from '../../base/memo.ts';
import type { Work } from '../../base/work.ts';
import type { Budget, FaultModel, System } from '../../language/model/system.ts';
import { type FaultSet, unresponsive } from '../../theory/quorums/fault-sets.ts';
import { NodeSubset } from './node-subset.ts';
import { mostFailing } from './quorum-facts.ts';

/** Searches try each choice of zones that they can tell apart. */
const maxZoneChoices = 100;

export interface Row {
  readonly length: number;
  readonly faults: FaultSet;
}

/** The most of these nodes in a row that a fault model lets fail at once. Throws OutOfWork. */
export function findLongestRow(system: System, model: FaultModel | null, order: readonly number[], work: Work): Row {
  const failAmong = (nodes: readonly number[]): Row => {
    const members = NodeSubset.of(nodes.toSorted((a, b) => a - b));
    const { value, faults } = mostFailing({ system, model, members }, unresponsive, false, work);
    return { length: value, faults };
  };
  const most = failAmong(order).length;
  const twice = [...order, ...order];
  const first = failAmong(order.slice(0, most));
  if (first.length === most) return first;
  let longest = failAmong([]);
  for (let start = 0; start < order.length && longest.length < most;) {
    const row = failAmong(twice.slice(start, start + longest.length + 1));
    if (row.length > longest.length) longest = row;
    else start += 1;
  }
  return longest;
}

/**
 * An upper bound on the failed nodes in a row. Searches let one node stand for all that the fault models name alike, so any of those
 * may be the one that has failed.
 */
export function boundRow(system: System, order: readonly number[], failed: readonly number[]): number {
  const mentions = listMentions(system);
  const hit = new Set(failed.map((node) => mentions[node]));
  let longest = 0;
  let length = 0;
  for (const node of [...order, ...order]) {
    length = hit.has(mentions[node]) ? length + 1 : 0;
    longest = Math.max(longest, length);
  }
  return Math.min(longest, failed.length);
}

const knownMentions = new WeakMemo<System, readonly string[]>();

/** For each node, a key that says which budgets name it, and in which zones. */
export function listMentions(system: System): readonly string[] {
  return knownMentions.get(system, () => {
    const keys = system.nodes.map(() => '');
    const named = system.faultModels.flatMap(({ budgets }) => budgets).flatMap((budget) => listNamedSets(system, budget));
    for (const [at, nodes] of named.entries()) for (const node of nodes) keys[node] += `,${at}`;
    return keys;
  });
}

function listNamedSets({ zones }: System, budget: Budget): (readonly number[])[] {
  const nodesIn = ({ zones: named, count }: { readonly zones: readonly number[]; readonly count: number }): (readonly number[])[] => {
    const sets = named.map((zone) => zones[zone]?.nodes ?? []);
    return count < sets.length && sets.length ** count <= maxZoneChoices ? sets : [[...new Set(sets.flat())]];
  };
  if (budget.kind === 'outage') return nodesIn(budget);
  return 'side' in budget ? [budget.nodes, ...(budget.whole ? nodesIn(budget.whole) : [])] : [];
}
