/*
 * Finds fair cycles, which turn the path to a state into a lasso-shaped counterexample to liveness.
 *
 * A strongly connected component has a weakly fair cycle if every task (see `Fairness`) that is enabled in all of its states is also taken
 * within it. If a task with strong fairness is requested somewhere but never taken, the edges that request it are removed, and the smaller
 * components that remain are examined in turn. That is the usual emptiness check for Streett automata.
 */
import type { Fairness, Task } from './fairness.ts';
import type { EdgesOf, StateGraph } from './state-graph.ts';

export interface FairCycle {
  readonly state: number;
  /** The labels of the steps that lead back to the state. */
  readonly labels: readonly number[];
}

/** What the states and the inner edges of a component enable, request and take. */
interface Survey {
  /** The first state in which no node is in the middle of its local events. */
  readonly start: number;
  readonly alwaysEnabled: readonly Task[];
  readonly requested: ReadonlySet<Task>;
  readonly taken: ReadonlySet<Task>;
  readonly restarted: ReadonlySet<Task>;
}

export class FairCycles {
  constructor(
    private readonly graph: StateGraph,
    private readonly fairness: Fairness,
  ) {}

  /**
   * A fair cycle among these states. The result is `needs timeouts` if there are only cycles in which a timer has used up its budget.
   * If a cycle is unfair only to timers that it restarts, their delays decide whether it is real, and they are added to `postponed`.
   */
  find(states: Int32Array, postponed: Set<Task>): FairCycle | 'needs timeouts' | null {
    const { fairness, graph } = this;
    let result: 'needs timeouts' | null = null;
    const subgraphs = [{ states, banned: [] as readonly Task[] }];
    for (let next = subgraphs.pop(); next; next = subgraphs.pop()) {
      const { banned } = next;
      const edgesOf = this.edgesWithout(banned);
      for (const component of graph.cyclicComponents(next.states, edgesOf)) {
        const survey = graph.within(component, () => this.survey(component, edgesOf));
        if (!survey) continue;
        const vector = graph.vectorOf(survey.start);
        const starved = survey.alwaysEnabled.filter((task) => !survey.taken.has(task));
        const refused = [...survey.requested].filter((task) => !survey.taken.has(task));
        // The budgets are the same in all states of a cycle.
        const due = starved.filter((task) => fairness.isAffordable(vector, task));
        if (due.some((task) => !survey.restarted.has(task))) continue;
        const more = refused.filter((task) => fairness.isAffordable(vector, task));
        if (more.length > 0) subgraphs.push({ states: component, banned: [...banned, ...more] });
        else if (due.length > 0) for (const task of due) postponed.add(task);
        else if (starved.length + refused.length > 0) result = 'needs timeouts';
        else return graph.within(component, () => this.cycleIn(survey, edgesOf));
      }
    }
    return result;
  }

  private edgesWithout(banned: readonly Task[]): EdgesOf {
    const { fairness, graph } = this;
    if (banned.length === 0) return (state, visit) => graph.forEachEdge(state, visit);
    return (state, visit) => {
      const vector = graph.vectorOf(state);
      if (fairness.enabledIn(vector)?.some((task) => fairness.isStrongTimer(task) && banned.includes(task))) return;
      graph.forEachEdge(state, (to, labels) => {
        if (!fairness.sentBy(vector, labels).some((task) => banned.includes(task))) visit(to, labels);
      });
    };
  }

  /** Null if clients or faults don't let a run stay in this component. */
  private survey(component: Int32Array, edgesOf: EdgesOf): Survey | null {
    const { fairness, graph } = this;
    const start = component.find((state) => fairness.enabledIn(graph.vectorOf(state)) !== null);
    if (start === undefined || !fairness.isEnvironmentDone(graph.vectorOf(start))) return null;
    let alwaysEnabled = fairness.enabledIn(graph.vectorOf(start)) ?? [];
    const [requested, taken, restarted] = [new Set<Task>(), new Set<Task>(), new Set<Task>()];
    for (const state of component) {
      const vector = graph.vectorOf(state);
      const enabled = fairness.enabledIn(vector);
      if (enabled) alwaysEnabled = alwaysEnabled.filter((task) => enabled.includes(task));
      for (const task of enabled ?? []) if (fairness.isStrongTimer(task)) requested.add(task);
      edgesOf(state, (_, labels) => {
        for (const task of fairness.sentBy(vector, labels)) requested.add(task);
        for (const task of fairness.takenBy(labels)) taken.add(task);
        for (const task of fairness.restartedBy(labels)) restarted.add(task);
      });
    }
    return { start, alwaysEnabled, requested, taken, restarted };
  }

  /** A cycle that takes every requested task, and takes or disables each task that is enabled at its start. */
  private cycleIn({ start, requested }: Survey, edgesOf: EdgesOf): FairCycle {
    const { fairness, graph } = this;
    const labels: number[] = [];
    const enabled = new Set(fairness.enabledIn(graph.vectorOf(start)));
    const toTake = new Set(requested);
    let at = start;
    while (enabled.size + toTake.size > 0) {
      const isDisabledIn = (state: number): ((task: Task) => boolean) => {
        const still = fairness.enabledIn(graph.copyOf(state));
        return (task) => still !== null && !still.includes(task);
      };
      const path = graph.shortestPath(
        at,
        edgesOf,
        (to, steps) => fairness.takenBy(steps).some((task) => enabled.has(task) || toTake.has(task)) || [...enabled].some(isDisabledIn(to)),
      );
      for (const task of fairness.takenBy(path.labels)) for (const open of [enabled, toTake]) open.delete(task);
      for (const task of [...enabled].filter(isDisabledIn(path.to))) enabled.delete(task);
      for (const label of path.labels) labels.push(label);
      at = path.to;
    }
    const back = at === start && labels.length > 0 ? [] : graph.shortestPath(at, edgesOf, (to) => to === start).labels;
    return { state: start, labels: [...labels, ...back] };
  }
}
