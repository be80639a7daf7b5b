/*
 * The graph of the stored states. Edges take far more memory than states, so they are generated again whenever they are needed. The
 * algorithms here keep a few bytes for each state.
 */
import { grown } from '../../../base/grown.ts';
import { PackedState } from '../states/packed-state.ts';
import type { StateSet } from '../states/state-set.ts';
import { AtomicSteps } from '../transitions/atomic-steps.ts';
import type { MessageFilter } from '../transitions/state-builder.ts';
import { SuccessorGenerator, type SuccessorSink } from '../transitions/successors.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';

/** Receives the target of an edge, and its labels (see `stepOf`), which are valid only during the call. */
export type EdgeVisitor = (to: number, labels: readonly number[]) => void;
/** Visits the edges of a state in some subgraph. */
export type EdgesOf = (state: number, visit: EdgeVisitor) => void;

/** Thrown when the user cancels the search. */
export class Stopped extends Error {}

const statesPerPoll = 4096;

class IntStack {
  items = new Int32Array(256);
  size = 0;

  get top(): number {
    return this.items[this.size - 1] as number;
  }
  push(value: number): void {
    if (this.size === this.items.length) this.items = grown(this.items, 2 * this.size);
    this.items[this.size++] = value;
  }
  pop(): number {
    return this.items[--this.size] as number;
  }
}

export class StateGraph implements SuccessorSink {
  private readonly atomic: AtomicSteps;
  private readonly successors: SuccessorGenerator;
  private readonly packed: PackedState;
  private readonly buffer: Int32Array;
  /** By state: 0 outside the subgraph in use, -1 for a state that has not been visited, and otherwise a value of the running algorithm. */
  private readonly marks: Int32Array;
  private visit: EdgeVisitor = () => {};
  private expansions = 0;

  /** `visited` is the complete state space, which was generated with `filter`. */
  constructor(
    model: TransitionSystem,
    private readonly visited: StateSet,
    filter: MessageFilter | null,
    private readonly shouldStop: () => boolean,
  ) {
    this.atomic = new AtomicSteps(model, this, filter);
    this.successors = new SuccessorGenerator(model, this.atomic.input, filter);
    this.packed = new PackedState(model.layout);
    this.buffer = new Int32Array(visited.maxLength);
    this.marks = new Int32Array(visited.count);
  }

  /** The vector is valid until the next state is read or expanded. */
  vectorOf(state: number): Int32Array {
    return this.buffer.subarray(0, this.visited.read(state, this.buffer));
  }

  /** Unlike `vectorOf`, this may be called while edges are visited. */
  copyOf(state: number): Int32Array {
    return this.visited.vectorOf(state);
  }

  /** Visits the edges that lead to a state of the subgraph in use. */
  forEachEdge(state: number, visit: EdgeVisitor): void {
    if (++this.expansions % statesPerPoll === 0 && this.shouldStop()) throw new Stopped();
    this.visit = visit;
    this.successors.expand(this.buffer, this.visited.read(state, this.buffer));
  }

  onSuccessor(vector: Int32Array, length: number, label: number): void {
    this.packed.pack(vector, length);
    const to = this.visited.idOf(this.packed);
    if (!this.marks[to]) return;
    const { earlier } = this.atomic;
    earlier.push(label);
    this.visit(to, earlier);
    earlier.pop();
  }

  onFailure(): void {}

  /** Calls `use` with the subgraph of these states. */
  within<Result>(states: Int32Array, use: () => Result): Result {
    for (const state of states) this.marks[state] = -1;
    const result = use();
    for (const state of states) this.marks[state] = 0;
    return result;
  }

  /** The strongly connected components that have a cycle, each in ascending order. This is Gabow's path-based algorithm, without recursion. */
  cyclicComponents(states: Int32Array, edgesOf: EdgesOf): Int32Array[] {
    const { marks } = this;
    const components: Int32Array[] = [];
    // A visited state is marked with its height in `open`. `work` holds the targets of edges, and `~state` to leave a state.
    const [open, roots, work] = [new IntStack(), new IntStack(), new IntStack()];
    const loops = new IntStack();
    let from = 0;
    const follow = (to: number): void => {
      const mark = marks[to] as number;
      if (mark < 0) work.push(to);
      else if (mark > 0) while (roots.top > mark) roots.pop();
    };
    const visit = (to: number): void => {
      if (to === from) loops.items[loops.size - 1] = 1;
      follow(to);
    };
    for (const state of states) marks[state] = -1;
    for (const start of states) {
      for (follow(start); work.size > 0;) {
        const next = work.pop();
        if (next < 0) {
          if (roots.top !== marks[~next]) continue;
          const [first, end] = [roots.pop() - 1, open.size];
          if (end - first > 1 || loops.top === 1) components.push(open.items.slice(first, end).sort());
          while (open.size > first) marks[open.pop()] = 0;
          loops.size = first;
        } else if (marks[next] !== -1) follow(next);
        else {
          from = next;
          open.push(next);
          loops.push(0);
          marks[next] = open.size;
          roots.push(open.size);
          work.push(~next);
          edgesOf(next, visit);
        }
      }
    }
    return components;
  }

  /** A shortest path in the subgraph in use whose last edge satisfies `isLast`. Such a path must exist. */
  shortestPath(
    start: number,
    edgesOf: EdgesOf,
    isLast: (to: number, labels: readonly number[]) => boolean,
  ): { readonly to: number; readonly labels: readonly number[] } {
    const { marks } = this;
    // A visited state is marked with its parent plus one.
    const queue = new IntStack();
    queue.push(start);
    marks[start] = start + 1;
    const last: { from: number; to: number; labels: number[] }[] = [];
    for (let at = 0; last.length === 0 && at < queue.size; at++) {
      const from = queue.items[at] as number;
      edgesOf(from, (to, labels) => {
        if (last.length === 0 && isLast(to, labels)) last.push({ from, to, labels: [...labels] });
        if (marks[to] !== -1) return;
        marks[to] = from + 1;
        queue.push(to);
      });
    }
    const [edge] = last;
    if (!edge) throw new Error('a strongly connected component has no path between two of its states');
    const backwards = [edge.labels];
    for (let state = edge.from; state !== start; state = (marks[state] as number) - 1) {
      const { length } = backwards;
      edgesOf((marks[state] as number) - 1, (to, labels) => {
        if (to === state && backwards.length === length) backwards.push([...labels]);
      });
    }
    while (queue.size > 0) marks[queue.pop()] = -1;
    return { to: edge.to, labels: backwards.reverse().flat() };
  }
}
