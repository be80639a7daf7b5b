// What the faults that are active at some time do to nodes and links.

import type { Votes } from '../../../output/diagram/diagram.ts';
import type { BandKind, BandView, LinkView, RunView, TopologyView } from '../../../output/editor-api/view-model.ts';
import { findParts } from './parts.ts';

export type Condition = Exclude<BandKind, 'outage' | 'partition'>;

/** The least severe first. */
const conditions: readonly Condition[] = ['clock', 'slow', 'omission', 'byzantine', 'pause', 'crash'];

/** Nobody can count on the votes of such nodes, although they are up. */
export const silent: readonly (Condition | undefined)[] = ['pause', 'omission', 'byzantine'];

export function bandsAt({ bands, durationMs }: Pick<RunView, 'bands' | 'durationMs'>, timeMs: number): BandView[] {
  return bands.filter(({ fromMs, toMs }) => fromMs <= timeMs && (timeMs < toMs || toMs >= durationMs));
}

export class Faults {
  /** The groups of nodes that partitions leave, or none. */
  readonly sides: readonly (readonly number[])[];
  /** The working nodes that reach each other. The first part has the most votes, or else the most nodes. */
  readonly parts: readonly (readonly number[])[];
  /** The nodes of the other parts. */
  readonly stranded: ReadonlySet<number>;
  private readonly worst = new Map<number, Condition>();
  private readonly sideOfNode: readonly number[];
  private readonly ofLinks: readonly {
    readonly band: BandView;
    readonly from: ReadonlySet<number>;
    readonly to: ReadonlySet<number>;
    readonly copy: number | undefined;
  }[];
  /** The links of the domains that are down. */
  private readonly ducted: ReadonlySet<string>;

  constructor(
    readonly bands: readonly BandView[],
    topology: TopologyView,
    votes?: Votes,
  ) {
    for (const condition of conditions) {
      const own = bands.filter(({ kind, reach }) => (kind === 'outage' ? 'crash' : kind) === condition && reach?.kind !== 'links');
      for (const node of own.flatMap((band) => band.nodes)) this.worst.set(node, condition);
    }
    this.sideOfNode = numberSides(bands, topology.nodes.length);
    const sides = [...Map.groupBy([...this.sideOfNode.keys()], (node) => this.sideOfNode[node]).values()];
    this.sides = sides.length > 1 ? sides : [];
    this.ofLinks = bands.flatMap((band) => {
      const { reach } = band;
      if (reach?.kind !== 'links') return [];
      const forth = { band, from: new Set(reach.from), to: new Set(reach.to), copy: reach.copy };
      return reach.isOneWay ? [forth] : [forth, { ...forth, from: forth.to, to: forth.from }];
    });
    const domains = topology.domains?.filter(({ name }) => bands.some(({ domain }) => domain === name)) ?? [];
    this.ducted = new Set(domains.flatMap(({ links = [] }) => links.map(([a, b, copy = 0]) => `${a} ${b} ${copy}`)));
    const weights = new Map(votes?.voters.map((node, at) => [node, votes.weights?.[at] ?? 1]));
    const weigh = (part: readonly number[]): number => part.reduce((sum, node) => sum + (weights.get(node) ?? 0), 0);
    this.parts = this.findParts(topology).sort((a, b) => weigh(b) - weigh(a) || b.length - a.length);
    const isShattered = this.parts.length > 2 && this.parts.every(({ length }) => length === 1);
    this.stranded = new Set(this.parts.slice(isShattered ? 0 : 1).flat());
  }

  conditionOf(node: number): Condition | undefined {
    return this.worst.get(node);
  }

  /** The worst that happens to the link between two nodes, in either direction. */
  stateOfLink(a: number, b: number, copy: number = 0): 'cut' | 'impaired' | undefined {
    if (this.sideOfNode[a] !== this.sideOfNode[b] || this.ducted.has(`${Math.min(a, b)} ${Math.max(a, b)} ${copy}`)) return 'cut';
    const own = this.ofLinks
      .filter((each) => (each.copy ?? copy) === copy)
      .filter(({ from, to }) => (from.has(a) && to.has(b)) || (from.has(b) && to.has(a)));
    if (own.length === 0) return undefined;
    return own.some(({ band }) => band.kind === 'partition') ? 'cut' : 'impaired';
  }

  /** Whether a link and both of its ends work. */
  carries({ from, to, copy }: Pick<LinkView, 'from' | 'to' | 'copy'>): boolean {
    return this.conditionOf(from) !== 'crash' && this.conditionOf(to) !== 'crash' && this.stateOfLink(from, to, copy) !== 'cut';
  }

  private findParts(topology: TopologyView): number[][] {
    const isUp = (node: number): boolean => this.conditionOf(node) !== 'crash';
    if (this.bands.length > 0 && !topology.complete && (!topology.omitsLinks || topology.omitted))
      return findParts(topology, isUp, (link) => !this.carries(link));
    const sides = this.sides.length > 0 ? this.sides : [[...topology.nodes.keys()]];
    return sides.map((side) => side.filter(isUp)).filter(({ length }) => length > 0);
  }
}

/** Two nodes are on one side if no partition separates them. */
function numberSides(bands: readonly BandView[], nodes: number): number[] {
  const keys = new Array<string>(nodes).fill('');
  for (const { reach } of bands) {
    if (reach?.kind !== 'sides') continue;
    for (const [side, members] of reach.sides.entries()) {
      for (const node of members) keys[node] += `${reach.id}:${side} `;
    }
  }
  const numbers = new Map([...new Set(keys)].map((key, number) => [key, number]));
  return keys.map((key) => numbers.get(key) as number);
}
