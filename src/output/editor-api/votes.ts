import type { ServiceGraph } from '../../analysis/services/graph.ts';
import type { Votes } from './scene.ts';

/** What the only deployment needs to make progress, if that is a plain count of votes. */
export function findVotes({ components }: ServiceGraph): Votes | null {
  const deployments = components.filter(({ kind }) => kind === 'deployment');
  // Several requirements may need the same quorum. One that no node can meet, such as a missing `timing`, isn't about votes.
  const needs = deployments.flatMap(({ needs }) => needs).filter((each) => each.kind !== 'atleast' || each.of.length > 0);
  const [need, ...others] = new Map(needs.map((each) => [JSON.stringify(each), each])).values();
  if (deployments.length !== 1 || others.length > 0 || need?.kind !== 'atleast') return null;
  const voters = need.of.flatMap((part) => (part.kind === 'node' ? part.node : []));
  const isPlain = voters.length === need.of.length && new Set(need.weights).size <= 1 && need.rate === undefined;
  const needed = Math.ceil(need.count / (need.weights?.[0] ?? 1));
  return isPlain && needed > 1 && needed < voters.length ? { voters, needed } : null;
}
