// The callers that stand outside the members, and what the words or the run say about them.

import { findFact } from '../../../../base/explanation/explanation.ts';
import { groupBy } from '../../../../base/group-by.ts';
import { nameNodes } from '../../../../output/editor-api/band-words.ts';
import type { Film } from '../film.ts';

export interface Caller {
  readonly name: string;
  readonly nodes: readonly number[];
  /** Their zone, or -1 unless they share one. */
  readonly zone: number;
  /** Empty if nothing is known. */
  readonly fate: string;
  readonly look: 'bad' | 'good' | 'plain';
  /** The only nodes that it calls, if a fact names them. */
  readonly targets: readonly number[];
}

const maxCallers = 4;

/** One for each zone, the hurt ones first. A caller that the words name stands alone. */
export function listCallers(film: Film): Caller[] {
  const { topology, account } = film;
  const { nodes } = topology;
  const all = [...nodes.keys()].filter((node) => nodes[node]?.isCaller);
  if (all.length === nodes.length) return [];
  const groups = groupBy(all, (node) => (account.named.has(node) ? `node ${node}` : `zone ${nodes[node]?.zone}`));
  const callers = Array.from(groups.values(), (own) => describeCaller(film, own));
  callers.sort((a, b) => Number(b.look === 'bad') - Number(a.look === 'bad'));
  if (callers.length <= maxCallers) return callers;
  const rest = callers.slice(maxCallers - 1).flatMap((caller) => caller.nodes);
  return [...callers.slice(0, maxCallers - 1), describeCaller(film, rest)];
}

function describeCaller(film: Film, nodes: readonly number[]): Caller {
  const { topology, account } = film;
  const zones = new Set(nodes.map((node) => topology.nodes[node]?.zone ?? -1));
  const names = nodes.flatMap((node) => [topology.nodes[node]?.name, topology.nodes[node]?.group]);
  const told = findFact(account.explanation?.facts ?? [], 'targets');
  const isTarget = (node: number): boolean =>
    [topology.nodes[node]?.name, topology.nodes[node]?.group].some((name) => told?.names.includes(name ?? ''));
  return {
    name: nameCallers(film, nodes),
    nodes,
    zone: zones.size === 1 ? ([...zones][0] as number) : -1,
    targets: told && names.includes(told.from) ? [...topology.nodes.keys()].filter(isTarget) : [],
    ...predictFate(film, names),
  };
}

function nameCallers({ topology }: Film, nodes: readonly number[]): string {
  const { group } = topology.nodes[nodes[0] as number] ?? {};
  const isWholeGroup = `${topology.nodes.flatMap((node, at) => (node.group === group ? at : []))}` === `${nodes}`;
  return isWholeGroup
    ? (group ?? '')
    : nameNodes(nodes, { ...topology, zones: [], nodes: topology.nodes.map((node) => ({ ...node, zone: -1 })) }).replaceAll('`', '');
}

function predictFate(
  { account: { explanation }, isPredicted }: Film,
  names: readonly (string | undefined)[],
): Pick<Caller, 'fate' | 'look'> {
  if (!explanation || !isPredicted) return { fate: '', look: 'plain' };
  const { subject, outcome, asides = [] } = explanation;
  const hurt = subject.kind === 'caller' ? [subject.name, ...(subject.on ?? [])] : (findFact(asides, 'callers')?.clients ?? []);
  if (!hurt.some((name) => names.includes(name))) return { fate: '', look: 'plain' };
  const isCertain = subject.kind === 'caller' || (outcome.kind === 'harmed' && outcome.isCertain && outcome.outcomes.includes('stops'));
  return { fate: isCertain ? 'gets no answer' : 'is at risk', look: 'bad' };
}
