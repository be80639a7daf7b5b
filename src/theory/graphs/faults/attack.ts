import type { FaultSelection } from '../../quorums/budget-matroid.ts';
import { type FaultFamily, type FaultSet, unresponsive } from '../../quorums/fault-sets.ts';
import type { Link } from '../edge-connectivity.ts';
import type { Graph } from '../graph.ts';
import type { Lengths } from './lengths.ts';

/** The network that is attacked. */
export interface Target {
  readonly graph: Graph;
  /** Null unless distances are measured. */
  readonly lengths: Lengths | null;
  readonly members: readonly number[];
  readonly isMember: Uint8Array;
  /** Not 0 for the nodes that are down from the start. */
  readonly down: Uint8Array;
  /** No path has more links. */
  readonly mostHops: number;
  /** Set if only the distances between members that still reach each other count. */
  readonly ignoresSplits?: true;
}

/** The worst that any attack has done so far. More harm is worse, and Infinity is a split. */
export interface Worst {
  harm: number;
  faults: FaultSet;
  /** The members that are farthest apart, if the harm is their distance. */
  pair: Link | null;
}

/** The state of a search for harmful nodes, once the failed zones and domains are chosen. */
export class Attack {
  readonly down: Uint8Array;
  readonly selection: FaultSelection;
  /** The nodes that can fail, and how many of them at once. */
  readonly fallible: readonly number[];
  readonly most: number;
  /** No faults do more harm than this or than `worst`. A search lowers it as it learns more, so that it can be cut short. */
  bound = Infinity;

  constructor(
    readonly target: Target,
    private readonly family: FaultFamily,
    private readonly outages: readonly number[],
    readonly worst: Worst,
  ) {
    this.down = target.down.slice();
    for (const zone of outages) for (const node of family.system.zones[zone]!.nodes) this.down[node] = 1;
    this.selection = family.newSelection(unresponsive);
    this.fallible = this.selection.budgets.length === 0 ? [] : [...this.down.keys()].filter((node) => this.canHit(node));
    this.selection.selectHeaviest(this.fallible, () => 1);
    this.most = this.selection.nodes.length;
    this.selection.clear();
  }

  get survivors(): number[] {
    return this.target.members.filter((node) => !this.down[node]);
  }

  /** How many more nodes can fail. */
  get left(): number {
    return this.most - this.selection.nodes.length;
  }

  /** Whether this attack can't beat the worst one. */
  get isSettled(): boolean {
    return this.bound <= this.worst.harm;
  }

  /** Takes a node down, if the budgets allow it. */
  hit(node: number): boolean {
    if (!this.canHit(node) || !this.selection.add(node)) return false;
    this.down[node] = 1;
    return true;
  }

  private canHit(node: number): boolean {
    return !this.down[node] && this.selection.canFail(node);
  }

  spare(node: number): void {
    this.selection.remove(node);
    this.down[node] = 0;
  }

  spareAll(): void {
    for (const node of this.selection.nodes) this.down[node] = 0;
    this.selection.clear();
  }

  /** Records what the nodes that are down now do. */
  note(harm: number, pair: Link | null = null): void {
    if (harm > this.worst.harm) Object.assign(this.worst, { harm, pair, faults: this.family.faultSet(this.outages, this.selection) });
  }

  limit(bound: number): void {
    this.bound = Math.min(this.bound, bound);
  }

  /** To be called when no worse faults exist. */
  settle(): void {
    this.bound = -Infinity;
  }
}
