import { getOrInsert } from '../../../base/get-or-insert.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { type Condition, componentAt, type ServiceGraph, type Source } from '../graph.ts';
import { servingNodesOf, standbysOf, storeOf } from '../stores.ts';
import { isPool, type PoolCondition } from './pools.ts';

/** The nodes whose workers can wait for each other on some route, also one that requests only take after a switch or a promotion. */
export function listDeadlockedNodes(graph: ServiceGraph, sources: readonly Source[]): number[] {
  if (!graph.nodes.some(({ heldWorkers }) => heldWorkers)) return [];
  const { awaited } = new Waits(graph, sources);
  return [...strongComponents(awaited.keys(), (vertex) => awaited.get(vertex) ?? [])]
    .filter((cycle) => cycle.length > 1)
    .flat()
    .filter((vertex) => vertex < graph.nodes.length);
}

/** The vertices that a need calls, and the nodes among them whose workers the request keeps afterwards. */
interface Passage {
  readonly called: readonly number[];
  readonly held: readonly number[];
}

const nowhere: Passage = { called: [], held: [] };

/** A wait-for graph. Its vertices are the nodes, the components, and then a junction for each wait of many for many. */
class Waits {
  readonly awaited: Map<number, number[]> = new Map();
  private readonly reached: Set<number>;
  private junctions = 0;

  constructor(
    private readonly graph: ServiceGraph,
    sources: readonly Source[],
  ) {
    this.reached = new Set(sources.map(({ component }) => component));
    for (const component of this.reached) {
      const { needs, prefers } = componentAt(graph, component);
      const passages = [...needs.map(this.pass), ...prefers.map(this.pass).map(release)];
      this.addWaits([this.reach(component)], this.chain(passages).called);
    }
  }

  private readonly pass = (need: Condition): Passage => {
    if (need.kind === 'node') return nowhere;
    if (need.kind === 'component')
      return componentAt(this.graph, need.component).kind === 'service' ? { called: [this.reach(need.component)], held: [] } : nowhere;
    if (need.isGuard || need.calls?.times === 0) return nowhere;
    if (isPool(need)) return this.enter(need);
    const parts = need.of.map(this.pass);
    if (need.calls) return release(join(parts));
    return need.count > 1 ? this.chain(parts) : join(parts);
  };

  private enter({ pool, of: [written] }: PoolCondition): Passage {
    const { graph } = this;
    const store = storeOf(graph, written as Condition);
    const hosts = new Set([store]);
    for (const host of hosts) for (const standby of standbysOf(graph, host)) hosts.add(standby);
    const passages = [...hosts].flatMap((host) =>
      (host === store ? pool.nodes : servingNodesOf(graph, host)).map((node) =>
        this.visit(node, written?.kind === 'component' ? host : -1),
      ),
    );
    return join(passages);
  }

  private visit(node: number, deployment: number): Passage {
    const { component, heldWorkers } = this.graph.nodes[node]!;
    const behind = [component, deployment].filter((each) => each >= 0).map((each) => this.reach(each));
    const held = heldWorkers ? [node] : [];
    this.addWaits(held, behind);
    return { called: [...held, ...behind], held };
  }

  private chain(passages: readonly Passage[]): Passage {
    const kept: number[] = [];
    for (const { called, held } of passages) {
      this.addWaits(kept, called);
      for (const node of held) kept.push(node);
    }
    return join(passages);
  }

  private reach(component: number): number {
    this.reached.add(component);
    return this.graph.nodes.length + component;
  }

  private addWaits(waiting: readonly number[], called: readonly number[]): void {
    if (waiting.length === 0 || called.length === 0) return;
    const junction = this.graph.nodes.length + this.graph.components.length + this.junctions++;
    this.awaited.set(junction, [...called]);
    for (const vertex of waiting) getOrInsert(this.awaited, vertex, () => []).push(junction);
  }
}

function join(passages: readonly Passage[]): Passage {
  return { called: passages.flatMap(({ called }) => called), held: passages.flatMap(({ held }) => held) };
}

function release({ called }: Passage): Passage {
  return { called, held: [] };
}
