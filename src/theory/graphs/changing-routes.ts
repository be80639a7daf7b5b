/*
 * Shortest paths in a graph whose arcs come and go. A tree is repaired only where it has changed (Ramalingam & Reps, An incremental
 * algorithm for a generalization of the shortest-path problem, 1996), and only when it is next asked for.
 */

import { EventHeap } from '../../base/event-heap.ts';

/** The ways of all nodes to one target. */
interface Tree {
  readonly target: number;
  /** By node, or -1. */
  readonly next: Int32Array;
  readonly time: Float64Array;
  /** How many of the changes it has seen. */
  seen: number;
}

export class ChangingRoutes {
  /** By node, the time of each arc by its other end. */
  private readonly leaving: Map<number, number>[];
  private readonly entering: Map<number, number>[];
  private readonly relays: Uint8Array;
  private readonly trees: (Tree | undefined)[];
  /** The nodes for which a first step has changed, in order. */
  private readonly changes: number[] = [];
  private readonly open: EventHeap = new EventHeap();

  /** It begins without arcs and relays. */
  constructor(private readonly nodeCount: number) {
    this.leaving = Array.from({ length: nodeCount }, () => new Map());
    this.entering = Array.from({ length: nodeCount }, () => new Map());
    this.relays = new Uint8Array(nodeCount);
    this.trees = new Array<Tree | undefined>(nodeCount);
  }

  /** @param time above 0. Infinity removes the arc. */
  setArc(from: number, to: number, time: number): void {
    if ((this.leaving[from]!.get(to) ?? Infinity) === time) return;
    this.changes.push(from);
    if (time === Infinity) {
      this.leaving[from]!.delete(to);
      this.entering[to]!.delete(from);
      return;
    }
    this.leaving[from]!.set(to, time);
    this.entering[to]!.set(from, time);
  }

  /** Only a relay can be in the middle of a way. */
  setRelay(node: number, relays: boolean): void {
    if (this.relays[node] === Number(relays)) return;
    this.relays[node] = Number(relays);
    for (const from of this.entering[node]!.keys()) this.changes.push(from);
  }

  listSuccessors(node: number): number[] {
    return [...this.leaving[node]!.keys()];
  }

  /** The second node of a fastest way, or -1. */
  findNext(from: number, to: number): number {
    const tree = this.trees[to] ?? this.grow(to);
    if (tree.seen === this.changes.length) return tree.next[from]!;
    if (this.changes.length - tree.seen > this.nodeCount) return this.grow(to).next[from]!;
    this.repair(tree);
    return tree.next[from]!;
  }

  private grow(target: number): Tree {
    const next = new Int32Array(this.nodeCount).fill(-1);
    const time = new Float64Array(this.nodeCount).fill(Infinity);
    const tree = { target, next, time, seen: this.changes.length };
    time[target] = 0;
    this.open.push(target, 0);
    this.settle(tree);
    this.trees[target] = tree;
    return tree;
  }

  private repair(tree: Tree): void {
    const changed = new Set(this.changes.slice(tree.seen));
    tree.seen = this.changes.length;
    const loose = [...changed].flatMap((node) => (this.isOutdated(tree, node) ? this.detach(tree, node) : []));
    for (const node of changed.union(new Set(loose))) {
      for (const [via, time] of this.leaving[node]!) if (this.passesOn(tree, via)) this.offer(tree, node, via, time);
    }
    this.settle(tree);
  }

  private isOutdated(tree: Tree, node: number): boolean {
    const via = tree.next[node]!;
    if (via < 0) return false;
    return !this.passesOn(tree, via) || tree.time[via]! + (this.leaving[node]!.get(via) ?? Infinity) !== tree.time[node];
  }

  /** Takes away the ways that lead through a node, and returns whose they were. */
  private detach({ next, time }: Tree, root: number): number[] {
    const loose = [root];
    for (const node of loose) {
      next[node] = -1;
      time[node] = Infinity;
      for (const from of this.entering[node]!.keys()) if (next[from] === node) loose.push(from);
    }
    return loose;
  }

  /** Dijkstra's search, from the nodes in `open`. */
  private settle(tree: Tree): void {
    const { open } = this;
    while (open.size > 0) {
      const reachedIn = open.firstTime;
      const via = open.pop();
      if (reachedIn > tree.time[via]! || !this.passesOn(tree, via)) continue;
      for (const [from, time] of this.entering[via]!) this.offer(tree, from, via, time);
    }
  }

  private offer(tree: Tree, node: number, via: number, step: number): void {
    const time = tree.time[via]! + step;
    if (time >= tree.time[node]!) return;
    tree.time[node] = time;
    tree.next[node] = via;
    this.open.push(node, time);
  }

  private passesOn({ target }: Tree, node: number): boolean {
    return node === target || this.relays[node] === 1;
  }
}
