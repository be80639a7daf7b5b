// What the rules that choose a picture know of a film.

import { type Fact, type FactOf, findFact } from '../../../../findings/explanation/explanation.ts';
import type { Box, Votes } from '../../../../output/diagram/diagram.ts';
import type { SystemView } from '../../../../output/editor-api/system-view.ts';
import type { PlayedRun, TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { Account } from '../account.ts';
import type { Pointers } from '../pointers.ts';
import type { Fork, Shown } from '../shown.ts';
import type { Wave } from '../wave.ts';

export interface Footage {
  readonly run: PlayedRun;
  readonly topology: TopologyView;
  readonly account: Account;
  readonly quorums: readonly (Box & { readonly votes: Votes })[];
  readonly shown: Shown;
  readonly isPredicted: boolean;
  readonly system: SystemView | undefined;
  readonly pointers: Pointers | null;
  readonly wave: Wave | null;
  readonly fork: Fork | null;
  readonly previous: Footage | undefined;
}

/** Whether a picture explains the headline best, is only offered, or doesn't suit a film. */
export type Rank = 'leads' | 'follows' | null;

/** The deployment with a quorum that the words name, or that the run is about, or that its faults touch. */
export function findQuorum({ quorums, account, run }: Footage): Footage['quorums'][number] | undefined {
  if (quorums.length <= 1) return quorums[0];
  const names = [account.explanation?.subject.name, ...account.facts.flatMap((fact) => fact.names)];
  const faulty = new Set(run.bands.flatMap(({ nodes }) => nodes));
  return (
    quorums.find(({ name }) => names.includes(name)) ??
    quorums.find(({ component }) => component === run.playback?.subject) ??
    quorums.find(({ nodes }) => nodes.some((node) => faulty.has(node)))
  );
}

/** The deployment or service that the headline is about. */
export function findSubjectBox({ account, run }: Footage): Box | undefined {
  return run.playback?.diagram.boxes.find(({ name }) => name === account.explanation?.subject.name);
}

/** The votes that the words count, or else those of that deployment. */
export function findVotes(film: Footage): Votes | undefined {
  const lack = findFact(film.account.explanation?.facts ?? [], 'too-few');
  const names = new Set(lack?.nodes);
  const voters = film.topology.nodes.flatMap(({ name }, node) => (names.has(name) ? node : []));
  if (lack?.weights && voters.length === names.size) return { voters, weights: weighVoters(film, lack, voters), needed: lack.needed };
  if (lack?.unit === 'nodes' && voters.length === lack.total) return { voters, needed: lack.needed };
  const own = film.quorums.find(({ votes }) => `${votes.voters}` === `${voters}`)?.votes;
  // The votes of equal weights are only counted.
  if (lack && own && !own.weights) return { voters, needed: (lack.needed / lack.total) * voters.length };
  return own ?? findQuorum(film)?.votes;
}

function weighVoters({ topology }: Footage, { nodes = [], weights = [] }: FactOf<'too-few'>, voters: readonly number[]): number[] {
  const byName = new Map(nodes.map((name, at) => [name, weights[at]]));
  return voters.map((node) => byName.get(topology.nodes[node]?.name ?? '') ?? 0);
}

const linkKinds: readonly Fact['kind'][] = [
  'no-path',
  'wrong-side',
  'dead-route',
  'no-carrier',
  'disconnected',
  'too-far',
  'connected-share',
  'one-way',
];

/** Whether the words blame single links, or the shape of the declared ones. */
export function isAboutLinks({ account: { explanation }, topology }: Footage): boolean {
  if (!explanation) return false;
  const { trigger, facts } = explanation;
  if (trigger.faults.some(({ kind, noun }) => kind === 'cut' || noun === 'link')) return true;
  if (topology.complete || trigger.faults.some(({ kind }) => kind === 'partition' || kind === 'isolation')) return false;
  return facts.some(
    (fact) => fact.kind === 'split' || (fact.kind === 'too-few' && fact.part !== undefined) || linkKinds.includes(fact.kind),
  );
}

/** Whether only one component has nodes, so that no picture of components says more. */
export function hasOnePart({ run }: Footage): boolean {
  return run.playback?.diagram.boxes.filter(({ nodes }) => nodes.length > 0).length === 1;
}
