import { shortName, WeakMemo } from '../../base/memo.ts';
import { nodesOfQuorum, renumberedQuorum } from '../../language/model/quorum-values.ts';
import { keyOfStake, renumberStake } from '../../language/model/stake.ts';
import type { Budget, FaultModel, Network, System, SystemNode } from '../../language/model/system.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { quorumContent } from '../../theory/federated/answers.ts';
import { asSetIfLong } from '../../theory/node-lists.ts';
import { FaultFamily, type FaultKinds, type FaultSet } from '../../theory/quorums/fault-sets.ts';
import { keepInZones } from './zone-index.ts';

/** A value in the local numbering of a node subset, with a short cache key that identifies it. */
export interface Renumbered<T> {
  readonly value: T;
  readonly content: string;
}

/** Keyed by the identity of the node list. */
const known = new WeakMemo<readonly (number | SystemNode)[], NodeSubset>();

/**
 * A subset of a system's nodes, renumbered from 0. A query in this local numbering costs no more in a large system than
 * in a small one, and its cache key doesn't change when other nodes or their faults are edited.
 */
export class NodeSubset {
  private readonly localIndices = new Map<number, number>();
  private readonly lists = new WeakMap<readonly number[], Renumbered<readonly number[]>>();
  private readonly quorums = new WeakMap<QuorumSystem, Renumbered<QuorumSystem> | null>();
  /** Whether the subset is a prefix of the system's nodes, so that local and global indices are equal. */
  private readonly isPrefix: boolean;

  /** @param nodes ascending, without duplicates. */
  private constructor(readonly nodes: readonly number[]) {
    nodes.forEach((node, place) => {
      this.localIndices.set(node, place);
    });
    this.isPrefix = nodes.at(-1) === nodes.length - 1;
  }

  /** @param nodes ascending, without duplicates. */
  static of(nodes: readonly number[]): NodeSubset {
    return known.get(nodes, () => new NodeSubset(nodes));
  }

  static all({ nodes }: System): NodeSubset {
    return known.get(nodes, () => new NodeSubset([...nodes.keys()]));
  }

  /** The local index of a node, or undefined if it is outside the subset. */
  localIndex(node: number): number | undefined {
    return this.localIndices.get(node);
  }

  /** The quorum system in local indices, or null if it names nodes outside the subset. */
  quorum(quorum: QuorumSystem): Renumbered<QuorumSystem> | null {
    let seen = this.quorums.get(quorum);
    if (seen === undefined) {
      const isInside = nodesOfQuorum(quorum).every((node) => this.localIndices.has(node));
      // Reuse the original object where possible, because results about slices are cached by its identity.
      const value = !isInside ? null : this.isPrefix ? quorum : renumberedQuorum(quorum, (node) => this.localIndices.get(node) as number);
      seen = value && { value, content: shortName(quorumContent(value)) };
      this.quorums.set(quorum, seen);
    }
    return seen;
  }

  /** A cache key for the faults of these kinds that affect the subset. Partitions count as crashes. */
  faults({ zones }: System, model: FaultModel | null, kinds: FaultKinds): string {
    let content = `${this.nodes.length}`;
    for (const budget of model?.budgets ?? []) {
      if (!isOf(budget, kinds)) continue;
      if (budget.kind === 'partition') content += '|apart';
      else if (budget.kind === 'outage') {
        content += `|out ${budget.count}`;
        for (const zone of budget.zones)
          content += ` ${zone}${this.list(zones[zone]?.nodes ?? []).content}${zones[zone]?.links?.join(';') ?? ''}`;
      } else if ('countSpan' in budget) {
        const { value, content: nodes } = this.list(budget.nodes);
        if (value.length === 0) continue;
        content += `|${budget.kind} ${budget.count}${nodes}${keyOfStake(budget, this.nodes)}`;
        if (budget.whole)
          content += ` in ${budget.whole.count} of ${budget.whole.zones.map((zone) => this.list(zones[zone]?.nodes ?? []).content)}`;
      }
    }
    return content;
  }

  /** The family of fault sets, in local indices, for which `faults` returns the cache key. */
  family({ zones }: System, model: FaultModel | null, kinds: FaultKinds, network: Network): FaultFamily {
    const budgets = (model?.budgets ?? []).flatMap((budget): Budget | [] => {
      if (!isOf(budget, kinds)) return [];
      if (budget.kind === 'outage' || !('countSpan' in budget)) return budget;
      const nodes = this.list(budget.nodes).value;
      return nodes.length === 0 ? [] : { ...budget, nodes, ...renumberStake(budget, () => this.nodes) };
    });
    const ground = { nodes: this.nodes, zones: keepInZones(zones, this.nodes, (all) => this.list(all).value), network };
    return new FaultFamily(ground, model && { ...model, budgets });
  }

  /** Converts local indices back to the system's node indices. */
  toGlobal(places: readonly number[]): readonly number[] {
    return this.isPrefix ? places : places.map((place) => this.nodes[place] as number);
  }

  faultsToGlobal({ outages, crashed, omitting, byzantine, slow }: FaultSet): FaultSet {
    return {
      outages,
      crashed: this.toGlobal(crashed),
      omitting: this.toGlobal(omitting),
      byzantine: this.toGlobal(byzantine),
      slow: this.toGlobal(slow),
    };
  }

  /** The local indices of the listed nodes that are in the subset. */
  list(nodes: readonly number[]): Renumbered<readonly number[]> {
    let seen = this.lists.get(nodes);
    if (seen === undefined) {
      const value: number[] = [];
      const listed = asSetIfLong(nodes, this.nodes.length);
      for (const node of listed ? this.nodes.filter((own) => listed.has(own)) : nodes) {
        const place = this.localIndices.get(node);
        if (place !== undefined) value.push(place);
      }
      seen = { value, content: shortName(value.join()) };
      this.lists.set(nodes, seen);
    }
    return seen;
  }
}

/** Whether a budget allows one of these fault kinds. A partition counts only if it never heals. */
function isOf(budget: Budget, kinds: FaultKinds): boolean {
  if (budget.kind === 'partition') return budget.for === null && kinds.includes('crash');
  return 'countSpan' in budget && kinds.includes(budget.kind === 'outage' ? 'crash' : budget.kind);
}
