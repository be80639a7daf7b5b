// Cached queries about quorum systems under faults. If a quorum system names only members, the query uses their local
// indices, so that its result survives edits to other nodes.

import { BoundedMemo } from '../../base/memo.ts';
import type { Work } from '../../base/work.ts';
import type { FaultModel, Network, System } from '../../language/model/system.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import {
  type Federated,
  federatedAvailability,
  federatedBlocking,
  federatedSplit,
  federatedSplitting,
} from '../../theory/federated/answers.ts';
import { addDuctNodes } from '../../theory/graphs/faults/fallible-graph.ts';
import { type Availability, isAvailable } from '../../theory/quorums/availability.ts';
import { smallestBlockingSet } from '../../theory/quorums/blocking.ts';
import { withDomains } from '../../theory/quorums/domain-faults.ts';
import { type FaultFamily, type FaultKinds, type Maximum, requireExact, unresponsive } from '../../theory/quorums/fault-sets.ts';
import { compile, type Formula, holds, interchangeable, leaves } from '../../theory/quorums/formula.ts';
import { asWeighted, findSplit, type Split } from '../../theory/quorums/intersection.ts';
import { areLinked, networkContent } from './links.ts';
import { NodeSubset, type Renumbered } from './node-subset.ts';

/** The members and the fault model that a query is about. */
export interface QuorumContext {
  readonly system: System;
  readonly members: NodeSubset;
  readonly model: FaultModel | null;
}

/** Whether quorums always intersect in a node that is not Byzantine, under every admissible fault set. */
export type Intersection =
  { readonly verdict: 'holds' } | { readonly verdict: 'no-quorum' } | { readonly verdict: 'fails'; readonly split: Split };

/** A quantity of the fault model, with a fault set that attains it. */
export type Quantity = Maximum;

/** A smallest blocking or splitting set (null if there is none), and the number of nodes in the quorum system. */
export interface SmallestSet {
  readonly nodes: readonly number[] | null;
  readonly size: number;
}

/** The size of each cache, in characters of its keys. This holds a few thousand queries. */
const maxCacheSize = 200_000;
const availabilities = new BoundedMemo<Availability>(maxCacheSize);
const intersections = new BoundedMemo<Intersection>(maxCacheSize);
const quantities = new BoundedMemo<Quantity>(maxCacheSize);
const smallest = new BoundedMemo<SmallestSet>(maxCacheSize);

const none = new Int32Array(0);
const mesh: Network = {
  complete: true,
  from: none,
  to: none,
  directed: new Uint8Array(0),
  linkClass: none,
  classes: [],
  kind: none,
  kinds: 0,
  pairClass: none,
};

/** Renumbers quorum systems relative to the members, or relative to all nodes if they also name other nodes. */
export function quorumsAmong(
  { system, members }: Pick<QuorumContext, 'system' | 'members'>,
  quorums: readonly QuorumSystem[],
): { readonly among: NodeSubset; readonly seen: readonly Renumbered<QuorumSystem>[] } {
  const among = quorums.every((quorum) => members.quorum(quorum) !== null) ? members : NodeSubset.all(system);
  return { among, seen: quorums.map((quorum) => among.quorum(quorum) as Renumbered<QuorumSystem>) };
}

/** An availability query in the local indices of `among`. */
export interface AvailabilityQuestion {
  readonly among: NodeSubset;
  readonly quorum: QuorumSystem;
  readonly family: () => FaultFamily;
  /** The cache key, which covers everything that the answer depends on. */
  readonly content: string;
}

export function availabilityQuestion({ system, members, model }: QuorumContext, quorum: QuorumSystem): AvailabilityQuestion {
  // If the members form a clique, no other node is needed as a relay.
  const isLinked = members.quorum(quorum) !== null && areLinked(system, members);
  const among = isLinked ? members : NodeSubset.all(system);
  const { value, content } = among.quorum(quorum) as Renumbered<QuorumSystem>;
  return {
    among,
    quorum: value,
    family: () =>
      isLinked ? among.family(system, model, unresponsive, mesh) : addDuctNodes(among.family(system, model, unresponsive, system.network)),
    content: `${content}|${among.faults(system, model, unresponsive)}|${isLinked ? '' : networkContent(system)}`,
  };
}

/** Whether every admissible fault set leaves a quorum. For `hubs`, see `isAvailable`. */
export function availability(subject: QuorumContext, asked: QuorumSystem, given: Work, hubs: readonly number[] = []): Availability {
  const { among, quorum, family, content } = availabilityQuestion(subject, asked);
  const local = among.list(hubs);
  const found = availabilities.get(hubs.length > 0 ? `${content}|${local.content}` : content, given, (work) =>
    quorum.kind === 'slices' ? federatedAvailability(family(), quorum, work) : isAvailable(family(), quorum, work, local.value),
  );
  if (found.verdict !== 'fails') return found;
  const sides = found.sides.map((side) => among.toGlobal(side));
  const faults = withDomains(subject.system, subject.model, among.faultsToGlobal(found.faults));
  return { verdict: 'fails', faults, left: among.toGlobal(found.left), how: found.how, sides };
}

const lying: FaultKinds = ['byzantine'];

/**
 * Whether two or three quorums, one from each system, always share a node outside the union of any `sets` admissible
 * sets of Byzantine nodes.
 */
