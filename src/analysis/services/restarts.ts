import { type Condition, componentAt, isMet, type ServiceGraph } from './graph.ts';

/** Marks what has stopped and not started again: first the nodes, then the components. */
export type Stopped = Uint8Array;

/** The rules by which some parts of a graph stop and start. All other parts stay up. */
export class RestartRules {
  /** @param startsOf what a failed node needs to start again. */
  constructor(
    readonly graph: ServiceGraph,
    readonly nodes: readonly number[] = [...graph.nodes.keys()],
    readonly components: readonly number[] = [...graph.components.keys()],
    private readonly startsOf: (node: number) => readonly Condition[] = (node) => groupStartsOf(graph, node),
  ) {}

  nothingStopped(): Stopped {
    return new Uint8Array(this.graph.nodes.length + this.graph.components.length);
  }

  allStopped(): Stopped {
    const stopped = this.nothingStopped();
    for (const node of this.nodes) stopped[node] = 1;
    for (const component of this.components) stopped[this.graph.nodes.length + component] = 1;
    return stopped;
  }

  isUp(stopped: Stopped, component: number): boolean {
    return component < 0 || stopped[this.graph.nodes.length + component] === 0;
  }

  /** Tests conditions against the state, including its later changes. */
  holdsIn(stopped: Stopped): (condition: Condition) => boolean {
    const isUp = (component: number): boolean => this.isUp(stopped, component);
    const isNodeUp = (node: number): boolean => stopped[node] === 0 && isUp(this.graph.nodes[node]?.component ?? -1);
    return (condition) => isMet(condition, isNodeUp, isUp);
  }

  /** The state after these nodes have failed, and with them every component whose needs are no longer met. */
  afterFailure(before: Stopped, failed: readonly number[]): Stopped {
    const { graph } = this;
    const stopped = before.slice();
    const holds = this.holdsIn(stopped);
    for (const node of failed) stopped[node] = 1;
    for (let hasChanged = true; hasChanged;) {
      hasChanged = false;
      for (const component of this.components) {
        if (!this.isUp(stopped, component) || componentAt(graph, component).needs.every(holds)) continue;
        stopped[graph.nodes.length + component] = 1;
        hasChanged = true;
      }
    }
    return stopped;
  }

  /** The state after everything has started that can, while only the nodes in `failed` still await their repair. */
  afterRepair(before: Stopped, failed: ReadonlySet<number>): Stopped {
    const { graph } = this;
    const stopped = before.slice();
    const holds = this.holdsIn(stopped);
    for (let hasChanged = true; hasChanged;) {
      hasChanged = false;
      for (const node of this.nodes) {
        if (stopped[node] === 0 || failed.has(node) || !this.startsOf(node).every(holds)) continue;
        stopped[node] = 0;
        hasChanged = true;
      }
      for (const component of this.components) {
        const { kind, needs, startsAfter } = componentAt(graph, component);
        if (this.isUp(stopped, component) || !needs.every(holds) || (kind !== 'group' && !startsAfter.every(holds))) continue;
        stopped[graph.nodes.length + component] = 0;
        hasChanged = true;
      }
    }
    return stopped;
  }
}

export function groupStartsOf({ nodes, components }: ServiceGraph, node: number): readonly Condition[] {
  return components[nodes[node]?.component ?? -1]?.startsAfter ?? [];
}
