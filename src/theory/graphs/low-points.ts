import type { Graph } from './graph.ts';
import { pack } from './packed.ts';

/** A depth-first forest of an undirected graph, which tells in linear time what each single failure does (Hopcroft & Tarjan 1973). */
export class LowPoints {
  /** The nodes in the order of their discovery. */
  readonly order: number[] = [];
  readonly parent: Int32Array;
  readonly root: Int32Array;
  /** The members in the subtree of each node. */
  readonly below: Int32Array;
  /** The discovery time of each node, starting at 1. `low` is the earliest one that its subtree links to. */
  private readonly visited: Int32Array;
  private readonly low: Int32Array;
  /** The members in all subtrees that depend on a node, and in the largest of them. */
  private readonly fallen: Int32Array;
  private readonly mostFallen: Int32Array;

  /** @param first the nodes at which the search starts before it tries the others. */
  constructor(
    private readonly graph: Graph,
    private readonly isMember: Uint8Array,
    private readonly down: Uint8Array = new Uint8Array(graph.nodeCount),
    first: readonly number[] = [],
  ) {
    const { nodeCount } = graph;
    this.parent = new Int32Array(nodeCount).fill(-1);
    this.root = new Int32Array(nodeCount);
    this.below = new Int32Array(nodeCount);
    this.visited = new Int32Array(nodeCount);
    this.low = new Int32Array(nodeCount);
    this.fallen = new Int32Array(nodeCount);
    this.mostFallen = new Int32Array(nodeCount);
    const nextArc = pack(graph.out).starts.slice();
    for (const root of first) this.searchFrom(root, nextArc);
    for (let root = 0; root < nodeCount; root++) this.searchFrom(root, nextArc);
  }

  /** The most members of a node's own part that stay together without it. */
  countLargestWithout(node: number): number {
    return Math.max(this.mostFallen[node]!, this.countOthers(node) - this.fallen[node]!);
  }

  /** The members that the loss of a node separates from the largest piece of its part. */
  countCutOff(node: number): number {
    return this.countOthers(node) - this.countLargestWithout(node);
  }

  /** Whether the loss of a node's parent separates members in its subtree from others. */
  hangs(node: number): boolean {
    const above = this.parent[node]!;
    return above >= 0 && this.low[node]! >= this.visited[above]! && this.below[node]! > 0 && this.below[node]! < this.countOthers(above);
  }

  /** Whether the loss of the link to its parent does. */
  hangsOnLink(node: number): boolean {
    const { parent, low, visited, below, root } = this;
    return parent[node]! >= 0 && low[node]! > visited[parent[node]!]! && below[node]! > 0 && below[node]! < below[root[node]!]!;
  }

  private countOthers(node: number): number {
    return this.below[this.root[node]!]! - this.isMember[node]!;
  }

  private searchFrom(root: number, nextArc: Int32Array): void {
    const { visited, low, parent, down } = this;
    if (visited[root] || down[root]) return;
    const { starts, ends } = pack(this.graph.out);
    this.enter(root, root);
    for (let node = root; node >= 0;) {
      if (nextArc[node] === starts[node + 1]) {
        node = this.leave(node);
        continue;
      }
      const to = ends[nextArc[node]!++]!;
      if (down[to] || to === parent[node]) continue;
      if (visited[to]) {
        low[node] = Math.min(low[node]!, visited[to]!);
        continue;
      }
      parent[to] = node;
      this.enter(to, root);
      node = to;
    }
  }

  private enter(node: number, root: number): void {
    this.visited[node] = this.low[node] = this.order.push(node);
    this.below[node] = this.isMember[node]!;
    this.root[node] = root;
  }

  /** Returns the parent. */
  private leave(node: number): number {
    const { low, below, mostFallen } = this;
    const above = this.parent[node]!;
    if (above < 0) return above;
    low[above] = Math.min(low[above]!, low[node]!);
    below[above]! += below[node]!;
    if (low[node]! < this.visited[above]!) return above;
    this.fallen[above]! += below[node]!;
    mostFallen[above] = Math.max(mostFallen[above]!, below[node]!);
    return above;
  }
}