export function intersection(subject: QuorumContext, quorums: readonly QuorumSystem[], sets: number, given: Work): Intersection {
  const { system, model } = subject;
  const { among, seen } = quorumsAmong(subject, quorums);
  const texts = seen.map((each, i) => (i > 0 && each === seen[0] ? '' : each.content));
  const found = intersections.get(`${sets}|${texts.join('|')}|${among.faults(system, model, lying)}`, given, (work) =>
    searchIntersection(
      among.family(system, model, lying, mesh),
      seen.map(({ value }) => value),
      sets,
      work,
    ),
  );
  if (found.verdict !== 'fails') return found;
  const { first, second, third, shared, faulty } = found.split;
  const both = { first: among.toGlobal(first), second: among.toGlobal(second), ...(third && { third: among.toGlobal(third) }) };
  return { verdict: 'fails', split: { ...both, shared: among.toGlobal(shared), faulty: among.toGlobal(faulty) } };
}

function searchIntersection(family: FaultFamily, quorums: readonly QuorumSystem[], sets: number, work: Work): Intersection {
  const { nodeCount } = family;
  const [one, ...others] = quorums;
  if (one?.kind === 'slices' && sets === 1 && others.length === 1 && others[0] === one) {
    let verdict: 'holds' | 'no-quorum' = 'no-quorum';
    for (const each of family.cases(lying, work)) {
      const split = federatedSplit(each, one, work);
      if (split) return { verdict: 'fails', split };
      if (split === null) verdict = 'holds';
    }
    return { verdict };
  }
  const compiled = new Map<QuorumSystem, Formula>();
  for (const quorum of quorums) if (!compiled.has(quorum)) compiled.set(quorum, compile(quorum));
  const [first, second, third] = quorums.map((quorum) => compiled.get(quorum));
  if (first === undefined || second === undefined) return { verdict: 'no-quorum' };
  const all = new Uint8Array(nodeCount).fill(1);
  if (![...compiled.values()].every((formula) => holds(formula, all))) return { verdict: 'no-quorum' };
  const search = (each: FaultFamily): Split | null =>
    findSplit({ first, second, ...(third === undefined ? {} : { third }), nodeCount, selection: each.newSelection(lying), work });
  const scaled = family.scaled(sets);
  const likeliest = first === second && !third ? chooseLiars(first, scaled, work) : null;
  if (likeliest === 'too-light') return { verdict: 'holds' };
  const places = family.hasCases(lying) ? interchangeable([...compiled.values()], nodeCount) : undefined;
  const split = likeliest?.findInCases(lying, work, search, places) ?? scaled.findInCases(lying, work, search, places);
  return split === null ? { verdict: 'holds' } : { verdict: 'fails', split };
}

/** The part of a family that is likeliest to split a threshold, unless no part has the weight for it. Null if only a search can tell. */
function chooseLiars(formula: Formula, family: FaultFamily, work: Work): FaultFamily | 'too-light' | null {
  const heaviest = formula.kind === 'weighted' && family.heaviestCase(lying, formula);
  if (heaviest) return alwaysOverlap(formula, heaviest) ? 'too-light' : heaviest;
  const weighted = asWeighted(formula);
  const bound = weighted && family.boundByStake(lying, weighted, work);
  if (!bound) return null;
  const total = weighted.weights.reduce((sum, weight) => sum + weight, 0);
  return total + bound.atMost < 2 * weighted.threshold ? 'too-light' : bound.heavy;
}

/** Whether two quorums share more weight than all nodes that can lie have together. */
function alwaysOverlap({ nodes, weights, threshold }: Extract<Formula, { kind: 'weighted' }>, family: FaultFamily): boolean {
  const byzantine = family.newSelection(lying);
  return weights.reduce((sum, weight, at) => sum + (byzantine.canFail(nodes[at] as number) ? 2 : 1) * weight, 0) < 2 * threshold;
}

/** The most members, or the most weight of them, that can fail in one of these ways at once. Only a weight can have an `atMost`. */
export function mostFailing(subject: QuorumContext, kinds: FaultKinds, isWeighed: boolean, given: Work): Quantity {
  const found = boundFailing(subject, kinds, isWeighed, given);
  return isWeighed ? found : requireExact(found);
}

/** The same, but a number can have an `atMost` too. */
export function boundFailing({ system, members, model }: QuorumContext, kinds: FaultKinds, isWeighed: boolean, given: Work): Quantity {
  const weights = isWeighed ? members.nodes.map((node) => system.nodes[node]?.weight ?? 1) : undefined;
  const found = quantities.get(`${members.faults(system, model, kinds)}|${weights}`, given, (work) =>
    members.family(system, model, kinds, mesh).boundMaximum(kinds, [...members.nodes.keys()], work, weights),
  );
  return { ...found, faults: withDomains(system, model, members.faultsToGlobal(found.faults)) };
}

/** A smallest set of nodes whose loss leaves no quorum. */
export function blockingSet(subject: QuorumContext, asked: QuorumSystem, given: Work): SmallestSet {
  return smallestSet('blocking', subject, asked, given, (quorum, nodeCount, work) => {
    if (quorum.kind === 'slices') return federatedBlocking(quorum, nodeCount, work);
    const formula = compile(quorum);
    return { nodes: smallestBlockingSet(formula, nodeCount, work), size: leaves(formula).length };
  });
}

/** A smallest set of Byzantine nodes that can split a federated system. */
export function splittingSet(subject: QuorumContext, asked: Federated, given: Work): SmallestSet {
  return smallestSet('splitting', subject, asked, given, federatedSplitting);
}

function smallestSet<Quorum extends QuorumSystem>(
  harm: string,
  subject: QuorumContext,
  asked: Quorum,
  given: Work,
  search: (quorum: Quorum, nodeCount: number, work: Work) => SmallestSet,
): SmallestSet {
  const { among, seen } = quorumsAmong(subject, [asked]);
  const { value, content } = seen[0] as Renumbered<Quorum>;
  const { nodes, size } = smallest.get(`${harm}|${content}`, given, (work) => search(value, among.nodes.length, work));
  return { nodes: nodes && among.toGlobal(nodes), size };
}
