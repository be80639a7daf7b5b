import type { Box, Stake } from './diagram.ts';
import type { Fault, Frame } from './story.ts';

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
