import { allConditions, type Condition, componentAt, type ServiceGraph, type Threshold } from '../../analysis/services/graph.ts';
import type { Stake, Votes } from './diagram.ts';

/** The votes of a deployment's widest quorum, if its members have different stakes or belong to domains such as operators. */
export function stakeOf(graph: ServiceGraph, component: number, nodes: readonly number[]): Stake | undefined {
  const [vote] = listThresholds(allConditions(componentAt(graph, component).needs), nodes);
  if (vote === undefined || !isQuorum(vote)) return undefined;
  const weightOf = new Map(vote.of.map((part, at) => [part.kind === 'node' ? part.node : -1, vote.weights?.[at] ?? 1]));
  const voters = [...weightOf.keys()];
  const holders = [...graph.domains.entries()].filter(
    ([, { kind, fault, nodes: held }]) => kind !== 'zone' && !fault && held.some((node) => weightOf.has(node)),
  );
  const ofKind = holders.filter(([, { kind }]) => kind === holders[0]?.[1].kind);
  if (ofKind.length === 0 && new Set(weightOf.values()).size === 1) return undefined;
  const domainOf = (node: number): number => ofKind.find(([, domain]) => domain.nodes.includes(node))?.[0] ?? -1;
  const parties = Array.from(Map.groupBy(voters, (node) => (domainOf(node) < 0 ? -1 - node : domainOf(node))).values(), (held) => {
    const [first = -1] = held;
    const domain = domainOf(first);
    return { label: (graph.domains[domain] ?? graph.nodes[first])?.name ?? '', nodes: held, domain };
  });
  const sumOf = (held: readonly number[]): number => held.reduce((sum, node) => sum + (weightOf.get(node) ?? 0), 0);
  return {
    weights: nodes.map((node) => weightOf.get(node) ?? 0),
    quorum: vote.count,
    parties: parties.sort((a, b) => sumOf(b.nodes) - sumOf(a.nodes)),
  };
}

/** The smallest quorum that a deployment always needs, if all have the same voters. */
export function findVotes(graph: ServiceGraph, component: number, nodes: readonly number[]): Votes | undefined {
  const needs = componentAt(graph, component).needs.flatMap(listConjuncts);
  const thresholds = listThresholds(needs, nodes).filter(isQuorum);
  const vote = thresholds.at(-1);
  if (!vote) return undefined;
  const voters = listVoters(vote);
  if (thresholds.some((other) => `${listVoters(other)}` !== `${voters}`)) return undefined;
  const { weights = [1], count } = vote;
  return new Set(weights).size > 1 ? { voters, weights, needed: count } : { voters, needed: Math.ceil(count / (weights[0] || 1)) };
}

/** Where any one member will do, nobody votes. */
function isQuorum({ count, weights }: Threshold): boolean {
  return count > Math.min(...new Set(weights?.filter((weight) => weight > 0) ?? [1]));
}

function listConjuncts(need: Condition): Condition[] {
  return need.kind === 'atleast' && !need.weights && need.count === need.of.length ? [need, ...need.of.flatMap(listConjuncts)] : [need];
}

function listVoters({ of }: Threshold): number[] {
  return of.flatMap((part) => (part.kind === 'node' ? part.node : []));
}

/** The widest first, and then the strictest. */
function listThresholds(conditions: readonly Condition[], nodes: readonly number[]): Threshold[] {
  const own = new Set(nodes);
  const isVote = ({ of }: Threshold): boolean => of.length > 1 && of.every((part) => part.kind === 'node' && own.has(part.node));
  return conditions
    .flatMap((need) => (need.kind === 'atleast' && need.rate === undefined && !need.isGuard && !need.isMargin && isVote(need) ? need : []))
    .sort((a, b) => b.of.length - a.of.length || shareOf(b) - shareOf(a));
}

function shareOf({ count, of, weights }: Threshold): number {
  return count / (weights?.reduce((sum, weight) => sum + weight, 0) ?? of.length);
}
