// How each quorum stands in each part of the network.

import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Account } from './account.ts';
import { silent } from './faults.ts';
import { findQuorum, findVotes } from './figure/footage.ts';
import type { Film } from './film.ts';
import { type Count, countVotes } from './tally.tsx';

export interface Standing {
  /** Of its deployment. */
  readonly name: string;
  readonly part: readonly number[];
  /** The voters of the part that count. */
  readonly nodes: readonly number[];
  readonly count: Count;
  /** Whether its deployment works. */
  readonly isUp: boolean;
  /** Set if it neither has the most votes, nor does a fact count them. */
  readonly isMinor: boolean;
  readonly facts: readonly number[];
}

const maxQuorums = 3;
const maxParts = 3;
const countingKinds: readonly Fact['kind'][] = ['too-few', 'quorum-lost', 'quorum-split', 'quorum-away', 'no-quorum', 'no-side'];

/** A tally needs a fact that counts the same quorum. */
export function listToldStandings(film: Film, timeMs: number): Standing[] {
  const all = listStandings(film, timeMs);
  return all.filter(({ name }) => all.some((other) => other.name === name && other.facts.length > 0));
}

export function listStandings(film: Film, timeMs: number): Standing[] {
  const { faults } = film.momentAt(timeMs);
  // Nobody relays in a mesh, so after a cut each node reaches other voters.
  if (film.topology.complete && faults.bands.some(({ kind, reach }) => kind === 'partition' && reach?.kind === 'links')) return [];
  return film.quorums.slice(0, maxQuorums).flatMap((quorum) => {
    const { id, name } = quorum;
    const votes = (quorum === findQuorum(film) && findVotes(film)) || quorum.votes;
    const tone = film.playback?.situationAt(timeMs).statusOf(id).tone;
    const working = new Set(votes.voters.filter((node) => !silent.includes(faults.conditionOf(node))));
    const parts = faults.parts
      .map((part) => ({ part, nodes: part.filter((node) => working.has(node)) }))
      .filter(({ nodes }) => nodes.length > 0);
    return parts.slice(0, maxParts).map(({ part, nodes }, at): Standing => {
      const own = new Set(nodes);
      const facts = findCountingFacts(film, name, part, at === 0);
      const count = countVotes(votes, (node) => own.has(node));
      return { name, part, nodes, count, facts, isUp: tone === 'ok', isMinor: at > 0 && facts.length === 0 && !count.isMet };
    });
  });
}

function findCountingFacts({ account, quorums }: Film, name: string, part: readonly number[], isLargest: boolean): number[] {
  const isOfQuorum = (names: readonly string[]): boolean =>
    quorums.length === 1 || names.includes(name) || account.explanation?.subject.name === name;
  return account.facts
    .filter(({ fact, names }) => countingKinds.includes(fact.kind) && isOfQuorum(names))
    .filter(({ fact }) => (fact.kind === 'too-few' && fact.part === 'own' ? hasCaller(account, part) : isLargest))
    .map(({ number }) => number);
}

function hasCaller({ facts }: Account, part: readonly number[]): boolean {
  return facts.some(({ fact, nodes }) => fact.kind === 'wrong-side' && nodes.some((node) => part.includes(node)));
}
