// What the rules that choose a picture know of a film.

import { findFact } from '../../../../base/explanation/explanation.ts';
import type { Box, Votes } from '../../../../output/diagram/diagram.ts';
import type { SystemView } from '../../../../output/editor-api/system-view.ts';
import type { PlayedRun, TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { Account } from '../account.ts';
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
  readonly wave: Wave | null;
  readonly fork: Fork | null;
  readonly previous: Footage | undefined;
}

/** Whether a picture explains the headline best, is only offered, or doesn't suit a film. */
export type Rank = 'leads' | 'follows' | null;

/** The deployment that the words name, or else the only one with a quorum. */
export function findQuorum({ quorums, account }: Footage): Footage['quorums'][number] | undefined {
  const names = [account.explanation?.subject.name, ...account.facts.flatMap((fact) => fact.names)];
  return quorums.length === 1 ? quorums[0] : quorums.find(({ name }) => names.includes(name));
}

/** The votes that the words count, or else those of that deployment. */
export function findVotes(film: Footage): Votes | undefined {
  const lack = findFact(film.account.explanation?.facts ?? [], 'too-few');
  const voters = film.topology.nodes.flatMap(({ name }, node) => (lack?.nodes?.includes(name) ? node : []));
  const quorum = findQuorum(film);
  const isOwn = !quorum || voters.every((node) => quorum.nodes.includes(node));
  return isOwn && lack?.unit === 'nodes' && voters.length === lack.total ? { voters, needed: lack.needed } : quorum?.votes;
}

/** Whether only one component has nodes, so that no picture of components says more. */
export function hasOnePart({ run }: Footage): boolean {
  return run.playback?.diagram.boxes.filter(({ nodes }) => nodes.length > 0).length === 1;
}
