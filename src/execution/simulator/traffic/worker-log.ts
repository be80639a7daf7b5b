// Records who holds the workers of each group of nodes, and what they wait for. Only a run with a trace has it. Times are in ns.

import { componentAt, type GraphNode, type ServiceGraph } from '../../../analysis/services/graph.ts';
import type { Hop } from '../../../analysis/services/traffic/hops.ts';
import { nameHop } from '../../../analysis/services/traffic/jam-facts.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { PoolCaller, PoolNeed, WorkerPool } from '../trace/annex.ts';

const bins = 120;

/** A count that changes over time. The changes may come in any order. */
class Level {
  private readonly changes = new Float64Array(bins + 1);

  /** @param at a time in bins. */
  change(at: number, by: number): void {
    if (at >= bins) return;
    this.changes[Math.floor(at)]! += by * (1 - (at % 1));
    this.changes[Math.floor(at) + 1]! += by * (at % 1);
  }

  listMeans(): number[] {
    let level = 0;
    return Array.from(this.changes.subarray(0, bins), (change) => {
      level += change;
      return Math.max(0, Math.round(100 * level) / 100);
    });
  }
}

interface Need {
  readonly open: Level;
  readonly calls: Float64Array;
  readonly time: Float64Array;
}

interface Caller {
  arrivals: number;
  readonly queued: Level;
  readonly held: Map<number, Level>;
  readonly needs: Map<string, Need>;
}

export class WorkerLog {
  /** By group, and by the service that a workload has called. */
  private readonly pools = new Map<string, Map<number, Caller>>();
  private readonly names = new Map<Hop, string>();

  constructor(
    private readonly graph: ServiceGraph,
    private readonly end: number,
  ) {}

  /** A request has waited for a worker. */
  addArrival(node: number, service: number, from: number, to: number, isAdmitted: boolean): void {
    const caller = this.findCaller(node, service);
    caller.arrivals++;
    caller.queued.change(this.toBins(from), 1);
    caller.queued.change(this.toBins(to), -1);
    if (isAdmitted) getOrInsert(caller.held, node, () => new Level()).change(this.toBins(to), 1);
  }

  addRelease(node: number, service: number, time: number): void {
    this.findCaller(node, service).held.get(node)?.change(this.toBins(time), -1);
  }

  /** A worker has waited for a later hop of its request. */
  addWait(node: number, service: number, hop: Hop, from: number, to: number): void {
    const name = getOrInsert(this.names, hop, () => nameHop(this.graph, hop).join(', '));
    if (name === '' || from >= this.end) return;
    const { needs } = this.findCaller(node, service);
    const need = getOrInsert(needs, name, () => ({ open: new Level(), calls: new Float64Array(bins), time: new Float64Array(bins) }));
    const start = this.toBins(from);
    need.open.change(start, 1);
    need.open.change(this.toBins(to), -1);
    need.calls[Math.floor(start)]!++;
    need.time[Math.floor(start)]! += to - from;
  }

  finish(): WorkerPool[] {
    const { graph } = this;
    return Array.from(this.pools, ([name, byService]) => {
      const nodes = graph.nodes.flatMap(({ group }, node) => (group === name ? node : []));
      const callers = Array.from(byService, ([service, caller]) => this.finishCaller(service, caller, nodes));
      return { name, nodes, workers: graph.nodes[nodes[0] as number]?.heldWorkers ?? 0, callers };
    });
  }

  private finishCaller(service: number, { arrivals, queued, held, needs }: Caller, nodes: readonly number[]): PoolCaller {
    return {
      name: componentAt(this.graph, service).name,
      rate: (arrivals * 1e9) / this.end,
      queued: queued.listMeans(),
      held: nodes.map((node) => (held.get(node) ?? new Level()).listMeans()),
      needs: Array.from(needs, ([name, need]) => finishNeed(name, need)),
    };
  }

  private findCaller(node: number, service: number): Caller {
    const callers = getOrInsert(this.pools, (this.graph.nodes[node] as GraphNode).group, () => new Map<number, Caller>());
    return getOrInsert(callers, service, () => ({ arrivals: 0, queued: new Level(), held: new Map(), needs: new Map() }));
  }

  private toBins(time: number): number {
    return (bins * time) / this.end;
  }
}

function finishNeed(name: string, { open, calls, time }: Need): PoolNeed {
  const times = Array.from(calls, (count, bin) => (count > 0 ? Math.round((time[bin] as number) / count) : null));
  return { name, open: open.listMeans(), times };
}
