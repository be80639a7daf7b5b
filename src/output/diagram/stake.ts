import { allConditions, componentAt, type ServiceGraph, type Threshold } from '../../analysis/services/graph.ts';
import { groupBy } from '../../base/group-by.ts';
import type { Box, Stake } from './diagram.ts';
import type { Fault, Frame } from './story.ts';

/** The votes of a deployment's widest quorum, if its members have different stakes or belong to domains such as operators. */
export function stakeOf(graph: ServiceGraph, component: number, nodes: readonly number[]): Stake | undefined {
  const isVote = ({ of }: Threshold): boolean => of.length > 1 && of.every((part) => part.kind === 'node' && nodes.includes(part.node));
  const [vote] = allConditions(componentAt(graph, component).needs)
    .flatMap((need) => (need.kind === 'atleast' && need.rate === undefined && !need.isGuard && isVote(need) ? need : []))
    .sort((a, b) => b.of.length - a.of.length || shareOf(b) - shareOf(a));
  if (vote === undefined) return undefined;
  const weightOf = new Map(vote.of.map((part, at) => [part.kind === 'node' ? part.node : -1, vote.weights?.[at] ?? 1]));
  const voters = [...weightOf.keys()];
  const holders = [...graph.domains.entries()].filter(
    ([, { kind, fault, nodes: held }]) => kind !== 'zone' && !fault && held.some((node) => weightOf.has(node)),
  );
  const ofKind = holders.filter(([, { kind }]) => kind === holders[0]?.[1].kind);
  if (ofKind.length === 0 && new Set(weightOf.values()).size === 1) return undefined;
  const domainOf = (node: number): number => ofKind.find(([, domain]) => domain.nodes.includes(node))?.[0] ?? -1;
  const parties = Array.from(groupBy(voters, (node) => (domainOf(node) < 0 ? -1 - node : domainOf(node))).values(), (held) => {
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

function shareOf({ count, of, weights }: Threshold): number {
  return count / (weights?.reduce((sum, weight) => sum + weight, 0) ?? of.length);
}

/** Sums and names the votes of a box: as counts if each member has one, and otherwise as shares. */
export class Ballot {
  readonly total: number;
  private readonly weights: ReadonlyMap<number, number>;
  private readonly isCounted: boolean;

  constructor(
    private readonly box: Pick<Box, 'nodes'>,
    private readonly stake: Stake,
  ) {
    this.weights = new Map(box.nodes.map((node, at) => [node, stake.weights[at] ?? 0]));
    this.isCounted = stake.weights.every((weight) => weight <= 1 && Number.isInteger(weight));
    this.total = this.sum(box.nodes);
  }

  sum(nodes: readonly number[]): number {
    return nodes.reduce((sum, node) => sum + (this.weights.get(node) ?? 0), 0);
  }

  format(weight: number): string {
    return this.isCounted ? `${weight}` : `${Math.round((100 * weight) / this.total)}%`;
  }

  /** The labels of a party, the longest first. */
  listLabels(name: string, weight: number): string[] {
    return [`${name}${this.isCounted ? ':' : ''} ${this.format(weight)}`, name, this.format(weight)];
  }

  describeFaults({ nodes }: Frame): { readonly weight: number; readonly text: string } {
    const sumOf = (kind: Fault['kind']): number => this.sum(this.box.nodes.filter((node) => nodes.get(node) === kind));
    const describe = (weight: number): string => `${this.format(weight)} of ${this.isCounted ? `${this.total} votes` : 'the stake'}`;
    const lying = sumOf('byzantine');
    const down = sumOf('down');
    const parts = [lying > 0 && `${describe(lying)} Byzantine`, down > 0 && `${describe(down)} down`].filter(Boolean);
    return { weight: lying + down, text: parts.join(', ') || `a quorum is ${describe(this.stake.quorum)}` };
  }
}
